/**
 * Reports a variable that nothing reads if its twin is read. A twin is a name that is one edit away:
 *
 *     max_clinets: 200                # in group_vars
 *     MaxClients {{ max_clients }}    # in a template
 *
 * It is only a hint if the same file sets both names, or if a host with the variable runs a role that is not installed
 * and may read it. Such a role makes no difference if an installed one reads the twin, and nothing sets the twin.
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
  const all = [...variables.filter(isChecked), ...listOfPlays(project, variables)].filter(
    ({ name }) => name.length >= minLength,
  );
  const listTwins = ({ name }: Variable): readonly string[] => indexNames(project).listTwins(name);
  const findTwinRead = oncePerKey((twin) => findRead(files, twin));
  const isUnread = unreadTester(files);
  const meetsMissingRole = missingReaderTester(project, hosts);
  const hasKnownWords = wordTester(project);
  const check = (variable: Variable, twin: string): UnreadFinding | [] => {
    const { name, layer, entry } = variable;
    // Both names are meant if one is the private form of the other, or if the value reads the twin.
    const isPrivate = twin === `_${name}` || name === `_${twin}`;
    if (isPrivate || listNeeded(entry.value).some((need) => need.name === twin)) return [];
    const span = findTwinRead(twin);
    if (span === undefined) return [];
    const pair = { unread: name, meant: twin, mayBeRead: meetsMissingRole(variable) };
    const isNamedAfterMissing = isOfMissingRole(project, name);
    // A missing role is no excuse if an installed role reads the twin and nothing sets it, unless the variable is named
    // after the missing role.
    const missingRoleMayRead =
      pair.mayBeRead && (isNamedAfterMissing || openUnsetReads(files).find(twin) === undefined);
    // The name is plausible as one that the missing role reads, unless it has a word that the project has nowhere else.
    const isPlausible = missingRoleMayRead && hasKnownWords(name, twin);
    if (isPlausible && isNamedAfterMissing) return [];
    // Whoever sets both names in one place has not confused them.
    const mayBeMeant = isPlausible || findEntry(layer.vars, twin) !== undefined;
    // A name that may be meant gets a hint in the inventory, and nothing in a play or role.
    if (mayBeMeant && !isOfInventory(layer)) return [];
    // Even an implausible name leaves a doubt, unless it stands among the variables of a role.
    const isDoubtful = isPlausible || (missingRoleMayRead && !layer.kind.startsWith('role_'));
    const message = `nothing reads \`${name}\`${isDoubtful ? ', unless a role that is not installed does' : ''}`;
    const finding = reportUnread(entry, message, twin, span);
    if (mayBeMeant || isDoubtful) return { diagnostic: asHint(finding), pair };
    // If a value needs the twin, `lint/undefined-variable` at that read names this variable too, and replaces this finding.
    return {
      diagnostic: finding,
      pair,
      explainedBy: [{ ...finding, code: 'lint/undefined-variable', span }],
    };
  };
  return all
    .filter(
      (variable) =>
        listTwins(variable).length > 0 &&
        isUnread(variable) &&
        !isThirdParty(project, variable.entry.source.path),
    )
    .flatMap((variable) =>
      listTwins(variable)
        .flatMap((twin) => check(variable, twin))
        .slice(0, 1),
    );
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
 * Hides the value in excerpts if the `meant` name is that of a secret. A misspelled name, such as `db_pasword`, does
 * not show that itself.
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
  const taken = new Set(ofInventory.map(({ entry }) => files.realPath(entry.source.path)));
  const variables = listVarsOfPlays(project)
    .filter(
      ({ vars: { source } }) =>
        !taken.has(files.realPath(source.path)) && !files.isInstalled(source.path),
    )
    .flatMap(({ kind, name, vars }) => {
      const layer = { kind, name, order: undefined, vars };
      return vars.entries.map((entry): Variable => ({ name: entry.key, layer, entry }));
    });
  return firstOfEach(variables, ({ entry }) => identifyEntry(entry));
}

/** The first read of a name. Undefined if only tasks set the name, since no variable is meant to have it then. */
function findRead(files: LintedFiles, name: string): Span | undefined {
  const [read] = readsOf(files, name);
  const definitions = read ? listDefinitions(files, name) : [];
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
    twin.split('_').some((twinWord) => stemOf(twinWord) === stemOf(word)) ||
    (counts().get(word) ?? 0) > 1;
  return (name, twin) => name.split('_').every((word) => isKnown(word, twin));
}

/** A word without a final `s` or digit, so that `ports` and `port2` count as `port`. */
function stemOf(word: string): string {
  return word.replace(/[s\d]$/, '');
}
