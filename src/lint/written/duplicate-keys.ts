/**
 * Finds keys that one YAML map, or one host line of an INI file, has twice: in inventories, variables files, plays and
 * tasks. Ansible keeps only the last copy:
 *
 *     when: is_primary    # lost, and reported
 *     when: is_enabled
 *
 * The rule works on `Item`s, which are the entries, list items and INI lines of a file as they are written.
 */
import type { Project } from '../../analysis/playbooks/model.js';
import { listDistinctScopes, listTaskFiles } from '../../analysis/playbooks/scope-files.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { spanOf, textAt } from '../../base/source/source.js';
import { agreeing, someNames } from '../../base/text/some-names.js';
import { subtreeOf, type Item } from '../../formats/inventory-text/item.js';
import type { Foldable } from '../../base/diagnostics/folding.js';
import { parseTaskSources } from '../conditions/written-conditions.js';
import { isThirdParty } from '../plays/third-party.js';
import { mayRepeatKey } from './repeated-keys.js';
import type { LintedFiles } from '../inputs.js';
import { asHint } from '../seriousness.js';
import { listWarningsOfCopies } from './duplicate-hosts.js';
import { type LintedFile, scanFile } from './scanned-file.js';
import { once, oncePerObject } from '../../base/data/memo.js';
import { writtenValue } from './inventory-lines.js';
import { itemAt } from '../../base/data/arrays.js';
import { spellingOf } from '../../analysis/host-files/trace-writers.js';

export function findDuplicateKeys({ scanned, project }: LintedFiles): readonly Foldable[] {
  return [...scanned, ...scanSuspectTasks(project)].flatMap(checkFile).map((finding) => ({
    diagnostic: finding,
    // A hint in the lines of a host is dropped if that whole host is reported as a duplicate.
    explainedBy: finding.severity === 'hint' ? listWarningsOfCopies(scanned, finding.span) : [],
  }));
}

/** The playbooks and files of tasks that may have a duplicate. Those of an installed role count if a play uses it. */
function scanSuspectTasks(project: Project): readonly LintedFile[] {
  const { system, all: allFiles } = project.files;
  const usedPaths = once(
    () =>
      new Set(
        listDistinctScopes(project)
          .flatMap((scope) => listTaskFiles(project, scope))
          .map((path) => system.realPath(path)),
      ),
  );
  return parseTaskSources(project, mayRepeatKey).flatMap(({ kind, source }) => {
    const { path } = source;
    // Playbooks and files of tasks are lists. A file that git-crypt has unlocked is secret.
    if (kind !== 'list' || allFiles.isUnlocked(path)) return [];
    if (isThirdParty(project, path) && !usedPaths().has(path)) return [];
    return scanFile(source, 'tasks') ?? [];
  });
}

function checkFile({ root, content }: LintedFile): readonly Diagnostic[] {
  // In INI, only the variables of one host can be duplicates. Its line is two levels down, below a section.
  const maps =
    content === 'ini' ? root.children.flatMap(({ children }) => children) : subtreeOf(root);
  // `groupedBy` leaves out the items whose key is undefined, such as those of a list.
  return maps.flatMap(({ children }) =>
    [...groupedBy(children, identifyKey).values()].flatMap((copies) =>
      copies
        .slice(0, -1)
        .map((copy) => reportDuplicate(copy, itemAt(copies, -1), content === 'tasks')),
    ),
  );
}

/** Equal for two items with the same key. `1` and `"1"` are different keys. Undefined for `<<`, which may be repeated. */
function identifyKey(item: Item): string | undefined {
  const { key } = item;
  if (key === undefined || key === '<<') return undefined;
  // A key that YAML may read as a number, a boolean or null is compared as it is written, with its quotes.
  return /^(?:[-+.\d~]|(?:true|false|yes|no|on|off|null)$)/i.test(key) ? textAt(item) : key;
}

const collectLeafTexts = oncePerObject(
  (item: Item) => new Set(listLeaves(item).map(({ text }) => text)),
);

/** The keywords that take one value or a list of them. */
const listKeyword = /^(?:when|changed_when|failed_when|tags|notify|listen)$/;

/** The values of a key in a play or task, without what only differs in spelling, such as `yes` and `true`. */
const collectMeanings = oncePerObject((item: Item): ReadonlySet<string> => {
  const isList = listKeyword.test(item.key ?? '') && item.children.length > 0;
  return new Set(
    (isList ? item.children : [item]).map((value) =>
      // This drops quotes around a word, path or template without escapes, so that `"web"` equals `web`.
      spellingOf(writtenValue(value).replace(/^(["'])([a-z/{][^\\]*)\1$/i, '$2')),
    ),
  );
});

const usualAdvice = 'keep the one that is right';

function adviseInTasks({ key = '', parent }: Item): string {
  if (listKeyword.test(key)) return `put both values into one list, or ${usualAdvice}`;
  // A second `name` in an item of a list usually starts the next task.
  const mayLackDash = key === 'name' && parent?.key === undefined && parent?.form === 'block';
  return mayLackDash
    ? `${usualAdvice}, or add the \`-\` that starts the second entry`
    : usualAdvice;
}

/** Reports an earlier copy of a key. It is a warning if something in its value is missing from the last copy. */
function reportDuplicate(first: Item, last: Item, isInTasks: boolean): Diagnostic {
  const lost = listLostLeaves(first, last, isInTasks);
  const lostKeys = lost.flatMap(({ name }) => name ?? []);
  const report = (result: string, help: string): Diagnostic =>
    diagnostic('lint/duplicate-key', first, `\`${first.key ?? ''}\` is written twice${result}`, {
      related: [{ span: spanOf(last), message: 'Ansible keeps only this one' }],
      help,
    });
  if (subtreeOf(first).some(({ anchor }) => anchor !== undefined))
    return asHint(report(', and only aliases use the first value', 'rename the first key'));
  if (lost.length === 0) return asHint(report(', but nothing is lost', 'remove the first one'));
  return lostKeys.length === 0
    ? report(', so the first value is lost', isInTasks ? adviseInTasks(first) : usualAdvice)
    : report(
        `, so ${someNames(lostKeys)} ${agreeing(lostKeys, 'is', 'are')} lost`,
        'merge the two',
      );
}

/**
 * The leaves of an earlier copy that the last one lacks. `db: {port: 80, user: a}` before `db: {port: 80}` loses
 * `user`.
 */
function listLostLeaves(first: Item, last: Item, isInTasks: boolean): readonly Leaf[] {
  const keptTexts = collectLeafTexts(last);
  // In a task, a value may be repeated in another spelling or in a list, as `tags: "web"` is in `tags: [web, db]`.
  const isRepeatedInLast =
    isInTasks && [...collectMeanings(first)].every((value) => collectMeanings(last).has(value));
  return isRepeatedInLast ? [] : listLeaves(first).filter(({ text }) => !keptTexts.has(text));
}

/** A value without keys of its own, somewhere below a repeated key. */
interface Leaf {
  /** The path and the value. */
  readonly text: string;
  /** The last key of the path. */
  readonly name: string | undefined;
}

/** The leaves below a key. `db: {port: 80, users: [a, b]}` has two, since a list counts as one value. */
function listLeaves(item: Item, path: readonly string[] = []): readonly Leaf[] {
  const { children } = item;
  if (children.length > 0 && children.every(({ key }) => key !== undefined))
    return children.flatMap((child) => listLeaves(child, [...path, child.key ?? '']));
  const value = writtenValue(item);
  if (value === '' && path.length === 0) return [];
  return [{ text: JSON.stringify([path, value]), name: path.at(-1) }];
}
