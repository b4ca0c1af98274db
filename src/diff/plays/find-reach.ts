/**
 * Finds the changed files that reach a play in a way that no host's layers show: through an added
 * host, a group or host that a task creates, `localhost`, or a play that loads the file by its name.
 */
import { hasWrongShape } from '../../analysis/playbooks/project-files.js';
import { join, dirname, resolve } from 'node:path';
import type { Files } from '../../ansible/files/files.js';
import { isTemplated, replaceTemplates } from '../../analysis/playbooks/name-pattern.js';
import { containsTemplate } from '../../analysis/templates/convert-value.js';
import { findExtraValue } from '../../ansible/vars-files/extra-vars.js';
import { isSensitive } from '../../base/secrecy/secrecy.js';
import { listLoadedFiles } from '../../analysis/playbooks/loaded-files.js';
import { describePlay, lineOf, type Play } from '../../analysis/playbooks/model.js';
import { canCreate, listCreated, type Created } from '../../analysis/playbooks/run-time.js';
import type { Cause } from '../model.js';
import { haveSameText, type OwnerFiles } from './changed-folders.js';
import { mapBoth, type Both } from '../both.js';
import { readInventory, targetsLocalhost, type PlaySide } from './play-side.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { relativePath } from '../../base/source/relative-path.js';
import type { Layer } from '../../inventory/resolve/layer.js';
import { appliesTo } from '../../analysis/questions/plays/open-plays.js';
import { listAround, listSources, type Sources } from '../../analysis/questions/plays/sources.js';
import type { ReachedFiles } from './compare-files.js';
import { findVarsParent } from '../../ansible/files/path-kind.js';

/** Undefined if the layers of the hosts on both sides show all that the files can do. */
export function findReach(
  files: OwnerFiles,
  side: PlaySide,
  added: ReadonlySet<string>,
  followsTasks: boolean,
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
  const reach = (hosts: readonly string[], where: string): ReachedFiles =>
    describeReach(files, hosts, where);
  const read = readInventory(side);
  const members =
    kind === 'group_vars' ? read.membersOf(owner) : [owner].filter((host) => read.hosts.has(host));
  const isInAPlay = (host: string): boolean =>
    isOwn || readers.some((play) => plays.appliesTo(play, host) !== 'no');
  const addedHosts = members.filter((host) => added.has(host) && isInAPlay(host));
  if (addedHosts.length > 0)
    return reach(addedHosts, `for ${addedHosts.length === 1 ? 'an added host' : 'added hosts'}`);
  const created =
    readers.length === 0
      ? undefined
      : findCreator(
          side,
          files,
          readers,
          new Set([
            ...members,
            ...(followsTasks && kind === 'group_vars' ? listCertain(side, readers) : []),
          ]),
        );
  const joined = kind === 'group_vars' ? owner : undefined;
  if (created !== undefined) return { ...reach(created.hosts, created.where), joined };
  const isLocal =
    !read.hosts.has('localhost') && owner === (kind === 'group_vars' ? 'all' : 'localhost');
  const local = isLocal ? readers.find(targetsLocalhost) : undefined;
  if (local !== undefined)
    return { ...reach([], `for localhost in ${describePlay(local)}`), joined };
  const unread = project.gaps.find(
    (gap) =>
      gap.kind === 'invalid' && !hasWrongShape(gap) && isBeside(dirname(gap.span.source.path)),
  );
  return unread && !isOwn
    ? reach(members, `beside ${unread.name}, which cannot be read`)
    : undefined;
}

function describeReach(
  { kind, owner, paths }: OwnerFiles,
  hosts: readonly string[],
  where: string,
): ReachedFiles {
  const name = kind === 'group_vars' ? owner : undefined;
  const cause: Cause = { kind, name, order: undefined, reason: 'edited', over: undefined, where };
  return { paths, hosts, cause };
}

/** The hosts whose groups are known in all these plays, so that their layers show every change. */
export function listCertain(side: PlaySide, readers: readonly Play[]): readonly string[] {
  const plays = side.plays();
  if (listCreated(plays.project).length === 0) return [];
  return [...readInventory(side).hosts].filter((host) =>
    readers
      .flatMap((play) => plays.listPlanned(play))
      .every(
        (one) => appliesTo(one, host) === 'no' || one.joinedAfter()(host).possible.length === 0,
      ),
  );
}

/** A host that joins a group also joins its parents. */
export function findCreator(
  side: PlaySide,
  { kind, owner }: Pick<OwnerFiles, 'kind' | 'owner'>,
  readers: readonly Play[],
  members: ReadonlySet<string>,
): { readonly hosts: readonly string[]; readonly where: string } | undefined {
  const plays = side.plays();
  const read = readInventory(side);
  const created = listCreated(plays.project);
  const describe = ({ how, span }: Created): string =>
    `if ${how} at ${lineOf(span)} adds ${kind === 'host_vars' ? owner : 'hosts to it'}`;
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
  /** True if it only fits a name with a template. */
  readonly isGuess?: boolean;
  /** True if `-e` decides all that the name reads. */
  readonly isChosen?: boolean;
}

