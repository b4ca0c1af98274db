/**
 * Finds the parts of conditions that read a registered result, but cannot depend on what its task did:
 *
 *     - {command: which git, register: probe, failed_when: false}
 *     - {package: {name: git}, when: probe is failed}          # never true
 *     - {command: make, when: not (probe or fetched.changed)}  # `probe` is a map, and always true
 *
 * `is changed` after `changed_when: false` is the same mistake as the first. All reads after one such keyword are one
 * finding.
 *
 * A read `asks` for an outcome (`failed` or `changed`), or for the `whole` result. A `Registration` is a task that
 * registers the name. A read is reported only if it is wrong for every task that may have registered it.
 */
import { parseText } from '../../analysis/jinja/parse-code.js';
import { listReadsOfCondition } from '../../analysis/playbooks/task-reads.js';
import { itemsAt, itemsOf, stringAt, textOf } from '../../analysis/playbooks/fields.js';
import { keyOfSpan, type Project } from '../../analysis/playbooks/model.js';
import { findItemName, type Task } from '../../analysis/playbooks/tasks.js';
import { diagnostic } from '../../base/diagnostics/diagnostic.js';
import { identify } from '../../base/diagnostics/folding.js';
import { isSensitive } from '../../base/secrecy/secrecy.js';
import { spanOf } from '../../base/source/source.js';
import { wordSpan } from '../../base/source/word-span.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import type { Node, StringNode } from '../../formats/yaml/node.js';
import type { JinjaStatement } from '../../formats/jinja/template-files.js';
import type { RuleFinding } from '../finding.js';
import type { LintedFiles, ProjectInputs } from '../inputs.js';
import { hasStep, listKeywordOwners } from '../plays/reached-tasks.js';
import { isUnusedThirdParty } from '../plays/unused-installed.js';
import { indexRegistrations, openRegistrations, type Registration } from './registering-tasks.js';
import {
  findLoopedResult,
  isNeutral,
  listResultReads,
  type Outcome,
  type ResultRead,
} from './result-reads.js';
import { listConditions, type Conditions } from './written-conditions.js';
import { foldRepeats } from '../plays/shape-findings.js';

/** A quick test for the conditions that are worth parsing. */
const mayMisread = /fail|succe|change|\bor\b/;

/** The keys of a result through which a condition reads an outcome. */
const ofOutcome = /^(?:failed|changed|results)$/;

export function findMisreadResults(
  files: LintedFiles,
  { hosts }: Partial<ProjectInputs>,
): readonly RuleFinding[] {
  const { project } = files;
  const listRegistrations = openRegistrations(files, hosts);
  const findings = new Map<string, RuleFinding>();
  for (const conditions of listConditions(project))
    for (const [condition, writtenRead] of listReads(conditions)) {
      const read = resolveItem(writtenRead, conditions);
      const isMisread = (registration: Registration): boolean =>
        read.asks === 'whole' || isRuledOut(project, read.asks, registration, conditions);
      // Most reads end here, without a search for the definitions of their name.
      if (indexRegistrations(project).get(read.name)?.some(isMisread) !== true) continue;
      const registrations = listRegistrations(read.name, conditions);
      const [first] = registrations;
      if (first === undefined || !registrations.every(isMisread)) continue;
      if (isHarmless(writtenRead, condition, conditions)) continue;
      if (isUnusedThirdParty(project, condition.source.path)) continue;
      const finding = report(read, condition, first);
      findings.set(identify(finding.diagnostic), finding);
    }
  return [...findings.values()];
}

function listReads({ value }: Conditions): readonly (readonly [StringNode, ResultRead])[] {
  return itemsOf(value).flatMap((condition) =>
    condition.kind === 'string' && mayMisread.test(condition.value) && !isSensitive(condition)
      ? listResultReads(parseString(condition)).map((read) => [condition, read] as const)
      : [],
  );
}

/**
 * Whether another part of the conditions does the work of a misread one. In `probe is failed or probe.rc != 0`, the
 * first part is only needless: it is *neutral*, which means that it leaves the decision to the rest, and the rest reads
 * another key of the same result.
 */
function isHarmless(read: ResultRead, condition: StringNode, { value }: Conditions): boolean {
  if (read.asks === 'whole' || !isNeutral(read, parseString(condition))) return false;
  return itemsOf(value)
    .flatMap(listReadsOfCondition)
    .some(({ name, keys: [first] }) => name === read.name && first && !ofOutcome.test(first.key));
}

