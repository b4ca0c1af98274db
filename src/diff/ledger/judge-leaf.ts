/**
 * Decides the *fate* of one edited value in a task, block, play or role entry, which says whether the review must doubt that
 * edit (see `model.ts`). A new `name` is `harmless`. A `dest` that moves into a variable is `rewritten`, if the calls stay equal.
 * A new `dest` for which the review shows nothing is `unexplained`. The first rule that fits wins.
 *
 * The *unit* is the task or play, and the *leaf* is the value. A leaf *survives* if the other side has it too, and its
 * *rivals* are the values that the other side has under the same key. A *finding* is what the comparison of tasks has made
 * of a unit. Its `stage` is `skipped` if no host runs the unit, `traced` if it was not evaluated because it looked
 * unchanged, and otherwise `equal` or `differs`.
 */
import { entriesOf } from '../../formats/yaml/look-up.js';
import type { Node } from '../../formats/yaml/node.js';
import { otherOf } from '../model/both.js';
import type { Finding } from '../model/evidence.js';
import type { Counterparts } from './counterparts.js';
import type { PlacedUnit } from './find-edits.js';
import { readKeyword } from './leaves.js';
import {
  hangsOnUndefined,
  harmless,
  idle,
  rewritten,
  shown,
  skippedByAll,
  unexplained,
  withoutEffect,
  type Fate,
  type Leaf,
} from './model.js';
import type { JoinedEvidence } from './open-evidence.js';
import { isTemplate, spell, textOf } from './spelling.js';

/** What the rules know about the whole change. */
export interface Change {
  readonly evidence: JoinedEvidence;
  readonly counterparts: Counterparts;
  /** Whether the other side has an edited play or role entry that is the same one. */
  readonly stays: (unit: PlacedUnit) => boolean;
  /** The edited play at the same position on the other side, if both have equally many. */
  readonly findRivalPlay: (unit: PlacedUnit) => PlacedUnit | undefined;
  /** Whether a `src` names a file that has moved with its content. */
  readonly isMovedFile: (name: string) => boolean;
}

export function judgeLeaf(change: Change, unit: PlacedUnit, leaf: Leaf): Fate {
  const finding = findStep(change.evidence, unit);
  if (finding?.stage === 'differs' && !isUnprintedOuterKeyword(change, unit, leaf)) return shown;
  if (leaf.role === 'label' || change.counterparts.survives(unit, leaf)) return harmless;
  if (isPatternOfShownPlay(change, unit, leaf)) return shown;
  if (finding === undefined) return judgeUntraced(change.evidence, unit);
  // A host skips the task only because a variable is undefined, which something unread may set.
  if (finding.isSkipAssumed && finding.stage !== 'differs') return hangsOnUndefined;
  if (finding.stage === 'skipped') return skippedByAll;
  if (!isRewritten(change, unit, leaf, finding)) return describeUnexplained(change, unit, leaf);
  // A `set_fact` is shown through the tasks that change because of its facts.
  if (change.evidence.feedsDifference(unit)) return shown;
  return namesAny(leaf, finding.assumedNames) ? hangsOnUndefined : rewritten;
}

/**
 * What the comparison has found for a unit. A role's metadata is no step, so it gets the finding of its file, or else
 * counts as compared and equal. The import of a playbook always counts as that.
 */
function findStep(evidence: JoinedEvidence, unit: PlacedUnit): Finding | undefined {
  if (unit.kind === 'metadata') return evidence.ofFile(unit.path) ?? compared;
  return unit.kind === 'import' ? compared : evidence.ofStep(unit);
}

const compared: Finding = { stage: 'equal', isSkipAssumed: false, assumedNames: new Set() };

/**
 * Whether a leaf is a keyword of a play or role entry that both sides have, and the review does not print that keyword.
 * A changed task below it then does not explain its edit. `hosts` and `tags` are exempt.
 */
function isUnprintedOuterKeyword(
  { evidence, stays }: Change,
  unit: PlacedUnit,
  { keys: [key = ''], role }: Leaf,
): boolean {
  const isAbove = (unit.kind === 'play' || unit.kind === 'role entry') && stays(unit);
  return (
    isAbove && role === 'value' && key !== 'hosts' && key !== 'tags' && !evidence.isPrinted(key)
  );
}

/**
 * Whether a leaf is the `hosts` of a play whose counterpart the review shows. If the hosts are not known, a play with
 * an edited pattern has an entry on only one side, and that entry also shows the pattern of the other.
 */
function isPatternOfShownPlay(
  { evidence, findRivalPlay }: Change,
  unit: PlacedUnit,
  { scope, keys }: Leaf,
): boolean {
  if (evidence.areHostsKnown || scope !== 'play' || keys[0] !== 'hosts') return false;
  const rival = findRivalPlay(unit);
  return rival !== undefined && evidence.ofStep(rival)?.stage === 'differs';
}

/**
 * The fate of a unit that the comparison has not met in any play. A play loads every file that any of its hosts may
 * include, so a file that was not loaded is one that all hosts skip.
 */
function judgeUntraced(evidence: JoinedEvidence, { side, path }: PlacedUnit): Fate {
  if (evidence.mayBeIncluded(path)) return hangsOnUndefined;
  if (side === 'old') return idle('no-play-ran');
  return evidence.isLoaded(path) ? unexplained('no-play-runs') : skippedByAll;
}

