/**
 * The types of the evaluator of templates (`evaluator.ts`): the inventory and the variables that it is given, and the
 * `Evaluation` that it returns.
 */
import type { Node } from '../../formats/yaml/node.js';
import type { Raw, Inputs } from '../../formats/jinja/expressions.js';
import type { Finder } from '../../formats/jinja/template-files.js';
import type { Layer } from '../../inventory/resolve/layer.js';
import type { ReadInventory } from '../../ansible/output/read-back.js';
import type { Cause } from './causes.js';
import type { Controller } from './controller.js';
import type { ResultNote } from './notes.js';

/** The variables of one host, under their names in Ansible. */
export interface HostVariables {
  readonly get: (name: string) => Node | undefined;
  /** Gives a magic variable such as `role_name`, for a caller that knows what a run has made of it. */
  readonly getMagic?: ((name: string) => Node | undefined) | undefined;
  /** Is asked before all else. It gives values that are read lazily, such as the item of a loop. */
  readonly getRaw?: ((name: string) => Raw | undefined) | undefined;
  /** Whether Ansible certainly does not set one of its own variables, such as `ansible_limit`. */
  readonly lacks?: ((name: string) => boolean) | undefined;
  /** Takes the place of the inventory's `groups`, for a caller that knows what tasks may have added. */
  readonly members?: Members | undefined;
  /** Takes the place of the inventory's `hostvars`, for a caller that knows what tasks have set. */
  readonly openOthers?: (() => OtherVariables) | undefined;
  /** Finds the files that lookups name. It passes what it reads to `note`. */
  readonly openFinder?: ((note: (inputs: Inputs) => void) => Finder) | undefined;
  /** The facts that the user has given, by names such as `ansible_os_family`. */
  readonly facts?: ReadonlyMap<string, Node> | undefined;
  /** Sentences about what else may set a variable, such as an encrypted file. */
  readonly listNotes?: ((name: string) => readonly ResultNote[]) | undefined;
  /** True if a variables file of the host was not read, so that any variable may be set. */
  readonly hasUnreadFiles?: boolean;
  /** Whether the host's variable of this name wins over the magic one, such as `inventory_hostname`. */
  readonly replacesMagic?: ((name: string) => boolean) | undefined;
  /** Where the values come from, for explanations. */
  readonly listLayers?: (name?: string) => readonly Layer[];
}

/** The hosts and groups at one point of a run: those of the inventory, and what tasks may have added. */
export interface Members {
  readonly read: () => ReadInventory;
  /** Whether a task may have created the group, or changed its hosts. */
  readonly mayHaveGained: (group: string) => boolean;
  /** Whether there may be hosts, or groups, that `read` lacks. */
  readonly mayHaveMore: (kind: 'host' | 'group') => boolean;
  /** True if no play was followed. A result then notes each missing host or group that it relies on. */
  readonly isBeforePlays?: boolean;
}

/** The entries of `hostvars`. */
export interface OtherVariables {
  readonly variablesOf: (host: string) => HostVariables;
  readonly members: Members;
}

export interface TemplateInventory {
  /** The variables that `hostvars` has for a host: those of the inventory, without a play's. */
  readonly variablesOf: (host: string) => HostVariables;
  /** All hosts and groups. Called only if a template reads them. */
  readonly read: () => ReadInventory;
  /** The absolute paths of the files that Ansible reads as inventories. */
  readonly files: readonly string[];
  /** The folder of the playbook, if one is named. */
  readonly playbookDir?: string | undefined;
  readonly controller?: Controller | undefined;
}

/** Why a result is not known. */
export interface Obstacle {
  readonly kind: Cause;
  readonly message: string;
  /** Set if the message quotes nothing but this name of a variable, function, filter or test. */
  readonly subject?: string | undefined;
  /** True if what is undefined may be set in a file that was not read. */
  readonly mayBeUnread?: true;
  /** True if Jinja cannot parse the template. */
  readonly isSyntaxError?: boolean;
}

/** The result of one template. */
export type Evaluation = {
  /** True if a secret was read. The kind, the obstacle and the notes are then secret too. */
  readonly isSecret: boolean;
  /** True if an unencrypted secret of any form was read. Output that tends to be published hides the result. */
  readonly readsHidden: boolean;
  /**
   * True if that secret lies under a key that names a password. Such a result is not even used to decide which tasks
   * run.
   */
  readonly hasPassword: boolean;
  /** Sentences about what could make a play see another result. */
  readonly notes: readonly ResultNote[];
} & (
  | { readonly kind: 'value'; readonly value: Node; readonly inputs?: Inputs }
  /** The result is Ansible's `omit`. */
  | { readonly kind: 'omit' }
  | { readonly kind: 'unknown'; readonly obstacle: Obstacle }
);

/** A name that a template has looked up. */
export interface Lookup {
  readonly name: string;
  /** Set if the variable was read through `hostvars`. */
  readonly host?: string | undefined;
  /** Set if one group was read from `groups`. */
  readonly group?: string | undefined;
}
