/**
 * Checks that the review accounts for every edit of a change, so that a blind spot of the comparison cannot pass for an
 * all-clear. This check, the *ledger*, reads the changed files again as plain YAML. Suppose that `DEBUG: 0` becomes
 * `DEBUG: 1` here:
 *
 *     - command: start
 *       environment: {DEBUG: 1}
 *
 * The task is a *unit*, as a play or a variable is, and the single value at `environment.DEBUG` is one of its *leaves*.
 * Each edited leaf gets a *fate*: it is shown in the review, it is harmless, it reaches no host (`idle`), or else it is
 * `unexplained`. The last two are returned, with their keys and places, but never with a value.
 *
 * Loads late: only the comparison of tasks needs it.
 */
import { createHash } from 'node:crypto';
import type { Files } from '../../ansible/files/files.js';
import type { Project } from '../../analysis/playbooks/model.js';
import { pushAll } from '../../base/data/arrays.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { byCodePoint } from '../../base/data/order.js';
import { displayName } from '../../base/source/display-name.js';
import { startOf } from '../../base/source/source.js';
import { concatBoth, mapBoth, otherOf, type Both } from '../model/both.js';
import type { Edit } from '../model/comparison.js';
import type { Evidence } from '../model/evidence.js';
import { differs, joinRenamed, type ChangedFile } from '../plays/changed-files.js';
import { openCounterparts } from './counterparts.js';
import { identify, listUnits, matchUnits, type Matching, type PlacedUnit } from './find-edits.js';
import { judgeContent, judgeUnreached } from './judge-file.js';
import { judgeLeaf, type Change } from './judge-leaf.js';
import { judgeVariable } from './judge-variable.js';
import { withoutEffect, type Fate, type Leaf, type Judged } from './model.js';
import { openEvidence, type JoinedEvidence } from './open-evidence.js';
import {
  isSameByText,
  noChangeWithGitVariables,
  withoutHosts,
  judgeDisplaced,
} from './without-hosts.js';
import { haveSameSettings } from '../model/settings-text.js';
import { lastOfEach } from '../../base/data/distinct.js';
import { longestIncreasingSubsequence } from '../../base/data/increasing.js';

interface LedgerRequest {
  readonly files: Both<Files>;
  /** The files that may have changed. Those that are equal on both sides are ignored. */
  readonly changed: readonly ChangedFile[];
  /** For each inventory whose tasks were compared: what that comparison has made of each task, variable and file. */
  readonly evidence: readonly Evidence[];
  /** The words in the entries of the review. */
  readonly printedWords: ReadonlySet<string>;
  /** The display names of the files that the review lists as a whole, such as those that are not compared. */
  readonly listed: ReadonlySet<string>;
  /** The paths of the files that need no fate, because they belong to an inventory whose tasks were not compared. */
  readonly claimed: ReadonlySet<string>;
  /** The projects of all inventories, also of those that the change does not reach. */
  readonly listProjects: () => readonly Project[];
}

interface Ledger {
  readonly unexplained: readonly Edit[];
  /** The edits that reach no host for a known reason. */
  readonly idle: readonly Edit[];
}

