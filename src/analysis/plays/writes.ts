/**
 * Decides which hosts get the result of a task such as `set_fact`:
 *
 *     - set_fact: {port: 80}                                              # each host that runs it
 *     - {set_fact: {port: 80}, run_once: true}                            # every host of the play
 *     - {set_fact: {port: 80}, delegate_to: db1, delegate_facts: true}    # only `db1`
 *
 * The answer is a `Write`, whose `effects` give the changes for each host. A change has *doubts*, the conditions for it
 * that only a run decides. `ownDoubt` names no condition, and says only that the change may not happen. A *step* is a
 * task at one place in the run of a play.
 */
import { nodeOf } from '../playbooks/value.js';
import { noHost } from './hosts.js';
import { variablesAt } from './read.js';
import { memo } from '../../base/data/memo.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import { stringAt, textOf } from '../playbooks/fields.js';
import { isTemplated } from '../jinja/name-pattern.js';
import type { ByHost, Sharing } from './by-host.js';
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

/**
 * The caches that hosts share. `share` caches a function of the host, so that hosts which are alike get one result.
 * Such a function may look at its host only through `ask`, or through other shared functions.
 */
function sharingOf(step: Step): Sharing {
  return step.run.interpreter.sharing;
}

/** Makes the effects lazy and shared. They are not computed for a host that cannot get to the step. */
export function shareEffects<Change extends object>(
  step: Step,
  compute: Effects<Change>,
): Effects<Change> {
  const { share, numberOf } = sharingOf(step);
  // The second function gives a key, so that hosts with equal effects get the same list. `joinEffects` counts those.
  return share(
    (host) => (mayReach(step, host) ? compute(host) : []),
    (effects) =>
      effects.map(({ change, doubts }) => `${numberOf(change)}:${keyOfDoubts(doubts)}`).join(' '),
  );
}

/**
 * Builds the write of a task. `compute` says what the task does for a host that runs it, and `guesses` are the changes
 * as they are written, without evaluation. Without `mayDelegate`, `delegate_facts` has no effect, as for `register`.
 */
export function toWrite<Change extends object>(
  step: Step,
  compute: Effects<Change>,
  guesses: readonly Change[],
  mayDelegate = true,
): Write<Change> {
  const effects = shareEffects(step, compute);
  const delegateTo =
    mayDelegate && hasFlag(step, 'delegate_facts') ? findKeyword(step, 'delegate_to') : undefined;
  if (delegateTo !== undefined)
    return countWrite(toDelegatedWrite(step, effects, guesses, textOf(delegateTo)));
  const write = { step, effects, guesses: () => guesses, isShared: false };
  if (!hasFlag(step, 'run_once')) return countWrite(write);
  return countWrite({ ...write, effects: giveToWholePlay(step, effects), isShared: true });
}

/** For `delegate_facts`: the host that `delegate_to` names may get the changes of every host that runs the task. */
function toDelegatedWrite<Change>(
  step: Step,
  effects: Effects<Change>,
  guesses: readonly Change[],
  targetName: string | undefined,
): Write<Change> {
  const { share, ask } = sharingOf(step);
  // If the name in `delegate_to` is not known, any host may be the target.
  const isTarget = (host: string): boolean =>
    targetName === undefined ||
    isTemplated(targetName) ||
    ask((asked) => asked === targetName, host);
  const ofAllRunners = joinEffects(step, effects, () => listArriving(step));
  return {
    step,
    effects: share((host) =>
      isTarget(host) ? ofAllRunners().map(({ change }) => ({ change, doubts: [ownDoubt] })) : [],
    ),
    guesses: (host) => (isTarget(host) ? guesses : []),
    isShared: true,
  };
}

/** For `run_once`: every host of the play gets the changes of the host that runs the task. */
function giveToWholePlay<Change>(step: Step, effects: Effects<Change>): Effects<Change> {
  const ofFirstHost = runOnce(step, effects);
  return sharingOf(step).share((host) => {
    // The first condition is the play. It gives undefined for a host that is not in it.
    const doubts = step.scope.conditions[0]?.enters?.(host);
    return doubts
      ? ofFirstHost(host).map((effect) => ({ ...effect, doubts: [...doubts, ...effect.doubts] }))
      : [];
  });
}

/**
 * Every new write must be counted here, so that `runStretch` can tell whether a play or an include has any. A write
 * `isShared` if it reaches other hosts than the one that runs it.
 */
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
 * The effects of a task that runs only for the first host that gets to it, and counts for all. If that host is not
 * known, a change is certain only if every host that may be the first would make it.
 */
