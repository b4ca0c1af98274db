/**
 * Reports a variable that nothing reads if its twin is read. A twin is a name that is one edit away:
 *
 *     max_clinets: 200                # in group_vars
 *     MaxClients {{ max_clients }}    # in a template
 *
 * The finding is only a hint if the same file sets both names, or if a *missing* role, which is not installed, may read
 * the variable.
 */
import { isOfMissingRole } from '../../analysis/names/unseen-setters.js';
import { indexNames } from '../../analysis/search/name-index.js';
import type { Project } from '../../analysis/playbooks/model.js';
import { listNeeded } from '../../analysis/names/needed-variables.js';
import { once, oncePerKey } from '../../base/data/memo.js';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { classifyName } from '../../base/secrecy/secret-names.js';
import type { Span } from '../../base/source/source.js';
import { didYouMean } from '../../base/text/suggest.js';
import { findEntry, type Entry } from '../../formats/yaml/node.js';
import type { LintedFiles, LintedHosts } from '../inputs.js';
import { asHint } from '../seriousness.js';
import { identifyEntry, isOfInventory, type Variable } from './inventory-variables.js';
import type { UnreadFinding } from './name-pairs.js';
import { isThirdParty } from './third-party.js';
import { unreadTester, missingReaderTester } from './possible-readers.js';
import { openUnsetReads } from './unset-reads.js';
import { readsOf, listVarsOfPlays } from './ask-project.js';
import { firstOfEach } from '../../base/data/distinct.js';
import { listDefinitions } from '../../analysis/names/setters.js';

/** Shorter names, such as `ip` and `id`, are twins by chance. */
const minLength = 5;

/** Checks the `variables` of the inventory that pass `isChecked`, and all variables of plays and roles. */
export function findMisspelled(
  files: LintedFiles,
  hosts: LintedHosts | undefined,
  variables: readonly Variable[],
  isChecked: (variable: Variable) => boolean,
): readonly UnreadFinding[] {
  const { project } = files;
  const candidates = [...variables.filter(isChecked), ...listOfPlays(project, variables)].filter(
    ({ name }) => name.length >= minLength,
  );
  const listTwins = ({ name }: Variable): readonly string[] => indexNames(project).listTwins(name);
  const findTwinRead = oncePerKey((twin) => findRead(files, twin));
  const isUnread = unreadTester(files);
  const mayRunMissingRole = missingReaderTester(project, hosts);
  const findExcuse = excuseFinder(files);
  const checkTwin = (variable: Variable, twin: string): UnreadFinding | [] => {
    const { name, layer, entry } = variable;
    // Both names are intended if one is the private form of the other, or if the value reads the twin.
    const isPrivate = twin === `_${name}` || name === `_${twin}`;
    if (isPrivate || listNeeded(entry.value).some((need) => need.name === twin)) return [];
    const twinRead = findTwinRead(twin);
    if (twinRead === undefined) return [];
    // `name-pairs.ts` joins the findings that have the same pair of names.
    const pair = { unread: name, meant: twin, mayBeRead: mayRunMissingRole(variable) };
    // How likely it is that a missing role reads the variable: `weak`, `good`, `full`, or undefined if it is not.
    const excuse = findExcuse(name, twin, pair.mayBeRead);
    if (excuse === 'full') return [];
    // Whoever sets both names in one place has not confused them.
    const mayBeIntended = excuse === 'good' || findEntry(layer.vars, twin) !== undefined;
    // A name that may be intended gets a hint in the inventory, and nothing in a play or role.
    if (mayBeIntended && !isOfInventory(layer)) return [];
    // A weak excuse does not count among the variables of another role.
    const mentionsMissingRole =
      excuse === 'good' || (excuse === 'weak' && !layer.kind.startsWith('role_'));
    const message = `nothing reads \`${name}\`${mentionsMissingRole ? ', unless a role that is not installed does' : ''}`;
    const finding = reportUnread(entry, message, twin, twinRead);
    if (mayBeIntended || mentionsMissingRole) return { diagnostic: asHint(finding), pair };
    // If a value needs the twin, `lint/undefined-variable` at that read names this variable too, and replaces this
    // finding.
    return {
      diagnostic: finding,
      pair,
      explainedBy: [{ ...finding, code: 'lint/undefined-variable', span: twinRead }],
    };
  };
  return (
    candidates
      .filter(
        (variable) =>
          listTwins(variable).length > 0 &&
          isUnread(variable) &&
          !isThirdParty(project, variable.entry.source.path),
      )
      // A variable is reported only for the first of its twins that gives a finding.
      .flatMap((variable) =>
        listTwins(variable)
          .flatMap((twin) => checkTwin(variable, twin))
          .slice(0, 1),
      )
  );
}

