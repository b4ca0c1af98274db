/**
 * Finds what a change has altered before any play is followed: its variables, groups and files. These *causes* later
 * decide which tasks have to be evaluated.
 *
 * Each cause is filed under the *words* by which a task may read it, such as `port` or `group web`. The `Spread` of
 * `causes.ts` holds that index, and extends it to the variables whose templates read those words:
 *
 *     port: 81                  # changed, so a cause under the word `port`
 *     url: "x:{{ port }}"       # so a task that reads `url` has that cause too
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
import type { MapNode, Entry, Node } from '../../../formats/yaml/node.js';
import { listLoadedParents, type Play } from '../../../analysis/playbooks/model.js';
import { otherHost } from '../../../analysis/traces/steps.js';
import type { ChangedFile } from '../../plays/changed-files.js';
import { readVariables } from '../../plays/read-variables.js';
import { listReachedHosts, findReaches } from '../../plays/side-users.js';
import { concatBoth, mapBoth, sideKeys, type Both, keepUnshared } from '../../model/both.js';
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
  type Causes,
  type Origin,
} from './causes.js';
import { isPlay, type FileUse } from '../../../analysis/file-users/file-users.js';
import type { Change, SideKey } from '../../model/model.js';
import {
  readInventory,
  type PlaySide,
  existsOn,
  realPathOn,
  nameOn,
} from '../../plays/play-side.js';
import { listEditedGroups } from '../../plays/inline-variables.js';
import { addFile } from './file-causes.js';
import { entriesOf } from '../../../formats/yaml/look-up.js';
import { varsFoldersIn } from '../../../analysis/vars-use/vars-paths.js';
import { readText } from '../../../ansible/files/read-text.js';

export interface EditRequest {
  /** What the comparison of the inventories has found. */
  readonly changes: readonly Change[];
  /** The changed `group_vars` and `host_vars`, by the group or host that they belong to. */
  readonly owners: readonly OwnerFiles[];
  /** The other changed files that something may reach. */
  readonly files: readonly ChangedFile[];
}

export interface EditedFile extends FileUse {
  /** The real paths. A side that lacks a file of `group_vars` or `host_vars` has an empty one. */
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
  /** Describes each cause. `origins.add` registers a cause, and `origins.widen` makes it count for all hosts. */
  readonly origins: Origins;
  /** For each side, the variables of the inventory that read each word. */
  readonly readers: readonly Readers[];
  /** For each word, the causes that may change it. */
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
  /** True if the inventory changes in more than variables, which may affect the services of a typed inventory. */
  readonly changesServices: boolean;
}

export function findEdits(sides: Both<PlaySide>, request: EditRequest): Edits {
  const { changes } = request;
  const files = listEditedFiles(sides, request);
  const origins = createOrigins();
  const readers = sideKeys.map((key) => indexInventory(sides[key], files.length > 0));
  const spread = createSpread(origins, readers);
  const hosts = new Set<string>();
  /** Registers a cause that counts only for the hosts that it lists, and notes those hosts as changed. */
  const addForHosts = (origin: Origin): Causes => {
    for (const host of origin.hosts ?? []) hosts.add(host);
    return origins.add(origin);
  };
  const variables = findChangedVariables(sides, request);
  for (const [name, affectedHosts] of variables)
    spread.addVariable(name, addForHosts({ kind: 'variable', name, hosts: affectedHosts }));
  const changesServices = changes.some(({ subject }) => subject !== 'variable');
  // The hosts that may run other tasks altogether. If an option of the inventory changes, that holds for all hosts.
  const reroutedHosts = new Set(
    changes.some(({ subject }) => subject === 'option') ? sides.new.inventory.listHosts() : [],
  );
  // Groups can differ only if more than variables has changed. Any host can read the members of a group: by its name,
  // by a computed name, as the hosts of the play, or through `hostvars`.
  for (const name of changesServices ? findChangedGroups(sides, reroutedHosts) : [])
    for (const word of [groupWord(name), anyGroup, playHosts, 'hostvars'])
      spread.addWord(word, origins.widen(origins.add({ kind: 'group', name })));
  const edits = {
    files,
    origins,
    readers,
    spread,
    hosts,
    plays: new Map<Play, boolean>(),
    changesServices,
  };
  addFileCauses(sides, edits, reroutedHosts);
  // Every step of a play reads the word `courseOfRun`, so this cause reaches all tasks of these hosts.
  if (reroutedHosts.size > 0)
    spread.addWord(courseOfRun, addForHosts({ kind: 'host', name: '', hosts: reroutedHosts }));
  const formerNames = new Map(
    changes.flatMap(({ subject, action, name, old }) =>
      subject === 'host' && action === 'renamed' && old?.name ? [[name, old.name]] : [],
    ),
  );
  return { ...edits, formerNames, changedVariables: [...variables.keys()] };
}

/** The parts of `Edits` to which the changed files add. */
interface GrowingEdits extends Pick<Edits, 'files' | 'origins' | 'spread'> {
  readonly hosts: Set<string>;
  readonly plays: Map<Play, boolean>;
}

