/**
 * Lists the changed files that are in use, but whose effect the comparison of the inventories does not show. For an
 * edit of `roles/web/templates/nginx.conf.j2`, the result has that file, its role, and the hosts of the plays with that
 * role. If tasks are compared too, `covered-files.ts` later drops the files whose effect the tasks show.
 */
import { isPlay, type FileUser } from '../../analysis/file-users/file-users.js';
import { once, oncePerObject } from '../../base/data/memo.js';
import { mapBoth, type Both } from '../model/both.js';
import { actionOf, type UncomparedFile } from '../model/model.js';
import { type PlaySide, nameOn, realPathOn, existsOn } from '../plays/play-side.js';
import type { ChangedFile } from '../plays/changed-files.js';
import { haveSameMeaning } from './same-meaning.js';
import { findReaches, listReachedHosts, sortHosts } from '../plays/side-users.js';
import { listStillNamed } from './still-named.js';
import { explainNamesake } from './unfound-roles.js';
import { byText } from '../model/lists.js';

export function listNotCompared(
  sides: Both<PlaySide>,
  files: readonly ChangedFile[],
): readonly UncomparedFile[] {
  const stillNamed = once(() => listStillNamed(sides));
  return files
    .flatMap((file) => describeFile(sides, file, stillNamed))
    .sort(byText(({ file }) => file));
}

/**
 * The entry for one changed file, or `[]` if it needs none. A removed file is in `stillNamed` if a play still loads it.
 */
function describeFile(
  sides: Both<PlaySide>,
  file: ChangedFile,
  stillNamed: () => ReadonlySet<string>,
): UncomparedFile | [] {
  const toDisplayName = (path: string): string => nameOn(sides.new, path);
  const paths = mapBoth(file, (path, key) => (existsOn(sides[key], path) ? path : undefined));
  // A removed file is looked up on the old side, and any other on the new one.
  const key = paths.new === undefined ? 'old' : 'new';
  const edit = { file: toDisplayName(file[key]), action: actionOf(paths.old, paths.new) };
  // A source of the inventory that was not read, such as a script, may change any host.
  if (sides[key].unreadSources.includes(file[key]))
    return { ...edit, kind: 'source', hosts: sides.new.inventory.listHosts() };

  // A *use* says what the file is to one side, and who its *users* are: plays, the group or host whose variables it
  // holds, or `all`. The main use is that on the side `key`. A former playbook also has one on the old side.
  const uses = findReaches(sides, file, key);
  const [mainUse] = uses;
  if (mainUse === undefined) return [];
  // An edit of comments and layout only counts in a file that tasks copy or render, which has the kind `content`.
  if (mainUse.kind !== 'content' && haveSameMeaning(sides, file)) return [];
  const isStillNamed =
    key === 'old' &&
    mainUse.kind === 'variables' &&
    stillNamed().has(realPathOn(sides.old, file.old));

  const allUsers = uses.flatMap((use) => use.users.map((user) => ({ use, user })));
  const uncoveredUsers = allUsers.filter(
    ({ use, user }) => !isCoveredByService(sides[use.key], file[use.key], user) || isStillNamed,
  );
  // The hosts are listed lazily, because that means following all earlier plays. Most files are later found to be
  // covered by the tasks, and never need them.
  const listHosts = once(() =>
    sortHosts(
      sides.new,
      uncoveredUsers.flatMap(({ use, user }) =>
        listReachedHosts(sides[use.key], use.plays, [user]),
      ),
    ),
  );
  // A service covers some users, and the others have no hosts.
  if (uncoveredUsers.length < allUsers.length && listHosts().length === 0) return [];

  // If no play is known to use the file's role, a play may still mean it by a name that Ansible does not find, or such
  // an unfound role may use it.
  const reason = mainUse.role && explainNamesake(mainUse.plays.project, mainUse.role);
  return {
    ...edit,
    ...(reason && { reason, isUncertain: true }),
    kind: mainUse.kind,
    role: mainUse.role && toDisplayName(mainUse.role),
    namedIn: mainUse.namedIn && toDisplayName(mainUse.namedIn),
    get hosts() {
      return listHosts();
    },
    isStillNamed,
  };
}

/**
 * Whether the comparison of the inventories already shows what a file does to a user. It includes the files of the
 * services of a typed inventory, but not for a play that is written in a playbook.
 */
function isCoveredByService(side: PlaySide, path: string, user: FileUser): boolean {
  return (
    (!isPlay(user) || user.service !== undefined) &&
    listServiceFiles(side).has(realPathOn(side, path))
  );
}

/** The templates, roles and task files that are compared as parts of a service. */
const listServiceFiles = oncePerObject(
  ({ side, files: { system } }: PlaySide): ReadonlySet<string> => {
    const templates = [...(side.templates?.values() ?? [])];
    const fileMaps = [
      ...templates.flatMap(({ included }) => included ?? []),
      ...[...(side.serviceTasks?.values() ?? [])].flatMap(({ roles, files }) => [
        files,
        ...roles.values(),
      ]),
    ];
    return new Set(
      [...templates, ...fileMaps.flatMap((files) => [...files.values()])].flatMap((file) =>
        file ? system.realPath(file.source.path) : [],
      ),
    );
  },
);
