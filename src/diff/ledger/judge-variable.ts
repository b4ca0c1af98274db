/**
 * Decides the *fate* of one edited value in a variable, which says whether the review must doubt that edit (see `model.ts`).
 * If `port: 80` becomes `port: 81`, the edit is `shown` if the review lists a task that changes, `idle` if every host skips
 * the tasks that read it, and `unexplained` if no task is known to read it. The first rule that fits wins.
 * The *unit* is the variable, and the *leaf* is the value. A *finding* is what the comparison of tasks has made of something.
 */
import { findUses, findWrittenUses } from '../../analysis/search/uses.js';
import { oncePerObject } from '../../base/data/memo.js';
import { otherOf } from '../model/both.js';
import type { PlacedUnit } from './find-edits.js';
import { describeUnexplained, isExtractedOrTemplate, namesAny, type Change } from './judge-leaf.js';
import {
  hangsOnUndefined,
  harmless,
  idle,
  rewritten,
  shown,
  skippedByAll,
  unexplained,
  unreached,
  type Fate,
  type Leaf,
} from './model.js';
import { readFlag, spell } from './spelling.js';
import type { Finding } from '../model/evidence.js';

const unread = unexplained('no-task-reads');

export function judgeVariable(change: Change, unit: PlacedUnit, leaf: Leaf): Fate {
  const { evidence, counterparts } = change;
  const finding = evidence.ofVariable(unit.name);
  const task = unit.task && evidence.ofStep(unit);
  if (finding?.stage === 'differs' || evidence.isPrinted(unit.name)) return shown;
  if (evidence.isNested(unit.path) && evidence.ofFile(unit.path)?.stage === 'differs') return shown;
  if (task?.stage === 'differs' && !isReadByAnsible(unit)) return shown;
  if (belongsToLoneStep(change, unit) || isDisplacedByShown(change, unit, leaf)) return shown;
  if (counterparts.survives(unit, leaf) || counterparts.isRenamed(unit)) return harmless;
  if (task?.stage === 'skipped') return task.isSkipAssumed ? hangsOnUndefined : skippedByAll;
  return judgeByReaders(change, unit, leaf);
}

/** For a value that the review does not show, and that the other side does not have. */
function judgeByReaders(change: Change, unit: PlacedUnit, leaf: Leaf): Fate {
  const { evidence, counterparts } = change;
  const isEditedInPlace = counterparts.variables[otherOf(unit.side)].has(unit.name);
  const finding = findReaders(evidence, unit, isEditedInPlace);
  if (evidence.kindOf(unit.path) === 'inventory') {
    if (!evidence.areHostsKnown) return unexplained('unknown-effect');
    // The review lists each value of the inventory that changes on any host.
    if (!isEditedInPlace || (finding !== undefined && finding.stage !== 'equal'))
      return idle('kept-value');
  } else if (!evidence.isLoaded(unit.path)) {
    if (evidence.mayBeIncluded(unit.path)) return hangsOnUndefined;
    return evidence.isChoice(unit.path) ? unexplained('other-choice') : skippedByAll;
  }
  if (isReadByAnsible(unit)) return unread;
  if (finding === undefined || finding.stage === 'unread')
    return judgeUnread(change, unit, finding !== undefined);
  if (finding.isSkipAssumed || namesAny(leaf, finding.assumedNames)) return hangsOnUndefined;
  if (finding.stage === 'skipped') return idle('skipped-readers');
  if (finding.stage === 'overridden') return idle('overridden');
  const isRewritten =
    !isEditedInPlace ||
    isExtractedOrTemplate(counterparts, unit, leaf) ||
    (finding.stage === 'equal' && isRequoted(change, unit, leaf));
  return isRewritten ? rewritten : describeUnexplained(change, unit, leaf);
}

/** What has become of the readers of a variable. Those in the `vars` of a task are not followed by name, so that task counts. */
function findReaders(
  evidence: Change['evidence'],
  unit: PlacedUnit,
  isEditedInPlace: boolean,
): Finding | undefined {
  const followed = evidence.ofVariable(unit.name);
  if (followed !== undefined || !isEditedInPlace) return followed;
  const finding = unit.task && evidence.ofStep(unit);
  return finding?.stage === 'equal' && isNamed(evidence, unit.name) ? finding : undefined;
}

