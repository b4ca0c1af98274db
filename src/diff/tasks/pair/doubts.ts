/**
 * Why a call that looks the same on both sides may differ: a part of it was not read, and a change can reach that. For
 * example, an encrypted template may read a changed `port`, or include a changed file in `templates/`.
 */
import { basename, dirname } from 'node:path';
import type { Catalog } from '../../../analysis/catalog/catalog.js';
import { findVariableReads } from '../../../analysis/catalog/compared-calls.js';
import type { Call } from '../../../analysis/catalog/model.js';
import { mayReadFile } from '../../../analysis/catalog/open-sources.js';
import { listUnrendered } from '../../../analysis/catalog/unknown.js';
import type { Digests } from '../../../analysis/host-files/digests.js';
import { parseText } from '../../../analysis/jinja/parse-code.js';
import { memo, oncePerObject } from '../../../base/data/memo.js';
import { listOpenReads } from '../../../analysis/jinja/open-reads.js';
import { mapBoth, type Both } from '../../model/both.js';
import type { Causes, Origin, Origins, Spread } from '../reach/causes.js';
import { findChangedNames } from '../../plays/changed-names.js';
import { entryOf, listLayersAt, traceName } from '../../../analysis/catalog/stops.js';
import type { Row } from '../reach/align-stops.js';
import type { EditedFile } from '../reach/edits.js';
import { folderWord, ofOtherHost, wordOfPath, wordsIn } from '../../../analysis/catalog/words.js';
import { listPossibleValues } from '../../../analysis/catalog/possible-values.js';
import { listComputedWords } from '../../../analysis/catalog/computed-files.js';
import { judgeHanding } from '../../../analysis/catalog/handed-files.js';
import type { Verdict } from '../../../analysis/playbooks/value.js';
import type { Node } from '../../../formats/yaml/node.js';
import { fitsPattern, hasFixedText } from '../../../analysis/jinja/name-pattern.js';
import { isInclude } from '../../../analysis/playbooks/tasks.js';

interface Surroundings {
  readonly catalogs: Both<Catalog>;
  readonly origins: Origins;
  readonly spread: Spread;
  readonly digests: Digests;
  readonly files: readonly EditedFile[];
  /** Those of the playbook. */
  readonly rows: readonly Row[];
}

/** The most variables that are evaluated in the search for one that differs. Beyond them, the edited ones are suspects. */
const maxEvaluated = 300;
/** So many edited variables are evaluated even if one is known to differ, in order to name them. */
const maxNamed = 4;

/** The changed variables and files that two equal calls may read. `causes` are those that reach them on this host. */
export function listSuspects(
  around: Surroundings,
  calls: Both<Call>,
  host: string,
  causes: Causes,
): readonly string[] {
  const { origins } = around;
  const files = origins
    .list(causes)
    .flatMap((origin) => (isSuspectFile(around, calls, host, origin) ? origin.name : []));
  const reads = findVariableReads(calls.new);
  const ofReads =
    reads === 'any'
      ? causes
      : reads.reduce((sum, code) => sum | (findPickedCauses(around, code) ?? causes), 0n) & causes;
  if (ofReads === 0n) return [...new Set(files)];
  const ofOthers = origins
    .list(calls.new.gap ? 0n : ofReads & origins.fromOthers())
    .filter(({ kind, isOfPlay }) => kind === 'group' || (kind === 'variable' && !isOfPlay))
    .map(({ kind, name }) => (kind === 'group' ? `groups.${name}` : name));
  const variables = listSuspectVariables(around, calls, host, ofReads);
  return [...new Set([...variables, ...files, ...ofOthers])];
}

const pickedCauses = oncePerObject((_spread: Spread) => new Map<string, Causes | undefined>());

/** The causes that reach the variables whose names an expression may pick, on any host. Undefined if it may pick any name. */
function findPickedCauses({ origins, spread }: Surroundings, code: string): Causes | undefined {
  return memo(pickedCauses(spread), code, () => {
    const patterns = listOpenReads(parseText(code, 'expression').statements).map(
      ({ pattern }) => pattern,
    );
    if (patterns.length === 0 || !patterns.every(hasFixedText)) return undefined;
    const names = [...spread.words].filter(
      (word) => /^\w+$/.test(word) && patterns.some((pattern) => fitsPattern(pattern, word)),
    );
    return origins.widen(spread.causesOf(names));
  });
}

function isCodeUnread(call: Call): boolean {
  return call.gap !== undefined || listUnrendered(call).length > 0;
}

const indexFiles = oncePerObject(
  (files: readonly EditedFile[]) => new Map(files.map((file) => [file.name, file])),
);

/** A file that only fits a computed name counts if a run chooses the source of the call, and not if a template is merely unreadable. */
function isSuspectFile(
  around: Surroundings,
  calls: Both<Call>,
  host: string,
  { kind, name }: Origin,
): boolean {
  const file = kind.endsWith('file') ? indexFiles(around.files).get(name) : undefined;
  if (file === undefined) return false;
  if (calls.new.gap) return isHandedFile(around, calls, host, { file, isByName: kind === 'file' });
  if (
    kind === 'file'
      ? isOnlyLoaded(around, file)
      : calls.new.files.every(({ source }) => source !== undefined)
  )
    return false;
  return (
    mayReadFile(calls.new, host, file.paths.new) || mayReadFile(calls.old, host, file.paths.old)
  );
}

