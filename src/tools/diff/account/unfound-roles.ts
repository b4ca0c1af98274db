/**
 * Finds the changed files of roles that the repository has, but that lie outside the search path of the plays that name
 * them. That happens if `roles_path` or `collections_path` is set only where the playbooks are deployed.
 */
import { basename, dirname, join, sep } from 'node:path';
import { listMissing } from '../../../ansible/analysis/project-gaps.js';
import type { Files } from '../../../ansible/files/files.js';
import { readCollectionName } from '../../../ansible/playbooks/collections.js';
import type { Project } from '../../../ansible/playbooks/model.js';
import type { Gap } from '../../../ansible/playbooks/project-files.js';
import { groupedBy } from '../../../base/data/grouped-by.js';
import { byCodePoint } from '../../../base/data/order.js';
import type { System } from '../../../base/platform/system.js';
import { displayName } from '../../../base/source/display-name.js';
import { mapBoth, type Both } from '../both.js';
import { actionOf, type UncomparedFile } from '../model.js';
import { differs, type ChangedFile } from '../plays/changed-files.js';
import { classifyPath } from '../../../ansible/files/path-kind.js';

export interface UnfoundSearch {
  readonly files: Both<Files>;
  /** Called only if a file of a role has changed. */
  readonly listProjects: () => readonly Project[];
  /** The hosts that such a role may reach. */
  readonly hosts: readonly string[];
  /** The paths of the files that a play is known to use. */
  readonly claimed: ReadonlySet<string>;
}

/** Each file has the setting that would find its role as its `reason`. */
export function listUnfoundFiles(
  changed: readonly ChangedFile[],
  { files, listProjects, hosts, claimed }: UnfoundSearch,
): readonly UncomparedFile[] {
  const { system } = files.new;
  const byRole = groupedBy(changed, (file) => classifyPath({ files: { system } }, file.new).role);
  return [...byRole]
    .flatMap(([role, ofRole]) => {
      const edited = ofRole.filter((file) => differs(files, file));
      if (edited.length === 0 || system.kindOf(role) === undefined) return [];
      const missing = listProjects()
        .flatMap(listMissing)
        .filter(({ kind }) => kind === 'missing-role');
      const reason =
        explainUnfound(system, role, missing) ??
        (edited.some((file) => claimed.has(file.new))
          ? undefined
          : explainByNeighbour(system, role, missing));
      if (reason === undefined) return [];
      return edited.map((file): UncomparedFile => {
        const kinds = mapBoth(file, (path, key) => files[key].system.kindOf(path));
        return {
          file: displayName(system, file.new),
          action: actionOf(kinds.old, kinds.new),
          kind: 'content',
          role: displayName(system, role),
          hosts,
          isUncertain: true,
          reason,
        };
      });
    })
    .sort((left, right) => byCodePoint(left.file, right.file));
}

function explainUnfound(system: System, role: string, missing: readonly Gap[]): string | undefined {
  const [reason] = missing.flatMap((gap) => {
    const remedy = findRemedy(system, role, gap);
    return remedy === undefined ? [] : `the role \`${gap.name}\` is not found; ${remedy}`;
  });
  return reason;
}

/** A role that is not found may use the roles beside it, which no play then names. */
function explainByNeighbour(
  system: System,
  role: string,
  missing: readonly Gap[],
): string | undefined {
  const names = new Set(missing.map(({ name }) => name.split(/[./]/).at(-1)));
  const [reason] = (system.listFolder(dirname(role)) ?? [])
    .filter((name) => names.has(name.split('.').at(-1)))
    .flatMap((name) => explainUnfound(system, join(dirname(role), name), missing) ?? []);
  return reason && `it may be needed, but ${reason}`;
}

/** What makes Ansible find the folder under the name of a missing role. Undefined if the name does not fit. */
function findRemedy(system: System, role: string, { name, span }: Gap): string | undefined {
  const addTo = (setting: string, folder: string): string =>
    `add \`${displayName(system, folder) || '.'}\` to \`${setting}\` in ansible.cfg, or to ANSIBLE_${setting.toUpperCase()}`;
  const inRoles = role.lastIndexOf(`${sep}roles${sep}`);
  const home = role.slice(0, Math.max(inRoles, 0));
  const isLaidOut = basename(dirname(dirname(home))) === 'ansible_collections';
  const collection = isLaidOut
    ? home.split(sep).slice(-2).join('.')
    : home && readCollectionName(system, home);
  const shortName = role.slice(inRoles).split(sep).slice(2).join('.');
  // A short name means a role of a collection only with the keyword `collections`.
  const isOfCollection =
    collection &&
    (name === `${collection}.${shortName}` ||
      (name === shortName && span.source.text.includes(collection)));
  if (isOfCollection)
    return isLaidOut
      ? addTo('collections_path', join(home, '..', '..', '..'))
      : `link \`${displayName(system, home)}\` as \`ansible_collections/${collection.replace('.', '/')}\` in a folder of \`collections_path\``;
  return !isLaidOut && role.endsWith(sep + name)
    ? addTo('roles_path', role.slice(0, -name.length - 1))
    : undefined;
}