export function accountForEdits(request: LedgerRequest): Ledger {
  const { files, listed, listProjects } = request;
  const evidence = openEvidence(request.evidence, request.printedWords);
  const judged: Judged[] = [];
  /** The edited and the kept units of each YAML file. Other files, such as templates, are judged as a whole. */
  const filesWithUnits = new Map<ChangedFile, Matching>();
  const filesWithoutUnits: ChangedFile[] = [];
  const renames = request.evidence.flatMap(({ renamed }) => renamed);
  const changed = joinRenamed(request.changed, renames).filter((file) => differs(files, file));
  // A file is skipped, judged as one that nothing uses, or sorted into one of these two collections.
  for (const file of changed) {
    const paths = [files.new.system.realPath(file.new), files.old.system.realPath(file.old)];
    const isListed = [file.new, file.old].some((path) =>
      listed.has(displayName(files.new.system, path)),
    );
    // The review names the file as a whole, or has compared it as a whole, as it does a source of the inventory.
    if (isListed || paths.some(evidence.isSource)) continue;
    // A file has no kind if nothing is known to use it. The kind `content` is for a file that tasks copy or render.
    const [kind] = paths.flatMap((path) => evidence.kindOf(path) ?? []);
    if (kind === 'settings' && file.new.endsWith('.cfg') && haveSameSettings(files, file)) continue;
    const units = mapBoth(file, (path, side) =>
      kind && kind !== 'content' ? listUnits(files[side], side, path) : undefined,
    );
    if (kind === undefined && request.claimed.has(file.new)) continue;
    if (kind === undefined)
      judged.push(forWholeFile(files.new, file, judgeUnreached(files.new, file.new, listProjects)));
    else if (units.old && units.new)
      filesWithUnits.set(file, matchUnits({ old: units.old, new: units.new }));
    else filesWithoutUnits.push(file);
  }
  const movedFiles = findMovedFiles(files, filesWithoutUnits);
  for (const file of filesWithoutUnits)
    judged.push(
      forWholeFile(files.new, file, judgeContent(files, file, evidence, movedFiles.has(file))),
    );
  // Whether a `src` names a moved file. `{{ role_path }}/files/a` is matched by `files/a`, and `./a` by `a`.
  const isMovedFile = (name: string): boolean =>
    [...movedFiles].some((file) => file.new.endsWith(`/${name.replace(/^.*\}\}\/|^\.\//, '')}`));
  const newPaths = new Map(changed.map((file) => [file.old, file.new]));
  const newPathOf = (path: string): string => newPaths.get(path) ?? path;
  pushAll(
    judged,
    judgeUnits({ files, changed }, [...filesWithUnits.values()], { evidence, isMovedFile }),
  );
  const fates = evidence.areHostsKnown
    ? judged
    : tightenWithoutHosts(files, [...filesWithUnits.keys()], judged, evidence);
  return {
    unexplained: listEdits(fates, 'unexplained', newPathOf),
    idle: listEdits(fates, 'idle', newPathOf),
  };
}

/**
 * Makes the fates stricter if the real hosts are not known, since made-up hosts prove less. A file in which only names,
 * tags or spelling change needs no fate. Any other file is unexplained as a whole, unless it causes a difference or has
 * an edit that is more than harmless.
 */
function tightenWithoutHosts(
  files: Both<Files>,
  filesWithUnits: readonly ChangedFile[],
  judged: readonly Judged[],
  evidence: JoinedEvidence,
): readonly Judged[] {
  const respelledFiles = filesWithUnits.filter((file) => isSameByText(files, file));
  const respelledPaths = new Set(respelledFiles.flatMap((file) => [file.old, file.new]));
  const fates = judged
    .filter(({ span }) => !respelledPaths.has(span.source.path))
    .map((edit) => ({ ...edit, fate: withoutHosts(edit.fate) }));
  const pathsWithFate = new Set(
    fates.flatMap(({ fate, span }) => (fate.kind === 'harmless' ? [] : span.source.path)),
  );
  const isAccounted = (path: string): boolean =>
    respelledPaths.has(path) ||
    pathsWithFate.has(path) ||
    evidence.ofFile(files.new.system.realPath(path))?.stage === 'differs';
  const unaccounted = filesWithUnits.filter(
    (file) => !isAccounted(file.old) && !isAccounted(file.new),
  );
  return [
    ...fates,
    ...unaccounted.map((file) => forWholeFile(files.new, file, noChangeWithGitVariables)),
  ];
}

function forWholeFile({ system }: Files, { new: path }: ChangedFile, fate: Fate): Judged {
  return { fate, span: startOf({ path, name: displayName(system, path), text: '' }), key: '' };
}

