/**
 * Finds the *suspects* of a call that looks the same on both sides: the changed variables and files that a part of it
 * may read which was not evaluated. For example, an encrypted template may read a changed `port`, or include a changed
 * file in `templates/`. The review then says that the task may change.
 *
 * A *cause* is a changed variable, group, file or task, and the *spread* has the *words*, mostly names of variables,
 * that each cause may change. A set of causes is a bit mask, in which `0n` means none. A call is *opaque* if a part of it
 * was not evaluated. A call with a `gap` stands for a whole role or file that was not read.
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

/**
 * The search for a variable that differs evaluates at most this many. Beyond that, the edited ones count as suspects.
 */
const maxEvaluated = 300;
/** So many edited variables are evaluated even if one is known to differ, in order to name them. */
const maxNamed = 4;

/** `causes` are those that reach the calls on this host. */
export function findSuspects(
  playbook: PlaybookComparison,
  calls: Both<Call>,
  host: string,
  causes: Causes,
): readonly string[] {
  const { result, standIn, mayEvaluate } = playbook;
  const { step } = calls.new;
  // Made-up hosts get no suspects. A `standIn` runs a play without hosts, and a guest is a host that no play names.
  const isMadeUp = standIn !== undefined || isGuest(step, host);
  if (causes === noCauses || isMadeUp || !isOpaque(calls.new) || !mayEvaluate(step, host))
    return [];
  const suspects = result.work.searchDoubts(() => listSuspects(playbook, calls, host, causes));
  if (suspects === undefined) leaveOut(result, 'calls', step, host);
  return suspects ?? [];
}

function listSuspects(
  playbook: PlaybookComparison,
  calls: Both<Call>,
  host: string,
  causes: Causes,
): readonly string[] {
  const { origins } = playbook.edits;
  const files = origins
    .list(causes)
    .flatMap((origin) => (isSuspectFile(playbook, calls, host, origin) ? origin.name : []));
  // The unevaluated parts read any variable, or those whose names some expressions pick, as `vars[name ~ '_port']`
  // does.
  const reads = findVariableReads(calls.new);
  const readCauses =
    reads === 'any'
      ? causes
      : reads.reduce((sum, code) => sum | (findPickedCauses(playbook, code) ?? causes), 0n) &
        causes;
  if (readCauses === 0n) return [...new Set(files)];
  // The changed groups and inventory variables that the call may read from other hosts are named without evaluating
  // them.
  const ofOtherHosts = origins
    .list(calls.new.gap ? 0n : readCauses & origins.fromOthers())
    .filter(({ kind, isOfPlay }) => kind === 'group' || (kind === 'variable' && !isOfPlay))
    .map(({ kind, name }) => (kind === 'group' ? `groups.${name}` : name));
  const variables = listSuspectVariables(playbook, calls, host, readCauses);
  return [...new Set([...variables, ...files, ...ofOtherHosts])];
}

const pickedCauses = oncePerObject((_spread: Spread) => new Map<string, Causes | undefined>());

/**
 * The causes that reach the variables whose names an expression may pick, on any host. Undefined if it may pick any
 * name.
 */
function findPickedCauses({ edits, spread }: PlaybookComparison, code: string): Causes | undefined {
  return memo(pickedCauses(spread), code, () => {
    // Each computed name gives a pattern, such as `*_port` for `vars[name ~ '_port']`.
    const patterns = listOpenReads(parseText(code, 'expression').statements).map(
      ({ pattern }) => pattern,
    );
    if (patterns.length === 0 || !patterns.every(hasFixedText)) return undefined;
    const names = [...spread.words].filter(
      (word) => /^\w+$/.test(word) && patterns.some((pattern) => fitsPattern(pattern, word)),
    );
    return edits.origins.widen(spread.causesOf(names));
  });
}

const indexFiles = oncePerObject(
  (files: readonly EditedFile[]) => new Map(files.map((file) => [file.name, file])),
);

/**
 * Whether a cause is a file that the calls may read. A cause of the kind `file` reaches the tasks that name the file. A
 * `near file` or `far file` reaches those that compute a name which may fit it.
 */
function isSuspectFile(
  playbook: PlaybookComparison,
  calls: Both<Call>,
  host: string,
  { kind, name }: Origin,
): boolean {
  const file = kind.endsWith('file') ? indexFiles(playbook.edits.files).get(name) : undefined;
  if (file === undefined) return false;
  if (calls.new.gap)
    return isHandedFile(playbook, calls, host, { file, isByName: kind === 'file' });
  if (kind === 'file' && isOnlyLoaded(playbook, file)) return false;
  // A computed name matters only if a run chooses the source of a written file, which then has no known `source`.
  if (kind !== 'file' && calls.new.files.every(({ source }) => source !== undefined)) return false;
  return (
    mayReadFile(calls.new, host, file.paths.new) || mayReadFile(calls.old, host, file.paths.old)
  );
}

/**
 * Whether a file of tasks or variables is only loaded, and no variable or task names it for another purpose. Its tasks
 * or values are then compared as such, and no lookup reads its text. `hidden` is set if a side cannot read it.
 */
