/**
 * Reports a variable that nothing reads if its twin is read.
 * It is a hint if the same file sets both, or if a host with the variable runs a role that is missing.
 * A missing role makes no difference if an installed one reads the twin, and nothing sets that.
 */
import { compareWithMissingRoles } from '../../analysis/names/unseen-setters.js';
import { findDefinitions } from '../../analysis/search/definitions.js';
import { indexNames } from '../../analysis/search/name-index.js';
import { findReads } from '../../analysis/names/reads.js';
import type { Project } from '../../analysis/playbooks/model.js';
import { listNeeded } from '../../analysis/names/needed-variables.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { memo, once } from '../../base/data/memo.js';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { classifyName } from '../../base/secrecy/secret-names.js';
import { spanOf, type Span } from '../../base/source/source.js';
import { didYouMean } from '../../base/text/suggest.js';
import { findTwins } from '../../base/text/twins.js';
import { findEntry, type Entry } from '../../formats/yaml/node.js';
import type { LintedFiles, LintedHosts } from '../inputs.js';
import { asHint } from '../seriousness.js';
import { identifyEntry, isOfInventory, type Variable } from './inventory-variables.js';
import { listPossibleVars } from '../../analysis/traces/written-scopes.js';
import type { UnreadFinding } from './name-pairs.js';
import { isThirdParty } from './third-party.js';
import { unreadTester, missingReaderTester } from './unread-tests.js';
import { openUnsetReads } from './unset-reads.js';

/** Shorter names, such as `ip` and `id`, are twins by chance. */
const minLength = 5;

/** Checks some of the `variables` of the inventory, and all those of plays and roles. */
export function findMisspelled(
  files: LintedFiles,
  hosts: LintedHosts | undefined,
  variables: readonly Variable[],
  isChecked: (variable: Variable) => boolean,
): readonly UnreadFinding[] {
  const { project } = files.use;
  const all = [...variables.filter(isChecked), ...listOfPlays(project, variables)].filter(
    ({ name }) => name.length >= minLength,
  );
  const words = all.length === 0 ? [] : indexNames(project).listWords();
  const twins = findTwins(new Set(all.map(({ name }) => name)), words);
  const reads = new Map<string, Span | undefined>();
  const isUnread = unreadTester(files);
  const reachesMissing = missingReaderTester(project, hosts);
  const hasKnownWords = wordTester(project);
  const isOfMissingRole = (name: string): boolean =>
    compareWithMissingRoles(project, name) !== undefined;
  const check = (variable: Variable, twin: string): UnreadFinding | [] => {
    const { name, layer, entry } = variable;
    const isPrivate = twin === `_${name}` || name === `_${twin}`;
    const isMadeOfTwin = listNeeded(entry.value).some((need) => need.name === twin);
    const span =
      isPrivate || isMadeOfTwin ? undefined : memo(reads, twin, () => findRead(files, twin));
    const mayBeRead =
      span !== undefined &&
      reachesMissing(variable) &&
      (isOfMissingRole(name) || openUnsetReads(files).find(twin) === undefined);
    // A role that is missing may read any name, but hardly one with a word that the project has nowhere else.
    const isOpen = mayBeRead && hasKnownWords(name, twin);
    const isHint = isOpen || (mayBeRead && !layer.kind.startsWith('role_'));
    if (span === undefined || (isOpen && isOfMissingRole(name))) return [];
    const message = `nothing reads \`${name}\`${isHint ? ', unless a role that is not installed does' : ''}`;
    const plain = diagnostic('lint/unread-variable', spanOf(entry), message, {
      help: didYouMean(twin),
      related: [{ span, message: `\`${twin}\` is read here` }],
    });
    const finding = hideSecret(plain, entry, twin);
    const pair = { unread: name, meant: twin, mayBeRead: reachesMissing(variable) };
    // Who sets both names in one place has not confused them.
    if (isOpen || findEntry(layer.vars, twin))
      return isOfInventory(layer) ? { diagnostic: asHint(finding), pair } : [];
    if (isHint) return { diagnostic: asHint(finding), pair };
    // A value that needs the twin has a finding of its own, which names this variable.
    return {
      diagnostic: finding,
      pair,
      explainedBy: [{ ...finding, code: 'lint/undefined-variable', span }],
    };
  };
  return all
    .filter((variable) => twins.has(variable.name) && isUnread(variable))
    .filter(({ entry }) => !isThirdParty(project, entry.source.path))
    .flatMap((variable) =>
      [...(twins.get(variable.name) ?? [])].flatMap((twin) => check(variable, twin)).slice(0, 1),
    );
}

/** A misspelled name, such as `db_pasword`, does not show that its value is a secret. */
export function hideSecret(finding: Diagnostic, { value }: Entry, meant = ''): Diagnostic {
  return classifyName(meant) === undefined ? finding : { ...finding, secrets: [[value]] };
}

/** A play may also load a file of the inventory. */
export function listOfPlays(project: Project, others: readonly Variable[]): readonly Variable[] {
  const { below, above } = listPossibleVars(project);
  const { files } = project;
  const taken = new Set(others.map(({ entry }) => files.system.realPath(entry.source.path)));
  const variables = [...below, ...above]
    .filter(
      ({ vars: { source } }) =>
        !taken.has(files.system.realPath(source.path)) && !files.isInstalled(source.path),
    )
    .flatMap(({ kind, name, vars }) => {
      const layer = { kind, name, order: undefined, vars };
      return vars.entries.map((entry): Variable => ({ name: entry.key, layer, entry }));
    });
  return [...groupedBy(variables, ({ entry }) => identifyEntry(entry)).values()].map(
    ([first]) => first,
  );
}

/** What only tasks set is not meant to be set by the inventory, and does not count. */
function findRead({ use: { project }, sources }: LintedFiles, name: string): Span | undefined {
  const [read] = findReads(project, name, sources);
  const definitions = read ? findDefinitions(project, name, sources).definitions : [];
  const isOfTasks = definitions.every(({ kind }) => /^(?:register|loop_var|set_fact)$/.test(kind));
  return isOfTasks && definitions.length > 0 ? undefined : read?.span;
}

/** Returns a function that says whether a name has only words that the project uses elsewhere too. */
function wordTester(project: Project): (name: string, twin: string) => boolean {
  const counts = once(() => {
    const byWord = new Map<string, number>();
    for (const name of indexNames(project).listWords())
      for (const word of new Set(name.split('_'))) byWord.set(word, (byWord.get(word) ?? 0) + 1);
    return byWord;
  });
  const isKnown = (word: string, twin: string): boolean =>
    twin.split('_').some((own) => stemOf(own) === stemOf(word)) || (counts().get(word) ?? 0) > 1;
  return (name, twin) => name.split('_').every((word) => isKnown(word, twin));
}

/** A plural, or a word with a number, is a word too. */
function stemOf(word: string): string {
  return word.replace(/[s\d]$/, '');
}
