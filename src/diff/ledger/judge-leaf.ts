/**
 * Decides whether the review accounts for one edited value in a task, block, play or role entry. The answer is a
 * `Fate`, and only an unexplained fate makes the review warn that it may have missed something:
 *
 *     the task has an entry in the review                        shown
 *     only its `name` is new                                     harmless
 *     `dest` moves into a variable, and the task does the same   rewritten
 *     `dest` is new, and yet the review shows nothing            unexplained
 *
 * In the code, the `leaf` is the value with its keys, and the `unit` is the task or play that holds it.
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

/** The first rule that fits wins. */
export function judgeLeaf(change: Change, unit: PlacedUnit, leaf: Leaf): Fate {
  // The `stage` of the finding says what the comparison of tasks has made of the unit:
  // - `skipped`: no host runs it.
  // - `traced`: it looked unchanged, and was not evaluated.
  // - `equal`, `differs`: it was evaluated on both sides, with this result.
  const finding = findingOfUnit(change.evidence, unit);
  if (finding?.stage === 'differs' && !isUnprintedOuterKeyword(change, unit, leaf)) return shown;
  // A label, such as `name`, only describes. A leaf `survives` if the other side has it too, perhaps spelled
  // differently.
  if (leaf.role === 'label' || change.counterparts.survives(unit, leaf)) return harmless;
  if (isPatternOfShownPlay(change, unit, leaf)) return shown;
  if (finding === undefined) return judgeUntraced(change.evidence, unit);
  // A host skips the task only because a variable is undefined, which something unread may set.
  if (finding.isSkipAssumed && finding.stage !== 'differs') return hangsOnUndefined;
  if (finding.stage === 'skipped') return skippedByAll;
  if (!isRewritten(change, unit, leaf, finding)) return describeUnexplained(change, unit, leaf);
  // A `set_fact` is shown through the tasks that change because of its facts.
  if (change.evidence.feedsDifference(unit)) return shown;
  // The equal result proves nothing if the value reads a variable that was only assumed to be undefined.
  return namesAny(leaf, finding.assumedNames) ? hangsOnUndefined : rewritten;
}

/**
 * What the comparison has found for a unit. A role's metadata is no task, so it gets the finding of its file, or else
 * counts as equal. An `import_playbook` always counts as equal.
 */
function findingOfUnit(evidence: JoinedEvidence, unit: PlacedUnit): Finding | undefined {
  if (unit.kind === 'metadata') return evidence.ofFile(unit.path) ?? comparedAndEqual;
  return unit.kind === 'import' ? comparedAndEqual : evidence.ofStep(unit);
}

const comparedAndEqual: Finding = { stage: 'equal', isSkipAssumed: false, assumedNames: new Set() };

/**
 * Whether a leaf is a keyword of a play or role entry that both sides have, and the review does not print that keyword.
 * A changed task below it then does not explain its edit. `hosts` and `tags` are exempt.
 */
function isUnprintedOuterKeyword(
  { evidence, stays }: Change,
  unit: PlacedUnit,
  { keys: [key = ''], role }: Leaf,
): boolean {
  const isKeptPlayOrRole = (unit.kind === 'play' || unit.kind === 'role entry') && stays(unit);
  return (
    isKeptPlayOrRole &&
    role === 'value' &&
    key !== 'hosts' &&
    key !== 'tags' &&
    !evidence.isPrinted(key)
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

/**
 * Whether an edit is one of the known ways to say the same in other words. Only then is it explained by the fact that
 * the hosts make the same calls of modules as before.
 */
function isRewritten(change: Change, unit: PlacedUnit, leaf: Leaf, { stage }: Finding): boolean {
  const [key = ''] = leaf.keys;
  // A `plumbing` leaf, such as `loop`, only decides which calls are made, so equal calls say all about it.
  if (leaf.role === 'plumbing') return true;
  // If a `set_fact` is added or removed as a whole, its facts are judged as variables, and its `no_log` needs no fate
  // of its own.
  const facts = key === 'no_log' ? unit.leaves.filter(({ scope }) => scope === 'set_fact') : [];
  if (facts.length > 0 && !facts.some((fact) => change.counterparts.survives(unit, fact)))
    return true;
  // The remaining rules rely on equal calls, so the unit must have been evaluated.
  if (stage === 'traced') return false;
  if (key === 'when' && leaf.role === 'condition') return true;
  if (key === 'hosts' && leaf.scope === 'play') return !isReorderedPattern(change, unit, leaf);
  // The keyword is only added or removed. The *rivals* of a leaf are the other side's values under the same key.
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
  const rivals = counterparts.listRivals(unit, leaf);
  if (isCode(leaf)) return rivals.length > 0;
  // The leaf is the literal `/etc/motd`, and its rival is code. `spell` gives the normal form of a value.
  return rivals.filter(isCode).some((rival) => {
    // This matches the normal form of a sole variable: `template {{motd_path}}`.
    const [, variable = ''] = /^template \{\{(\w+)\}\}$/.exec(spell(rival)) ?? [];
    const editedValues = counterparts.variables[otherOf(unit.side)]
      .get(variable)
      ?.flatMap(({ leaves }) => leaves);
    // If the change adds or edits `motd_path`, one of its values must be `/etc/motd` or a template. Any other rival
    // counts as it is.
    return (
      editedValues === undefined ||
      editedValues.some(
        ({ value }) => isTemplate(value) || spell({ ...leaf, value }) === spell(leaf),
      )
    );
  });
}

function isCode({ value, role }: Leaf): boolean {
  return role === 'condition' || isTemplate(value);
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
  const equivalentScopes = scopes.filter((scope) => scope !== 'play' || !affectsGathering);
  // The keyword has moved if the other side has it, with the same value, in one of these scopes.
  if (equivalentScopes.some((scope) => counterparts.survives(unit, { ...leaf, scope })))
    return true;
  // Otherwise the keyword must repeat an inherited value, or the default if none is inherited.
  const inherited = evidence
    .listSurroundings(unit)
    .flatMap((node) => readKeywordOf(node, leaf.scope, key));
  if (inherited.length === 0) return offByDefault.has(key) && isFalse(leaf);
  return inherited.some(
    (outer) => outer.keys.join() === leaf.keys.join() && spell(outer) === spell(leaf),
  );
}

function gathersNothing(play: Node): boolean {
  return readKeywordOf(play, 'play', 'gather_facts').some(isFalse);
}

/** Whether a keyword is off, in any spelling, such as `false` or `no`. */
function isFalse(leaf: Leaf): boolean {
  return spell(leaf) === 'bool false';
}

/** The leaves of the keyword `key` of a play, block or role entry. */
function readKeywordOf(owner: Node, scope: string, key: string): readonly Leaf[] {
  return entriesOf(owner).flatMap((entry) => (entry.key === key ? readKeyword(scope, entry) : []));
}

/** Unlike `become`, these cannot be turned on from the command line. */
const offByDefault = new Set(['ignore_errors', 'no_log', 'run_once']);

/** Whether the text of a value has one of the names as a word. */
export function namesAny({ value }: Leaf, names: ReadonlySet<string>): boolean {
  return names.size > 0 && (textOf(value).match(/\w+/g) ?? []).some((word) => names.has(word));
}

export function describeUnexplained({ counterparts }: Change, unit: PlacedUnit, leaf: Leaf): Fate {
  if (counterparts.listRivals(unit, leaf).length > 0) return withoutEffect('only-value');
  return withoutEffect(unit.side === 'old' ? 'only-removed' : 'only-added');
}
