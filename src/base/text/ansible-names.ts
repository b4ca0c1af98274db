/** Names that have a fixed meaning in Ansible. */

/** The names by which Ansible knows the machine that it runs on, even if no inventory defines them. */
export const controllerNames: ReadonlySet<string> = new Set(['localhost', '127.0.0.1', '::1']);

/** The name of a plugin or action without `ansible.builtin.` or `ansible.legacy.`. */
export function shortPluginName(name: string): string {
  return name.replace(/^ansible\.(?:builtin|legacy)\./, '');
}