function isOnlyLoaded(
  { spread, rows }: PlaybookComparison,
  { kind, paths, hidden }: EditedFile,
): boolean {
  return (
    (kind === 'tasks' || (kind === 'variables' && hidden === undefined)) &&
    [paths.old, paths.new]
      .map(wordOfPath)
      .every((word) => spread.readersOf(word).size === 0 && !listWordsOfTasks(rows).has(word))
  );
}

/** What the tasks of a playbook name, apart from the files that they load. */
const listWordsOfTasks = oncePerObject(
  (rows: readonly Row[]): ReadonlySet<string> =>
    new Set(
      rows.flatMap(listPresent).flatMap(({ step: { task, node, run } }) => {
        if (task === undefined) return [];
        const loads = isInclude(task) || task.action === 'include_vars';
        const read = loads ? task.vars : [node, ...task.vars];
        return read.flatMap((node) => wordsIn(run.interpreter.project).ofValue(node));
      }),
    ),
);

/**
 * Whether the project hands a file to a role or include that was not read: the entry of that role or include, or a
 * variable of the host, names the file. A file of variables that the play loads counts only through its variables.
 * `isByName` is false if the file only fits a computed name.
 */
function isHandedFile(
  { spread, catalogs }: PlaybookComparison,
  calls: Both<Call>,
  host: string,
  { file, isByName }: { readonly file: EditedFile; readonly isByName: boolean },
): boolean {
  if (file.role !== undefined || file.kind === 'playbook' || !file.listHosts().includes(host))
    return false;
  const key = catalogs.new.plays.project.files.system.kindOf(file.paths.new) ? 'new' : 'old';
  const path = file.paths[key];
  const { step, gap } = calls[key];
  // The *readers* of a word are the variables whose values have it.
  const listReaders = (word: string): readonly string[] => [...spread.readersOf(word)];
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
    node !== undefined &&
    wordsIn(step.run.interpreter.project).ofValue(node).includes(wordOfPath(path));
  const variables = listReaders(wordOfPath(path));
  const isInVariable = variables.some(
    (name) =>
      (listPossibleValues({ step, host }, name)?.some(hasPath) ?? true) && namesFile(name) !== 'no',
  );
  // If no variable has the path, it comes from a task, such as a `set_fact`.
  const isFromTask = variables.length === 0 && file.kind !== 'variables';
  return isInVariable || isFromTask || hasPath(step.task?.node ?? (gap && entryOf(gap, step)));
}

/**
 * Finds some variables that have another value at the calls. To evaluate one is slow, so the first few edited ones are
 * tried first, and the others only if none of these differs.
 */
function listSuspectVariables(
  { catalogs, edits: { origins }, spread, comparer }: PlaybookComparison,
  calls: Both<Call>,
  host: string,
  causes: Causes,
): readonly string[] {
  const all = origins.list(causes);
  // The causes without the files that only fit a computed name.
  const definite =
    causes & ~origins.select(({ kind }) => kind === 'near file' || kind === 'far file');
  const isReached = (name: string): boolean => (spread.causesOf([name]) & definite) !== 0n;
  const edited = all.flatMap(({ kind, name }) =>
    kind === 'variable' && isReached(name) ? name : [],
  );
  // An edited task may give other variables to code that was not read.
  const hasUnreadCode = calls.new.gap !== undefined || listUnrendered(calls.new).length > 0;
  if (hasUnreadCode && all.some(({ kind }) => kind === 'task')) {
    // The maps of variables that plays, roles and tasks give the step, in two levels of precedence.
    const layers = mapBoth(calls, ({ step }) => listLayersAt(step, host));
    const mapsAt = (level: 'below' | 'above'): Both<readonly MapNode[]> =>
      mapBoth(layers, (ofSide) => ofSide[level].map(({ vars }) => vars));
    pushAll(edited, findChangedInMaps(mapsAt('below'), mapsAt('above')));
  }
  const differs = (name: string): boolean => {
    const values = mapBoth(calls, ({ step }, key) =>
      comparer.digests.ofInputs(traceName(catalogs[key], step, host, name)),
    );
    return values.old !== values.new;
  };
  const listValid = (names: readonly string[]): readonly string[] =>
    [...new Set(names)].filter((name) => /^[A-Za-z_]\w*$/.test(name));
  const first = listValid(edited).slice(0, maxNamed);
  const differing = first.filter(differs);
  if (differing.length > 0) return differing;
  const rest = listValid([...edited, ...listRoots(spread).filter(isReached)]).slice(first.length);
  const next = rest.slice(0, maxEvaluated).find(differs);
  if (next !== undefined) return [next];
  return rest.length > maxEvaluated ? first : [];
}

/**
 * The variables at which a difference can start: those that are edited or set by a task, and those that read a changed
 * file, a group or another host. Any other variable differs only if one of these does. `entrances` are the words that
 * were given a cause directly, and `ofOtherHost('')` is the prefix of the words for reads through `hostvars`.
 */
const listRoots = oncePerObject(({ words, variables, entrances, readersOf }: Spread) => {
  const nonVariables = [...words].filter(
    (word) => word.startsWith(ofOtherHost('')) || (entrances.has(word) && !variables.has(word)),
  );
  const readers = new Set(nonVariables.flatMap((word) => [...readersOf(word)]));
  return [...variables].filter((name) => entrances.has(name) || readers.has(name));
});