/** Whether equal calls explain an edit, because it is one of the known ways to say the same in other words. */
function isRewritten(change: Change, unit: PlacedUnit, leaf: Leaf, { stage }: Finding): boolean {
  const [key = ''] = leaf.keys;
  // Such a leaf only decides which calls are made, as `loop` does, so equal calls say all about it.
  if (leaf.role === 'plumbing') return true;
  // If a `set_fact` is added or removed as a whole, its facts are judged as variables, and its `no_log` needs no fate of
  // its own.
  const facts = key === 'no_log' ? unit.leaves.filter(({ scope }) => scope === 'set_fact') : [];
  if (facts.length > 0 && !facts.some((fact) => change.counterparts.survives(unit, fact)))
    return true;
  if (stage === 'traced') return false;
  if (key === 'when' && leaf.role === 'condition') return true;
  if (key === 'hosts' && leaf.scope === 'play') return !isReorderedPattern(change, unit, leaf);
  // The keyword is only added or removed, and has no other value on the other side.
  if (key === 'gather_facts' && change.counterparts.listRivals(unit, leaf).length === 0)
    return true;
  if (key === 'src' && change.isMovedFile(textOf(leaf.value))) return true;
  return (
    isExtractedOrTemplate(change.counterparts, unit, leaf) || changesOnlyScope(change, unit, leaf)
  );
}

/**
 * Whether `hosts` has the same terms in another order. Equal calls do not explain that edit, since the order of the
 * hosts is compared only with `serial`.
 */
function isReorderedPattern({ counterparts }: Change, unit: PlacedUnit, leaf: Leaf): boolean {
  const sortTerms = ({ value }: Leaf): string =>
    textOf(value)
      .split(/\s*[:,]\s*/)
      .sort()
      .join();
  return counterparts.listRivals(unit, leaf).some((rival) => sortTerms(rival) === sortTerms(leaf));
}

/**
 * Whether a template stands under this key on one side, and any value on the other, as when `dest: /etc/motd` becomes
 * `dest: "{{ motd_path }}"`.
 */
export function isExtractedOrTemplate(
  counterparts: Counterparts,
  unit: PlacedUnit,
  leaf: Leaf,
): boolean {
  const computes = ({ value, role }: Leaf): boolean => role === 'condition' || isTemplate(value);
  const rivals = counterparts.listRivals(unit, leaf);
  if (computes(leaf)) return rivals.length > 0;
  // The leaf is a literal. If its rival just reads a variable that the change adds or edits, that variable must have
  // this literal or a template as a value.
  return rivals.filter(computes).some((rival) => {
    const [, name = ''] = /^template \{\{(\w+)\}\}$/.exec(spell(rival)) ?? [];
    const values = counterparts.variables[otherOf(unit.side)]
      .get(name)
      ?.flatMap(({ leaves }) => leaves);
    return (
      values === undefined ||
      values.some(({ value }) => isTemplate(value) || spell({ ...leaf, value }) === spell(leaf))
    );
  });
}

/**
 * Whether a keyword such as `become` moves between a play, its role entries and its tasks, or only repeats what a task
 * has without it. `listSurroundings` gives the blocks, role entries and plays from which a task inherits.
 */
function changesOnlyScope(
  { evidence, counterparts }: Change,
  unit: PlacedUnit,
  leaf: Leaf,
): boolean {
  const [key = ''] = leaf.keys;
  const scopes = ['task', 'play', 'role entry'];
  if (!scopes.includes(leaf.scope) || !evidence.isCompared(key)) return false;
  // The gathering of facts has the keywords of the play, but not those of a role's entry. A move between these two
  // therefore changes it, unless the play gathers no facts.
  const affectsGathering =
    leaf.scope === 'role entry' && !evidence.listSurroundings(unit).some(gathersNothing);
  const others = scopes.filter((scope) => scope !== 'play' || !affectsGathering);
  if (others.some((scope) => counterparts.survives(unit, { ...leaf, scope }))) return true;
  const inherited = evidence
    .listSurroundings(unit)
    .flatMap((node) => readKeywordOf(node, leaf.scope, key));
  if (inherited.length === 0) return offByDefault.has(key) && spell(leaf) === 'bool false';
  return inherited.some(
    (outer) => outer.keys.join() === leaf.keys.join() && spell(outer) === spell(leaf),
  );
}

function gathersNothing(play: Node): boolean {
  return readKeywordOf(play, 'play', 'gather_facts').some((leaf) => spell(leaf) === 'bool false');
}

/** The leaves of the keyword `key` of a play, block or role entry. */
function readKeywordOf(owner: Node, scope: string, key: string): readonly Leaf[] {
  return entriesOf(owner).flatMap((entry) => (entry.key === key ? readKeyword(scope, entry) : []));
}

/** Unlike `become`, these cannot be turned on from the command line. */
const offByDefault = new Set(['ignore_errors', 'no_log', 'run_once']);

export function namesAny({ value }: Leaf, names: ReadonlySet<string>): boolean {
  return names.size > 0 && (textOf(value).match(/\w+/g) ?? []).some((word) => names.has(word));
}

export function describeUnexplained({ counterparts }: Change, unit: PlacedUnit, leaf: Leaf): Fate {
  if (counterparts.listRivals(unit, leaf).length > 0) return withoutEffect('only-value');
  return withoutEffect(unit.side === 'old' ? 'only-removed' : 'only-added');
}