/**
 * Makes a cause of each edited file, and notes the plays and hosts that use the file. The hosts that may run other
 * tasks because of it are added to `reroutedHosts`.
 */
function addFileCauses(
  sides: Both<PlaySide>,
  { files, origins, spread, hosts, plays }: GrowingEdits,
  reroutedHosts: Set<string>,
): void {
  for (const file of files) {
    // If a side cannot read the file, and no name in it is known, there is nothing to follow.
    if (file.hidden?.length === 0) continue;
    const origin: Origin = { kind: 'file', name: file.name };
    const reachesAll = reachesAllTasks(sides, file);
    // A file of settings matters only if it changes the text of `ansible_managed`, or may affect every task.
    if (changesSetting(sides, file, /^ansible_managed.*/gm))
      spread.addWord('ansible_managed', origins.add(origin));
    else if (file.kind === 'settings' && !reachesAll) continue;
    // `addFile` files the cause under its path, and under the words for the computed names that may fit it.
    addFile(sides, origins, spread, file);
    for (const play of file.users.filter(isPlay))
      plays.set(play, reachesAll || plays.get(play) === true);
    if (reachesAll) spread.addWord('hostvars', origins.widen(origins.add(origin)));
    // Each of the `users` of a file is a play, or else the inventory or one of its groups and hosts.
    if (file.users.every(isPlay)) continue;
    // The inventory uses the file. If its kind is `content`, its text is read, as by a lookup in `group_vars`, and so
    // the values of its hosts may change.
    if (reachesAll) for (const host of file.listHosts()) reroutedHosts.add(host);
    else if (file.kind === 'content') for (const host of file.listHosts()) hosts.add(host);
  }
}

/** The lines of `ansible.cfg` that may affect every task, such as `hash_behaviour = merge` or `roles_path = vendor`. */
const generalSettings =
  /^\w*(?:hash_|role|collections|jinja2|precedence|inject_facts|gathering|broken_cond).*/gm;

/** Whether a changed path may affect every task, as a submodule, a link to a folder and some settings do. */
function reachesAllTasks(sides: Both<PlaySide>, file: EditedFile): boolean {
  const isFolder = (key: SideKey): boolean =>
    file.paths[key] !== '' && sides[key].files.system.kindOf(file.paths[key]) === 'folder';
  return sideKeys.some(isFolder) || changesSetting(sides, file, generalSettings);
}

/** Whether a file is a `.cfg` file in which the lines that match `lines` differ between the sides. */
function changesSetting(sides: Both<PlaySide>, { paths }: EditedFile, lines: RegExp): boolean {
  const { old, new: current } = mapBoth(paths, (path, key) =>
    path.endsWith('.cfg') ? readText(sides[key].files, path).match(lines)?.join() : undefined,
  );
  return old !== current;
}

/** The changed files that a compared play or the inventory uses, each with how it is used. */
function listEditedFiles(
  sides: Both<PlaySide>,
  { owners, files }: EditRequest,
): readonly EditedFile[] {
  // The files of `group_vars` and `host_vars` are paired across the sides, and those with equal text are dropped.
  const varsFiles = owners
    .flatMap(({ paths }) => pairBy(paths, [(path, key) => sides[key].identify(path)]))
    .filter(
      (pair) =>
        !haveSameText(
          sides,
          mapBoth(pair, (path) => (path ? [path] : [])),
        ),
    )
    .map((pair) => mapBoth(pair, (path) => path ?? ''));
  return [...files, ...varsFiles].flatMap((file): EditedFile | [] => {
    const latest = existsOn(sides.new, file.new) ? 'new' : 'old';
    // `findReaches` also looks in the playbooks that `--playbook` does not name. Only the uses in the named ones count.
    // Each use has the side (`key`) and the `plays` in which it was found.
    const uses = findReaches(sides, file, latest).filter(
      ({ plays, key }) => plays === sides[key].plays(),
    );
    const [use] = uses;
    if (use === undefined) return [];
    const paths = mapBoth(file, (path, key) => path && realPathOn(sides[key], path));
    // The `kind` of a use is `content` if a task may read the text of the file, even if a play loads it too.
    const isLoaded =
      use.kind === 'variables' ||
      findDirectUse(use.plays.project, paths[latest])?.kind === 'variables';
    // One item for each side that has the file as variables. It is undefined if that side cannot read the file.
    const maps = sideKeys
      .filter((key) => isLoaded && existsOn(sides[key], file[key]))
      .map((key) => readVariables(sides[key], file[key]));
    return {
      ...use,
      users: uses.flatMap(({ users }) => users),
      paths,
      name: nameOn(sides.new, file[latest]),
      listHosts: once(() =>
        uses.flatMap(({ users, key, plays }) => listReachedHosts(sides[key], plays, users)),
      ),
      hasVariables: maps.length > 0,
      hidden: maps.includes(undefined)
        ? maps
            .flat()
            .flatMap(entriesOf)
            .map(({ key }) => key)
        : undefined,
    };
  });
}

/**
 * The variable that a change of the inventory is about, with its old name if it is renamed. Empty for any other change.
 */
