/**
 * Lists the changed files that a play or the inventory uses, and that the comparison of the inventories has not covered, such as
 * a role's template. Each gets the hosts that it may change. `covered-files.ts` later drops those that the tasks cover.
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
  const show = (path: string): string => nameOn(sides.new, path);
  const stillNamed = once(() => listStillNamed(sides));
  return files
    .flatMap((file): UncomparedFile | [] => {
      const paths = mapBoth(file, (path, key) => (existsOn(sides[key], path) ? path : undefined));
      const key = paths.new === undefined ? 'old' : 'new';
      const edit = { file: show(file[key]), action: actionOf(paths.old, paths.new) };
      if (sides[key].unreadSources.includes(file[key]))
        return { ...edit, kind: 'source', hosts: sides.new.inventory.listHosts() };
      // The *users* of the file, by side. Each is a play, the hosts of a variables file, or all hosts.
      const reaches = findReaches(sides, file, key);
      const [first] = reaches;
      // Nothing uses the file, or only its comments and layout differ. Those do count in `content`, which tasks copy or
      // render.
      if (first === undefined || (first.kind !== 'content' && haveSameMeaning(sides, file)))
        return [];
      // True for a removed variables file that a play still loads.
      const isStillNamed =
        key === 'old' &&
        first.kind === 'variables' &&
        stillNamed().has(realPathOn(sides.old, file.old));
      // The files of services are compared with the inventory. That covers every user but a play of a playbook.
      const isCovered = ({ key: side }: SideUsers, user: FileUser): boolean => {
        const path = realPathOn(sides[side], file[side]);
        const isOfInventory = !isPlay(user) || user.service !== undefined;
        return isOfInventory && listServiceFiles(sides[side]).has(path) && !isStillNamed;
      };
      const uncovered = reaches.flatMap((reach) =>
        reach.users.flatMap((user) => (isCovered(reach, user) ? [] : { reach, user })),
      );
      // The hosts are listed lazily, because that means following all earlier plays. Most files are later found to be
      // covered by the tasks, and never need them.
      const listHosts = once(() =>
        sortHosts(
          sides.new,
          uncovered.flatMap(({ reach, user }) =>
            listReachedHosts(sides[reach.key], reach.plays, [user]),
          ),
        ),
      );
      const isPartlyCovered = uncovered.length < reaches.flatMap(({ users }) => users).length;
      if (isPartlyCovered && listHosts().length === 0) return [];
      // If no play is known to use the role of the file, it may still be one that Ansible does not find, or be used by
      // such a role.
      const reason = first.role && explainNamesake(first.plays.project, first.role);
      return {
        ...edit,
        ...(reason && { reason, isUncertain: true }),
        kind: first.kind,
        role: first.role && show(first.role),
        namedIn: first.namedIn && show(first.namedIn),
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
    const maps = [
      ...templates.flatMap(({ included }) => included ?? []),
      ...[...(side.serviceTasks?.values() ?? [])].flatMap(({ roles, files }) => [
        files,
        ...roles.values(),
      ]),
    ];
    return new Set(
      [...templates, ...maps.flatMap((files) => [...files.values()])].flatMap((file) =>
        file ? system.realPath(file.source.path) : [],
      ),
    );
  },
);