export function runOnce<Change>(step: Step, effects: Effects<Change>): Effects<Change> {
  const { share, once } = sharingOf(step);
  const firstHosts = once(() => findFirstHosts(step));
  const listChanges = joinEffects(step, effects, () => firstHosts().hosts);
  return share((host) => {
    // There is no doubt that the task runs if some host certainly gets to it. Otherwise it runs at least when `host`
    // gets to it, so the doubts about that arrival are used. They are undefined if `host` cannot get to the task.
    const doubtsWhetherRun = firstHosts().isCertain ? noDoubts : findEntryDoubts(step, host);
    return listChanges().map(({ change, isAgreed }) => ({
      change,
      doubts: isAgreed && doubtsWhetherRun !== undefined ? doubtsWhetherRun : [ownDoubt],
    }));
  });
}

/**
 * The hosts that may be the first to get to a step. `isCertain` is true if at least one of them certainly gets there.
 */
export function findFirstHosts(step: Step): { hosts: readonly string[]; isCertain: boolean } {
  const { run, scope, hasEnded } = step;
  const certainlyArrives = (host: string): boolean =>
    toVerdict(findEntryDoubts(step, host)) === 'yes' && (hasEnded?.(host) ?? 'no') === 'no';
  // A parameter with `sourceOf` is the item of an include's loop that differs between hosts. Ansible then runs the
  // included file once for each item, each time with another first host.
  const hasOwnItems = scope.params.some((param) => 'sourceOf' in param);
  const hosts: string[] = [];
  // In some versions of Ansible, a host that skips a `flush_handlers` can overtake the others.
  const mayAnyBeFirst = hasOwnItems || followsUnevenFlush(step);
  // If the order of the hosts is known, the search ends at the first that certainly arrives.
  for (const host of mayAnyBeFirst ? [] : run.listFirstHosts()) {
    if (mayReach(step, host)) hosts.push(host);
    if (certainlyArrives(host)) return { hosts, isCertain: true };
  }
  const arriving = listArriving(step);
  return { hosts: arriving, isCertain: arriving.some(certainlyArrives) };
}

/**
 * Returns a function that lists the changes of several hosts. A change `isAgreed` if each of them certainly makes it
 * once it has got to the step:
 *
 *     web1 and web2:  [tls: true, port: 80]    # one list, since hosts with equal effects share it
 *     db1:            [tls: true, port: 81]
 *
 * `tls: true` is certain in both lists, and so is agreed. Each `port` is certain in only one, and is not.
 */
function joinEffects<Change>(
  step: Step,
  effects: Effects<Change>,
  listHosts: () => readonly string[],
): () => readonly { readonly change: Change; readonly isAgreed: boolean }[] {
  // The conditions with `enters` are the play and the includes, which hold once a host has got to the step.
  const isOfEntry = ({ enters }: Condition): boolean => enters !== undefined;
  return sharingOf(step).once(() => {
    const effectLists = new Set(listHosts().map(effects));
    // For each change, the distinct lists of effects in which it is certain.
    const certainIn = new Map<Change, Set<unknown>>();
    for (const list of effectLists)
      for (const { change, doubts } of list) {
        const listsOfChange = memo(certainIn, change, () => new Set());
        if (doubts.every(isOfEntry)) listsOfChange.add(list);
        // If all hosts make the same changes, their order counts: after a loop that sets 80, 81 and 80, the 80 must be
        // last. Deleting a key and setting it again moves it to the end of the map.
        if (effectLists.size === 1) {
          certainIn.delete(change);
          certainIn.set(change, listsOfChange);
        }
      }
    return [...certainIn].map(([change, { size }]) => ({
      change,
      isAgreed: size === effectLists.size,
    }));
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
 * `serial` is evaluated only with `takesVisible`, which assumes that no unseen file or `-e` sets a variable.
 */
export function findBatchSize(step: Step): number | undefined {
  const { run, play } = step;
  const written = nodeAt(play.node, 'serial');
  if (written === undefined) return Infinity;
  if (!run.interpreter.takesVisible) return undefined;
  // `keep` caches the answer for this run of the play. Ansible evaluates `serial` without a host.
  return run.interpreter.keep(run, findBatchSize, () => {
    const text =
      textOf(nodeOf(variablesAt({ step: run.steps[0] ?? step, host: noHost }).evaluate(written))) ??
      '';
    if (text === '0' || text === '100%') return Infinity;
    return /^\d+$/.test(text) ? Number(text) : undefined;
  });
}
