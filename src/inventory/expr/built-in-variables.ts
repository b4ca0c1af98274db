/**
 * The built-in variables and their descriptions. Every expression can read them (see
 * `inventory/resolve/host-scope.ts`).
 */
export const builtInVariables: ReadonlyMap<string, string> = new Map([
  ['inventory_hostname', "The host's name."],
  ['inventory_hostname_short', "The host's name up to the first dot."],
  ['inventory_tags', "The host's tags, by order."],
  ['inventory_services', "The host's services, in order."],
  ['inventory_secret_sources', 'The secret sources of the inventory.'],
  ['inventory_dir', 'The directory of the inventory.'],
  ['inventory_file', 'The path of the inventory.'],
  ['group_names', 'The groups that the host is in.'],
  ['omit', 'A value that leaves the variable unset.'],
]);
