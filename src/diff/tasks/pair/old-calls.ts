/**
 * Evaluates further tasks of the old side, to find out whether a failure is new. If `web3` newly runs a task that
 * fails, the task may have failed on `web1` and `web2` all along. If a new task lacks a variable, other tasks may have
 * lacked it before. A `Stop` is a task at one place of a playbook, and a `Call` is one use of its module on one host.
 */
import { listReads } from '../../../analysis/catalog/step-reads.js';
import type { Call } from '../../../analysis/catalog/model.js';
import { listCallsAt, type Stop } from '../../../analysis/catalog/stops.js';
import { getsTo } from '../../../analysis/traces/steps.js';
import { memo, oncePerObject } from '../../../base/data/memo.js';
import type { PlaybookPair } from '../reach/pair-playbooks.js';
import type { WorkCounter } from '../reach/work-limit.js';
import { indexBy } from '../../model/lists.js';

export interface OldCalls {
  /**
   * The old calls of a task, with one list for each host that makes any (a *witness*). The search ends with the first
   * host on which no call fails.
   */
  readonly listByWitness: (stop: Stop) => readonly (readonly Call[])[];
  /** The calls of a host for the tasks that have a word in their text or in their templates. */
  readonly listMentioning: (host: string, word: string) => readonly Call[];
}

/**
 * Each evaluated call is counted in `work`. Once `isSpent` says that the limit is reached, no further host is tried.
 */
export function openOldCalls(
  { catalogs, stops }: PlaybookPair,
  work: WorkCounter,
  isSpent: () => boolean,
): OldCalls {
  const callsByWordAndHost = new Map<string, readonly Call[]>();
  const listCalls = (stop: Stop, host: string): readonly Call[] => {
    const calls = listCallsAt(catalogs.old, stop, host);
    for (const call of calls) work.count(call, host);
    return calls;
  };
  return {
    listByWitness: oncePerObject((stop: Stop) => {
      const byWitness: (readonly Call[])[] = [];
      for (const host of catalogs.old.interpreter.hosts.listAll()) {
        const calls = getsTo(stop.step, host) === 'no' ? [] : listCalls(stop, host);
        if (calls.length === 0) continue;
        byWitness.push(calls);
        if (calls.every(({ fault }) => fault === undefined) || isSpent()) break;
      }
      return byWitness;
    }),
    listMentioning: (host, word) =>
      memo(callsByWordAndHost, `${word} ${host}`, () =>
        (indexTasks(stops.old).get(word) ?? []).flatMap((stop) => listCalls(stop, host)),
      ),
  };
}

/** Maps each variable or other word to the tasks that may read it. */
const indexTasks = oncePerObject((stops: readonly Stop[]) =>
  indexBy(stops, ({ step }) => (step.task ? listReads(step).flat() : [])),
);
