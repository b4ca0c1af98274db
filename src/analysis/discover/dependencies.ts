/** The files and folders that an environment depends on. `--changed` compares them with the files of a change. */

/** Why an environment depends on a path. This is not a role of Ansible. */
export type Role =
  | 'inventory'
  | 'include'
  | 'service'
  | 'template'
  | 'secrets'
  | 'state'
  | 'hosts'
  | 'upstream'
  | 'variables'
  | 'settings'
  | 'play';

/** Absolute paths by their role. If a path is listed under several roles, the first one counts. */
export type Dependencies = readonly (readonly [Role, readonly string[]])[];
