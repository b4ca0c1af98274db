/** Turns what a task does for the host that runs it into a write for the hosts that get the result. */
import { nodeOf } from '../playbooks/value.js';
import { noHost } from './hosts.js';
import { variablesAt } from './read.js';
import { memo } from '../../base/data/memo.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import { textOf } from '../playbooks/fields.js';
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
    (host) => (findEntryDoubts(step, host) === undefined ? [] : compute(host)),
    (effects) =>
      effects.map(({ change, doubts }) => `${numberOf(change)}:${keyOfDoubts(doubts)}`).join(' '),
  );
}

/** The write of a task that sets variables of its host, unless it has `run_once` or `delegate_facts`. */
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
  if (target !== undefined) {
    const name = textOf(target) ?? '{{';
    const isTarget = (host: string): boolean =>
      isTemplated(name) || ask((one) => one === name, host);
    const all = joinEffects(step, effects, () => listArriving(step));
    return countWrite({
      step,
      effects: share((host) =>
        isTarget(host) ? all().map(({ change }) => ({ change, doubts: [ownDoubt] })) : [],
      ),
      guesses: (host) => (isTarget(host) ? guesses : []),
      isShared: true,
    });
  }
  if (!hasFlag(step, 'run_once'))
    return countWrite({ step, effects, guesses: () => guesses, isShared: false });
  const once = runOnce(step, effects);
  const inPlay = share((host) => {
    const doubts = step.scope.conditions[0]?.enters?.(host);
    return doubts ? once(host).map((one) => ({ ...one, doubts: [...doubts, ...one.doubts] })) : [];
  });
  return countWrite({ step, effects: inPlay, guesses: () => guesses, isShared: true });
}

export function countWrite<T extends Write<unknown>>(write: T): T {
  const { counts } = write.step.run.state;
  counts.all++;
  counts.shared += Number(write.isShared);
  return write;
}

/** The hosts that can get to a step. */
export function listArriving(step: Step): readonly string[] {
  return [...(step.scope.hosts ?? step.run.listHosts())].filter(
    (host) => findEntryDoubts(step, host) !== undefined,
  );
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
    // Some host runs it if this one gets there.
    const ifRun = first().isCertain ? noDoubts : findEntryDoubts(step, host);
    return all().map(({ change, isAgreed }) => ({
      change,
      doubts: isAgreed && ifRun !== undefined ? ifRun : [ownDoubt],
    }));
  });
}

export function findFirstHosts(step: Step): { hosts: readonly string[]; isCertain: boolean } {
  const { run, scope, hasEnded } = step;
  const arrives = (host: string): boolean =>
    toVerdict(findEntryDoubts(step, host)) === 'yes' && (hasEnded?.(host) ?? 'no') === 'no';
  // Hosts with different items include a file one after the other, and each group has a first host.
  const hasOwnItems = scope.params.some((param) => 'sourceOf' in param);
  const hosts: string[] = [];
  for (const host of hasOwnItems || followsUnevenFlush(step) ? [] : run.listFirstHosts()) {
    if (findEntryDoubts(step, host) !== undefined) hosts.push(host);
    if (arrives(host)) return { hosts, isCertain: true };
  }
  const all = listArriving(step);
  return { hosts: all, isCertain: all.some(arrives) };
}

/** The changes of several hosts. One is agreed if each of them makes it once it has got to the step. */
function joinEffects<Change>(
  step: Step,
  effects: Effects<Change>,
  listHosts: () => readonly string[],
): () => readonly { readonly change: Change; readonly isAgreed: boolean }[] {
  const isOfEntry = ({ enters }: Condition): boolean => enters !== undefined;
  return step.run.interpreter.sharing.once(() => {
    const lists = new Set(listHosts().map(effects));
    const agreeing = new Map<Change, Set<unknown>>();
    for (const list of lists)
      for (const { change, doubts } of list) {
        const agreed = memo(agreeing, change, () => new Set());
        if (doubts.every(isOfEntry)) agreed.add(list);
        // The last one wins.
        if (lists.size === 1 && agreeing.delete(change)) agreeing.set(change, agreed);
      }
    return [...agreeing].map(([change, { size }]) => ({ change, isAgreed: size === lists.size }));
  });
}

/** Whether the hosts of a play may be at different tasks, or start in another order than that of the inventory. */
export function isOutOfStep(step: Step): boolean {
  const { node } = step.play;
  const strategy = textOf(nodeAt(node, 'strategy')) ?? 'linear';
  return findBatchSize(step) !== Infinity || !/linear$|debug$/.test(strategy);
}

/** Infinity if all hosts are one batch, and undefined if that is not known. Only `takesVisible` trusts a template here. */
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
