/** The lookups that fetch a secret from a store, and what each reads beside its arguments. */

export interface SecretStore {
  /** The variables that give its settings. */
  readonly variables: readonly string[];
  /** True if the store is a folder, which may lie in the project. */
  readonly readsFiles: boolean;
}

const service =
  /^(?:(?:amazon\.aws\.)?(?:aws_ssm|aws_secret|ssm_parameter|secretsmanager_secret)|community\.general\.(?:onepassword(?:_raw|_doc)?|bitwarden|lastpass))$/;

/** `plugin` is the name of a lookup as it is written. */
export function findSecretStore(plugin: string): SecretStore | undefined {
  if (service.test(plugin)) return { variables: [], readsFiles: false };
  return /^(?:community\.general\.)?passwordstore$/.test(plugin)
    ? { variables: ['passwordstore', 'passwordstore_backend'], readsFiles: true }
    : undefined;
}
