/**
 * Compares the values that the plays of one folder see before and after an import. The proof covers
 * one folder of playbooks, and hosts in their listed groups. Other folders have other `group_vars`,
 * and a play can put a host into more groups.
 */
import { isUsed } from '../../analysis/search/uses.js';
import type { OpenInventory } from '../../ansible/layers/open-inventory.js';
import { viewAsPlay, type PlayRequest } from '../../ansible/layers/play-view.js';
import { openPlays, type Plays } from '../../analysis/traces/open-plays.js';
import type { Project } from '../../analysis/playbooks/model.js';
import { canCreate, listCreated, type Created } from '../../analysis/playbooks/run-time.js';
import { openPlayFolders } from '../../ansible/vars-files/precedence.js';
import { rankGroups } from '../../inventory/vars-files/group-ranks.js';
import { once, oncePerObject, oncePerKey } from '../../base/data/memo.js';
import type { Span } from '../../base/source/source.js';
import type { Node } from '../../formats/yaml/node.js';
import { listAllFiles } from '../../inventory/resolve/host-files.js';
import { valuesByAnsibleName } from '../../inventory/resolve/received-values.js';
import type { ResolvedInventory } from '../../inventory/resolve/resolved-host.js';
import { everything } from '../../inventory/resolve/select.js';
import { identical } from '../../inventory/resolve/unify.js';
import type { PlayFolder } from './play-folders.js';

export interface ValueChange {
  readonly host: string;
  readonly name: string;
  /** The value that the plays saw, or else the one that they will see. */
  readonly span: Span;
  /** Set if the value changes only after a play has put the host into this group. */
  readonly group: string | undefined;
}

interface FolderChanges {
  readonly changes: readonly ValueChange[];
  /** The variables files that may change a value, but cannot be read. */
  readonly unread: readonly Span[];
}

interface Views {
  readonly was: ResolvedInventory;
  readonly is: ResolvedInventory;
}

type Values = (host: string) => ReadonlyMap<string, Node>;

/** `importedFolder` is the folder of playbooks whose variables files were imported. */
export function openComparison(
  before: OpenInventory,
  after: OpenInventory,
  importedFolder: string,
): (folder: PlayFolder) => FolderChanges {
  const [old, now] = [before.select(everything).value, after.select(everything).value];
  const hosts = old.hosts.map(({ host }) => host.name);
  const imported = viewAsPlay(before, old, { playbookDir: importedFolder }).value;
  const [oldProven, nowProven] = [indexValues(imported), indexValues(now)];
  const matchesOf = oncePerObject((project: Project) => openPlays(project, before, old));
  const groupsOf = rankGroups(before.listGroups());
  const view = (names: readonly string[], request: PlayRequest): Views => {
    const wanted = new Set(names);
    const select = (all: ResolvedInventory): ResolvedInventory => ({
      ...all,
      hosts: all.hosts.filter(({ host }) => wanted.has(host.name)),
    });
    const [was, is] = [
      viewAsPlay(before, select(old), request).value,
      viewAsPlay(after, select(now), request).value,
    ];
    return { was, is };
  };
  const compare = (views: Views, group?: string): readonly ValueChange[] =>
    listChanges(views, [oldProven, nowProven], group);
  return (folder) => {
    const matches = once(() => matchesOf(folder.project));
    const listed = view(hosts, { playbookDir: folder.path });
    const changes = compare(listed).filter(mayBeSeen(folder, matches, oldProven));
    const joined = listJoinable(folder, after).flatMap((group) => {
      const joining = hosts.filter(
        (host) =>
          !groupsOf(host).some(({ name }) => name === group) &&
          folder.plays.some((play) => matches().mayJoin(play, host, group) !== undefined),
      );
      if (joining.length === 0) return [];
      return compare(
        view(joining, { playbookDir: folder.path, addedGroups: () => [group] }),
        group,
      );
    });
    const keyOf = ({ host, name }: ValueChange): string => `${host}\n${name}`;
    const reported = new Set(changes.map(keyOf));
    return {
      changes: [...changes, ...joined.filter((change) => !reported.has(keyOf(change)))],
      unread: listUnshared(imported, listed.was),
    };
  };
}

