/**
 * Lines up the tasks of the old and the new side of a playbook in *rows*, as a diff of texts does with lines. An edited
 * task has two rows:
 *
 *     old                    new
 *     command: sync          command: sync
 *     -                      command: start 81
 *     command: start 80      -
 *
 * What is lined up are *stops*: the tasks, the starts of plays, roles and files, and other places at which a host may
 * do something, such as a missing role. Each stop has a `step`, which is its place in the run. Two stops share a row if
 * they have the same text inside the same blocks and includes. The names and variables of these blocks and includes may
 * differ.
 */
import { isTemplated } from '../../../analysis/jinja/name-pattern.js';
import { keyOfValue } from '../../../analysis/playbooks/nodes.js';
import { groupedBy } from '../../../base/data/grouped-by.js';
import { longestIncreasingSubsequence } from '../../../base/data/increasing.js';
import { oncePerKey, oncePerObject } from '../../../base/data/memo.js';
import { entriesOf } from '../../../formats/yaml/look-up.js';
import type { Play } from '../../../analysis/playbooks/model.js';
import { entryOf, listNotified, type Stop } from '../../../analysis/catalog/stops.js';
import type { PlayRun, Step } from '../../../analysis/traces/steps.js';
import {
  findHandler,
  isNamed,
  resolveHandlerName,
  writtenName,
} from '../../../analysis/catalog/picked-handlers.js';
import { concatBoth, mapBoth, type Both } from '../../model/both.js';
import { pairBy } from '../../plays/pair-plays.js';
import type { PlaySide } from '../../plays/play-side.js';
import { patternOf } from '../../../analysis/playbooks/model.js';
import { createStepKeys, type StepKey } from './step-keys.js';
import { isOnBothSides } from '../../inventory/pair-lists.js';
import { unite } from '../../model/lists.js';

/** A stop on both sides, or on one. */
export type Row = Both<Stop | undefined>;

/**
 * The steps of a row that both sides have. Undefined for any other row, and for one that is no step, such as a missing
 * role.
 */
export function stepsOfRow({ old, new: current }: Row): Both<Step> | undefined {
  return old?.kind === 'step' && current?.kind === 'step'
    ? { old: old.step, new: current.step }
    : undefined;
}

export interface Alignment {
  /** The stops of each side are in their order. */
  readonly rows: readonly Row[];
  /**
   * Returns a key for the handlers that a step reaches by notifying these names. A renamed handler counts under its new
   * name, so the key is equal on both sides.
   */
  readonly resolve: (step: Step, names: readonly string[]) => string;
}

/** Returns a function that lines up the stops of one playbook. */
export function createAligner(sides: Both<PlaySide>): (stops: Both<readonly Stop[]>) => Alignment {
  const { ofNode, withVariables, withoutVariables } = createStepKeys(sides);
  return (stops) => {
    const keyOfNotified = createResolver(stops);
    // A text that is equal for stops that may share a row. Beside the step and the handlers that it notifies, it has:
    // - `missed`: the role or file that could not be read there, with the `entry` that names the role;
    // - `isReplaced`: whether this is a handler that another one of the same name overrules;
    // - `counterpart`: for a handler, the same step in the last use of its role.
    const keyOf = (
      { kind, step, missed, isReplaced, counterpart }: Stop,
      ofStep: StepKey,
    ): string => {
      const entry = missed && entryOf(missed.gap, step);
      return [
        kind,
        ofStep(step),
        isReplaced,
        counterpart && ofStep(counterpart),
        missed?.gap.name,
        entry && ofNode(entry),
        keyOfNotified(step, listNotified(step)),
      ].join(' ');
    };
    // The stops are paired in three rounds: equal stops, then stops whose blocks, includes or role entries give them
    // other variables, and then equal stops in a play with another name or other hosts.
    const pairs = pairBy(stops, [
      (stop, key) => `${keyOf(stop, withVariables[key])} ${titleOfPlay(stop.step.play)}`,
      (stop, key) => `${keyOf(stop, withoutVariables[key])} ${titleOfPlay(stop.step.play)}`,
      (stop, key) => keyOf(stop, withVariables[key]),
    ]);
    return { resolve: keyOfNotified, rows: toRows(stops, pairs) };
  };
}

/** The `name` and the `hosts` of a play. */
export const titleOfPlay = oncePerObject((play: Play) => `${play.name ?? ''} ${patternOf(play)}`);