/** The removed files whose bytes an added file has, and those added files. */
function findMovedFiles(
  files: Both<Files>,
  changed: readonly ChangedFile[],
): ReadonlySet<ChangedFile> {
  const byDigest = mapBoth(files, ({ system }, side) =>
    groupedBy(
      changed.filter(
        (file) => files[otherOf(side)].system.kindOf(file[otherOf(side)]) === undefined,
      ),
      (file) => {
        const read = system.readFile(file[side]);
        return 'bytes' in read ? createHash('sha256').update(read.bytes).digest('hex') : file;
      },
    ),
  );
  return new Set(
    [...byDigest.old].flatMap(([digest, removed]) => {
      const added = byDigest.new.get(digest);
      return added === undefined ? [] : [...removed, ...added];
    }),
  );
}

/**
 * Judges the units of all changed files. Each of the `matchings` is for one file, and has its `kept` units, which both
 * sides have, and its `edited` ones. The edited ones are matched once more across all files, which finds those that
 * have only moved. Then each leaf of the rest gets a fate, and so do a new order and a new place of the kept units.
 *
 * The new side comes first, because its places are the ones that a reader can open.
 */
function judgeUnits(
  { files, changed }: Pick<LedgerRequest, 'files' | 'changed'>,
  matchings: readonly Matching[],
  { evidence, isMovedFile }: Pick<Change, 'evidence' | 'isMovedFile'>,
): readonly Judged[] {
  // An edited unit may have its equal in an unchanged file that only one side runs, as after a new include.
  // `evidence.gained` has the files that only one side runs.
  const unitsOfGainedFiles = mapBoth(evidence.gained, (paths, side) => {
    const changedPaths = new Set(changed.map((file) => files[side].system.realPath(file[side])));
    return paths.flatMap((path) =>
      changedPaths.has(path) ? [] : (listUnits(files[side], side, path) ?? []),
    );
  });
  const candidates = mapBoth(unitsOfGainedFiles, (units, side) => [
    ...matchings.flatMap(({ edited }) => edited[side]),
    ...units,
  ]);
  const acrossFiles = matchUnits(candidates);
  // What the rules for a single leaf need to know about the whole change.
  const change: Change = {
    ...matchEditedPlays(acrossFiles.edited),
    evidence,
    isMovedFile,
    counterparts: openCounterparts(candidates, evidence),
  };
  const ofUnchangedFiles = new Set(concatBoth(unitsOfGainedFiles));
  // The units that have moved, by their old and new file. At least one of these two is a changed file.
  const movedByPaths = groupedBy(
    acrossFiles.kept.filter(
      (pair) => !ofUnchangedFiles.has(pair.old) || !ofUnchangedFiles.has(pair.new),
    ),
    (pair) => `${pair.old.path}\n${pair.new.path}`,
  );
  const movedUnits = [...movedByPaths.values()];
  // If a unit is removed in favour of its copy in an unchanged file, the edit is reported at the place of the removed
  // one.
  const editedPlaces = new Map(
    acrossFiles.kept
      .filter((pair) => ofUnchangedFiles.has(pair.new))
      .map((pair) => [pair.new.span, pair.old.span]),
  );
  return [
    // First, each leaf of the units that have no equal anywhere.
    ...[...acrossFiles.edited.new, ...acrossFiles.edited.old]
      .filter((unit) => !ofUnchangedFiles.has(unit))
      .flatMap((unit) =>
        unit.leaves.map((leaf) => ({
          fate: (unit.kind === 'variable' ? judgeVariable : judgeLeaf)(change, unit, leaf),
          span: unit.kind === 'variable' ? unit.span : leaf.value,
          key: nameLeaf(unit, leaf),
        })),
      ),
    // Then the units that keep their text, but may run in another order.
    ...[...matchings.map(({ kept }) => kept), ...movedUnits].flatMap((pairs) =>
      judgeOrder(evidence, pairs),
    ),
    // Last, those that keep their text, but stand in another place: first within a file, and then in another file.
    ...matchings.flatMap(({ kept }) => judgeDisplaced(evidence, kept, false)),
    ...movedUnits.flatMap((pairs) => judgeDisplaced(evidence, pairs, true)),
  ].map((edit) => ({ ...edit, span: editedPlaces.get(edit.span) ?? edit.span }));
}

