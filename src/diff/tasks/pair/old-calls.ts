/** Finds the calls of the old side that can show whether the failure of a call without a counterpart is new. */
import type { Call } from '../../../analysis/questions/catalog/model.js';
import { listCallsAt, type Stop } from '../../../analysis/questions/catalog/stops.js';
import { getsTo } from '../../../analysis/questions/plays/steps.js';
import { stringsIn } from '../../../analysis/playbooks/fields.js';
import { itemAt } from '../../../base/data/arrays.js';
import { memo, oncePerObject } from '../../../base/data/memo.js';
import type { PlaybookPair } from '../reach/pair-playbooks.js';
import type { WorkCounter } from '../reach/work-limit.js';

export interface OldCalls {
  /** The calls at a stop, with one list for each *witness*: a host that makes any. Of many hosts, only some are asked. */
  readonly listByWitness: (stop: Stop) => readonly (readonly Call[])[];
  /** The calls of a host for the tasks that have a word in their text. */
  readonly listMentioning: (host: string, word: string) => readonly Call[];
}

/** A fault that so many hosts had counts as one that all had. */
const maxWitnesses = 20;

export function openOldCalls({ catalogs, stops }: PlaybookPair, work: WorkCounter): OldCalls {
  const mentioning = new Map<string, readonly Call[]>();
  const listCalls = (stop: Stop, host: string): readonly Call[] => {
    const calls = listCallsAt(catalogs.old, stop, host);
    for (const call of calls) work.count(call, host);
    return calls;
  };
  return {
    listByWitness: oncePerObject((stop: Stop) => {
      const hosts = catalogs.old.interpreter.hosts.listAll();
      const byWitness: (readonly Call[])[] = [];
      for (const host of spreadEvenly(hosts.filter((name) => getsTo(stop.step, name) !== 'no'))) {
        const calls = listCalls(stop, host);
        if (calls.length > 0) byWitness.push(calls);
        if (byWitness.length === maxWitnesses) break;
      }
      return byWitness;
    }),
    listMentioning: (host, word) =>
      memo(mentioning, `${word} ${host}`, () =>
        (indexTasks(stops.old).get(word) ?? []).flatMap((stop) => listCalls(stop, host)),
      ),
  };
}

/** Puts hosts from all over the list first, and then the others. Neighbours in an inventory tend to be alike. */
function spreadEvenly(hosts: readonly string[]): ReadonlySet<string> {
  const spread = new Set<string>();
  // Each round doubles the number of places, which always include the first and the last host.
  for (let gaps = maxWitnesses - 1; spread.size < hosts.length; gaps *= 2)
    for (let place = 0; place <= gaps; place++)
      spread.add(itemAt(hosts, Math.round((place * (hosts.length - 1)) / gaps)));
  return spread;
}

const indexTasks = oncePerObject((stops: readonly Stop[]) => {
  const byWord = new Map<string, Stop[]>();
  for (const stop of stops.filter(({ step }) => step.task !== undefined))
    for (const word of new Set(stringsIn([stop.step.node]).join().match(/\w+/g)))
      memo(byWord, word, () => []).push(stop);
  return byWord;
});
