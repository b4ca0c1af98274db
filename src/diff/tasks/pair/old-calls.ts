/** Finds the calls of the old side that can show whether the failure of a call without a counterpart is new. */
import { listReads } from '../../../analysis/catalog/step-reads.js';
import type { Call } from '../../../analysis/catalog/model.js';
import { listCallsAt, type Stop } from '../../../analysis/catalog/stops.js';
import { getsTo } from '../../../analysis/traces/steps.js';
import { memo, oncePerObject } from '../../../base/data/memo.js';
import type { PlaybookPair } from '../reach/pair-playbooks.js';
import type { WorkCounter } from '../reach/work-limit.js';

export interface OldCalls {
  /** The calls at a stop, with one list for each *witness*: a host that makes any. The list ends with the first that has no fault. */
  readonly listByWitness: (stop: Stop) => readonly (readonly Call[])[];
  /** The calls of a host for the tasks that have a word in their text or in their templates. */
  readonly listMentioning: (host: string, word: string) => readonly Call[];
}

/** Only a gate asks further witnesses once the work is past the limit on calls. */
export function openOldCalls(
  { catalogs, stops }: PlaybookPair,
  work: WorkCounter,
  isGate: boolean,
): OldCalls {
  const mentioning = new Map<string, readonly Call[]>();
  const listCalls = (stop: Stop, host: string): readonly Call[] => {
    const calls = listCallsAt(catalogs.old, stop, host);
    for (const call of calls) work.count(call, host);
    return calls;
  };
  return {
    listByWitness: oncePerObject((stop: Stop) => {
      const isSpent = isGate ? work.isPastGate : work.isOverLimit;
      const byWitness: (readonly Call[])[] = [];
      for (const host of catalogs.old.interpreter.hosts.listAll()) {
        const calls = getsTo(stop.step, host) === 'no' ? [] : listCalls(stop, host);
        if (calls.length === 0) continue;
        byWitness.push(calls);
        if (calls.every(({ fault }) => fault === undefined)) break;
        if (isSpent()) break;
      }
      return byWitness;
    }),
    listMentioning: (host, word) =>
      memo(mentioning, `${word} ${host}`, () =>
        (indexTasks(stops.old).get(word) ?? []).flatMap((stop) => listCalls(stop, host)),
      ),
  };
}

const indexTasks = oncePerObject((stops: readonly Stop[]) => {
  const byWord = new Map<string, Stop[]>();
  for (const stop of stops.filter(({ step }) => step.task !== undefined))
    for (const word of new Set(listReads(stop.step).flat()))
      memo(byWord, word, () => []).push(stop);
  return byWord;
});
