import type { CarriedVariables } from '../../ansible/output/host-carriers.js';
import type { Node } from '../../formats/yaml/node.js';

/** The inventory as Ansible receives it, for comparison with `group_vars` and `host_vars` files. */
export interface AnsibleView {
  readonly hostVariables: ReadonlyMap<string, ReadonlySet<string>>;
  /** The variables of a host that are stored in groups; every `group_vars` file overrides them. */
  readonly carriedBy: CarriedVariables;
  /** The hosts of each group, including those of its children. */
  readonly groups: ReadonlyMap<string, readonly string[]>;
  /** The value of a host's variable, by the name that Ansible gets. */
  readonly valueOf: (host: string, name: string) => Node | undefined;
  /** Returns the value set by a group's tag. For the group `all`, returns the value in `vars`. */
  readonly tagValue: (group: string, name: string) => Node | undefined;
  /** The order of a group's tag. `all` has the lowest order. */
  readonly orderOf: (group: string) => number | undefined;
}
