/**
 * Finds the *causes* of a change before any play is followed: the changed variables, groups and files. Each is added to
 * the *spread*, which records the variables and other words that it may change in turn.
 */
import { courseOfRun } from '../../../analysis/catalog/step-reads.js';
import { groupWord, anyGroup, playHosts } from '../../../analysis/catalog/words.js';
import { findDirectUse } from '../../../analysis/file-users/loaded-places.js';
import { listInventoryPaths } from '../../../ansible/layers/open-inventory.js';
import { isTemplated } from '../../../analysis/jinja/name-pattern.js';
import { containsTemplate } from '../../../analysis/templates/convert-value.js';
import { listExtraVars } from '../../../ansible/vars-files/extra-vars.js';
import { memo, once } from '../../../base/data/memo.js';
import { isVaultText } from '../../../base/secrecy/vault-text.js';
import { displayName } from '../../../base/source/display-name.js';
import type { MapNode, Entry, Node } from '../../../formats/yaml/node.js';
import { listLoadedParents, type Play } from '../../../analysis/playbooks/model.js';
import { otherHost } from '../../../analysis/traces/steps.js';
import { join } from 'node:path';
import type { ChangedFile } from '../../plays/changed-files.js';
import { readVariables } from '../../plays/read-variables.js';
import { listReachedHosts, findReaches } from '../../plays/side-users.js';
import { mapBoth, sideKeys, type Both } from '../../model/both.js';
import { haveSameText, type OwnerFiles } from '../../plays/changed-folders.js';
import { findChangedInMaps } from '../../plays/changed-names.js';
import { pairBy } from '../../plays/pair-plays.js';
import {
  createOrigins,
  createSpread,
  indexReaders,
  type Origins,
  type Readers,
  type Spread,
} from './causes.js';
import { isPlay, type FileUse } from '../../../analysis/file-users/file-users.js';
import type { Change, SideKey } from '../../model/model.js';
import { readInventory, type PlaySide } from '../../plays/play-side.js';
import { listEditedGroups } from '../../plays/inline-variables.js';
import { addFile } from './file-causes.js';

export interface EditRequest {
  /** What the comparison of the inventories has found. */
  readonly changes: readonly Change[];
  /** The changed `group_vars` and `host_vars`, by the group or host that they belong to. */
  readonly owners: readonly OwnerFiles[];
  /** The other changed files that something may reach. */
  readonly files: readonly ChangedFile[];
}

export interface EditedFile extends FileUse {
  /** Real paths. */
  readonly paths: Both<string>;
  readonly name: string;
  /** The hosts that the file may reach, through a play or through the inventory. */
  readonly listHosts: () => readonly string[];
  /** True if Ansible loads it as variables, although a task may read its text too. */
  readonly hasVariables: boolean;
  /** Set for a file of variables that a side cannot read: the names that the other side sets. */
  readonly hidden: readonly string[] | undefined;
}

export interface Edits {
  readonly files: readonly EditedFile[];
  readonly origins: Origins;
  /** For each side, the variables of the inventory that read each word. */
  readonly readers: readonly Readers[];
  readonly spread: Spread;
  /** The hosts whose own values or groups have changed. */
  readonly hosts: ReadonlySet<string>;
  /** Maps the new name of each renamed host to the old one. */
  readonly formerNames: ReadonlyMap<string, string>;
  /** The names of the changed variables. Any host may get them by joining a group through `group_by` or `add_host`. */
  readonly changedVariables: readonly string[];
  /**
   * The plays that use an edited file. The value is true if the file can affect every task of the play, as a setting
   * can.
   */
  readonly plays: ReadonlyMap<Play, boolean>;
  readonly changesServices: boolean;
}

