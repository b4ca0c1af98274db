/** The settings that decide which files of a `group_vars` or `host_vars` folder Ansible reads, and how it combines them. */
import { shortPluginName } from '../../base/text/ansible-names.js';
import type { AnsibleConfig } from '../../formats/ansible-config/read-config.js';
import { settings } from '../../formats/ansible-config/settings.js';
import { readSopsPlugin, type SopsPlugin } from './sops-plugin.js';

export interface FolderSettings {
  /** True with `hash_behaviour = merge`. */
  readonly mergesMaps: boolean;
  /** False if `vars_plugins_enabled` lacks the plugin that reads the folders. */
  readonly readsVarsFiles: boolean;
  /** Set if `vars_plugins_enabled` has the plugin that reads the files of SOPS. */
  readonly sops?: SopsPlugin | undefined;
  /** The extensions of variables files. */
  readonly extensions: readonly string[];
}

const defaultExtensions = ['.yml', '.yaml', '.json'];

export function readFolderSettings(config: AnsibleConfig): FolderSettings {
  return {
    mergesMaps: mergesMaps(config),
    readsVarsFiles: listVarsPlugins(config).includes('host_group_vars'),
    sops: readSopsPlugin(config, listVarsPlugins(config)),
    extensions: config.get(settings.YAML_FILENAME_EXTENSIONS)?.value ?? defaultExtensions,
  };
}

/** The names of the enabled vars plugins, without the prefix of Ansible's own. */
export function listVarsPlugins(config: AnsibleConfig): readonly string[] {
  const enabled = config.get({
    type: 'list',
    env: ['ANSIBLE_VARS_ENABLED'],
    ini: ['defaults.vars_plugins_enabled'],
  });
  return (enabled?.value ?? ['host_group_vars']).map(shortPluginName).filter((name) => name !== '');
}

export function mergesMaps(config: AnsibleConfig): boolean {
  return config.get(settings.DEFAULT_HASH_BEHAVIOUR)?.value === 'merge';
}