/** Whether a file of tasks or variables is named only to be loaded. What it holds is then compared, and no lookup reads its text. */
function isOnlyLoaded(
  { spread, rows }: Surroundings,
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
const listWordsOfTasks = oncePerObject((rows: readonly Row[]): ReadonlySet<string> => {
  const steps = rows.flatMap((row) => [row.old?.step ?? [], row.new?.step ?? []].flat());
  return new Set(
    steps.flatMap(({ task, node, run }) => {
      if (task === undefined) return [];
      const loads = isInclude(task) || task.action === 'include_vars';
      const read = loads ? task.vars : [node, ...task.vars];
      return read.flatMap((node) => wordsIn(run.interpreter.project).ofValue(node));
    }),
  );
});

/**
 * A role or file that was not read gets a file of the project only if its own entry or a variable of the host names it.
 * A file of variables that the play loads counts through its variables. `isByName` is false if the file only fits a computed name.
 */
function isHandedFile(
  { spread, catalogs }: Surroundings,
  calls: Both<Call>,
  host: string,
  { file, isByName }: { readonly file: EditedFile; readonly isByName: boolean },
): boolean {
  if (file.role !== undefined || file.kind === 'playbook' || !file.listHosts().includes(host))
    return false;
  const isRemoved =
    calls.new.step.run.interpreter.project.files.system.kindOf(file.paths.new) === undefined;
  const key = isRemoved ? 'old' : 'new';
  const { step, gap } = calls[key];
  const word = wordOfPath(file.paths[key]);
  const { ofValue } = wordsIn(step.run.interpreter.project);
  const namesFile = (node: Node | undefined): boolean =>
    node !== undefined && ofValue(node).includes(word);
  const judge = (name: string): Verdict =>
    judgeHanding(catalogs[key], { step, host }, name, file.paths[key]);
  if (!isByName) {
    const words = file.kind === 'content' ? listWordsOfComputed(file.paths[key]) : [];
    const computing = new Set(words.flatMap((computed) => [...spread.readersOf(computed)]));
    return [...computing].some((name) => judge(name) === 'yes');
  }
  const namers = [...spread.readersOf(word)];
  const isInVariable = namers.some(
    (name) =>
      (listPossibleValues({ step, host }, name)?.some(namesFile) ?? true) && judge(name) !== 'no',
  );
  // Without such variables, the name comes from a task, such as a `set_fact`.
  const isFromTask = namers.length === 0 && file.kind !== 'variables';
  const isInEntry = namesFile(step.task?.node ?? (gap && entryOf(gap, step)));
  return isInVariable || isFromTask || isInEntry;
}

/** The words of a value that may compute this path, as `files/{{ inventory_hostname }}.conf` does. */
function listWordsOfComputed(path: string): readonly string[] {
  return [...listComputedWords('near', path), folderWord(basename(dirname(path)))];
}

function listSuspectVariables(
  { catalogs, origins, spread, digests }: Surroundings,
  calls: Both<Call>,
  host: string,
  causes: Causes,
): readonly string[] {
  const all = origins.list(causes);
  const layers =
    isCodeUnread(calls.new) && all.some(({ kind }) => kind === 'task')
      ? mapBoth(calls, ({ step }) => listLayersAt(step, host))
      : undefined;
  const named = causes & ~origins.select(({ kind }) => kind === 'near file' || kind === 'far file');
  const isReached = (name: string): boolean => (spread.causesOf([name]) & named) !== 0n;
  const edited = [
    ...all.flatMap(({ kind, name }) => (kind === 'variable' && isReached(name) ? name : [])),
    ...(layers ? findChangedNames(layers.old, layers.new) : []),
  ];
  const differs = (name: string): boolean => {
    const values = mapBoth(calls, ({ step }, key) =>
      digests.ofInputs(traceName(catalogs[key], step, host, name)),
    );
    return values.old !== values.new;
  };
  return findDiffering(edited, () => listRoots(spread).filter(isReached), differs);
}

/** The variables that are edited or set by a task, and those that read a file, a group or another host. Any other differs only if one of these does. */
const listRoots = oncePerObject(({ words, variables, entrances, readersOf }: Spread) => {
  const outer = [...words].filter(
    (word) => word.startsWith(ofOtherHost('')) || (entrances.has(word) && !variables.has(word)),
  );
  const readers = new Set(outer.flatMap((word) => [...readersOf(word)]));
  return [...variables].filter((name) => entrances.has(name) || readers.has(name));
});

/** Evaluating a variable is slow. The edited ones come first, and those that read them only if none of these differs. */
function findDiffering(
  edited: readonly string[],
  listReaders: () => readonly string[],
  differs: (name: string) => boolean,
): readonly string[] {
  const listValid = (names: readonly string[]): readonly string[] =>
    [...new Set(names)].filter((name) => /^[A-Za-z_]\w*$/.test(name));
  const first = listValid(edited).slice(0, maxNamed);
  const differing = first.filter(differs);
  if (differing.length > 0) return differing;
  const rest = listValid([...edited, ...listReaders()]).slice(first.length);
  const next = rest.slice(0, maxEvaluated).find(differs);
  if (next !== undefined) return [next];
  return rest.length > maxEvaluated ? first : [];
}
