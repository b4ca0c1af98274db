/** How an environment depends on a file or folder. */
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

/** Absolute paths by their role. If a path has several roles, the most specific comes first. */
export type Dependencies = readonly (readonly [Role, readonly string[]])[];
