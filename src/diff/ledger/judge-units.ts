/**
 * Gives each edit in the changed YAML files a *fate*, which says whether the review accounts for it
 * (`account-for-edits.ts`). A *unit* is a task, a play or a variable, and its *leaves* are its single values:
 *
 *     - copy: {dest: /a, mode: "0600"}    # was `0644`: it has no equal on the old side, so each leaf is judged
 *     - command: sync                     # came from another file: only its new order and place are judged
 *
 * The `evidence` says what the comparison of tasks has made of each task and file.
 */
import type { Files } from '../../ansible/files/files.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { concatBoth, mapBoth, otherOf, type Both } from '../model/both.js';
import type { ChangedFile } from '../plays/changed-files.js';
import { openCounterparts } from './counterparts.js';
import { identify, listUnits, matchUnits, type Matching, type PlacedUnit } from './find-edits.js';
import { judgeLeaf, type Change } from './judge-leaf.js';
import { judgeVariable } from './judge-variable.js';
import { withoutEffect, type Leaf, type Judged } from './model.js';
import type { JoinedEvidence } from './open-evidence.js';
import { judgeDisplaced } from './without-hosts.js';
import { longestIncreasingSubsequence } from '../../base/data/increasing.js';

/**
 * Judges the units of all changed files. Each of the `matchings` is for one file, and has its `kept` units, which both
 * sides have, and its `edited` ones. The edited ones are matched once more across all files, which finds those that
 * have only moved. Then each leaf of the rest gets a fate, and so do a new order and a new place of the kept units.
 *
 * The new side comes first, because its places are the ones that a reader can open.
 */
export function judgeUnits(
  { files, changed }: { readonly files: Both<Files>; readonly changed: readonly ChangedFile[] },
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
  // These units are no edits themselves. They only serve as the equals of edited ones.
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
  const placesOfRemoved = new Map(
    acrossFiles.kept
      .filter((pair) => ofUnchangedFiles.has(pair.new))
      .map((pair) => [pair.new.span, pair.old.span]),
  );
  return [
    // First, each leaf of the units that have no equal anywhere.
    ...[...acrossFiles.edited.new, ...acrossFiles.edited.old]
      .filter((unit) => !ofUnchangedFiles.has(unit))
      .flatMap((unit) => judgeLeaves(change, unit)),
    // Then the units that keep their text, but may run in another order.
    ...[...matchings.map(({ kept }) => kept), ...movedUnits].flatMap((pairs) =>
      judgeOrder(evidence, pairs),
    ),
    // Last, the units that keep their text, but stand in another place. The last argument says whether that place is in
    // another file. `judgeDisplaced` finds something only if the hosts are not known.
    ...matchings.flatMap(({ kept }) => judgeDisplaced(evidence, kept, false)),
    ...movedUnits.flatMap((pairs) => judgeDisplaced(evidence, pairs, true)),
  ].map((edit) => ({ ...edit, span: placesOfRemoved.get(edit.span) ?? edit.span }));
}

/** Gives each leaf of an edited unit a fate. A variable is reported as a whole, and any other leaf at its own value. */
function judgeLeaves(change: Change, unit: PlacedUnit): readonly Judged[] {
  const isVariable = unit.kind === 'variable';
  return unit.leaves.map((leaf) => ({
    fate: (isVariable ? judgeVariable : judgeLeaf)(change, unit, leaf),
    span: isVariable ? unit.span : leaf.value,
    key: isVariable ? unit.name : nameLeaf(leaf),
  }));
}

/**
 * Recognises an edited play or role entry on the other side. It `stays` if an edited unit there has its name. If both
 * sides have equally many edited plays, the *rival* of a play is the one at the same position.
 */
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

/** Such as `environment.DEBUG`. Indexes are left out, and so are deeper keys, since they are data. */
function nameLeaf({ keys }: Leaf): string {
  return keys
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
  // A stage says how far the comparison got with a task: `skipped` if no host runs it, `differs` if the review shows
  // it, and otherwise `traced` or `equal`. The import of a playbook has no stage, so it counts as shown if the review
  // shows any move.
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
  // `withoutEffect` makes the fate `unexplained`, with a reason that only says that no effect was found.
  return [{ fate: withoutEffect('only-order'), span, key: kind }];
}