export function listVariableNames({ subject, keys, old }: Change): readonly string[] {
  return subject === 'variable' ? [keys[0], old?.name].filter((name) => name !== undefined) : [];
}

/** Maps the name of each changed variable to the hosts that may see another value. */
function findChangedVariables(
  sides: Both<PlaySide>,
  { changes, owners }: EditRequest,
): ReadonlyMap<string, ReadonlySet<string>> {
  const variables = new Map<string, Set<string>>();
  const allHosts = sides.new.inventory.listHosts();
  const add = (name: string, hosts: readonly string[]): void => {
    const seenBy = memo(variables, name, () => new Set());
    for (const host of hosts) seenBy.add(host);
    // What all hosts get, the implicit `localhost` gets too, and so does `otherHost`, the placeholder for hosts that
    // the inventory lacks.
    if (seenBy.size >= allHosts.length) seenBy.add('localhost').add(otherHost);
  };
  // A typed inventory may give Ansible a variable under another name.
  for (const change of changes)
    for (const name of listVariableNames(change))
      for (const spelling of new Set([
        name,
        ...sideKeys.map((key) => sides[key].plays().nameInAnsible(name)),
      ]))
        add(spelling, change.hosts ?? []);
  // A variable that is edited in `group_vars` or `host_vars` counts for all hosts that load the file.
  for (const { kind, owner, paths } of owners) {
    const inventory = readInventory(sides.new);
    const members = inventory.groups.has(owner) ? inventory.membersOf(owner) : [];
    const maps = mapBoth(paths, (ofSide, key) =>
      ofSide.flatMap((path) => readVariables(sides[key], path) ?? []),
    );
    for (const name of findChangedInMaps(maps)) add(name, kind === 'host_vars' ? [owner] : members);
  }
  // An edited variable of a group also counts if only `group_by` or `add_host` fills the group. It is listed without
  // hosts.
  for (const { names, listFillers } of listEditedGroups(sides))
    if (listFillers().length > 0) for (const name of names) add(name, []);
  for (const name of findChangedInMaps(mapBoth(sides, listExtraMaps))) add(name, allHosts);
  // If the inventory has moved, the variables that hold its path change.
  const inventoryPaths = mapBoth(sides, ({ inventory, identify }) =>
    [inventory.path, ...listInventoryPaths(inventory)].map(identify).join('\n'),
  );
  if (inventoryPaths.old !== inventoryPaths.new)
    for (const name of ['inventory_dir', 'inventory_file']) add(name, allHosts);
  return variables;
}

/** The variables of `-e`. */
function listExtraMaps(side: PlaySide): readonly MapNode[] {
  return listExtraVars(side.files).flatMap((extra) =>
    typeof extra === 'string' ? (readVariables(side, extra) ?? []) : extra,
  );
}

/**
 * The groups with other members, or with their members in another order. The hosts that join or leave a group are added
 * to `reroutedHosts`.
 */
function findChangedGroups(sides: Both<PlaySide>, reroutedHosts: Set<string>): readonly string[] {
  const inventories = mapBoth(sides, readInventory);
  const groups = new Set([
    'all',
    ...inventories.old.groups.keys(),
    ...inventories.new.groups.keys(),
  ]);
  const changedGroups: string[] = [];
  for (const group of groups) {
    const members = mapBoth(inventories, (inventory) =>
      inventory.groups.has(group) ? inventory.membersOf(group) : undefined,
    );
    if (members.old?.join() === members.new?.join()) continue;
    const leftOrJoined = concatBoth(keepUnshared(mapBoth(members, (hosts) => hosts ?? [])));
    for (const host of leftOrJoined) reroutedHosts.add(host);
    changedGroups.push(group);
  }
  return changedGroups;
}

/**
 * Indexes the variables of the inventory by the words that they read. Values without a template matter only if files
 * have changed, since such a value may be the name of a file.
 */
function indexInventory(side: PlaySide, includesPlainValues: boolean): Readers {
  const project = side.project();
  const { files } = project;
  const paths = listLoadedParents(project)
    .flatMap(varsFoldersIn)
    .flatMap((folder) => files.listFiles(folder));
  const ofFiles = paths
    .filter((path) =>
      files.readIf(
        path,
        (text) => !isVaultText(text) && (includesPlainValues || isTemplated(text)),
      ),
    )
    .flatMap((path) => readVariables(side, path) ?? []);
  const definitions: Pick<Entry, 'key' | 'value'>[] = [...ofFiles, ...listExtraMaps(side)].flatMap(
    entriesOf,
  );
  // Hosts share most nodes of values, so a node is skipped if it was last added under the same name.
  const lastNameOfNode = new Map<Node, string>();
  for (const host of side.side.resolved.hosts)
    for (const { name: key, value } of host.variables()) {
      if (lastNameOfNode.get(value) !== key) definitions.push({ key, value });
      lastNameOfNode.set(value, key);
    }
  return indexReaders(
    project,
    includesPlainValues ? definitions : definitions.filter(({ value }) => containsTemplate(value)),
  );
}