function listNamedFiles({ plays }: PlaySide): readonly Loaded[] {
  return listLoadedFiles(plays().project).flatMap(({ how, span, text, paths, plays: users }) => {
    const cause = {
      kind: how,
      name: undefined,
      ...(how !== 'vars_files' && { where: `at ${lineOf(span)}` }),
    };
    const isChosen = isTemplated(text) && isDecidedByExtraVars(plays().project.files.all, text);
    return paths.map((path) => ({
      path,
      plays: users,
      cause,
      isGuess: isTemplated(text) && !isChosen,
      isChosen,
    }));
  });
}

function isDecidedByExtraVars(files: Files, name: string): boolean {
  const isGiven = (code: string): boolean => {
    const value = findExtraValue(files, /^\s*(\w+)\s*(?:\||$)/.exec(code)?.[1] ?? '');
    return value !== undefined && !containsTemplate(value) && !isSensitive(value);
  };
  return !isTemplated(replaceTemplates(name, (code) => (isGiven(code) ? '' : '{{ }}')));
}

export function listInVarsFolders(side: PlaySide): readonly Loaded[] {
  return listNamedFiles(side).filter(
    ({ path }) => findVarsParent(side.inventory, path) !== undefined,
  );
}

/** What a play gives a host, in each playbook in which it may apply. */
function listGiven({ plays }: PlaySide, play: Play, host: string): readonly Sources[] {
  return plays()
    .listPlanned(play)
    .flatMap((planned) => (appliesTo(planned, host) === 'no' ? [] : listSources(planned, host)));
}

/** The files of the plays that are not among their certain and readable layers. */
export function listUncompared(side: PlaySide): readonly Loaded[] {
  const plays = side.plays();
  const pathOf = ({ vars }: Layer): string =>
    side.inventory.files.system.realPath(vars.source.path);
  const layers = plays.project.plays.flatMap((play) => {
    const all = new Set(
      side.side.resolved.hosts.flatMap(({ host }) => listGiven(side, play, host.name)),
    );
    const own = new Set(
      listAround(all).flatMap(({ possible }) => [...possible.below, ...possible.above]),
    );
    return [...own].map((layer) => ({ layer, play }));
  });
  const uncertain = new Set(
    layers.flatMap(({ layer }) =>
      (layer.condition ?? layer.gap) === undefined ? [] : pathOf(layer),
    ),
  );
  const compared = new Set(
    layers.flatMap(({ layer }) =>
      layer.kind === 'vars_files' && !uncertain.has(pathOf(layer)) ? pathOf(layer) : [],
    ),
  );
  const ofRoles = layers.filter(
    ({ layer }) => layer.kind !== 'vars_files' && layer.gap !== undefined,
  );
  return [
    ...listNamedFiles(side)
      .filter(({ path, cause }) => cause.kind !== 'vars_files' || !compared.has(path))
      .map((one) => ({ ...one, isChosen: one.isChosen === true && !uncertain.has(one.path) })),
    ...ofRoles.map(({ layer, play }) => ({
      path: pathOf(layer),
      plays: [play],
      cause: {
        kind: layer.kind === 'role_vars' ? layer.kind : ('role_defaults' as const),
        name: layer.name,
      },
    })),
  ];
}

/**
 * The files of `list` that differ between the sides, and that a play on this inventory loads. With the
 * `added` hosts, tasks are followed for the others, and those remain for which a run decides it.
 */
export function findLoaded(
  sides: Both<PlaySide>,
  list: (side: PlaySide) => readonly Loaded[],
  added?: ReadonlySet<string>,
): readonly ReachedFiles[] {
  const loaded = mapBoth(sides, (side) => groupedBy(list(side), ({ path }) => side.identify(path)));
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
    const isFollowed =
      added !== undefined && uses.every((use) => use.cause.kind === 'include_vars' || use.isChosen);
    const { system } = sides[key].inventory.files;
    const listLayers = (play: Play, host: string): Sources['loaded'] =>
      listGiven(sides[key], play, host)
        .flatMap((sources) => sources.loaded)
        .filter(
          ({ vars, gap, holds = [vars.source.path] }) =>
            gap?.kind === 'templated' || holds.some((own) => system.realPath(own) === path),
        );
    // If no host loads a file that fits a name, `-e` may choose it.
    const isLeftOver =
      isFollowed &&
      uses.some(({ isGuess }) => isGuess) &&
      applying.every((play) => hostsOf(play).every((host) => listLayers(play, host).length === 0));
    const isOpen = (play: Play, host: string): boolean =>
      !isFollowed ||
      isLeftOver ||
      added.has(host) ||
      listLayers(play, host).some(({ condition, gap }) => (condition ?? gap) !== undefined);
    const hosts = new Set(
      applying.flatMap((play) => hostsOf(play).filter((host) => isOpen(play, host))),
    );
    return {
      paths,
      hosts: [...hosts],
      isDecided: isFollowed && hosts.size === 0 && !applying.some(targetsLocalhost),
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
