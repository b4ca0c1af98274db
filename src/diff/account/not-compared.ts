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
import { findReaches, listReachedHosts, sortHosts, type SideUsers } from '../plays/side-users.js';
import { listStillNamed } from './still-named.js';
import { explainNamesake } from './unfound-roles.js';
import { byText } from '../model/lists.js';

export function listNotCompared(
  sides: Both<PlaySide>,
  files: readonly ChangedFile[],
): readonly UncomparedFile[] {
  const toDisplayName = (path: string): string => nameOn(sides.new, path);
  const stillNamed = once(() => listStillNamed(sides));
  return files
    .flatMap((file): UncomparedFile | [] => {
      const paths = mapBoth(file, (path, key) => (existsOn(sides[key], path) ? path : undefined));
      // A removed file is looked up on the old side, and any other on the new one.
      const key = paths.new === undefined ? 'old' : 'new';
      const edit = { file: toDisplayName(file[key]), action: actionOf(paths.old, paths.new) };
      // A source of the inventory that was not read, such as a script, may change any host.
      if (sides[key].unreadSources.includes(file[key]))
        return { ...edit, kind: 'source', hosts: sides.new.inventory.listHosts() };
      // A *user* of the file is a play, the group or host whose variables the file holds, or `all`. `usesBySide` has
      // the users on the side `key`, and for a former playbook also those on the old side.
      const usesBySide = findReaches(sides, file, key);
      const [mainUse] = usesBySide;
      if (mainUse === undefined) return [];
      // An edit of comments and layout only counts in a file that tasks copy or render, which has the kind `content`.
      if (mainUse.kind !== 'content' && haveSameMeaning(sides, file)) return [];
      // True for a removed variables file that a play still loads.
      const isStillNamed =
        key === 'old' &&
        mainUse.kind === 'variables' &&
        stillNamed().has(realPathOn(sides.old, file.old));
      // The comparison of the inventories includes the files of their services. Such a file is therefore covered for
      // every user, except for a play that is written in a playbook.
      const isCovered = ({ key: side }: SideUsers, user: FileUser): boolean => {
        const path = realPathOn(sides[side], file[side]);
        const isOfInventory = !isPlay(user) || user.service !== undefined;
        return isOfInventory && listServiceFiles(sides[side]).has(path) && !isStillNamed;
      };
      const uncovered = usesBySide.flatMap((use) =>
        use.users.flatMap((user) => (isCovered(use, user) ? [] : { use, user })),
      );
      // The hosts are listed lazily, because that means following all earlier plays. Most files are later found to be
      // covered by the tasks, and never need them.
      const listHosts = once(() =>
        sortHosts(
          sides.new,
          uncovered.flatMap(({ use, user }) => listReachedHosts(sides[use.key], use.plays, [user])),
        ),
      );
      const isPartlyCovered = uncovered.length < usesBySide.flatMap(({ users }) => users).length;
      if (isPartlyCovered && listHosts().length === 0) return [];
      // If no play is known to use the file's role, a play may still mean it by a name that Ansible does not find, or
      // such an unfound role may use it.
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
    })
    .sort(byText(({ file }) => file));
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
