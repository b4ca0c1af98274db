/**
 * Decides the *fate* of one edited value in a variable, which says whether the review must doubt that edit (see `model.ts`).
 * If `port: 80` becomes `port: 81`, the edit is `shown` if the review lists a task that changes, `idle` if every host skips
 * the tasks that read it, and `unexplained` if no task is known to read it. The first rule that fits wins.
 *
 * The *unit* is the variable, and the *leaf* is the value. A *finding* is what the comparison of tasks has made of a
 * task, of a file, or of the tasks that read a variable. Its `stage` says how far it got, from `unread` through
 * `skipped` and `equal` to `differs` (see `../model/evidence.ts`). The fate `hangsOnUndefined` is for an edit that has
 * no effect only as long as some variable is undefined, which an unread vault or a missing role may set.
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
  // The finding of the task that sets the variable or has it in its `vars`, if there is such a task.
  const task = unit.task && evidence.ofStep(unit);
  if (finding?.stage === 'differs' || evidence.isPrinted(unit.name)) return shown;
  // The variables of a nested file become keys of another one, as with `name` in `include_vars`. Only the file has a
  // finding.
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
  // The kind `inventory` is for the files in `group_vars` and `host_vars`.
  if (evidence.kindOf(unit.path) === 'inventory') {
    if (!evidence.areHostsKnown) return unexplained('unknown-effect');
    // The review lists each value of the inventory that changes on any host. This one is not listed, so all hosts keep
    // theirs. Only a value that is edited in place goes on to the rules below, if its readers are equal or were not
    // followed.
    if (!isEditedInPlace || (finding !== undefined && finding.stage !== 'equal'))
      return idle('kept-value');
  } else if (!evidence.isLoaded(unit.path)) {
    if (evidence.mayBeIncluded(unit.path)) return hangsOnUndefined;
    // No play loads the file. But if it fits a computed name of `include_vars`, `-e` may choose it.
    return evidence.isChoice(unit.path) ? unexplained('other-choice') : skippedByAll;
  }
  if (isReadByAnsible(unit)) return unread;
  if (finding === undefined || finding.stage === 'unread')
    return judgeUnread(change, unit, finding !== undefined);
  if (finding.isSkipAssumed || namesAny(leaf, finding.assumedNames)) return hangsOnUndefined;
  if (finding.stage === 'skipped') return idle('skipped-readers');
  if (finding.stage === 'overridden') return idle('overridden');
  // The readers run, and none differs. That explains a variable that is added or removed, a value that moves into or out
  // of a template, and a boolean with other quotes.
  const isRewritten =
    !isEditedInPlace ||
    isExtractedOrTemplate(counterparts, unit, leaf) ||
    (finding.stage === 'equal' && isRequoted(change, unit, leaf));
  return isRewritten ? rewritten : describeUnexplained(change, unit, leaf);
}

/**
 * The finding of the tasks that read a variable. The comparison does not follow the `vars` of a task by their names, so
 * for such a variable the finding of that task counts.
 */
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

/**
 * Whether a variable is added or removed together with its play or task, which is then *lone*: only one side runs it.
 * The entry of that play or task covers the variable, if it is removed or something reads it.
 */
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

/**
 * The fate of a variable that no evaluated task reads. `isNoticed` says that the comparison has seen the variable
 * change.
 */
function judgeUnread(
  { evidence, counterparts }: Change,
  { side, name, path }: PlacedUnit,
  isNoticed: boolean,
): Fate {
  const projects = evidence.projects.new;
  // A removed variable reaches no host if nothing reads it, either by its name or through a computed one.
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