/**
 * Returns a function that says how well a missing role explains that nothing reads `name`. `mayRun` is true if such a
 * role may get the variable. If the role `ntp` is missing, the excuses and their effects are:
 *
 *     full    ntp_servers    no finding
 *     good    time_servers   a hint in the inventory, and no finding in a play or role
 *     weak    ntp_sevrers    a hint, except among the variables of a role, where the excuse does not count
 */
function excuseFinder(
  files: LintedFiles,
): (name: string, twin: string, mayRun: boolean) => 'weak' | 'good' | 'full' | undefined {
  const hasKnownWords = wordTester(files.project);
  return (name, twin, mayRun) => {
    // Such as `ntp_servers`, if the role `ntp` is missing.
    const isNamedAfterRole = isOfMissingRole(files.project, name);
    if (!mayRun) return undefined;
    // An installed role reads the twin and nothing sets it, so the twin was probably meant.
    if (!isNamedAfterRole && openUnsetReads(files).find(twin) !== undefined) return undefined;
    // The name has a word that the project has nowhere else, such as `clinets`.
    if (!hasKnownWords(name, twin)) return 'weak';
    return isNamedAfterRole ? 'full' : 'good';
  };
}

/** Reports an entry that nothing reads, and suggests the name `meant`, which is read at `span`. */
export function reportUnread(entry: Entry, message: string, meant: string, span: Span): Diagnostic {
  const finding = diagnostic('lint/unread-variable', entry, message, {
    help: didYouMean(meant),
    related: [{ span, message: `\`${meant}\` is read here` }],
  });
  return hideSecret(finding, entry, meant);
}

/**
 * Hides the value in excerpts if the `meant` name is that of a secret. A misspelled name, such as `db_pasword`, is not
 * recognized as a secret by itself.
 */
export function hideSecret(finding: Diagnostic, { value }: Entry, meant = ''): Diagnostic {
  return classifyName(meant) === undefined ? finding : { ...finding, secrets: [[value]] };
}

/**
 * The variables of the project's own plays and roles. A play may load a file of the inventory too, so the files of
 * `ofInventory` are left out.
 */
export function listOfPlays(
  project: Project,
  ofInventory: readonly Variable[],
): readonly Variable[] {
  const { files } = project;
  const inventoryPaths = new Set(ofInventory.map(({ entry }) => files.realPath(entry.source.path)));
  const variables = listVarsOfPlays(project)
    .filter(
      ({ vars: { source } }) =>
        !inventoryPaths.has(files.realPath(source.path)) && !files.isInstalled(source.path),
    )
    .flatMap(({ kind, name, vars }) => {
      const layer = { kind, name, order: undefined, vars };
      return vars.entries.map((entry): Variable => ({ name: entry.key, layer, entry }));
    });
  return firstOfEach(variables, ({ entry }) => identifyEntry(entry));
}

/**
 * The first read of a name. Undefined if only tasks set the name, as `register` does, since no written variable is then
 * meant to have that name.
 */
function findRead(files: LintedFiles, name: string): Span | undefined {
  const [read] = readsOf(files, name);
  const definitions = read ? listDefinitions(files, name) : [];
  const isOnlySetByTasks = definitions.every(({ kind }) =>
    /^(?:register|loop_var|set_fact)$/.test(kind),
  );
  return isOnlySetByTasks && definitions.length > 0 ? undefined : read?.span;
}

/**
 * Returns a function that says whether each word of a name, between its `_`, also occurs in the twin or in another name
 * of the project.
 */
function wordTester(project: Project): (name: string, twin: string) => boolean {
  const counts = once(() => {
    const byWord = new Map<string, number>();
    for (const name of indexNames(project).listWords())
      for (const word of new Set(name.split('_'))) byWord.set(word, (byWord.get(word) ?? 0) + 1);
    return byWord;
  });
  const isKnown = (word: string, twin: string): boolean =>
    twin.split('_').some((twinWord) => stemOf(twinWord) === stemOf(word)) ||
    // The name in question counts too, so another name has the word only if the count is above 1.
    (counts().get(word) ?? 0) > 1;
  return (name, twin) => name.split('_').every((word) => isKnown(word, twin));
}

/** A word without a final `s` or digit, so that `ports` and `port2` count as `port`. */
function stemOf(word: string): string {
  return word.replace(/[s\d]$/, '');
}
