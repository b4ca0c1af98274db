/** What the name of a key says about its value. `dbPassword` and `db-password` count as `db_password`. */

/**
 * `secret`: the value is one, as in `db_password_prod`. `secrets`: the values in it are, as in
 * `db_passwords`. `possible`: a string may be one, as in `password_of_admin` or `private_key`,
 * which is reason enough to hide it, but not to report it.
 */
export type SecretName = 'secret' | 'secrets' | 'possible';

const noun =
  '(?:password|passwd|passphrase|(?<![^_])(?:pass|pwd|pw|psk|secret|token|secret_key_base|' +
  '(?:api|secret|secret_access|auth|encryption)_?key))';
const variant =
  '(?:_?\\d{1,4}|_(?:prod|production|live|stage|staging|dev|development|test|qa|uat|old|new|plain|b64|base64|value)){0,3}';
const one = new RegExp(`${noun}${variant}$|^ansible_(?:\\w+_)?session_key$`);
const several = new RegExp(`${noun}s${variant}$`);
const somewhere = new RegExp(
  `(?:${noun}|(?<![^_])(?:credential|(?:private|access|signing|license|master)_?key))s?(?![^_])`,
  'g',
);

/** Words for what describes a secret, or belongs to one. */
const descriptions: ReadonlySet<string> = new Set(
  `age algorithm auth authentication backend cmd command comment description dest dir directory
  enabled encryption endpoint env expiration expires expiry file filename files format group header
  host id length lifetime max method min mode name names namespace owner path policy port prompt
  provider region required reset role scheme scope source sources src state store timeout ttl type
  uri url user username var version`.split(/\s+/),
);

/** Most names have none of these, and need no closer look. */
const hint = /pass|pw|psk|secret|token|key|credential/i;

export function classifyName(key: string): SecretName | undefined {
  if (!hint.test(key)) return undefined;
  const name = toSnakeCase(key);
  if (one.test(name)) return 'secret';
  if (several.test(name)) return 'secrets';
  const last = [...name.matchAll(somewhere)].at(-1);
  if (last === undefined) return undefined;
  const rest = name.slice(last.index + last[0].length).split('_');
  return rest.some((word) => descriptions.has(word)) ? undefined : 'possible';
}

/** Whether a key among secrets holds something else, as `name` does in a list of tokens. */
export function isDescription(key: string): boolean {
  return descriptions.has(toSnakeCase(key).split('_').at(-1) ?? '');
}

function toSnakeCase(key: string): string {
  return key.replace(/(?<=[a-z\d])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z]{2})|[-.]/g, '_').toLowerCase();
}
