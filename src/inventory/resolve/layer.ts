import type { Span } from '../../base/source/source.js';
import type { MapNode, Entry } from '../../formats/yaml/node.js';

export type VarsKind = 'group_vars' | 'host_vars';

/** What a play or one of its roles sets. `role_entry_vars` are the `vars` beside the name of a role. */
export type PlayVarsKind =
  | 'role_defaults'
  | 'play_vars'
  | 'import_vars'
  | 'vars_files'
  | 'role_vars'
  | 'role_entry_vars'
  | 'role_params'
  | 'extra_vars'
  | TaskVarsKind;

/** What a task or a prompt sets. `task vars` are those of tasks, blocks and includes. */
type TaskVarsKind =
  | 'task vars'
  | 'loop_var'
  | 'vars_prompt'
  | 'include_vars'
  | 'set_fact'
  | 'register'
  | 'add_host';

/** The source of a value. Of two layers with the same `order`, neither wins. */
export interface Layer {
  readonly kind:
    | 'inventory'
    | 'tag'
    | 'host'
    | 'host_defaults'
    | 'tag_transport'
    | 'transport'
    | 'compose'
    | 'groups'
    | 'keyed_groups'
    | 'tool'
    | 'ansible'
    | 'group'
    | 'unattributed'
    | VarsKind
    | PlayVarsKind;
  /** The name of a tag or role, or of the group that sets the values inline or in `group_vars`. */
  readonly name: string | undefined;
  /** The tag's order, for a tag. */
  readonly order: number | undefined;
  /** Set for an amendment of the tag. It lies above the tag's own layer, but not above other tags of that order. */
  readonly amendsTag?: true | undefined;
  /** Set for the `defaults` of a typed inventory, which are of the kind `group`. */
  readonly isDefaults?: true | undefined;
  readonly vars: MapNode;
  /**
   * Set if Ansible combines the layer with its neighbours, to its `hash_behaviour`. Such a layer has
   * no peers. With `replace`, its variables replace lower ones whole, and are replaced whole.
   */
  readonly combines?: 'replace' | 'merge';
  /** The written entries that `vars` lacks, or has with a result of several layers (see `reduce-layers.ts`). */
  readonly reduced?: readonly Entry[];
  /** True for a file that cannot be read, and may therefore set any variable. */
  readonly isUnread?: boolean;
  /** Set in an ordinary inventory, and for all `group_vars`. `group` is undefined for the values of a host. */
  readonly rank?: {
    readonly group: RankedGroup | undefined;
    /** Set for a file that is read by the later of two vars plugins. */
    readonly isOfLaterPlugin?: true;
  };
}

export interface RankedGroup {
  readonly name: string;
  /** The longest path from `all`. */
  readonly depth: number;
  readonly priority: number;
  /** Where a tag of a typed inventory sets the priority. */
  readonly prioritySpan?: Span | undefined;
}
