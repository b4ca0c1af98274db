/** The settings of the vars plugin of `community.sops`. We follow its rules for finding files, and never run it ourselves. */
import type { AnsibleConfig } from '../../formats/ansible-config/read-config.js';
import { settings } from '../../formats/ansible-config/settings.js';

export const sopsPluginName = 'community.sops.sops';

export interface SopsPlugin {
  /** The endings of the files that it reads. */
  readonly extensions: readonly string[];
  /** How its files rank against those of Ansible's own plugin. With `alone`, that one is not enabled. */
  readonly rank: 'above' | 'below' | 'alone';
  /** True if it runs together with the inventory. Its values then rank like inline ones, which we do not follow. */
  readonly runsEarly: boolean;
}

const defaultExtensions = ['.sops.yml', '.sops.yaml', '.sops.json'];

/** `enabled` has the names in `vars_plugins_enabled`, of which a later one wins. */
export function readSopsPlugin(
  config: AnsibleConfig,
  enabled: readonly string[],
): SopsPlugin | undefined {
  const position = enabled.lastIndexOf(sopsPluginName);
  if (position < 0) return undefined;
  const extensions = config.get({
    type: 'list',
    env: ['ANSIBLE_VARS_SOPS_PLUGIN_VALID_EXTENSIONS'],
    ini: ['community.sops.valid_extensions'],
  });
  const stage = config.get({
    type: 'string',
    env: ['ANSIBLE_VARS_SOPS_PLUGIN_STAGE'],
    ini: ['community.sops.vars_stage'],
  });
  const runsEarly =
    stage === undefined
      ? config.get(settings.RUN_VARS_PLUGINS)?.value === 'start'
      : stage.value === 'inventory';
  const ownPosition = enabled.lastIndexOf('host_group_vars');
  const rank = position > ownPosition && !runsEarly ? 'above' : 'below';
  return {
    extensions: extensions?.value ?? defaultExtensions,
    rank: ownPosition < 0 ? 'alone' : rank,
    runsEarly,
  };
}
