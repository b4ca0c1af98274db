/**
 * Builds the *write* of a task such as `set_fact`: what it changes for each host. The caller says what the task does for
 * the host that runs it, and this file decides who gets the result. That is the same host, or with `run_once` every host
 * of the play, or with `delegate_facts` the host of `delegate_to`.
 *
 * A write has `effects`, the changes for a host, each with its *doubts*: the conditions that only a run decides.
 * `ownDoubt` says only that a change may not happen. A write `isShared` if it reaches other hosts than the one that runs
 * it.
 */
import { nodeOf } from '../playbooks/value.js';
import { noHost } from './hosts.js';
import { variablesAt } from './read.js';
import { memo } from '../../base/data/memo.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import { stringAt, textOf } from '../playbooks/fields.js';
import { isTemplated } from '../jinja/name-pattern.js';
import type { ByHost } from './by-host.js';
import {
  findEntryDoubts,
  findKeyword,
  hasFlag,
  keyOfDoubts,
  noDoubts,
  ownDoubt,
  toVerdict,
  mayReach,
} from './conditions.js';
import type { Condition, Effect, Step, Write } from './trace.js';
import { followsUnevenFlush } from './uneven-flush.js';

/** What a task does when it runs for a host. Equal changes should be one object. */
export type Effects<Change> = ByHost<readonly Effect<Change>[]>;

/** Makes the effects lazy and shared. They are not computed for a host that cannot get to the step. */
export function shareEffects<Change extends object>(
  step: Step,
  compute: Effects<Change>,
): Effects<Change> {
  const { share, numberOf } = step.run.interpreter.sharing;
  return share(
    (host) => (mayReach(step, host) ? compute(host) : []),
    (effects) =>
      effects.map(({ change, doubts }) => `${numberOf(change)}:${keyOfDoubts(doubts)}`).join(' '),
  );
}

/**
 * `guesses` are the changes as they are written, without evaluation. Without `mayDelegate`, `delegate_facts` has no
 * effect, as for `register`.
 */
export function toWrite<Change extends object>(
  step: Step,
  compute: Effects<Change>,
  guesses: readonly Change[],
  mayDelegate = true,
): Write<Change> {
  const effects = shareEffects(step, compute);
  const { share, ask } = step.run.interpreter.sharing;
  const target =
    mayDelegate && hasFlag(step, 'delegate_facts') ? findKeyword(step, 'delegate_to') : undefined;
  const write = { step, effects, guesses: () => guesses, isShared: false };
  if (target !== undefined) {
    const name = textOf(target);
    // If the name in `delegate_to` is not known, any host may be the target.
    const isTarget = (host: string): boolean =>
      name === undefined || isTemplated(name) || ask((asked) => asked === name, host);
    const ofAllRunners = joinEffects(step, effects, () => listArriving(step));
    return countWrite({
      step,
      effects: share((host) =>
        isTarget(host) ? ofAllRunners().map(({ change }) => ({ change, doubts: [ownDoubt] })) : [],
      ),
      guesses: (host) => (isTarget(host) ? guesses : []),
      isShared: true,
    });
  }
  if (!hasFlag(step, 'run_once')) return countWrite(write);
  const ofFirstHost = runOnce(step, effects);
  const inPlay = share((host) => {
    // The first condition is the play. It gives undefined for a host that is not in it.
    const doubts = step.scope.conditions[0]?.enters?.(host);
    return doubts
      ? ofFirstHost(host).map((effect) => ({ ...effect, doubts: [...doubts, ...effect.doubts] }))
      : [];
  });
  return countWrite({ ...write, effects: inPlay, isShared: true });
}

/** Every new write must pass through here, so that `runStretch` can tell whether a part of a play has any. */
export function countWrite<T extends Write<unknown>>(write: T): T {
  const { counts } = write.step.run.state;
  counts.all++;
  counts.shared += Number(write.isShared);
  return write;
}

/** The hosts that can get to a step. */
export function listArriving(step: Step): readonly string[] {
  return [...(step.scope.hosts ?? step.run.listHosts())].filter((host) => mayReach(step, host));
}

