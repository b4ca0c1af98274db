/** The result of resolution: each selected host with its tags, services and variables. */
import type { Host, Inventory, Tag } from '../model/inventory.js';
import type { Node } from '../../formats/yaml/node.js';
import type { ConstructedGroups, Membership } from './constructed-groups.js';
import type { HostFiles } from './host-files.js';
import type { Layer } from './layer.js';
import type { OrdinaryGroup } from './ordinary-group.js';
import type { Assignment } from './services.js';
import type { Variable } from './variables.js';

/** A function that returns the merged variables of a host. */
interface ListVariables {
  (): readonly Variable[];
  /** Returns the value of one variable without merging the others. */
  readonly find?: (name: string) => Node | undefined;
}

/** A variable that `compose` created. */
export interface ComposedVariable {
  readonly name: string;
  readonly value: Node;
}

/** One selected host. */
export interface ResolvedHost {
  readonly host: Host;
  /** All its tags, by order, then name. */
  readonly tags: readonly Tag[];
  /** Its selected services, sorted by order. Hosts may share the list. */
  readonly services: readonly Assignment[];
  /** True if its lists are not shared: no other selected host has its tags, or it has `host_vars`. */
  readonly isAlone: boolean;
  /**
   * Returns its merged variables sorted by name, excluding transport variables. They are merged on
   * demand, and cached only if hosts share them.
   */
  readonly variables: ListVariables;
  /** Its composed variables, sorted by name. They override merged variables. */
  readonly composed: readonly ComposedVariable[];
  /** The groups that expressions put it into. */
  constructedGroups(): readonly Membership[];
  /**
   * Set by `ansible/layers/` if more than a typed inventory gives the host values, which then include
   * the others. `listed` is the host as `--list` prints it.
   */
  readonly files?: HostFiles & {
    readonly listed: ResolvedHost;
    /** All its layers, lowest first. */
    listLayers(): readonly Layer[];
  };
}

export interface ResolvedInventory {
  readonly inventory: Inventory;
  /** The selected hosts in file order. */
  readonly hosts: readonly ResolvedHost[];
  /**
   * All variable names as Ansible receives them, in code point order. `Variable.rank` indexes this.
   */
  readonly names: readonly string[];
  /** The groups that expressions created, including tag groups that are their parents. */
  readonly groups: ConstructedGroups;
  /** The marked values (`!append` …) that had a lower value to act on for at least one host. */
  readonly effective: ReadonlySet<Node>;
  /** The required variables that only a vault which was not read can supply. */
  readonly unverified?: readonly string[];
  /** Set if disabled hosts are left out: the same selection with them. */
  readonly withDisabled?: ResolvedInventory;
  /**
   * With `variables: groups`, set if hosts or services are left out: resolves all of them, whatever
   * their errors.
   */
  readonly resolveAll?: () => ResolvedInventory;
  /** Set if the hosts include `group_vars` and `host_vars`: the inventory as `--list` prints it. */
  readonly listed?: ResolvedInventory;
  /** True if a setting of Ansible replaces characters in the names of the groups that it receives. */
  readonly hasRenamedGroups?: boolean;
  /** Set for an ordinary inventory: its groups in Ansible's order, which the tags stand for. */
  readonly ordinaryGroups?: readonly OrdinaryGroup[];
  /**
   * Set if Ansible merges a typed inventory with other sources. `typed` has all its own hosts. `whole`
   * has the hosts and groups of all sources, as an ordinary inventory.
   */
  readonly merged?: { readonly typed: ResolvedInventory; readonly whole: ResolvedInventory };
}
