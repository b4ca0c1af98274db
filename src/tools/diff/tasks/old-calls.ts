/** Finds the calls of the old side that can show whether the failure of a call without a counterpart is new. */
import type { Call } from '../../../ansible/analysis/catalog/model.js';
import { listCallsAt, type Stop } from '../../../ansible/analysis/catalog/stops.js';
import { stringsIn } from '../../../ansible/playbooks/fields.js';
import { memo, oncePerObject } from '../../../base/data/memo.js';
import type { PlaybookPair } from './pair-playbooks.js';

export interface OldCalls {
  /** The calls at a stop, with one list for each host that makes any. */
  readonly listByHost: (stop: Stop) => readonly (readonly Call[])[];
  /** The calls of a host for the tasks that have a word in their text. */
  readonly listMentioning: (host: string, word: string) => readonly Call[];
}

export const openOldCalls = oncePerObject(({ catalogs, stops }: PlaybookPair): OldCalls => {
  const mentioning = new Map<string, readonly Call[]>();
  return {
    listByHost: oncePerObject((stop: Stop) =>
      catalogs.old.interpreter.hosts
        .listAll()
        .map((host) => listCallsAt(catalogs.old, stop, host))
        .filter((calls) => calls.length > 0),
    ),
    listMentioning: (host, word) =>
      memo(mentioning, `${word} ${host}`, () =>
        (indexTasks(stops.old).get(word) ?? []).flatMap((stop) =>
          listCallsAt(catalogs.old, stop, host),
        ),
      ),
  };
});

const indexTasks = oncePerObject((stops: readonly Stop[]) => {
  const byWord = new Map<string, Stop[]>();
  for (const stop of stops.filter(({ step }) => step.task !== undefined))
    for (const word of new Set(stringsIn([stop.step.node]).join().match(/\w+/g)))
      memo(byWord, word, () => []).push(stop);
  return byWord;
});
