/** A host as the names in a play read it. */
import { nowhere } from '../../base/source/source.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import type { Node } from '../../formats/yaml/node.js';
import { shortName } from '../../inventory/resolve/host-scope.js';
import { byCodePoint } from '../../base/data/order.js';
import { mapsOf, textOf } from '../playbooks/fields.js';
import type { Play, Project, TaskScope } from '../playbooks/model.js';
import { listAt, textAt, undecided } from '../playbooks/resolve-name.js';
import type { VarsSource } from '../playbooks/role-order.js';

/** What the inventory and the variables folders of a play say. Whatever is not certain is undefined, or `undecided`. */
export interface PlayHost {
  readonly name: string | undefined;
  /** Without `all`. */
  readonly groups: readonly string[] | undefined;
  lookUp(name: string): Node | undefined;
  /** Keeps the files that each play loads for it. */
  readonly varsFiles?: Map<Play, readonly VarsSource[]>;
}

/** A file that is named after a host, or after its variables, has candidates. */
export const anyHost: PlayHost = { name: undefined, groups: undefined, lookUp: () => undecided };

export function findMagic(
  { inventoryFolders }: Project,
  { play, use }: Pick<TaskScope, 'play' | 'use'>,
  host: PlayHost,
  name: string,
): Node | undefined {
  const text = (value: string | undefined): Node | undefined =>
    value === undefined ? undefined : textAt(nowhere, value);
  switch (name) {
    case 'inventory_hostname':
      return text(host.name);
    case 'inventory_hostname_short':
      return text(host.name && shortName(host.name));
    case 'group_names':
      return host.groups && listAt(nowhere, host.groups.toSorted(byCodePoint));
    case 'playbook_dir':
      return text(play.folder.path);
    case 'role_path':
      return text(use?.role.path);
    case 'role_name':
      return text(use?.role.collection === undefined ? use?.role.name : undefined);
    case 'inventory_dir':
      return text(inventoryFolders.length === 1 ? inventoryFolders[0] : undefined);
    default:
      return undefined;
  }
}

export function findPrompts({ node }: Play, name: string): readonly Node[] {
  return mapsOf(nodeAt(node, 'vars_prompt')).filter(
    (prompt) => textOf(nodeAt(prompt, 'name')) === name,
  );
}

export function isPrompted(play: Play, name: string): boolean {
  return findPrompts(play, name).length > 0;
}
