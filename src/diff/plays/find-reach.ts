/**
 * Finds the changed files that reach a play in a way that no host's layers show: through an added
 * host, a group or host that a task creates, `localhost`, or a play that loads the file by its name.
 */
import { hasWrongShape } from '../../analysis/playbooks/project-files.js';
import { join, dirname, resolve } from 'node:path';
import { listLoadedFiles } from '../../analysis/playbooks/loaded-files.js';
import { describePlay, lineOf, type Play } from '../../analysis/playbooks/model.js';
import { canCreate, listCreated, type Created } from '../../analysis/playbooks/run-time.js';
import type { Cause } from '../model/model.js';
import { haveSameText, type OwnerFiles } from './changed-folders.js';
import { mapBoth, type Both } from '../model/both.js';
import { readInventory, targetsLocalhost, type PlaySide } from './play-side.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { relativePath } from '../../base/source/relative-path.js';
import type { ReachedFiles } from './compare-files.js';
import { findVarsParent } from '../../ansible/files/path-kind.js';
import type { Route } from '../model/reasons.js';

/** Undefined if the layers of the hosts on both sides show all that the files can do. */
export function findReach(
  files: OwnerFiles,
  side: PlaySide,
  added: ReadonlySet<string>,
): ReachedFiles | undefined {
  const { kind, owner, parent } = files;
  const plays = side.plays();
  const { project } = plays;
  const isBeside = (folder: string): boolean =>
    side.identify(join(folder, kind, owner)) === files.side.identify(join(parent, kind, owner));
  const isOwn = project.inventoryFolders.some((folder) =>
    isBeside(side.inventory.files.system.realPath(folder)),
  );
  const readers = project.plays.filter(({ folder }) => isOwn || isBeside(folder.path));
  const reach = (hosts: readonly string[], where: Route): ReachedFiles =>
    describeReach(files, hosts, where);
  const read = readInventory(side);
  const members =
    kind === 'group_vars' ? read.membersOf(owner) : [owner].filter((host) => read.hosts.has(host));
  const isInAPlay = (host: string): boolean =>
    isOwn || readers.some((play) => plays.appliesTo(play, host) !== 'no');
  const addedHosts = members.filter((host) => added.has(host) && isInAPlay(host));
  if (addedHosts.length > 0)
    return reach(addedHosts, { kind: 'added-hosts', isSingle: addedHosts.length === 1 });
  const created =
    readers.length === 0 ? undefined : findCreator(side, files, readers, new Set(members));
  const joined = kind === 'group_vars' ? owner : undefined;
  if (created !== undefined) return { ...reach(created.hosts, created.where), joined };
  const isLocal =
    !read.hosts.has('localhost') && owner === (kind === 'group_vars' ? 'all' : 'localhost');
  const local = isLocal ? readers.find(targetsLocalhost) : undefined;
  if (local !== undefined)
    return { ...reach([], { kind: 'localhost', play: describePlay(local) }), joined };
  const unread = project.gaps.find(
    (gap) =>
      gap.kind === 'invalid' && !hasWrongShape(gap) && isBeside(dirname(gap.span.source.path)),
  );
  return unread && !isOwn
    ? reach(members, { kind: 'beside-unread', file: unread.name })
    : undefined;
}

function describeReach(
  { kind, owner, paths }: OwnerFiles,
  hosts: readonly string[],
  where: Route,
): ReachedFiles {
  const name = kind === 'group_vars' ? owner : undefined;
  const cause: Cause = { kind, name, order: undefined, reason: 'edited', over: undefined, where };
  return { paths, hosts, cause };
}

/** A host that joins a group also joins its parents. */
export function findCreator(
  side: PlaySide,
  { kind, owner }: Pick<OwnerFiles, 'kind' | 'owner'>,
  readers: readonly Play[],
  members: ReadonlySet<string>,
): { readonly hosts: readonly string[]; readonly where: Route } | undefined {
  const plays = side.plays();
  const read = readInventory(side);
  const created = listCreated(plays.project);
  const ownHost = kind === 'host_vars' ? owner : undefined;
  const describe = ({ how, span }: Created): Route => ({
    kind: 'created',
    how,
    at: lineOf(span),
    host: ownHost,
  });
  if (kind === 'host_vars') {
    const task = created.find(
      (each) =>
        each.kind === 'host' && members.size === 0 && (each.isOpen || canCreate(each, owner)),
    );
    return task && { hosts: [], where: describe(task) };
  }
  if (created.length === 0) return undefined;
  const groups = new Set([owner]);
  for (const group of groups)
    for (const child of read.groups.get(group)?.children ?? []) groups.add(child);
  const joins = [...read.hosts]
    .filter((host) => !members.has(host))
    .flatMap((host) => {
      for (const group of groups)
        for (const play of readers) {
          const task = plays.mayJoin(play, host, group);
          if (task !== undefined) return { host, task };
        }
      return [];
    });
  const task =
    joins[0]?.task ??
    created.find(
      (each) =>
        each.how === 'add_host' &&
        (owner === 'all' ||
          (each.kind === 'group' &&
            [...groups].some(
              (group) => canCreate(each, group) || (each.isOpen && !read.groups.has(group)),
            ))),
    );
  return task && { hosts: joins.map(({ host }) => host), where: describe(task) };
}

/** A file that plays load by its name. */
interface Loaded {
  readonly path: string;
  readonly plays: readonly Play[];
  readonly cause: Pick<Cause, 'kind' | 'name' | 'where'>;
}

/** The files in `group_vars` and `host_vars` that plays load by their names. */
function listLoaded({ plays, inventory }: PlaySide): readonly Loaded[] {
  return listLoadedFiles(plays().project).flatMap(({ how, span, paths, plays: users }) => {
    const cause = {
      kind: how,
      name: undefined,
      ...(how !== 'vars_files' && { where: { kind: 'loaded', at: lineOf(span) } as const }),
    };
    return paths
      .filter((path) => findVarsParent(inventory, path) !== undefined)
      .map((path) => ({ path, plays: users, cause }));
  });
}

/** Those of these files that differ between the sides, and that a play on this inventory loads. */
export function findLoaded(sides: Both<PlaySide>): readonly ReachedFiles[] {
  const loaded = mapBoth(sides, (side) =>
    groupedBy(listLoaded(side), ({ path }) => side.identify(path)),
  );
  return [...new Map([...loaded.old, ...loaded.new])].flatMap(([id, uses]) => {
    const [{ path, cause }] = uses;
    const key = loaded.new.has(id) ? 'new' : 'old';
    const paths = mapBoth(sides, (side, own) => {
      const counterpart =
        loaded[own].get(id)?.[0].path ?? resolve(side.root, relativePath(sides[key].root, path));
      return side.inventory.files.system.kindOf(counterpart) === 'file' ? [counterpart] : [];
    });
    if (!sides[key].plays().project.files.admits(path) || haveSameText(sides, paths)) return [];
    const hostsOf = (play: Play): readonly string[] =>
      [...readInventory(sides.new).hosts].filter(
        (host) => sides[key].plays().appliesTo(play, host) !== 'no',
      );
    const users = [...new Set(uses.flatMap(({ plays }) => plays))];
    const applying = users.filter((play) => hostsOf(play).length > 0 || targetsLocalhost(play));
    if (applying.length === 0 && users.length > 0) return [];
    return {
      paths,
      hosts: [...new Set(applying.flatMap(hostsOf))],
      cause: {
        ...cause,
        order: undefined,
        reason: 'edited',
        over: undefined,
        plays: applying.map(describePlay),
      },
    };
  });
}
