/**
 * The settings of Ansible that the program reads, under the names that `ansible-config` gives them.
 * The tests compare each entry with Ansible's own definition.
 */

/** What the text of a setting becomes, for each of Ansible's types. */
export interface SettingValues {
  readonly string: string;
  readonly boolean: boolean;
  readonly integer: number;
  readonly list: readonly string[];
  readonly path: string;
  /** Paths separated by `,`. */
  readonly pathlist: readonly string[];
  /** Paths separated by `:`. */
  readonly pathspec: readonly string[];
}

export type SettingType = keyof SettingValues;

/** As in Ansible's documentation, the last name that is set wins, and `env` wins over `ini`. */
export interface SettingDefinition<Type extends SettingType = SettingType> {
  readonly type: Type;
  readonly env: readonly string[];
  /** Each `section.key`. */
  readonly ini: readonly string[];
}

/** A setting of `[defaults]` whose environment variable is named after its key. */
function inDefaults<Type extends SettingType>(type: Type, key: string): SettingDefinition<Type> {
  return { type, env: [`ANSIBLE_${key.toUpperCase()}`], ini: [`defaults.${key}`] };
}

export const settings = {
  COLLECTIONS_PATHS: inDefaults('pathspec', 'collections_path'),
  DEFAULT_ASK_VAULT_PASS: inDefaults('boolean', 'ask_vault_pass'),
  DEFAULT_HASH_BEHAVIOUR: inDefaults('string', 'hash_behaviour'),
  DEFAULT_HOST_LIST: inDefaults('pathlist', 'inventory'),
  DEFAULT_JINJA2_EXTENSIONS: inDefaults('list', 'jinja2_extensions'),
  DEFAULT_JINJA2_NATIVE: inDefaults('boolean', 'jinja2_native'),
  DEFAULT_PRIVATE_KEY_FILE: inDefaults('path', 'private_key_file'),
  DEFAULT_REMOTE_PORT: inDefaults('integer', 'remote_port'),
  DEFAULT_REMOTE_USER: inDefaults('string', 'remote_user'),
  DEFAULT_VAULT_ENCRYPT_IDENTITY: inDefaults('string', 'vault_encrypt_identity'),
  DEFAULT_VAULT_IDENTITY: inDefaults('string', 'vault_identity'),
  DEFAULT_VAULT_IDENTITY_LIST: inDefaults('list', 'vault_identity_list'),
  DEFAULT_VAULT_PASSWORD_FILE: inDefaults('path', 'vault_password_file'),
  INJECT_FACTS_AS_VARS: {
    type: 'boolean',
    env: ['ANSIBLE_INJECT_FACT_VARS'],
    ini: ['defaults.inject_facts_as_vars'],
  },
  INVENTORY_ANY_UNPARSED_IS_FAILED: {
    type: 'boolean',
    env: ['ANSIBLE_INVENTORY_ANY_UNPARSED_IS_FAILED'],
    ini: ['inventory.any_unparsed_is_failed'],
  },
  INVENTORY_ENABLED: {
    type: 'list',
    env: ['ANSIBLE_INVENTORY_ENABLED'],
    ini: ['inventory.enable_plugins'],
  },
  INVENTORY_IGNORE_EXTS: {
    type: 'list',
    env: ['ANSIBLE_INVENTORY_IGNORE'],
    ini: ['defaults.inventory_ignore_extensions', 'inventory.ignore_extensions'],
  },
  INVENTORY_IGNORE_PATTERNS: {
    type: 'list',
    env: ['ANSIBLE_INVENTORY_IGNORE_REGEX'],
    ini: ['defaults.inventory_ignore_patterns', 'inventory.ignore_patterns'],
  },
  PLAYBOOK_DIR: inDefaults('path', 'playbook_dir'),
  PLAYBOOK_VARS_ROOT: inDefaults('string', 'playbook_vars_root'),
  RUN_VARS_PLUGINS: inDefaults('string', 'run_vars_plugins'),
  TRANSFORM_INVALID_GROUP_CHARS: {
    type: 'string',
    env: ['ANSIBLE_TRANSFORM_INVALID_GROUP_CHARS'],
    ini: ['defaults.force_valid_group_names'],
  },
  VARIABLE_PRECEDENCE: inDefaults('list', 'precedence'),
  YAML_FILENAME_EXTENSIONS: {
    type: 'list',
    env: ['ANSIBLE_YAML_FILENAME_EXT'],
    ini: ['defaults.yaml_valid_extensions'],
  },
} as const satisfies Record<string, SettingDefinition>;
