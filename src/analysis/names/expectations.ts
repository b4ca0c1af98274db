/**
 * Finds the signs that a project leaves a variable unset on purpose, so that reading it is no mistake. Each of these is
 * such a sign for `release`:
 *
 *     when: release is defined
 *     version: "{{ release | mandatory }}"
 *     # release: 1.2
 */
import { basename } from 'node:path';
import { oncePerObject } from '../../base/data/memo.js';
import type { Span } from '../../base/source/source.js';
import { collectFromNodes } from '../../formats/yaml/walk.js';
import { classifyPath } from '../../ansible/files/path-kind.js';
import { itemsOf } from '../playbooks/fields.js';
import { mayBeIgnored } from '../playbooks/ignore-files.js';
import type { Project } from '../playbooks/model.js';
import { findLoop, type Task } from '../playbooks/tasks.js';
import { callOf } from '../catalog/keywords.js';
import { isPlay } from '../file-users/file-users.js';
import { listMentions, textAfter, textBefore } from '../search/mentions.js';
import { listSteps, type PlayRun } from '../traces/steps.js';
import { expectsUnset, findReads, type NameRead } from './reads.js';
import { isEvaluated, isTemplate, listUsers, type NameScope } from './scope.js';
import { listReadsOfCondition } from '../playbooks/task-reads.js';
import { encloses } from '../../base/source/ranges.js';

export interface Expectation {
  /**
   * - `guarded`: a read works without the name.
   * - `asked`: `mandatory` or an assertion fails on purpose without it.
   * - `documented`: a document, comment, script, plugin or example gives it a value.
   * - `other environment`: the `group_vars` or `host_vars` of another environment do.
   */
  readonly kind: 'guarded' | 'asked' | 'documented' | 'other environment';
  readonly span: Span;
}

/** Lists the signs for a name, wherever they are in the project. Passing the name with `-e` is left to `isPassed`. */
export function listExpectations(scope: NameScope, name: string): readonly Expectation[] {
  const { project, sources } = scope;
  return [
    // The guard of a read is what its author has written for the case that the name is unset, such as `default`.
    ...findReads(project, name, sources)
      .filter(({ guard }) => expectsUnset(guard))
      .map(({ guard, span }): Expectation => ({
        kind: guard.kind === 'asked' ? 'asked' : 'guarded',
        span,
      })),
    ...listMentions(project, name).flatMap((span) => {
      const kind = classifyAssignment(scope, span);
      return kind === undefined ? [] : { kind, span };
    }),
  ];
}

/**
 * Says which sign a mention of the name is. Undefined unless the mention gives the name a value in a place that no play
 * of this environment evaluates.
 */
function classifyAssignment(scope: NameScope, mention: Span): Expectation['kind'] | undefined {
  const { project } = scope;
  const { path } = mention.source;
  const { kind, role } = classifyPath(project, path);
  const after = textAfter(mention);
  // The code of a plugin has the name in quotes, as in `variables['release']`.
  if (kind === 'plugins' && /^["']/.test(after)) return 'documented';
  // A value follows the name, as in `release: 1.2` and `release = 1.2`.
  if (!/^["'`]?(?::| *=(?!=))/.test(after)) return undefined;
  if (basename(path).startsWith('argument_specs.')) return 'documented';
  // The keys in a template or a copied file belong to another program.
  if (isTemplate(project, path) || kind === 'files') return undefined;
  // The line is commented out.
  if (/(?:^|\n)[ \t]*#[# \t-]*$/.test(textBefore(mention))) return 'documented';
  // A file that a play evaluates, or any file of tasks, is code and no documentation.
  if (isEvaluated(scope, path) || /^(?:tasks|handlers|meta)$/.test(kind)) return undefined;
  if (kind === 'group_vars' || kind === 'host_vars')
    return /sample|example|dist/.test(basename(path)) ? 'documented' : 'other environment';
  // What is left outside roles is taken for a document, a script or an example.
  return role === undefined ? 'documented' : undefined;
}

/** Whether an assertion takes the name for granted, as `that: port > 1` does, and `that: port is defined` does not. */
export function isAssumedByAssertion({ files }: Project, { guard, span }: NameRead): boolean {
  if (guard.kind !== 'asked' || guard.by !== 'assert') return false;
  // In both examples, the assertion gives the read the guard `asked`. So the condition around the read is parsed again
  // alone: `port > 1` then has no guard, and `port is defined` has one.
  const { root } = files.parseIf(span.source.path);
  return collectFromNodes(root ? [root] : [], (node, entry) =>
    entry?.key === 'that' ? itemsOf(node) : [],
  )
    .flat()
    .filter((condition) => encloses(condition, span))
    .flatMap(listReadsOfCondition)
    .some((read) => read.span.start === span.start && read.guard.kind === 'none');
}

/**
 * Whether a play, or an earlier one of its playbook, checks a name with `assert`, `mandatory` or
 * `is defined`, and so expects the value from whoever runs it.
 */
export function asksFor(scope: NameScope, run: PlayRun, name: string): boolean {
  const { keep, project } = run.interpreter;
  // `keep(owner, key, compute)` is a cache that belongs to the interpreter. This answer is kept for each run of a play.
  return keep(run, `asks for ${name}`, () => {
    const folders = [project.root, ...project.inventoryFolders];
    // A project that keeps its vault out of Git expects the names that start with `vault_`.
    if (name.startsWith('vault_') && mayBeIgnored(project, folders, 'group_vars/all/vault.yml'))
      return true;
    // All plays have the same reads, so these are kept under one shared owner, for which this function serves.
    const reads = keep(asksFor, name, () => findReads(project, name, scope.sources));
    const runsSoFar = run.state.runs.filter(({ index }) => index <= run.index);
    const assertions = runsSoFar.flatMap(listAssertions);
    if (reads.some((read) => assertions.some((task) => isChecked(task, read)))) return true;
    // A `mandatory` or `is defined` counts if one of these plays uses its file, or the inventory does.
    const plays = new Set(runsSoFar.map(({ play }) => play));
    return reads
      .filter(
        ({ guard }) => guard.kind !== 'none' && (guard.by === 'mandatory' || guard.by === 'test'),
      )
      .some(({ span }) => listUsers(scope, span).some((user) => !isPlay(user) || plays.has(user)));
  });
}

const listAssertions = oncePerObject(({ steps }: PlayRun): readonly Task[] =>
  listSteps(steps, ({ text }) => text.includes('assert')).flatMap(({ task }) =>
    task && callOf(task).module === 'assert' ? task : [],
  ),
);

/**
 * Whether an assertion checks a read. It checks the names in its conditions and in its loop, but not those in its
 * messages.
 */
function isChecked(assertion: Task, { guard, span }: NameRead): boolean {
  // A read in a condition has a guard because of the assertion. A read without one counts only in the loop.
  const checked = guard.kind === 'none' ? findLoop(assertion)?.value : assertion.node;
  return checked !== undefined && encloses(checked, span);
}
