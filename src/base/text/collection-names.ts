/** The names by which Ansible knows the collection and its inventory plugin. */

export const collectionName = 'inventory_script.core';
export const pluginName = `${collectionName}.inventory`;

/** Enables the plugin in the section `[inventory]` of `ansible.cfg`. The other names are Ansible's default. */
export const enablingLine = `enable_plugins = ${pluginName}, host_list, script, auto, yaml, ini, toml`;

/** What `init` adds to `ansible.cfg`. It changes how Ansible starts the inventory, and nothing on a host. */
export const setUpLines: ReadonlySet<string> = new Set([
  '[inventory]',
  'any_unparsed_is_failed = true',
  enablingLine,
]);
