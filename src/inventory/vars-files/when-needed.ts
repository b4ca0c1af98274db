/** Decides whether anything must be known about `defaults` and the variables files. It opens no file, and loads no further code. */
import { dirname, join } from 'node:path';
import type { System } from '../../base/platform/system.js';
import type { MapNode } from '../../formats/yaml/node.js';
import type { Inventory } from '../model/inventory.js';

/** Whether Ansible finds `group_vars` or `host_vars` beside the inventory at `path`. */
export function hasVarsFolder(system: System, path: string): boolean {
  const isFolder = (name: string): boolean => system.kindOf(join(dirname(path), name)) === 'folder';
  return isFolder('group_vars') || isFolder('host_vars');
}

/**
 * Whether the inventory has expressions, or shared values that can compete with a file. One that only lists hosts, with their
 * own values and `defaults`, means what an ordinary inventory does.
 */
export function mayMeetFiles({ vars, tags, ansible }: Inventory): boolean {
  const isFilled = (map: MapNode | undefined): boolean => (map?.entries.length ?? 0) > 0;
  const { compose, groups, keyedGroups } = ansible;
  return (
    compose.length + groups.length + keyedGroups.length > 0 ||
    vars.some(isFilled) ||
    [...tags.values()].some(
      (tag) => isFilled(tag.vars) || (tag.order !== 0 && (tag.transportLayer ?? tag.defaults)),
    )
  );
}