/** Where both sides have the values that the proof has compared, their notation may differ. */
function listChanges(
  { was, is }: Views,
  proven: readonly [Values, Values],
  group: string | undefined,
): readonly ValueChange[] {
  const [oldSeen, nowSeen] = [indexValues(was), indexValues(is)];
  return was.hosts.flatMap(({ host: { name: host } }) =>
    [...new Set([...oldSeen(host).keys(), ...nowSeen(host).keys()])].flatMap((name) => {
      const [before, after, provenBefore, provenAfter] = [oldSeen, nowSeen, ...proven].map(
        (values) => values(host).get(name),
      );
      const span = before ?? provenBefore ?? after;
      const isKept =
        isSame(before, after) || (isSame(before, provenBefore) && isSame(after, provenAfter));
      return isKept || span === undefined ? [] : { host, name, span, group };
    }),
  );
}

function indexValues({ hosts, inventory }: ResolvedInventory): Values {
  const byName = new Map(hosts.map((host) => [host.host.name, host]));
  return oncePerKey((name) => {
    const host = byName.get(name);
    return host === undefined ? new Map() : valuesByAnsibleName(host, inventory.ansible);
  });
}

function isSame(a: Node | undefined, b: Node | undefined): boolean {
  return a === undefined || b === undefined ? a === b : a === b || identical(a, b);
}

/** A play also reaches hosts outside its pattern, through `hostvars` and `delegate_to`. */
function mayBeSeen(
  { project, plays }: PlayFolder,
  matches: () => Plays,
  imported: Values,
): (change: ValueChange) => boolean {
  const readsOtherHosts = once(() => isUsed(project, 'hostvars'));
  const isTarget = oncePerKey((host): boolean =>
    plays.some((play) => matches().appliesTo(play, host) !== 'no'),
  );
  // The implicit `localhost` gets the values of `all` too.
  const isNewForAll = ({ host, name }: ValueChange): boolean =>
    /[\\/]group_vars[\\/]all\b/.test(imported(host).get(name)?.source.path ?? '');
  return (change) =>
    plays.length === 0 ||
    isTarget(change.host) ||
    change.name.startsWith('ansible_') ||
    isNewForAll(change) ||
    readsOtherHosts();
}

/** The groups with variables that a task may put a host into. A name without fixed text counts for those without hosts. */
export function listJoinable(
  { project, path }: PlayFolder,
  inventory: OpenInventory,
  actions: readonly Created['how'][] = ['group_by', 'add_host'],
): readonly string[] {
  const creators = listCreated(project).filter(
    ({ kind, how }) => kind === 'group' && actions.includes(how),
  );
  if (creators.length === 0) return [];
  const groups = inventory.listGroups();
  const filled = new Set(
    groups.flatMap(({ name, hosts, children }) => (hosts.length + children.length > 0 ? name : [])),
  );
  const owners = openPlayFolders(inventory.files.system, inventory.readSettings(path))
    .all.filter(({ kind }) => kind === 'group_vars')
    .flatMap((folder) => folder.entries.map((entry) => folder.findOwner(entry)));
  return [...new Set([...groups.map(({ name }) => name), ...owners])].filter(
    (name) =>
      name !== 'all' &&
      name !== 'ungrouped' &&
      creators.some((created) => canCreate(created, name) || (created.isOpen && !filled.has(name))),
  );
}

/** The unread files that only one of two views has. `host_vars` that only the play has keep winning. */
function listUnshared(imported: ResolvedInventory, seen: ResolvedInventory): readonly Span[] {
  const [inImported, inSeen] = [imported, seen].map(
    ({ hosts }) =>
      new Map(
        listAllFiles(hosts).flatMap((file) =>
          file.unread ? [[file.unread.span.source.path, file] as const] : [],
        ),
      ),
  );
  return [
    ...[...(inImported ?? [])].filter(([path]) => inSeen?.has(path) !== true),
    ...[...(inSeen ?? [])].filter(
      ([path, { kind }]) => kind === 'group_vars' && inImported?.has(path) !== true,
    ),
  ].flatMap(([, { unread }]) => unread?.span ?? []);
}
