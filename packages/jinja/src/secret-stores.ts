/** The lookups that fetch a secret from a store, and what each reads beside its arguments. */

export interface SecretStore {
  /** The variables that give its settings. */
  readonly variables: readonly string[];
  /** True if the store is a folder, which may lie in the project. */
  readonly readsFiles: boolean;
}

const service =
  /^(?:(?:amazon\.aws\.)?(?:aws_ssm|aws_secret|ssm_parameter|secretsmanager_secret)|community\.general\.(?:onepassword(?:_raw|_doc)?|bitwarden|lastpass))$/;

const hashiVault =
  /^(?:(?:community\.\w+\.)?hashi_vault|community\.hashi_vault\.vault_(?:kv[12]_get|read))$/;
const hashiVaultSettings =
  'url addr namespace auth_method mount_point engine_mount_point token token_path token_file role_id secret_id username password'
    .split(' ')
    .map((setting) => `ansible_hashi_vault_${setting}`);

/** `plugin` is the name of a lookup as it is written. */
export function findSecretStore(plugin: string): SecretStore | undefined {
  if (service.test(plugin)) return { variables: [], readsFiles: false };
  if (hashiVault.test(plugin)) return { variables: hashiVaultSettings, readsFiles: false };
  return /^(?:community\.general\.)?passwordstore$/.test(plugin)
    ? { variables: ['passwordstore', 'passwordstore_backend'], readsFiles: true }
    : undefined;
}
