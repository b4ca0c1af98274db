/**
 * Decides whether the review accounts for one edited value in a variable. The answer is a `Fate` (see `model.ts`). If
 * `port: 80` becomes `port: 81`, the edit is:
 *
 * - `shown` if the review lists a task that changes;
 * - `idle` if every host skips the tasks that read `port`, its *readers*;
 * - `unexplained` if no task is known to read it. The review then reports the edit as not checked.
 *
 * The rules go by what the comparison of tasks has found for the readers, or for a task or file. The `stage` of such a
 * `Finding` says how far it got, from `unread` through `skipped` and `equal` to `differs`.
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

const noKnownReader = unexplained('no-task-reads');

/**
 * `unit` is the variable on one side, and `leaf` the edited value in it. `counterparts` looks up what the other side
 * has in their place. The first rule that fits wins.
 */
export function judgeVariable(change: Change, unit: PlacedUnit, leaf: Leaf): Fate {
  const { evidence, counterparts } = change;
  // The finding of the task that sets the variable or has it in its `vars`, if there is such a task.
  const taskFinding = unit.task && evidence.ofStep(unit);
  // `isPrinted` says that an entry of the review has this word.
  if (differs(evidence.ofVariable(unit.name)) || evidence.isPrinted(unit.name)) return shown;
  // The variables of a nested file become keys of another one, as with `name` in `include_vars`. Only the file has a
  // finding.
  if (evidence.isNested(unit.path) && differs(evidence.ofFile(unit.path))) return shown;
  if (differs(taskFinding) && !isReadByAnsible(unit)) return shown;
  if (belongsToLoneStep(change, unit) || isDisplacedByShown(change, unit, leaf)) return shown;
  // The other side has the same value, perhaps in another spelling or under a new name of the variable.
  if (counterparts.survives(unit, leaf) || counterparts.isRenamed(unit)) return harmless;
  // A skip is *assumed* if it rests on an undefined variable, which an unread vault or a missing role may set.
  if (taskFinding?.stage === 'skipped')
    return taskFinding.isSkipAssumed ? hangsOnUndefined : skippedByAll;
  return judgeByReaders(change, unit, leaf);
}

function differs(finding: Finding | undefined): boolean {
  return finding?.stage === 'differs';
}

/** The edited variables with the same name on the other side. Undefined if the variable is added or removed. */
function findOnOtherSide(
  { counterparts }: Change,
  { side, name }: PlacedUnit,
): readonly PlacedUnit[] | undefined {
  return counterparts.variables[otherOf(side)].get(name);
}

/** For a value that the review does not show, and that the other side does not have. */
function judgeByReaders(change: Change, unit: PlacedUnit, leaf: Leaf): Fate {
  const { evidence, counterparts } = change;
  const isEditedInPlace = findOnOtherSide(change, unit) !== undefined;
  const finding = findReadersFinding(evidence, unit, isEditedInPlace);
  // The kind `inventory` is for the files in `group_vars` and `host_vars`.
  if (evidence.kindOf(unit.path) === 'inventory') {
    if (!evidence.areHostsKnown) return unexplained('unknown-effect');
    // The review lists each value of the inventory that changes on any host. This value is not listed, so all hosts
    // keep theirs. That is explanation enough in two cases: only one side has the definition, or its readers were
    // followed and got to any stage but `equal`, such as `skipped`. Anything else is left to the rules below.
    if (!isEditedInPlace || (finding !== undefined && finding.stage !== 'equal'))
      return idle('kept-value');
  } else if (!evidence.isLoaded(unit.path)) {
    // No play loads the file. `mayBeIncluded` says that an include in its role is skipped only for an undefined name.
    if (evidence.mayBeIncluded(unit.path)) return hangsOnUndefined;
    // If the file fits a computed name of `include_vars`, `-e` may choose it.
    return evidence.isChoice(unit.path) ? unexplained('other-choice') : skippedByAll;
  }
  if (isReadByAnsible(unit)) return noKnownReader;
  if (finding === undefined || finding.stage === 'unread')
    return judgeUnread(change, unit, finding !== undefined);
  // The readers are skipped for an undefined variable, or the value itself mentions one.
  if (finding.isSkipAssumed || namesAny(leaf, finding.assumedNames)) return hangsOnUndefined;
  if (finding.stage === 'skipped') return idle('skipped-readers');
  // The readers run, but get the value from another definition.
  if (finding.stage === 'overridden') return idle('overridden');
  // The readers run, and none differs. That explains a variable that is added or removed, a value that moves into or
  // out of a template, and a boolean with other quotes.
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
function findReadersFinding(
  evidence: Change['evidence'],
  unit: PlacedUnit,
  isEditedInPlace: boolean,
): Finding | undefined {
  const followed = evidence.ofVariable(unit.name);
  if (followed !== undefined || !isEditedInPlace) return followed;
  const finding = unit.task && evidence.ofStep(unit);
  return finding?.stage === 'equal' && isReadByName(evidence, unit.name) ? finding : undefined;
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
function belongsToLoneStep(change: Change, unit: PlacedUnit): boolean {
  const { evidence } = change;
  // A play may be new for one host, while its variable is edited for all.
  if (unit.task === undefined && findOnOtherSide(change, unit)) return false;
  if (!evidence.isInLoneStep(unit) && !isOfLonePlays(evidence, unit)) return false;
  return unit.side === 'old' || isReadByAnsible(unit) || isReadByName(evidence, unit.name);
}

/**
 * Whether a leaf in the `vars` of a task only gets another position, because of an edit that the review shows. If a
 * list gains an item, those behind it shift, but only the new side has a call that differs.
 */
function isDisplacedByShown(change: Change, unit: PlacedUnit, leaf: Leaf): boolean {
  if (unit.task === undefined || isReadByAnsible(unit)) return false;
  return (findOnOtherSide(change, unit) ?? []).some(
    (counterpart) =>
      counterpart.task !== undefined &&
      differs(change.evidence.ofStep(counterpart)) &&
      listSpellings(counterpart).has(spellWithoutPosition(leaf)),
  );
}

function spellWithoutPosition(leaf: Leaf): string {
  return JSON.stringify([leaf.keys.map((key) => (/^\d+$/.test(key) ? '' : key)), spell(leaf)]);
}

const listSpellings = oncePerObject(
  ({ leaves }: PlacedUnit): ReadonlySet<string> => new Set(leaves.map(spellWithoutPosition)),
);

/** Whether the new side reads a variable by its name. */
function isReadByName({ projects }: Change['evidence'], name: string): boolean {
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
    differs(evidence.ofFile(unit.path))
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
  // A removed variable reaches no host if nothing reads it, either by its name or through a computed one.
  if (side === 'old' && !counterparts.variables.new.has(name)) {
    const isComputed = evidence.projects.new.some((project) =>
      findUses(project, name).uses.some(({ how }) => how === 'computed'),
    );
    if (!isComputed && !isReadByName(evidence, name)) return unreached('nothing-names');
  }
  const readers = evidence.projects[side].flatMap((project) => findWrittenUses(project, name));
  if (!isNoticed || readers.length === 0) return noKnownReader;
  const paths = [path, ...readers.map(({ span }) => span.source.path)];
  return paths.some(evidence.mayBeIncluded) ? hangsOnUndefined : idle('unreached-readers');
}
