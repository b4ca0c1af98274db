/**
 * Finds out why a task may change although it looks the same on both sides. That happens if a part of it was not
 * evaluated:
 *
 *     - template: { src: app.conf.j2, dest: /etc/app.conf }     # the template is encrypted, and `port` has changed
 *
 * The changed variables and files that such a part may read, here `port`, are the *suspects*, and the review names
 * them. A variable must also have another value at the task.
 *
 * The code looks at one `Call`, the task as one host runs it. It picks the suspects from the call's `causes`: a bit
 * mask of the changed things that may reach it, which `origins.list` turns into kinds and names. The `spread`
 * says which causes reach each *word*: a variable, or another thing that a task can read, such as `file motd.txt`.
 */
import { basename, dirname } from 'node:path';
import { findVariableReads, isOpaque } from '../../../analysis/catalog/compared-calls.js';
import type { Call } from '../../../analysis/catalog/model.js';
import { mayReadFile } from '../../../analysis/catalog/open-sources.js';
import { listUnrendered } from '../../../analysis/catalog/unknown.js';
import { parseText } from '../../../analysis/jinja/parse-code.js';
import { memo, oncePerObject } from '../../../base/data/memo.js';
import { listOpenReads } from '../../../analysis/jinja/open-reads.js';
import { mapBoth, type Both, listPresent } from '../../model/both.js';
import { type Causes, type Origin, type Spread, noCauses } from '../reach/causes.js';
import { findChangedInMaps } from '../../plays/changed-names.js';
import { entryOf, listLayersAt, traceName } from '../../../analysis/catalog/stops.js';
import type { Row } from '../reach/align-stops.js';
import type { EditedFile } from '../reach/edits.js';
import { folderWord, ofOtherHost, wordOfPath, wordsIn } from '../../../analysis/catalog/words.js';
import { listPossibleValues } from '../../../analysis/catalog/possible-values.js';
import { listComputedWords } from '../../../analysis/catalog/computed-files.js';
import { judgeHanding } from '../../../analysis/catalog/handed-files.js';
import type { Verdict } from '../../../analysis/playbooks/value.js';
import type { Node, MapNode } from '../../../formats/yaml/node.js';
import { fitsPattern, hasFixedText } from '../../../analysis/jinja/name-pattern.js';
import { isInclude } from '../../../analysis/playbooks/tasks.js';
import type { PlaybookComparison } from '../playbook-comparison.js';
import { isGuest } from '../../../analysis/traces/steps.js';
import { leaveOut } from '../differences.js';
import { pushAll } from '../../../base/data/arrays.js';
import { unite } from '../../model/lists.js';
import { indexByName } from '../../inventory/pair-lists.js';

/** How many of the edited variables are evaluated first. All of them that differ are named, so this limits the names. */
const maxNamed = 4;
/** How many further variables are evaluated in search of one that differs, if none of the first ones does. */
const maxEvaluated = 300;

/** Returns the names of the suspects, each once. `causes` are those that reach the calls on this host. */
export function findSuspects(
  playbook: PlaybookComparison,
  calls: Both<Call>,
  host: string,
  causes: Causes,
): readonly string[] {
  const { result, standIn, mayEvaluate } = playbook;
  const { step } = calls.new;
  // Made-up hosts get no suspects. There are two kinds: `standIn` is set for a play that matches no real host, and a
  // guest shows the variables of a group or host that no play names.
  const isMadeUp = standIn !== undefined || isGuest(step, host);
  // A call `isOpaque` if a part of it was not evaluated. `mayEvaluate` is false once the limit on all work is reached.
  if (causes === noCauses || isMadeUp || !isOpaque(calls.new) || !mayEvaluate(step, host))
    return [];
  const suspects = result.work.searchDoubts(() => listSuspects(playbook, calls, host, causes));
  // The search is not run once the limit on such work is spent. `leaveOut` then notes that the host was not compared.
  if (suspects === undefined) leaveOut(result, 'calls', step, host);
  return [...new Set(suspects)];
}

