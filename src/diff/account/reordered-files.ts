/**
 * Lists a file as not compared if a play may read a map in it whose keys have moved. Tasks are not evaluated. For
 * example, `loop: "{{ users | dict2items }}"` may run in another order.
 */
import { findUses, type Use } from '../../analysis/questions/uses.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { memo, once } from '../../base/data/memo.js';
import { byCodePoint } from '../../base/data/order.js';
import { displayName } from '../../base/source/display-name.js';
import { listAllFiles } from '../../inventory/resolve/host-files.js';
import { findReaders, followReaders } from '../derived/reach.js';
import { showsOrder } from '../inventory/key-order.js';
import type { Change, UncomparedFile } from '../model/model.js';
import type { PlaySide } from '../plays/play-side.js';
import { findUse, listReachedHosts, sortHosts } from '../plays/side-users.js';

/** `side` is the new one, and `listed` has the files that are not compared for other reasons. */
export function addReorderedFiles(
  side: PlaySide,
  reordered: readonly Change[],
  listed: readonly UncomparedFile[],
): readonly UncomparedFile[] {
  const { system } = side.inventory.files;
  const listHosts = createHostFinder(side);
  const read = reordered.flatMap((change) => {
    const hosts = listHosts(change);
    const path = change.new?.span?.source.path ?? side.inventory.path;
    return hosts.length === 0 ? [] : { file: displayName(system, path), name: change.name, hosts };
  });
  const files = new Map(listed.map((file) => [file.file, file]));
  for (const [file, maps] of groupedBy(read, (map) => map.file)) {
    const names = [...new Set(maps.map(({ name }) => name))];
    const own = files.get(file) ?? {
      file,
      action: 'changed',
      kind: 'variables',
      role: undefined,
      hosts: [],
      reordered: names,
    };
    const hosts = new Set([own, ...maps].flatMap((each) => each.hosts));
    files.set(file, { ...own, hosts: sortHosts(side, hosts) });
  }
  return [...files.values()].sort((left, right) => byCodePoint(left.file, right.file));
}

/** Returns a function that gives the hosts whose plays may read a map, also through other variables. */
function createHostFinder(side: PlaySide): (change: Change) => readonly string[] {
  const plays = side.allPlays();
  const { project, inventory } = plays;
  const { resolved, documents } = side.side;
  const realPath = (path: string): string => project.files.system.realPath(path);
  // The templates in these files have been evaluated.
  const evaluated = new Set(
    [...documents, ...listAllFiles(resolved.hosts).map(({ vars }) => vars)].map(({ source }) =>
      realPath(source.path),
    ),
  );
  const readers = once(() => findReaders(resolved));
  const usesByName = new Map<string, readonly Use[]>();
  const listUses = (name: string): readonly Use[] =>
    memo(usesByName, name, () =>
      findUses(project, name, inventory.sourceFiles).uses.filter(
        ({ span }) => !evaluated.has(realPath(span.source.path)),
      ),
    );
  const hostsByFile = new Map<string, readonly string[]>();
  const listReached = (path: string): readonly string[] =>
    memo(hostsByFile, path, () => [
      ...new Set(
        findUse(plays, path)?.users.flatMap((user) => listReachedHosts(side, plays, user)),
      ),
    ]);
  return (change) => {
    const name = plays.nameInAnsible(change.keys[0] ?? '');
    const uses = [
      ...listUses(name).filter((use) => showsOrder(change, [name, ...listKeysAfter(use)])),
      ...[...followReaders(readers(), [name]).keys()].flatMap(listUses),
    ];
    // A change that no host of the inventory sees is one of a file that `localhost` may read.
    const own = new Set(change.hosts?.length === 0 ? ['localhost'] : change.hosts);
    const isOfOthers = ({ how }: Use): boolean => how === 'hostvars' || how === 'word';
    const hostsOf = (list: readonly Use[]): readonly string[] =>
      [...new Set(list.map(({ span }) => span.source.path))].flatMap(listReached);
    return [
      ...new Set([
        ...hostsOf(uses.filter(isOfOthers)),
        ...hostsOf(uses).filter((host) => own.has(host)),
      ]),
    ];
  };
}

const maxPathLength = 500;

/** The keys that follow a name, as in `db.users['ann']`. A method, such as `items()`, is none. */
function listKeysAfter({ how, span: { source, end } }: Use): readonly string[] {
  const text = how === 'computed' ? '' : source.text.slice(end, end + maxPathLength);
  return [...text.matchAll(/\.(\w+)\b(?!\s*\()|\[["'](\w+)["']\]/gy)].map(
    ([, key, quoted]) => key ?? quoted ?? '',
  );
}