/** Recognises an edited play or role entry on the other side by its name, and a play also by its position. */
function matchEditedPlays(edited: Matching['edited']): Pick<Change, 'stays' | 'findRivalPlay'> {
  const keyOfName = ({ kind, name }: PlacedUnit): string => `${kind} ${name}`;
  const editedNames = mapBoth(edited, (units) => new Set(units.map(keyOfName)));
  const plays = mapBoth(edited, (units) => units.filter(({ kind }) => kind === 'play'));
  const positions = new Map(
    [plays.old, plays.new].flatMap((units) => units.map((unit, index) => [unit, index])),
  );
  return {
    findRivalPlay: (unit) =>
      plays.old.length === plays.new.length
        ? plays[otherOf(unit.side)][positions.get(unit) ?? -1]
        : undefined,
    stays: (unit) => editedNames[otherOf(unit.side)].has(keyOfName(unit)),
  };
}

/** Such as `environment.DEBUG`. Deeper keys are left out, since they are data. */
function nameLeaf({ kind, name }: PlacedUnit, { keys }: Leaf): string {
  return kind === 'variable'
    ? name
    : keys
        .slice(0, 2)
        .filter((key) => !/^\d+$/.test(key))
        .join('.');
}

/**
 * Gives the fate `unexplained` to a new order of tasks or plays that run, unless the review shows it. `pairs` are in
 * the new order, and from one old file.
 */
function judgeOrder(
  evidence: JoinedEvidence,
  pairs: readonly Both<PlacedUnit>[],
): readonly Judged[] {
  // A stage says how far the comparison got with a task: `skipped` if no host runs it, `differs` if the review shows it,
  // and otherwise `traced` or `equal`. The import of a playbook has no stage, so it counts as shown if the review shows
  // any move.
  const stageOfImports = evidence.showsMove ? 'differs' : 'traced';
  const stageOf = (unit: PlacedUnit): string =>
    unit.kind === 'import' ? stageOfImports : (evidence.ofStep(unit)?.stage ?? 'skipped');
  // A unit that differs is left out, since the review may name either of two units that have swapped places.
  const runsUnchanged = (unit: PlacedUnit): boolean =>
    !['skipped', 'differs'].includes(stageOf(unit));
  const equalUnits = groupedBy(pairs, (pair) => identify(pair.new));
  // Variables have no order, and equal units cannot be told apart.
  const hasOrder = (unit: PlacedUnit): boolean =>
    !['variable', 'metadata', 'block'].includes(unit.kind) &&
    equalUnits.get(identify(unit))?.length === 1;
  const ordered = pairs.filter(
    (pair) => hasOrder(pair.new) && runsUnchanged(pair.new) && runsUnchanged(pair.old),
  );
  // The longest series of units that keeps its old order stays. The others have moved, and the first is reported.
  const staying = longestIncreasingSubsequence(ordered.map(({ old }) => old.span.start));
  const firstMoved = ordered.find((_pair, index) => !staying.has(index));
  if (firstMoved === undefined) return [];
  const { kind, span } = firstMoved.new;
  return [{ fate: withoutEffect('only-order'), span, key: kind }];
}

/**
 * The edits whose fate is of this `kind`, by file and position. A key that is listed on the new side of a file is not
 * listed again for the old one.
 */
function listEdits(
  judged: readonly Judged[],
  kind: 'idle' | 'unexplained',
  newPathOf: (path: string) => string,
): readonly Edit[] {
  const edits = judged.flatMap(({ fate, span, key }) =>
    'reason' in fate && fate.kind === kind ? { ...fate, span, key } : [],
  );
  const byKey = groupedBy(edits, ({ span, key }) => `${newPathOf(span.source.path)}\n${key}`);
  return [...byKey.values()]
    .flatMap((editsOfKey) => {
      const ofFirstSide = editsOfKey.filter(
        ({ span }) => span.source === editsOfKey[0].span.source,
      );
      return lastOfEach(ofFirstSide, (edit) => edit.span.start);
    })
    .sort(
      (left, right) =>
        byCodePoint(left.span.source.name, right.span.source.name) ||
        left.span.start - right.span.start,
    );
}