/**
 * For a task that runs for the first host that gets to it, and counts for all. If that host is not known,
 * a change is certain only if every host that may be the first would make it.
 */
export function runOnce<Change>(step: Step, effects: Effects<Change>): Effects<Change> {
  const { share, once } = step.run.interpreter.sharing;
  const first = once(() => findFirstHosts(step));
  const all = joinEffects(step, effects, () => first().hosts);
  return share((host) => {
    // The doubts whether any host runs the task. If no host certainly gets there, some host does whenever this one does.
    const ifRun = first().isCertain ? noDoubts : findEntryDoubts(step, host);
    return all().map(({ change, isAgreed }) => ({
      change,
      doubts: isAgreed && ifRun !== undefined ? ifRun : [ownDoubt],
    }));
  });
}

/** The hosts that may be the first to get to a step. `isCertain` is true if at least one of them certainly gets there. */
export function findFirstHosts(step: Step): { hosts: readonly string[]; isCertain: boolean } {
  const { run, scope, hasEnded } = step;
  const arrives = (host: string): boolean =>
    toVerdict(findEntryDoubts(step, host)) === 'yes' && (hasEnded?.(host) ?? 'no') === 'no';
  // A parameter with `sourceOf` is an item that differs between hosts. These include the file in turns, each with a first
  // host.
  const hasOwnItems = scope.params.some((param) => 'sourceOf' in param);
  const hosts: string[] = [];
  // If the order of the hosts is known, the search ends at the first that certainly arrives. Otherwise any may be the
  // first.
  for (const host of hasOwnItems || followsUnevenFlush(step) ? [] : run.listFirstHosts()) {
    if (mayReach(step, host)) hosts.push(host);
    if (arrives(host)) return { hosts, isCertain: true };
  }
  const all = listArriving(step);
  return { hosts: all, isCertain: all.some(arrives) };
}

/**
 * Returns a function that lists the changes of several hosts. A change `isAgreed` if each of them certainly makes it once
 * it has got to the step.
 */
function joinEffects<Change>(
  step: Step,
  effects: Effects<Change>,
  listHosts: () => readonly string[],
): () => readonly { readonly change: Change; readonly isAgreed: boolean }[] {
  // The conditions with `enters` are the play and the includes, which hold once a host has got to the step.
  const isOfEntry = ({ enters }: Condition): boolean => enters !== undefined;
  return step.run.interpreter.sharing.once(() => {
    const lists = new Set(listHosts().map(effects));
    // For each change, the distinct lists of effects in which it is certain.
    const agreeing = new Map<Change, Set<unknown>>();
    for (const list of lists)
      for (const { change, doubts } of list) {
        const agreed = memo(agreeing, change, () => new Set());
        if (doubts.every(isOfEntry)) agreed.add(list);
        // A repeated change moves to the end, since the last one wins.
        if (lists.size === 1 && agreeing.delete(change)) agreeing.set(change, agreed);
      }
    return [...agreeing].map(([change, { size }]) => ({ change, isAgreed: size === lists.size }));
  });
}

/** Whether the hosts of a play may be at different tasks, or start in another order than that of the inventory. */
export function isOutOfStep(step: Step): boolean {
  const { node } = step.play;
  const strategy = stringAt(node, 'strategy') ?? 'linear';
  return findBatchSize(step) !== Infinity || !/linear$|debug$/.test(strategy);
}

/**
 * The number of hosts that `serial` runs together. It is Infinity for a single batch, and undefined if it is not known.
 * `serial` is evaluated only with `takesVisible`.
 */
export function findBatchSize(step: Step): number | undefined {
  const { run, play } = step;
  const written = nodeAt(play.node, 'serial');
  if (written === undefined) return Infinity;
  if (!run.interpreter.takesVisible) return undefined;
  return run.interpreter.keep(run, findBatchSize, () => {
    const text =
      textOf(nodeOf(variablesAt({ step: run.steps[0] ?? step, host: noHost }).evaluate(written))) ??
      '';
    if (text === '0' || text === '100%') return Infinity;
    return /^\d+$/.test(text) ? Number(text) : undefined;
  });
}
