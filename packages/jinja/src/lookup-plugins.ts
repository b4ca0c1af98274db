/** The one list of lookup plugins: what each reads beside its arguments. */

export interface LookupPlugin {
  /**
   * - `named`: the variables that its terms name. `matched`: those that its terms match, as regular expressions.
   * - `rendered`: whatever a template file reads. `unknown`: any, since the plugin is not known.
   * - A list has the names of its settings, each as the fixed texts around its open parts.
   */
  readonly variables: 'named' | 'matched' | 'rendered' | 'unknown' | readonly (readonly string[])[];
  /** `named` if its terms are paths, and `any` if a program or service may read a file of the project. */
  readonly files?: 'named' | 'any';
  /** True if it reads only what it has written itself. */
  readonly writesFile?: boolean;
}

const hashiVaultSettings =
  'url addr namespace auth_method mount_point engine_mount_point token token_path token_file role_id secret_id username password'
    .split(' ')
    .map((setting) => [`ansible_hashi_vault_${setting}`]);

const rows: readonly (readonly [names: string, LookupPlugin])[] = [
  [
    'cartesian dict dig dnstxt env flattened indexed_items items list nested random_choice random_pet random_string random_words sequence subelements together url',
    { variables: [] },
  ],
  [
    'aws_secret aws_ssm bitwarden lastpass onepassword onepassword_doc onepassword_raw secretsmanager_secret ssm_parameter',
    { variables: [] },
  ],
  ['hashi_vault vault_kv1_get vault_kv2_get vault_read', { variables: hashiVaultSettings }],
  ['passwordstore', { variables: [['passwordstore'], ['passwordstore_backend']], files: 'any' }],
  [
    'csvfile file fileglob filetree first_found ini sops unvault',
    { variables: [], files: 'named' },
  ],
  ['password', { variables: [], files: 'named', writesFile: true }],
  ['lines pipe', { variables: [], files: 'any' }],
  ['template', { variables: 'rendered', files: 'named' }],
  ['vars', { variables: 'named' }],
  ['varnames merge_variables', { variables: 'matched' }],
  ['config', { variables: [['ansible_', '']] }],
  ['dependent', { variables: [['', '']] }],
  ['inventory_hostnames', { variables: [['groups']] }],
];

const plugins = new Map(
  rows.flatMap(([names, plugin]) => names.split(' ').map((name) => [name, plugin] as const)),
);

/** The lookups of these collections take their options from arguments, files and the environment. */
const ofVendor = /^(?:kubernetes\.core|amazon\.aws|azure\.azcollection)\./;

/** `name` may start with its collection. */
export function describeLookup(name: string): LookupPlugin {
  const plugin = plugins.get(name.replace(/^(?:ansible|community|amazon)\.\w+\./, ''));
  return plugin ?? { variables: ofVendor.test(name) ? [] : 'unknown', files: 'any' };
}