export function findEdits(sides: Both<PlaySide>, request: EditRequest): Edits {
  const { changes } = request;
  const files = listEditedFiles(sides, request);
  const origins = createOrigins();
  const readers = [sides.old, sides.new].map((side) => indexInventory(side, files.length > 0));
  const spread = createSpread(origins, readers);
  const [hosts, plays] = [new Set<string>(), new Map<Play, boolean>()];
  const forHosts = (kind: 'variable' | 'host', name: string, own: ReadonlySet<string>): bigint => {
    for (const host of own) hosts.add(host);
    return origins.add({ kind, name, hosts: own });
  };
  const variables = findChangedVariables(sides, request);
  for (const [name, own] of variables) spread.addVariable(name, forHosts('variable', name, own));
  const { groups, moved } = compareGroups(sides, changes);
  for (const name of groups)
    for (const word of [groupWord(name), anyGroup, playHosts, 'hostvars'])
      spread.addWord(word, origins.widen(origins.add({ kind: 'group', name })));
  for (const file of files.filter(({ hidden }) => hidden?.length !== 0)) {
    const reachesAll = reachesAllTasks(sides, file);
    if (changesSetting(sides, file, /^ansible_managed.*/gm))
      spread.addWord('ansible_managed', origins.add({ kind: 'file', name: file.name }));
    else if (file.kind === 'settings' && !reachesAll) continue;
    addFile(sides, origins, spread, file);
    for (const play of file.users.filter(isPlay))
      plays.set(play, reachesAll || plays.get(play) === true);
    if (reachesAll)
      spread.addWord('hostvars', origins.widen(origins.add({ kind: 'file', name: file.name })));
    if (!file.users.every(isPlay) && (reachesAll || file.kind === 'content'))
      for (const host of file.listHosts()) (reachesAll ? moved : hosts).add(host);
  }
  if (moved.size > 0) spread.addWord(courseOfRun, forHosts('host', '', moved));

  const changesServices = changes.some(({ subject }) => subject !== 'variable');
  return {
    files,
    origins,
    readers,
    spread,
    hosts,
    formerNames: new Map(
      changes.flatMap(({ subject, action, name, old }) =>
        subject === 'host' && action === 'renamed' && old?.name ? [[name, old.name] as const] : [],
      ),
    ),
    changedVariables: [...variables.keys()],
    plays,
    changesServices,
  };
}

/** Whether a changed path may affect every task, as a submodule, a link to a folder and some settings do. */
function reachesAllTasks(sides: Both<PlaySide>, file: EditedFile): boolean {
  const isFolder = (key: SideKey): boolean =>
    file.paths[key] !== '' &&
    sides[key].inventory.files.system.kindOf(file.paths[key]) === 'folder';
  const lines =
    /^\w*(?:hash_|role|collections|jinja2|precedence|inject_facts|gathering|broken_cond).*/gm;
  return isFolder('old') || isFolder('new') || changesSetting(sides, file, lines);
}

function changesSetting(sides: Both<PlaySide>, { paths }: EditedFile, lines: RegExp): boolean {
  const { old, new: current } = mapBoth(paths, (path, key) => {
    const source = path.endsWith('.cfg') ? sides[key].inventory.files.read(path) : undefined;
    return source?.ok ? source.value.text.match(lines)?.join() : undefined;
  });
  return old !== current;
}

function listEditedFiles(
  sides: Both<PlaySide>,
  { owners, files }: EditRequest,
): readonly EditedFile[] {
  const ofOwners = owners
    .flatMap(({ paths }) => pairBy(paths, [(path, key) => sides[key].identify(path)]))
    .filter(
      (pair) =>
        !haveSameText(
          sides,
          mapBoth(pair, (path) => (path ? [path] : [])),
        ),
    )
    .map((pair) => mapBoth(pair, (path) => path ?? ''));
  const exists = (file: ChangedFile, key: SideKey): boolean =>
    file[key] !== '' && sides[key].inventory.files.system.kindOf(file[key]) !== undefined;
  return [...files, ...ofOwners].flatMap((file): EditedFile | [] => {
    const own = exists(file, 'new') ? 'new' : 'old';
    const reaches = findReaches(sides, file, own).filter(
      ({ plays, key }) => plays === sides[key].plays(),
    );
    const [first] = reaches;
    if (first === undefined) return [];
    const paths = mapBoth(
      file,
      (path, key) => path && sides[key].inventory.files.system.realPath(path),
    );
    // A file counts as content if a task may read its text, although a play loads it too.
    const { kind } = findDirectUse(first.plays.project, paths[own]) ?? first;
    const maps = [kind, first.kind].includes('variables')
      ? sideKeys.flatMap((key) => (exists(file, key) ? [readVariables(sides[key], file[key])] : []))
      : [];
    return {
      kind: first.kind,
      role: first.role,
      computedNamers: first.computedNamers,
      users: reaches.flatMap(({ users }) => users),
      paths,
      name: displayName(sides.new.inventory.files.system, file[own]),
      listHosts: once(() =>
        reaches.flatMap(({ users, key, plays }) =>
          users.flatMap((user) => listReachedHosts(sides[key], plays, user)),
        ),
      ),
      hasVariables: maps.length > 0,
      hidden: maps.includes(undefined)
        ? maps.flatMap((one) => one ?? []).flatMap(({ entries }) => entries.map(({ key }) => key))
        : undefined,
    };
  });
}

