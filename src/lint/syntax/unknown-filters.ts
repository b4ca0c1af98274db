/**
 * Finds the filters and tests that do not exist, also where `map` or `select` gets their name as text:
 *
 *     {{ name | uper }}
 *     {{ names | map('uper') }}
 */
import { spanOfNode, parseCode, collectFromExpressions } from '../../analysis/jinja/parse-code.js';
import { itemsAt } from '../../analysis/playbooks/fields.js';
import { keyOfRealSpan, type Project } from '../../analysis/playbooks/model.js';
import { checkName, openVocabulary } from '../../analysis/vocabulary/check-name.js';
import { isForOtherVersion } from '../../analysis/vocabulary/version-guards.js';
import { oncePerObject } from '../../base/data/memo.js';
import { shortPluginName } from '../../base/text/ansible-names.js';
import type { TextRange } from '../../formats/jinja/scan-jinja.js';
import type { JinjaNode, JinjaStatement } from '../../formats/jinja/template-files.js';
import type { RuleFinding } from '../finding.js';
import type { LintedCode, LintedFiles, ProjectInputs } from '../inputs.js';
import { listCheckedTasks } from '../plays/checked-tasks.js';
import { isWrongInAllVersions, reportWrongWord } from '../wrong-words.js';
import { failsWithText, nowhere } from './jinja-texts.js';
import { listParsedJinja, type ParsedJinja } from './parsed-jinja.js';
import { listInConditions, listInOwner } from './task-texts.js';
import { stringOf } from '../../formats/jinja/expressions.js';

/** A filter or test that a text names, with the range of its name. */
interface NamedPlugin extends TextRange {
  readonly kind: 'filter' | 'test';
  readonly name: string;
}

export function findUnknownFilters(
  files: LintedFiles,
  { coreVersion }: LintedCode,
  { hosts }: Partial<ProjectInputs>,
): readonly RuleFinding[] {
  const { project } = files;
  const vocabulary = openVocabulary(project, coreVersion);
  const listWrong = oncePerObject((statements: readonly JinjaStatement[]) =>
    listPlugins(statements).flatMap((plugin) => {
      const wrong = checkName(vocabulary, plugin.kind, plugin.name);
      return wrong === undefined ? [] : { plugin, wrong };
    }),
  );
  const findings = new Map<string, RuleFinding>();
  for (const { text, statements } of [
    ...listParsedJinja(files, hosts),
    ...parseUnusedTasks(project),
  ]) {
    for (const { plugin, wrong } of mayNamePlugin(text.value) ? listWrong(statements) : []) {
      // A file that no task certainly renders may only be copied.
      if (text.form === 'file' && !text.usage.isReached()) continue;
      const span = spanOfNode(text, plugin);
      // A `when` on the version of Ansible may keep the name from the versions that lack it.
      // The `when` of a template file is that of the task which renders it.
      const place = text.form === 'file' ? text.usage.task?.node : span;
      if (place !== undefined && isForOtherVersion(project, wrong, place)) continue;
      // One place may be listed several times. It gets one finding, which is a certain failure if any of them is.
      const key = `${keyOfRealSpan(project, span)} ${wrong.word}`;
      if (findings.get(key)?.isCertainFailure === true) continue;
      const isCertainFailure = isWrongInAllVersions(wrong) && failsWithText(project, text);
      findings.set(key, { diagnostic: reportWrongWord(wrong, span), isCertainFailure });
    }
  }
  return [...findings.values()];
}

/** A quick test for a text that may have a filter or a test. */
function mayNamePlugin(text: string): boolean {
  return /\||\bis\b|\bfilter\b/.test(text);
}

/** The Jinja in the tasks of the roles and files that no known play uses. */
function parseUnusedTasks(project: Project): readonly ParsedJinja[] {
  const tasks = listCheckedTasks(project).flatMap((list) => (list.isUsed ? [] : list.tasks));
  const owners = new Set(tasks.flatMap(({ blocks, node }) => [...blocks, node]));
  const assertions = tasks.flatMap(({ action, args }) =>
    action === 'assert' ? itemsAt(args, 'that') : [],
  );
  return [
    ...[...owners].flatMap((owner) => listInOwner(owner, nowhere)),
    ...assertions.flatMap((assertion) => listInConditions(assertion, nowhere)),
  ]
    .filter(({ value }) => mayNamePlugin(value))
    .map((text) => ({ ...parseCode(text), text }));
}

/** The filters that take the name of a filter or test, and the position of that argument. */
const namingFilters: ReadonlyMap<string, readonly [NamedPlugin['kind'], number]> = new Map([
  ['map', ['filter', 0]],
  ['select', ['test', 0]],
  ['reject', ['test', 0]],
  ['selectattr', ['test', 1]],
  ['rejectattr', ['test', 1]],
]);

const listPlugins = oncePerObject((statements: readonly JinjaStatement[]) =>
  collectFromExpressions<NamedPlugin>(statements, (node) => {
    if (node.type !== 'filter' && node.type !== 'test') return [];
    const plugin = { kind: node.type, name: node.name, ...node.nameSpan };
    return node.type === 'filter'
      ? [plugin, ...listNamedIn(node.name, node.args.positional)]
      : plugin;
  }),
);

/** The filter or test that an argument names, as `'upper'` does in `map('upper')`. */
function listNamedIn(filter: string, args: readonly JinjaNode[]): readonly NamedPlugin[] {
  const [kind, position = 0] = namingFilters.get(shortPluginName(filter)) ?? [];
  const argument = args[position];
  const name = stringOf(argument) ?? '';
  return kind && argument && /^[\w.]+$/.test(name)
    ? [{ kind, name, start: argument.start + 1, end: argument.end - 1 }]
    : [];
}