/** The suspects in three parts: variables of this host, files, and what the call may read from other hosts. */
function listSuspects(
  playbook: PlaybookComparison,
  calls: Both<Call>,
  host: string,
  causes: Causes,
): readonly string[] {
  const { origins } = playbook.edits;
  const suspectFiles = origins
    .list(causes)
    .flatMap((origin) => (isSuspectFile(playbook, calls, host, origin) ? origin.name : []));
  const readCauses = selectReadCauses(playbook, calls.new, causes);
  if (readCauses === noCauses) return suspectFiles;
  // `fromOthers` selects the causes that the call may read from other hosts, as through `hostvars`. The groups and
  // inventory variables among them are suspects without being evaluated. A role or file that was not read gets no such
  // suspects.
  const ofOtherHosts = origins
    .list(isUnreadCode(calls.new) ? noCauses : readCauses & origins.fromOthers())
    .filter(({ kind, isOfPlay }) => kind === 'group' || (kind === 'variable' && !isOfPlay))
    .map(({ kind, name }) => (kind === 'group' ? `groups.${name}` : name));
  const suspectVariables = listSuspectVariables(playbook, calls, host, readCauses);
  return [...suspectVariables, ...suspectFiles, ...ofOtherHosts];
}

/** Whether the call stands for a whole role or file of tasks that was not read. */
function isUnreadCode(call: Call): boolean {
  return call.gap !== undefined;
}

/** Those of the `causes` that may change a variable which the unevaluated parts of the call read. */
function selectReadCauses(playbook: PlaybookComparison, call: Call, causes: Causes): Causes {
  // These parts read any variable, or only those that some expressions *pick* by name, as `vars[name ~ '_port']` does.
  const reads = findVariableReads(call);
  if (reads === 'any') return causes;
  // `|` joins the causes of all expressions, and `&` keeps those that reach this call. An expression that may pick any
  // name gives all causes.
  return (
    reads.reduce((sum, code) => sum | (findPickedCauses(playbook, code) ?? causes), noCauses) &
    causes
  );
}

const pickedCauses = oncePerObject((_spread: Spread) => new Map<string, Causes | undefined>());

/** The causes that may change a variable which the expression `code` picks. Undefined if it may pick any name. */
function findPickedCauses({ edits, spread }: PlaybookComparison, code: string): Causes | undefined {
  return memo(pickedCauses(spread), code, () => {
    // Each computed name gives a pattern, such as `*_port` for `vars[name ~ '_port']`.
    const patterns = listOpenReads(parseText(code, 'expression').statements).map(
      ({ pattern }) => pattern,
    );
    if (patterns.length === 0 || !patterns.every(hasFixedText)) return undefined;
    // The regular expression keeps the names of variables, and drops words such as `group web`.
    const names = [...spread.words].filter(
      (word) => /^\w+$/.test(word) && patterns.some((pattern) => fitsPattern(pattern, word)),
    );
    // The variable may be picked from another host, so `widen` makes its causes count for all hosts.
    return edits.origins.widen(spread.causesOf(names));
  });
}

const indexFiles = oncePerObject(indexByName<EditedFile>);

/**
 * Whether a cause is a file that the calls may read. Its kind says how the changed file `a.conf` has reached them:
 * - `file`: by its name, as in `src: a.conf`.
 * - `near file`: it fits a computed name such as `src: "{{ item }}.conf"`, and is on the search path of the task.
 * - `far file`: it fits a computed name that may lead into another role.
 */
function isSuspectFile(
  playbook: PlaybookComparison,
  calls: Both<Call>,
  host: string,
  { kind, name }: Origin,
): boolean {
  const file = kind.endsWith('file') ? indexFiles(playbook.edits.files).get(name) : undefined;
  if (file === undefined) return false;
  const isByName = kind === 'file';
  if (isUnreadCode(calls.new)) return isHandedFile(playbook, calls, host, { file, isByName });
  if (isByName && isOnlyLoaded(playbook, file)) return false;
  // A computed name cannot lead to the file if the source of each file that the call writes is known.
  if (!isByName && calls.new.files.every(({ source }) => source !== undefined)) return false;
  return (
    mayReadFile(calls.new, host, file.paths.new) || mayReadFile(calls.old, host, file.paths.old)
  );
}

