/** Finds what makes every supported ansible-core refuse to start: a broken `ansible.cfg`, or an invalid setting. */
import type { AnsibleConfig } from './read-config.js';

/** The settings with a fixed set of values, by `section.key`: the variable, and the values. */
export const checkedSettings: Readonly<
  Record<string, readonly [variable: string, choices: readonly string[] | 'integer']>
> = {
  'defaults.duplicate_dict_key': ['ANSIBLE_DUPLICATE_YAML_DICT_KEY', ['error', 'warn', 'ignore']],
  'defaults.fact_caching_timeout': ['ANSIBLE_CACHE_PLUGIN_TIMEOUT', 'integer'],
  'defaults.force_valid_group_names': [
    'ANSIBLE_TRANSFORM_INVALID_GROUP_CHARS',
    ['always', 'never', 'ignore', 'silently'],
  ],
  'defaults.forks': ['ANSIBLE_FORKS', 'integer'],
  'defaults.gathering': ['ANSIBLE_GATHERING', ['implicit', 'explicit', 'smart']],
  'defaults.hash_behaviour': ['ANSIBLE_HASH_BEHAVIOUR', ['replace', 'merge']],
  'defaults.playbook_vars_root': ['ANSIBLE_PLAYBOOK_VARS_ROOT', ['top', 'bottom', 'all']],
  'defaults.poll_interval': ['ANSIBLE_POLL_INTERVAL', 'integer'],
  'defaults.remote_port': ['ANSIBLE_REMOTE_PORT', 'integer'],
  'defaults.run_vars_plugins': ['ANSIBLE_RUN_VARS_PLUGINS', ['demand', 'start']],
  'defaults.task_timeout': ['ANSIBLE_TASK_TIMEOUT', 'integer'],
  'defaults.timeout': ['ANSIBLE_TIMEOUT', 'integer'],
  'inventory.host_pattern_mismatch': [
    'ANSIBLE_HOST_PATTERN_MISMATCH',
    ['error', 'warning', 'ignore'],
  ],
  'persistent_connection.command_timeout': ['ANSIBLE_PERSISTENT_COMMAND_TIMEOUT', 'integer'],
  'persistent_connection.connect_timeout': ['ANSIBLE_PERSISTENT_CONNECT_TIMEOUT', 'integer'],
};

interface RefusedSetting {
  /** The absolute path of the file; undefined for an environment variable. */
  readonly path: string | undefined;
  readonly reason: string;
  readonly help?: string;
}

export function findRefusedSetting(config: AnsibleConfig): RefusedSetting | undefined {
  const { file } = config;
  if (file?.rejection !== undefined) return { path: file.path, reason: file.rejection };
  for (const [name, [variable, choices]] of Object.entries(checkedSettings)) {
    const setting = config.get({ type: 'string', env: [variable], ini: [name] });
    if (setting === undefined) continue;
    const { value, origin } = setting;
    const isInteger = choices === 'integer';
    if (isInteger ? /^\s*[-+]?[\d_]+(?:\.0*)?\s*$/.test(value) : choices.includes(value)) continue;
    const path = origin === variable ? undefined : origin;
    const expected = isInteger ? 'an integer' : `one of ${choices.join(', ')}`;
    return {
      path,
      reason: `\`${path ? name.replace(/^.*\./, '') : variable}\` is \`${value}\`, but must be ${expected}`,
      ...(path !== undefined && value.includes('#') && { help: commentHelp }),
    };
  }
  return undefined;
}

const commentHelp =
  'move the comment to a line of its own: after a value, `#` is part of the value';
