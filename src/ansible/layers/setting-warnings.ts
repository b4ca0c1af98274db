/** Warns about the settings of Ansible whose effect on values is not followed in full. */
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { nowhere } from '../../base/source/source.js';
import type { PlaySettings } from '../vars-files/play-settings.js';
import type { OpenInventory } from './open-inventory.js';

/** `hasFolders` says whether there is any `group_vars` or `host_vars`. */
export function warnAboutSettings(
  { loaded }: OpenInventory,
  { varsRoot, readsVarsFiles, readsFilesEarly }: PlaySettings,
  hasFolders: boolean,
): readonly Diagnostic[] {
  const warn = (message: string): readonly Diagnostic[] => [
    diagnostic('ansible/uncertain-value', nowhere, message),
  ];
  if (readsFilesEarly)
    return hasFolders && loaded !== undefined && loaded.inventory.ansible.variables !== 'hosts'
      ? warn(
          'with `run_vars_plugins = start` or `stage = inventory`, values that the inventory puts on groups may win over `group_vars`',
        )
      : [];
  return readsVarsFiles && (varsRoot === 'all' || varsRoot === 'bottom')
    ? warn(
        `with \`playbook_vars_root = ${varsRoot}\`, the tasks of roles and included files may get values from other \`group_vars\` and \`host_vars\``,
      )
    : [];
}
