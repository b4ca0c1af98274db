/**
 * The types for the files and folders that an environment (a list of inventory sources, such as those of staging)
 * depends on. `--changed` compares them with the files of a change. An example:
 *
 *     [['inventory', ['/app/staging/hosts']], ['variables', ['/app/staging/group_vars']]]
 */

/**
 * Why an environment depends on a path. This is not a role of Ansible. The values from `include` to `upstream` occur
 * only for an inventory in this tool's own format.
 */
export type Role =
  /** A source of the inventory. */
  | 'inventory'
  /** A file that the inventory includes. */
  | 'include'
  /** A file that a service names. */
  | 'service'
  /** A template of a service. */
  | 'template'
  /** A source of secrets. */
  | 'secrets'
  /** The state file, which has the values that the inventory exports. */
  | 'state'
  /** A file from which hosts are read. */
  | 'hosts'
  /** A file of another inventory whose exported values this one reads. */
  | 'upstream'
  /** Variables, as in `group_vars` and `host_vars`. */
  | 'variables'
  /** An `ansible.cfg`. */
  | 'settings'
  /** A playbook, a role or another file that plays use. */
  | 'play';

/** Absolute paths by their role. If a path is listed under several roles, the first one counts. */
export type Dependencies = readonly (readonly [Role, readonly string[]])[];
