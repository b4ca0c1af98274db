/** What Ansible has read from an inventory in its own formats. `ansible/ordinary/` attaches it to an `Inventory`. */
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Inventory } from '../model/inventory.js';
import type { Layer } from './layer.js';
import type { ResolvedInventory } from './resolved-host.js';

export interface OrdinaryGroup {
  readonly name: string;
  readonly hosts: readonly string[];
  readonly children: readonly string[];
  readonly depth: number;
  readonly priority: number;
}

export interface OrdinaryReading {
  /** In Ansible's order, with `all` and `ungrouped`. */
  readonly groups: readonly OrdinaryGroup[];
  /** Gives the hosts the values that Ansible gives them. */
  addValues(resolved: ResolvedInventory): ResolvedInventory;
  /** Lowest first. Together they produce Ansible's values. */
  listLayers(host: string): readonly Layer[];
  /** Warns about the variables files that belong to no group or host. */
  listUnusedFiles(): readonly Diagnostic[];
  /** Warns about what was not read, and may override the values of these hosts. */
  listUnread(resolved: ResolvedInventory): readonly Diagnostic[];
}

/** If `ordinary` is set, the tags stand for groups, and neither they nor the hosts have `vars`. */
export type AnyInventory = Inventory & { readonly ordinary?: OrdinaryReading };
