/** Finds the changed files that a play or the inventory reaches, and that `diff` has not compared. */
import { basename, dirname } from 'node:path';
import { isPlay, type FileUser } from '../../analysis/questions/file-users.js';
import { contentsOf } from '../../analysis/playbooks/scopes.js';
import { narrowToRenderers } from '../../analysis/questions/plays/named-files.js';
import { once, oncePerObject } from '../../base/data/memo.js';
import { byCodePoint } from '../../base/data/order.js';
import { displayName } from '../../base/source/display-name.js';
import { mapBoth, type Both } from '../both.js';
import { actionOf, type UncomparedFile } from '../model.js';
import type { PlaySide } from '../plays/play-side.js';
import type { ChangedFile, Coverage } from '../plays/changed-files.js';
import { showsAllOfPatterns } from './play-hosts.js';
import { haveSameMeaning, omitPlayVars, omitRoleParameters } from './same-meaning.js';
import { findReaches, listReachedHosts, sortHosts, type SideUsers } from '../plays/side-users.js';
import { listStillNamed } from './still-named.js';
import { explainNamesake } from './unfound-roles.js';

export function listNotCompared(
  sides: Both<PlaySide>,
  files: readonly ChangedFile[],
  coverage: Coverage = { plays: new Map(), files: new Set(), doubtful: new Set() },
): readonly UncomparedFile[] {
  const { system } = sides.new.inventory.files;
  const stillNamed = once(() => listStillNamed(sides));
  return files
    .flatMap((file): UncomparedFile | [] => {
      const paths = mapBoth(sides, ({ inventory }, key) =>
        inventory.files.system.kindOf(file[key]) === undefined ? undefined : file[key],
      );
      const key = paths.new === undefined ? 'old' : 'new';
      const own = {
        file: displayName(system, file[key]),
        action: actionOf(paths.old, paths.new),
      };
      if (sides[key].unreadSources.includes(file[key]))
        return { ...own, kind: 'source', role: undefined, hosts: sides.new.inventory.listHosts() };
      const reaches = findReaches(sides, file, key);
      const [first] = reaches;
      if (first === undefined || (first.kind !== 'content' && haveSameMeaning(sides, file)))
        return [];
      const isStillNamed =
        key === 'old' &&
        first.kind === 'variables' &&
        stillNamed().has(sides.old.inventory.files.system.realPath(file.old));
      const isCovered = isStillNamed ? () => false : coverageTest(sides, file, coverage);
      const open = reaches.flatMap((reach) =>
        reach.users.flatMap((user) => (isCovered(reach, user) ? [] : { reach, user })),
      );
      const hosts = new Set(
        open.flatMap(({ reach, user }) =>
          listUsingHosts(sides[reach.key], reach, user, file[reach.key]),
        ),
      );
      const isPartlyCovered = open.length < reaches.flatMap(({ users }) => users).length;
      if (hosts.size === 0 && isPartlyCovered) return [];
      const reason = first.role && explainNamesake(first.plays.project, first.role);
      return {
        ...own,
        ...(reason && { reason, isUncertain: true }),
        kind: first.kind,
        role: first.role && displayName(system, first.role),
        hosts: sortHosts(sides.new, hosts),
        isStillNamed,
        isPartlyCompared: isPartlyCovered && first.kind === 'variables',
      };
    })
    .sort((left, right) => byCodePoint(left.file, right.file));
}

function listUsingHosts(
  side: PlaySide,
  { kind, plays }: SideUsers,
  user: FileUser,
  path: string,
): readonly string[] {
  const hosts = listReachedHosts(side, plays, user);
  return kind === 'content' && isPlay(user) ? narrowToRenderers(plays, user, hosts, path) : hosts;
}

function coverageTest(
  sides: Both<PlaySide>,
  file: ChangedFile,
  coverage: Coverage,
): (reach: SideUsers, user: FileUser) => boolean {
  const isMeta = basename(dirname(file.new)) === 'meta';
  const omitsHosts = once(() => showsAllOfPatterns(sides, file));
  const onlyPlayVars = once(() =>
    haveSameMeaning(sides, file, (root) => omitPlayVars(root, omitsHosts())),
  );
  const onlyValues = once(() =>
    haveSameMeaning(sides, file, (root) => omitRoleParameters(omitPlayVars(root, omitsHosts()))),
  );
  const isDoubtful = (['old', 'new'] as const).some((key) =>
    coverage.doubtful.has(sides[key].inventory.files.system.realPath(file[key])),
  );
  return ({ key, kind, plays: { project } }, user) => {
    const path = project.files.system.realPath(file[key]);
    const isOfInventory = !isPlay(user) || user.service !== undefined;
    if (isOfInventory && listServiceFiles(sides[key]).has(path)) return true;
    if (kind === 'variables' && coverage.files.has(path)) return true;
    const layers = isPlay(user) ? coverage.plays.get(user) : undefined;
    if (layers === undefined || isDoubtful || !isPlay(user)) return false;
    if (kind === 'variables') return layers.has(path);
    if (kind === 'playbook' && onlyPlayVars()) return true;
    return (
      (kind === 'playbook' || (kind === 'tasks' && isMeta)) &&
      contentsOf(project, user).gaps.length === 0 &&
      onlyValues()
    );
  };
}

/** The templates, roles and task files that are compared as parts of a service. */
const listServiceFiles = oncePerObject(({ side, inventory }: PlaySide): ReadonlySet<string> => {
  const templates = [...(side.templates?.values() ?? [])];
  const maps = [
    ...templates.flatMap(({ included }) => included ?? []),
    ...[...(side.serviceTasks?.values() ?? [])].flatMap(({ roles, files }) => [
      files,
      ...roles.values(),
    ]),
  ];
  return new Set(
    [...templates, ...maps.flatMap((files) => [...files.values()])].flatMap((file) =>
      file ? inventory.files.system.realPath(file.source.path) : [],
    ),
  );
});