/**
 * Makes a row of each pair that is in the same order on both sides, and in the same pair of plays. Any other stop gets
 * a row of its own.
 */
function toRows(stops: Both<readonly Stop[]>, pairs: readonly Row[]): readonly Row[] {
  const oldIndexes = new Map(stops.old.map((stop, index) => [stop, index]));
  // Maps each new play to its old version. The start of a play is paired before its tasks are looked at.
  const oldRuns = new Map<PlayRun, PlayRun>();
  const candidates = pairs.filter(isOnBothSides).flatMap(({ old, new: current }) => {
    // A `components` stop, which applies the services of a typed inventory, counts as the start of a play.
    const startsPlay =
      current.kind === 'components' || (current.kind === 'step' && current.step.kind === 'play');
    if (startsPlay) oldRuns.set(current.step.run, old.step.run);
    return oldRuns.get(current.step.run) === old.step.run
      ? { current, index: oldIndexes.get(old) ?? 0 }
      : [];
  });
  // The longest series of pairs that keeps its order gets shared rows. The other pairs count as moved. If the old
  // indexes are [2, 0, 1], `inOrder` has the positions 1 and 2 of that list, and the first candidate has moved.
  const inOrder = longestIncreasingSubsequence(candidates.map(({ index }) => index));
  const oldIndexOf = new Map(
    candidates.filter((_pair, at) => inOrder.has(at)).map(({ current, index }) => [current, index]),
  );
  // Before each shared row come the stops that only the new side has, and then those that only the old side has.
  // `nextOld` is the index of the first old stop without a row.
  const rows: Row[] = [];
  let nextOld = 0;
  const addOldUntil = (end: number): void => {
    for (; nextOld < end; nextOld++) rows.push({ old: stops.old[nextOld], new: undefined });
  };
  for (const stop of stops.new) {
    // For a stop without an old counterpart, the end 0 adds nothing.
    addOldUntil(oldIndexOf.get(stop) ?? 0);
    rows.push({ old: oldIndexOf.has(stop) ? stops.old[nextOld++] : undefined, new: stop });
  }
  addOldUntil(stops.old.length);
  return rows;
}

/** Pairs the handlers of both sides, so that it is no change to rename one together with the `notify` of its tasks. */
function createResolver(stops: Both<readonly Stop[]>): Alignment['resolve'] {
  // `findHandler` gives the handler that a step is, or that includes it. So the tasks that a handler includes drop out.
  const handlers = mapBoth(stops, (ofSide) =>
    ofSide.flatMap(({ kind, step }) =>
      kind === 'step' && step.isHandler && findHandler(step) === step ? step : [],
    ),
  );
  const textWithoutName = ({ node }: Step): string =>
    entriesOf(node)
      .map(({ key, value }) => (key === 'name' ? '' : key + keyOfValue(value)))
      .join();
  // Handlers are paired by name and content, then by content, then by name, and last by name in any case.
  const pairs = pairBy(handlers, [
    (step) => writtenName(step) + textWithoutName(step),
    textWithoutName,
    writtenName,
    (step) => writtenName(step).toLowerCase(),
  ]);
  const newHandlerOf = new Map(pairs.map(({ old, new: current }) => [old, current]));
  const byRun = groupedBy(concatBoth(handlers), ({ run }) => run);
  /**
   * The new names of the handlers that a name notifies. The name itself is added if no handler has it, or if one of
   * these handlers has a template as its name.
   */
  const listNotifiedNames = (run: PlayRun, name: string): readonly string[] => {
    const names = (byRun.get(run) ?? [])
      .filter((handler) => isNamed(handler, resolveHandlerName(handler), [name]))
      .map((handler) => writtenName(newHandlerOf.get(handler) ?? handler));
    return names.length === 0 || names.some(isTemplated)
      ? [...names, keyWithoutHandler(name)]
      : names;
  };
  const notifiedNamesIn = oncePerObject((run: PlayRun) =>
    oncePerKey((name) => listNotifiedNames(run, name)),
  );
  return ({ run }, names) =>
    names.length === 0 ? '' : unite(names, notifiedNamesIn(run)).sort().join('\n');
}

/** What `resolve` gives for a name that no handler has. */
export function keyWithoutHandler(name: string): string {
  return `"${name}"`;
}
