/**
 * Looks for a possible counterpart of a file that only one side writes. The other side may write it under a path that
 * only a run knows, or on a host that is not known. In a path, `⟦item⟧` marks such an unknown part.
 */
import type { Digests } from '../../analysis/host-files/digests.js';
import { showsHole, type FileWrite } from '../../analysis/host-files/model.js';
import { fitsPattern } from '../../analysis/jinja/name-pattern.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { memo } from '../../base/data/memo.js';
import type { WritePair } from './pair-files.js';

/**
 * Sets `mayStay` for a file that the new side may still write. If its task writes `/home/⟦item⟧/motd` there, it is not
 * known that `/home/ann/motd` is dropped.
 */
export function doubtReplaced(pairs: readonly WritePair[]): readonly WritePair[] {
  const keyOfTask = (host: string, { name = '' }: FileWrite): string => `${host}\n${name}`;
  const unknownPaths = new Map<string, Set<string>>();
  for (const { host, writes } of pairs)
    if (!writes.old && writes.new && showsHole(writes.new.path))
      memo(unknownPaths, keyOfTask(host, writes.new), () => new Set()).add(writes.new.path);
  return pairs.map((pair) => {
    const { old, new: current } = pair.writes;
    if (old === undefined || current !== undefined || showsHole(old.path)) return pair;
    const candidates = [...(unknownPaths.get(keyOfTask(pair.host, old)) ?? [])];
    return candidates.some((path) => fitsPattern(path.split(/⟦[^⟧]*⟧/), old.path))
      ? { ...pair, mayStay: true }
      : pair;
  });
}

/**
 * Adds pairs for a comparison in which the hosts are not known. If a play moves from one group to another, the hosts
 * may be the same. So a file that the new group gains is also compared with the one that the old group loses, as a
 * possible change.
 */
export function addFormerContents(
  pairs: readonly WritePair[],
  { ofContent }: Digests,
): readonly WritePair[] {
  const lost = groupedBy(
    pairs.flatMap(({ writes }) => (writes.new ? [] : (writes.old ?? []))),
    ({ path }) => path,
  );
  return pairs.flatMap((pair) => {
    const gained = pair.writes.old ? undefined : pair.writes.new;
    // The lost write must have the same path, and a task of the same name.
    const former = gained && lost.get(gained.path)?.find(({ name }) => name === gained.name);
    if (
      !former ||
      !('segments' in gained.content) ||
      ofContent(former.content) === ofContent(gained.content)
    )
      return pair;
    // `hasRivals` makes the added pair a change that is only possible.
    return [pair, { host: pair.host, writes: { old: former, new: gained }, hasRivals: true }];
  });
}
