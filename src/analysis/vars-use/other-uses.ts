/**
 * Helps to decide whether a file such as `group_vars/web.yml` matters to more hosts than the inventory lists in `web`.
 * That is so if `group_by` or `add_host` may add hosts to the group, or if the file is a link to that of another group.
 */
import { oncePerKey } from '../../base/data/memo.js';
import { reachableFrom } from '../../base/data/reachable.js';
import type { FileLayer } from '../../inventory/resolve/host-files.js';
import type { Layer } from '../../inventory/resolve/layer.js';
import { listCreated } from '../playbooks/run-time.js';
import type { GroupLinks } from '../../inventory/vars-files/group-ranks.js';
import type { VarsUse } from './vars-use.js';

export interface GroupRelations {
  /** Whether every member of the second group is also one of the first. */
  readonly contains: (outer: string, inner: string) => boolean;
  /** Whether a task may add hosts to the group, directly or through a child. */
  readonly mayGrow: (group: string) => boolean;
}

/** `use` knows the project, and which groups its tasks can create or fill. */
export function relateGroups(groups: readonly GroupLinks[], use: VarsUse): GroupRelations {
  const children = new Map(groups.map((group) => [group.name, group.children]));
  // In this tool's own inventory format, one group can have a second name, whose `sameAs` is the main one.
  const mainNames = new Map(groups.map(({ name, sameAs = name }) => [name, sameAs]));
  const toMain = (group: string): string => mainNames.get(group) ?? group;
  const listDescendants = oncePerKey((group): ReadonlySet<string> =>
    reachableFrom([group], (name) => children.get(name)),
  );
  // Any host that `add_host` creates may end up in `all` and `ungrouped`.
  const mayGrow = (group: string): boolean =>
    group === 'all' || group === 'ungrouped'
      ? listCreated(use.project).some(({ kind }) => kind === 'host')
      : [...listDescendants(group)].some((name) => use.findCreator('group_vars', name));
  return {
    contains: (outer, inner) =>
      outer === 'all' || listDescendants(toMain(outer)).has(toMain(inner)),
    mayGrow: oncePerKey(mayGrow),
  };
}

/** Whether a layer, which is one map of variables of a host, comes from a file in `group_vars` or `host_vars`. */
export function isFileLayer(layer: Layer): layer is FileLayer {
  return 'owner' in layer;
}

/** The `group_vars` or `host_vars` folder that holds the file. */
export function findVarsFolder({ kind, vars: { source } }: FileLayer): string {
  return source.path.slice(0, source.path.lastIndexOf(`/${kind}/`) + kind.length + 1);
}

/** Whether the file is a link, or is in a linked folder, so that an edit changes the file of another group or host. */
export function isLink(file: FileLayer, { project: { files } }: VarsUse): boolean {
  const folder = findVarsFolder(file);
  const { path } = file.vars.source;
  return files.realPath(path) !== files.realPath(folder) + path.slice(folder.length);
}