/**
 * Whether a boolean gains or loses its quotes. The calls are then equal only if all its readers are options or keywords
 * for which `"yes"` is `true`.
 */
function isRequoted({ counterparts }: Change, unit: PlacedUnit, leaf: Leaf): boolean {
  const flag = readFlag(leaf.value);
  return (
    flag !== undefined &&
    counterparts.listRivals(unit, leaf).some(({ value }) => readFlag(value) === flag)
  );
}

/** A variable that comes or goes with its play or task has no value on the other side to be compared with. */
function belongsToLoneStep({ evidence, counterparts }: Change, unit: PlacedUnit): boolean {
  const { side, name } = unit;
  // A play may be new for one host, while its variable is edited for all.
  if (unit.task === undefined && counterparts.variables[otherOf(side)].has(name)) return false;
  if (!evidence.isInLoneStep(unit) && !isOfLonePlays(evidence, unit)) return false;
  return side === 'old' || isReadByAnsible(unit) || isNamed(evidence, name);
}

/**
 * Whether a leaf in the `vars` of a task only gets another position, because of an edit that the review shows. If a list
 * gains an item, those behind it shift, but only the new side has a call that differs.
 */
function isDisplacedByShown(
  { evidence, counterparts }: Change,
  unit: PlacedUnit,
  leaf: Leaf,
): boolean {
  if (unit.task === undefined || isReadByAnsible(unit)) return false;
  return (counterparts.variables[otherOf(unit.side)].get(unit.name) ?? []).some(
    (rival) =>
      rival.task !== undefined &&
      evidence.ofStep(rival)?.stage === 'differs' &&
      listSpellings(rival).has(spellWithoutPosition(leaf)),
  );
}

function spellWithoutPosition(leaf: Leaf): string {
  return JSON.stringify([leaf.keys.map((key) => (/^\d+$/.test(key) ? '' : key)), spell(leaf)]);
}

const listSpellings = oncePerObject(
  ({ leaves }: PlacedUnit): ReadonlySet<string> => new Set(leaves.map(spellWithoutPosition)),
);

/** Whether the new side reads a variable by its name. */
function isNamed({ projects }: Change['evidence'], name: string): boolean {
  return projects.new.some((project) => findWrittenUses(project, name).length > 0);
}

/**
 * Whether a variable belongs only to plays that one side has, as in the `vars_files` of a new play. Its file then
 * causes a difference, while no play that both sides have gets another value.
 */
function isOfLonePlays(evidence: Change['evidence'], unit: PlacedUnit): boolean {
  return (
    unit.task === undefined &&
    !isReadByAnsible(unit) &&
    evidence.ofVariable(unit.name) === undefined &&
    evidence.ofFile(unit.path)?.stage === 'differs'
  );
}

/** Ansible itself reads such a variable, so it needs no reader in the project. */
function isReadByAnsible({ name }: PlacedUnit): boolean {
  return name.startsWith('ansible_');
}

/** `isNoticed` says that the comparison has seen the variable change, and has followed it to no task. */
function judgeUnread(
  { evidence, counterparts }: Change,
  { side, name, path }: PlacedUnit,
  isNoticed: boolean,
): Fate {
  const projects = evidence.projects.new;
  if (side === 'old' && !counterparts.variables.new.has(name)) {
    const isComputed = projects.some((project) =>
      findUses(project, name).uses.some(({ how }) => how === 'computed'),
    );
    if (!isComputed && !isNamed(evidence, name)) return unreached('nothing-names');
  }
  const readers = evidence.projects[side].flatMap((project) => findWrittenUses(project, name));
  if (!isNoticed || readers.length === 0) return unread;
  const paths = [path, ...readers.map(({ span }) => span.source.path)];
  return paths.some(evidence.mayBeIncluded) ? hangsOnUndefined : idle('unreached-readers');
}