/**
 * Whether a file of tasks or variables is only loaded, and no variable or task names it for another purpose. Its tasks
 * or values are then compared one by one, and no lookup reads its text. `hidden` is set if a side cannot read the file.
 */
function isOnlyLoaded(
  { spread, rows }: PlaybookComparison,
  { kind, paths, hidden }: EditedFile,
): boolean {
  return (
    (kind === 'tasks' || (kind === 'variables' && hidden === undefined)) &&
    [paths.old, paths.new]
      .map(wordOfPath)
      // `readersOf` gives the variables whose values name the file.
      .every((word) => spread.readersOf(word).size === 0 && !listWordsOfTasks(rows).has(word))
  );
}

/** The words for all that the tasks of a playbook read or name, apart from the files that they load. */
const listWordsOfTasks = oncePerObject(
  (rows: readonly Row[]): ReadonlySet<string> =>
    new Set(
      rows.flatMap(listPresent).flatMap(({ step: { task, node, run } }) => {
        if (task === undefined) return [];
        const loads = isInclude(task) || task.action === 'include_vars';
        const read = loads ? task.vars : [node, ...task.vars];
        return read.flatMap((node) => wordsIn(run.project).ofValue(node));
      }),
    ),
);

/**
 * Whether the project hands a file to a role or include that was not read:
 *
 *     - role: missing_role
 *       app_config: files/app.conf
 *
 * The path may be in a variable of the host, in a task, or in the entry of that role or include. A file of variables
 * that the play loads counts only through its variables. `isByName` is false if the file only fits a computed name.
 */
function isHandedFile(
  { spread, catalogs }: PlaybookComparison,
  calls: Both<Call>,
  host: string,
  { file, isByName }: { readonly file: EditedFile; readonly isByName: boolean },
): boolean {
  // A playbook, a file of a role, and a file that cannot reach this host are never handed.
  if (file.role !== undefined || file.kind === 'playbook' || !file.listHosts().includes(host))
    return false;
  // The old side is used only for a file that the change removes.
  const key = catalogs.new.plays.project.files.system.kindOf(file.paths.new) ? 'new' : 'old';
  const path = file.paths[key];
  const { step, gap } = calls[key];
  // The variables whose values have a word, such as that of a path.
  const listReaders = (word: string): readonly string[] => [...spread.readersOf(word)];
  // Evaluates a variable for the host, and says whether a path in its value leads to the file: `yes`, `no` or `may`.
  const namesFile = (variable: string): Verdict =>
    judgeHanding(catalogs[key], { step, host }, variable, path);
  if (!isByName) {
    // The words of a value that may compute the path, as `files/{{ inventory_hostname }}.conf` does.
    const words = [...listComputedWords('near', path), folderWord(basename(dirname(path)))];
    return (
      file.kind === 'content' && unite(words, listReaders).some((name) => namesFile(name) === 'yes')
    );
  }
  const hasPath = (node: Node | undefined): boolean =>
    node !== undefined && wordsIn(step.run.project).ofValue(node).includes(wordOfPath(path));
  const variables = listReaders(wordOfPath(path));
  // A variable counts unless its value on this host is known to lack the path, or to lead to another file.
  const isInVariable = variables.some(
    (name) =>
      (listPossibleValues({ step, host }, name)?.some(hasPath) ?? true) && namesFile(name) !== 'no',
  );
  // If no variable has the path, it comes from a task, such as a `set_fact`.
  const isFromTask = variables.length === 0 && file.kind !== 'variables';
  // The last place to look is the include itself, or the entry that lists the missing role.
  return isInVariable || isFromTask || hasPath(step.task?.node ?? (gap && entryOf(gap, step)));
}

/**
 * Finds some variables that have another value at the calls. Evaluating a variable is slow, so there are two rounds:
 *
 * 1. The first few edited variables are evaluated, and all that differ are named.
 * 2. If none does, as when the `vars` of the play override them, the other edited variables follow, and then those
 *    that a task sets or that read a changed file. The first one that differs is named.
 */
