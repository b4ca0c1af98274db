/**
 * Finds the tasks through which one play or host may depend on another. That decides whether it is safe to suggest a
 * `--limit`, or to run one imported playbook alone. A *stop* is a task or another place of a playbook, and a *word* is
 * what it may read: a variable, a group or the hosts of the play. Nothing is evaluated.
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

interface Wanted {
  /** The words that count wherever they are read. */
  readonly anywhere?: (word: string) => boolean;
  /** The names that count only if they are read from another host, through `hostvars`. */
  readonly ofOthers?: (name: string) => boolean;
}

/**
 * Finds the first task that may read a wanted word, also through the templates of variables. It reuses the search for
 * the readers of a change (`tasks/reach/causes.ts`): each wanted word gets a made-up *cause*, the *spread* carries that
 * to every variable whose template reads the word, and a task counts if one of its words ends up with a cause.
 */
export function findReader(
  { edits, compared }: ComparedCalls,
  stops: readonly Stop[],
  { anywhere, ofOthers }: Wanted,
): Stop | undefined {
  const readers = listReaders(edits, stops);
  const origins = createOrigins();
  const spread = createSpread(origins, readers);
  // Each cause has two bits in a mask. `add` returns the first, which a plain read such as `port` passes on. A read such
  // as `hostvars.db1.port` sets the second bit too. `widen` adds that second bit, and `fromOthers()` has all second bits.
  const onAnyHost = origins.add({ kind: 'task', name: 'any' });
  const onOtherHosts = origins.add({ kind: 'task', name: 'other' });
  // At a `components` stop, the services of a typed inventory write their configs. It has the words of those configs.
  const listWords = (stop: Stop): readonly Words[] =>
    stop.kind === 'components' ? [listOwnReads(compared.catalogs.new, stop)] : listReads(stop.step);
  const lists = new Set(stops.flatMap(listWords));
  for (const word of new Set([
    ...[...lists].flat(),
    ...readers.flatMap((index) => [...index.keys()]),
  ])) {
    // The word for a read through `hostvars` is the name of the variable after the prefix `ofOtherHost('')`.
    const name = word.replace(ofOtherHost(''), '');
    // `addWord` marks just this word. `addVariable` marks all words by which a variable can be read, and gives the second
    // bit to those that go through `hostvars`.
    if (anywhere?.(word) === true) spread.addWord(word, onAnyHost);
    // A computed name in `hostvars` may be any of the wanted ones.
    if (word === ofOtherHost(anyVariable) && ofOthers)
      spread.addWord(word, origins.widen(onOtherHosts));
    else if (ofOthers?.(name) === true) spread.addVariable(name, onOtherHosts);
  }
  // `onAnyHost` counts with either bit, and `onOtherHosts` only with its second bit.
  const counted = origins.widen(onAnyHost) | origins.fromOthers();
  const isReached = oncePerObject(
    (words: Words) => (spread.causesOf(words) & counted) !== noCauses,
  );
  return stops.find((stop) => listWords(stop).some(isReached));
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
