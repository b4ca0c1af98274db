/**
 * Stricter rules for the edits of a project whose inventory cannot be read. That inventory can override any default, so
 * it proves nothing that the tasks do the same with the variables in Git. An edit then passes only if its text shows
 * that it is harmless, or if no play reaches it. A new name of a task passes, for example, but a renamed variable does
 * not.
 *
 * The verdict on an edit is its `Fate`, and the review warns of each edit whose fate is `unexplained`. A *unit* is a
 * task, block, play or variable, and its `leaves` are its scalars with their keys.
 */
import type { Files } from '../../ansible/files/files.js';
import type { Span } from '../../base/source/source.js';
import type { Node } from '../../formats/yaml/node.js';
import { mapBoth, type Both } from '../model/both.js';
import type { SideKey } from '../model/model.js';
import type { ChangedFile } from '../plays/changed-files.js';
import { listUnits, type PlacedUnit } from './find-edits.js';
import {
  strayTemplate,
  unexplained,
  withoutEffect,
  type Fate,
  shown,
  type Judged,
} from './model.js';
import type { JoinedEvidence } from './open-evidence.js';
import { spell } from './spelling.js';
import { readSource } from '../../analysis/playbooks/project-files.js';

/**
 * The fate of an edit that changes no call with the variables in Git, but may do so with those of the unseen inventory.
 */
export const noChangeWithGitVariables = withoutEffect('equal-calls');

/**
 * The stricter fate of an edit. An edit that gives the same result in other words (`rewritten`) becomes unexplained. So
 * does an edit that reaches no host (`idle`), unless that holds whatever the hosts are (`isUnreached`).
 */
export function withoutHosts(fate: Fate): Fate {
  if (fate.kind === 'rewritten') return noChangeWithGitVariables;
  if (fate.kind !== 'idle' || fate.isUnreached) return fate;
  // A stray template is one that no task names. A variable of the unseen inventory may name it.
  return fate === strayTemplate
    ? unexplained('unnamed-template')
    : { kind: 'unexplained', reason: fate.reason, isOfGitVariables: true };
}

/**
 * Marks as unexplained the tasks and variables that keep their text but move, unless the review shows them. In another
 * place, a variable has another precedence, and a task has other conditions. Each of the `pairs` is one unit on both
 * sides. With `changesFile` they all move to another file, and otherwise they all stay in theirs.
 */
export function judgeDisplaced(
  evidence: JoinedEvidence,
  pairs: readonly Both<PlacedUnit>[],
  changesFile: boolean,
): readonly Judged[] {
  if (evidence.areHostsKnown) return [];
  const changesBlock = createBlockTest(evidence, pairs);
  // The review shows a unit whose result `differs`, and a `set_fact` whose facts make another task differ.
  const hasMovedUnseen = (pair: Both<PlacedUnit>): boolean => {
    const unit = pair.new;
    // A variable that belongs to a task (`unit.task`) moves with that task, and is not judged here.
    if (unit.kind === 'variable')
      return (
        unit.task === undefined &&
        evidence.ofVariable(unit.name)?.stage !== 'differs' &&
        changesFile
      );
    return (
      unit.kind === 'task' &&
      evidence.ofStep(unit)?.stage !== 'differs' &&
      !evidence.feedsDifference(unit) &&
      (changesFile || changesBlock(pair))
    );
  };
  // The unit is listed at its new place, which also accounts for the old one.
  return pairs.filter(hasMovedUnseen).flatMap(({ old, new: { kind, name, span } }) => [
    {
      fate: unexplained(kind === 'variable' ? 'moved-variable' : 'moved-task'),
      span,
      key: name || kind,
    },
    { fate: shown, span: old.span, key: '' },
  ]);
}

/**
 * Returns a test for whether a task lies in other blocks than before, as when it moves into a block that has a `when`.
 * Only the blocks among the unedited `pairs` count, since an edited block is judged by its own leaves.
 */
function createBlockTest(
  evidence: JoinedEvidence,
  pairs: readonly Both<PlacedUnit>[],
): (task: Both<PlacedUnit>) => boolean {
  // Maps the offset of each block on one side to its offset on the new side, which thus names the block on both.
  const indexBlocks = (side: SideKey): ReadonlyMap<number, number> =>
    new Map(
      pairs
        .filter((pair) => pair[side].kind === 'block')
        .map((pair) => [pair[side].span.start, pair.new.span.start]),
    );
  const newOffsets = { old: indexBlocks('old'), new: indexBlocks('new') };
  return (task) => {
    // `listSurroundings` gives the blocks, role entries and plays around a unit, also those in other files.
    const enclosingBlocks = mapBoth(task, (unit, side) =>
      evidence
        .listSurroundings(unit)
        .filter(({ source }) => source === unit.span.source)
        .flatMap(({ start }) => newOffsets[side].get(start) ?? []),
    );
    return enclosingBlocks.old.join() !== enclosingBlocks.new.join();
  };
}

/**
 * Whether a file has the same units in the same places on both sides, apart from their spelling and from labels such as
 * `name`.
 */
export function isSameByText(files: Both<Files>, file: ChangedFile): boolean {
  const { old, new: current } = mapBoth(file, (path, side) => {
    const source = readSource(files[side], path);
    const root = source && files[side].parse(source);
    if (!root?.ok) return '';
    const spellings = (listUnits(files[side], side, path) ?? []).flatMap((unit) =>
      spellUnit(root.value, unit),
    );
    // The order of the variables in a file means nothing.
    return (root.value.kind === 'map' ? spellings.sort() : spellings).join('\n');
  });
  return old === current;
}

/**
 * A text that is equal for units of the same meaning and place. There is none for metadata that only describes, such as
 * `galaxy_info`.
 */
function spellUnit(root: Node, { kind, name, span, leaves }: PlacedUnit): readonly string[] {
  const texts = leaves
    .filter(({ role }) => role !== 'label')
    .map((leaf) => JSON.stringify([leaf.scope, leaf.keys, spell(leaf)]));
  if (texts.length === 0 && kind === 'metadata') return [];
  // A template can see the order of the keys in a variable.
  const content = kind === 'variable' ? [name, ...texts] : texts.sort();
  return [JSON.stringify([kind, listKeysAbove(root, span), content])];
}

/** The keys of the sections around a unit, such as `tasks` and `block` for a task in a block of a play. */
function listKeysAbove(root: Node, { start }: Span): readonly string[] {
  const keys: string[] = [];
  const holds = (part: Span): boolean => part.start <= start && start < part.end;
  // The loop descends from the root. It ends at the unit's own map, the first that does not start before the unit.
  for (let node: Node | undefined = root; node !== undefined;) {
    if (node.kind === 'list') node = node.items.find(holds);
    else if (node.kind === 'map' && node.start < start) {
      const entry: { readonly key: string; readonly value: Node } | undefined = node.entries.find(
        ({ value }) => holds(value),
      );
      keys.push(entry?.key ?? '');
      node = entry?.value;
    } else break;
  }
  return keys.filter((key) =>
    /^(?:(?:pre_|post_)?tasks|handlers|block|rescue|always|vars)$/.test(key),
  );
}