/** Maps the name of each changed variable to the hosts that may see another value. */
function findChangedVariables(
  sides: Both<PlaySide>,
  { changes, owners }: EditRequest,
): ReadonlyMap<string, ReadonlySet<string>> {
  const variables = new Map<string, Set<string>>();
  const all = sides.new.inventory.listHosts();
  const add = (name: string, hosts: readonly string[]): void => {
    const own = memo(variables, name, () => new Set());
    for (const host of hosts) own.add(host);
    if (own.size >= all.length) own.add('localhost').add(otherHost);
  };
  for (const {
    subject,
    keys: [key],
    old,
    hosts = [],
  } of changes)
    if (subject === 'variable')
      for (const name of [key ?? [], old?.name ?? []].flat())
        for (const own of new Set([
          name,
          sides.old.plays().nameInAnsible(name),
          sides.new.plays().nameInAnsible(name),
        ]))
          add(own, hosts);
  for (const { kind, owner, paths } of owners) {
    const read = readInventory(sides.new);
    const members = read.groups.has(owner) ? read.membersOf(owner) : [];
    const maps = mapBoth(paths, (own, key) =>
      own.flatMap((path) => readVariables(sides[key], path) ?? []),
    );
    for (const name of findChangedInMaps(maps)) add(name, kind === 'host_vars' ? [owner] : members);
  }
  for (const { names, listFillers } of listEditedGroups(sides))
    if (listFillers().length > 0) for (const name of names) add(name, []);
  for (const name of findChangedInMaps(mapBoth(sides, listExtraMaps))) add(name, all);
  const places = mapBoth(sides, ({ inventory, identify }) =>
    [inventory.path, ...listInventoryPaths(inventory)].map(identify).join('\n'),
  );
  if (places.old !== places.new)
    for (const name of ['inventory_dir', 'inventory_file']) add(name, all);
  return variables;
}

function listExtraMaps(side: PlaySide): readonly MapNode[] {
  return listExtraVars(side.inventory.files).flatMap((one) =>
    typeof one === 'string' ? (readVariables(side, one) ?? []) : one,
  );
}

/** The groups with other members, and the hosts that have joined or left one. An option may change anything. */
function compareGroups(
  sides: Both<PlaySide>,
  changes: readonly Change[],
): { readonly groups: readonly string[]; readonly moved: Set<string> } {
  const moved = new Set(
    changes.some(({ subject }) => subject === 'option') ? sides.new.inventory.listHosts() : [],
  );
  if (changes.every(({ subject }) => subject === 'variable')) return { groups: [], moved };
  const read = mapBoth(sides, readInventory);
  const groups = [...new Set(['all', ...read.old.groups.keys(), ...read.new.groups.keys()])].filter(
    (group) => {
      const lists = mapBoth(read, (own) =>
        own.groups.has(group) ? own.membersOf(group) : undefined,
      );
      if (lists.old?.join() === lists.new?.join()) return false;
      const { old, new: current } = mapBoth(lists, (own) => new Set(own));
      for (const host of [...old, ...current])
        if (old.has(host) !== current.has(host)) moved.add(host);
      return true;
    },
  );
  return { groups, moved };
}

/**
 * Indexes the variables of the inventory by the words that they read. With `namesFiles`, values without a template are
 * included, since they may name a file.
 */
function indexInventory(side: PlaySide, namesFiles: boolean): Readers {
  const { project } = side.plays();
  const { files } = project;
  const paths = listLoadedParents(project).flatMap((folder) =>
    ['group_vars', 'host_vars'].flatMap((kind) => files.listFiles(join(folder, kind))),
  );
  const ofFiles = paths
    .filter((path) =>
      files.readIf(path, (text) => !isVaultText(text) && (namesFiles || isTemplated(text))),
    )
    .flatMap((path) => readVariables(side, path) ?? []);
  const all = [...ofFiles, ...listExtraMaps(side)].flatMap(
    ({ entries }): readonly Pick<Entry, 'key' | 'value'>[] => entries,
  );
  // Hosts share most values, each under the same name.
  const names = new Map<Node, string>();
  for (const host of side.side.resolved.hosts)
    for (const { name: key, value } of host.variables()) {
      if (names.get(value) !== key) all.push({ key, value });
      names.set(value, key);
    }
  return indexReaders(
    project,
    namesFiles ? all : all.filter(({ value }) => containsTemplate(value)),
  );
}