function listSuspectVariables(
  { catalogs, edits: { origins }, spread, comparer }: PlaybookComparison,
  calls: Both<Call>,
  host: string,
  causes: Causes,
): readonly string[] {
  const changedThings = origins.list(causes);
  // The causes without the files that only fit a computed name.
  const definiteCauses =
    causes & ~origins.select(({ kind }) => kind === 'near file' || kind === 'far file');
  // `spread.causesOf` gives the causes that may change a variable, also through the templates in its value.
  const isReached = (name: string): boolean =>
    (spread.causesOf([name]) & definiteCauses) !== noCauses;
  const editedNames = changedThings.flatMap(({ kind, name }) =>
    kind === 'variable' && isReached(name) ? name : [],
  );
  // An edit of a task, as of its `vars`, may change the variables of a role or template that was not read.
  const hasUnreadPart = isUnreadCode(calls.new) || listUnrendered(calls.new).length > 0;
  if (hasUnreadPart && changedThings.some(({ kind }) => kind === 'task'))
    pushAll(editedNames, listEditedAround(calls, host));
  const hasOtherValue = (name: string): boolean => {
    // `traceName` gives what the variable is made of at the task, and the digest makes that comparable.
    const values = mapBoth(calls, ({ step }, key) =>
      comparer.digests.ofInputs(traceName(catalogs[key], step, host, name)),
    );
    return values.old !== values.new;
  };
  const distinctIdentifiers = (names: readonly string[]): readonly string[] =>
    [...new Set(names)].filter((name) => /^[A-Za-z_]\w*$/.test(name));
  const firstEdited = distinctIdentifiers(editedNames).slice(0, maxNamed);
  const differing = firstEdited.filter(hasOtherValue);
  if (differing.length > 0) return differing;
  // This list starts with `firstEdited`, which `slice` drops.
  const untried = distinctIdentifiers([
    ...editedNames,
    ...listStartingVariables(spread).filter(isReached),
  ]).slice(firstEdited.length);
  const suspect = untried.slice(0, maxEvaluated).find(hasOtherValue);
  if (suspect !== undefined) return [suspect];
  // If the limit has left variables untried, one of them may differ. The first edited ones are then named in its place.
  return untried.length > maxEvaluated ? firstEdited : [];
}

/** The variables that differ in the maps which the play, the roles and the tasks around a call give it. */
function listEditedAround(calls: Both<Call>, host: string): readonly string[] {
  const layers = mapBoth(calls, ({ step }) => listLayersAt(step, host));
  // These maps rank either below or above the variables of the inventory.
  const mapsAt = (level: 'below' | 'above'): Both<readonly MapNode[]> =>
    mapBoth(layers, (ofSide) => ofSide[level].map(({ vars }) => vars));
  return findChangedInMaps(mapsAt('below'), mapsAt('above'));
}

/**
 * The variables at which a difference can start: those that are edited or set by a task, and those that read a changed
 * file, a group or another host. Any other variable differs only if one of these does.
 *
 * With an edited `motd.txt`, a changed `port`, `url: "x:{{ port }}"` and `motd: "{{ lookup('file', 'motd.txt') }}"`,
 * the result is `port` and `motd`. The spread then has:
 *
 *     entrances    port, file motd.txt     what has a cause of its own
 *     variables    port, url, motd         the variables that the causes reach
 *     words        all of these, and the forms in which other hosts read the variables
 */
const listStartingVariables = oncePerObject(
  ({ words, variables, entrances, readersOf }: Spread) => {
    // The words for reads through `hostvars`, which start with `ofOtherHost('')`, and for the changed files and groups.
    const nonVariables = [...words].filter(
      (word) => word.startsWith(ofOtherHost('')) || (entrances.has(word) && !variables.has(word)),
    );
    const readers = new Set(nonVariables.flatMap((word) => [...readersOf(word)]));
    return [...variables].filter((name) => entrances.has(name) || readers.has(name));
  },
);
