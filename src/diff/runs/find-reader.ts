/**
 * Finds the tasks through which one play or host may depend on another. That decides whether it is safe to suggest a
 * `--limit`, or to run one imported playbook alone. With `--limit web`, this task would lack the facts of `db1`:
 *
 *     - command: connect {{ hostvars.db1.ansible_default_ipv4.address }}
 *
 * Nothing is evaluated. A `Stop` is a task or another place of a playbook.
 */
import { listOwnReads, listReads } from '../../analysis/catalog/step-reads.js';
import { listWrites } from '../../analysis/catalog/step-writes.js';
import type { Words } from '../../analysis/catalog/host-words.js';
import { callOf } from '../../analysis/catalog/keywords.js';
import type { Stop } from '../../analysis/catalog/stops.js';
import { anyVariable, ofOtherHost } from '../../analysis/catalog/words.js';
import { listRegistered } from '../../analysis/playbooks/tasks.js';
import { oncePerObject } from '../../base/data/memo.js';
import type { ComparedCalls } from '../compare/compare-calls.js';
import { createOrigins, createSpread, noCauses } from '../tasks/reach/causes.js';
import { listReaders } from '../tasks/reach/reach.js';
import { namesOf } from '../model/lists.js';

/** What to look for. A *word* names something that a task may read: a variable, a group or the hosts of the play. */
interface Wanted {
  /** The words that count wherever they are read. */
  readonly anywhere?: (word: string) => boolean;
  /** The names that count only if they are read from another host, through `hostvars`. */
  readonly ofOthers?: (name: string) => boolean;
}

/**
 * Finds the first task that may read a wanted word, also through the templates of variables. It reuses the search for
 * the readers of a change (`tasks/reach/causes.ts`), by treating the wanted words as changed:
 * 1. Each wanted word gets a mark, which that search calls a *cause*.
 * 2. `spread` passes the mark on to every variable whose template reads a marked word.
 * 3. A task counts if it reads a marked word.
 *
 * If `ofOthers` accepts `port`, and the inventory has `url: "x:{{ port }}"`, both `port` and `url` get a mark. A task
 * that reads `hostvars.db1.url` then counts, while a task that reads its own `url` does not.
 */
export function findReader(
  { edits, compared }: ComparedCalls,
  stops: readonly Stop[],
  { anywhere, ofOthers }: Wanted,
): Stop | undefined {
  const variablesByWord = listReaders(edits, stops);
  const origins = createOrigins();
  const spread = createSpread(origins, variablesByWord);
  // A mark has two bits. A plain read such as `port` passes on the first, which `add` returns. A read such as
  // `hostvars.db1.port` sets the second bit too. `widen` adds the second bit to a mark, and `fromOthers()` is the mask
  // of all second bits.
  const onAnyHost = origins.add({ kind: 'task', name: 'any' });
  const onOtherHosts = origins.add({ kind: 'task', name: 'other' });
  // At a `components` stop, the services of a typed inventory write their configs, whose templates read words too.
  const listWords = (stop: Stop): readonly Words[] =>
    stop.kind === 'components' ? [listOwnReads(compared.catalogs.new, stop)] : listReads(stop.step);
  const wordLists = new Set(stops.flatMap(listWords));
  const readWords = new Set([
    ...[...wordLists].flat(),
    ...variablesByWord.flatMap((index) => [...index.keys()]),
  ]);
  for (const word of readWords) {
    // A read through `hostvars` has a word such as `hostvars port`, which gives the name `port`.
    const name = word.replace(ofOtherHost(''), '');
    // `addWord` marks just this word. `addVariable` marks all words by which a variable can be read, and gives the
    // second bit to those that go through `hostvars`.
    if (anywhere?.(word) === true) spread.addWord(word, onAnyHost);
    // A computed name in `hostvars` may be any of the wanted ones.
    if (word === ofOtherHost(anyVariable) && ofOthers)
      spread.addWord(word, origins.widen(onOtherHosts));
    else if (ofOthers?.(name) === true) spread.addVariable(name, onOtherHosts);
  }
  // `onAnyHost` counts with either bit, and `onOtherHosts` only with its second bit.
  const countingBits = origins.widen(onAnyHost) | origins.fromOthers();
  const hasMarkedWord = oncePerObject(
    (words: Words) => (spread.causesOf(words) & countingBits) !== noCauses,
  );
  return stops.find((stop) => listWords(stop).some(hasMarkedWord));
}

/** Whether a task brings a file to the controller, from where any later task may deliver it. */
export function fetchesFile({ step }: Stop): boolean {
  return step.task !== undefined && callOf(step.task).module === 'fetch';
}

/** The names that the tasks set or register, which last for the rest of a run. */
export function listSetNames(stops: readonly Stop[]): ReadonlySet<string> {
  return new Set(
    stops.flatMap(({ step }) =>
      step.task ? [...listWrites(step).variables, ...namesOf(listRegistered(step.node))] : [],
    ),
  );
}