/** Parses an expression, or a string that is one `{{ }}`. */
function parseString({ value }: StringNode): readonly JinjaStatement[] {
  const form = value.trimStart().startsWith('{{') ? 'value' : 'expression';
  return parseText(value, form).statements;
}

/**
 * Turns a read of `item` into one of `probe` if the task loops over `probe.results`, since the same keywords decide the
 * outcome of each item.
 */
function resolveItem(read: ResultRead, { owners }: Conditions): ResultRead {
  const task = owners.at(-1);
  const variable = findItemName(task);
  const loop = nodeAt(task, 'loop') ?? nodeAt(task, 'with_items');
  if (read.name !== variable || loop?.kind !== 'string') return read;
  const [output] = parseString(loop);
  const name = output?.type === 'output' ? findLoopedResult(output.value) : undefined;
  return name === undefined ? read : { ...read, name };
}

/** Whether `failed_when: false` or `changed_when: false` has replaced the outcome when the conditions are evaluated. */
function isRuledOut(
  project: Project,
  outcome: Outcome,
  { task }: Registration,
  { keyword, owners }: Conditions,
): boolean {
  // A task evaluates `changed_when`, then `failed_when`, and then `until`. So its own `changed_when` still sees both
  // real outcomes, and its own `failed_when` still sees the real `failed`.
  const seesRealOutcome = keyword === 'changed_when' || keyword === `${outcome}_when`;
  const isOwnCondition = owners.at(-1) === task.node;
  if (seesRealOutcome && isOwnCondition) return false;
  // All conditions in the list of such a keyword must hold, so one `false` is enough.
  if (!itemsAt(task.node, `${outcome}_when`).some(isFalse)) return false;
  // A task may still fail after `failed_when: false`, as by a timeout. But only the tasks after it can see that.
  if (outcome === 'changed' || isOwnCondition) return true;
  return !mayFailAnyway(project, task);
}

const taskTimeout = {
  type: 'string',
  env: ['ANSIBLE_TASK_TIMEOUT'],
  ini: ['defaults.task_timeout'],
} as const;

/** Whether a task may run out of time or of retries, which Ansible decides after `failed_when`. */
function mayFailAnyway(project: Project, { node, blocks }: Task): boolean {
  const isLimit = (seconds: string | undefined): boolean =>
    seconds !== undefined && seconds !== '0';
  const hasTimeout = (owner: Node): boolean => isLimit(stringAt(owner, 'timeout'));
  return (
    nodeAt(node, 'until') !== undefined ||
    [...blocks, node].some(hasTimeout) ||
    isLimit(project.files.all.config().get(taskTimeout)?.value) ||
    hasStep(project, node, (step) => listKeywordOwners(step).some(hasTimeout))
  );
}

function isFalse(condition: Node): boolean {
  if (condition.kind === 'bool') return !condition.value;
  return /^(?:\{\{)?\s*[Ff]alse\s*(?:\}\})?\s*$/.test(textOf(condition) ?? '');
}

const helpOf: Readonly<Record<Outcome, string>> = {
  failed: 'test what the task returns, such as `rc`, or give it `ignore_errors: true` instead',
  changed: 'test what the task returns, such as `stdout`, or let `changed_when` tell a change',
};

function report(
  { name, node, asks }: ResultRead,
  condition: StringNode,
  { task, register }: Registration,
): RuleFinding {
  const span = wordSpan({ value: condition.value, span: condition }, node);
  if (asks === 'whole') {
    const message = `\`${name}\` is the whole result of a task, so this side of \`or\` is always true`;
    const finding = diagnostic('lint/misread-result', span, message, {
      help: `test a part of it, as in \`${name} is changed\``,
      related: [{ span: spanOf(register), message: 'it is registered here' }],
      forGate: {
        cause: 'An operand of `or` is the whole result of a task, which is always true.',
        subject: name,
      },
    });
    return {
      ...foldRepeats(finding, { key: keyOfSpan(condition), name }),
      // The finding is dropped if the same condition is reported as broken. Only the code and the place are compared.
      yieldsTo: [diagnostic('lint/broken-condition', condition, '')],
    };
  }
  const message = `\`${name}\` never counts as ${asks}, since its task has \`${asks}_when: false\``;
  const keyword = nodeAt(task.node, `${asks}_when`) ?? register;
  const finding = diagnostic('lint/misread-result', span, message, {
    help: helpOf[asks],
    related: [{ span: spanOf(keyword), message: 'the task decides that here' }],
    forGate: {
      cause: `A condition asks whether a task has ${asks}, which \`${asks}_when: false\` rules out.`,
      subject: name,
    },
  });
  return foldRepeats(finding, { key: keyOfSpan(keyword), name });
}
