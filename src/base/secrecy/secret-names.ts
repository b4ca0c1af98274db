/** What the name of a key says about its value. `dbPassword` and `db-password` count as `db_password`. */
import { respell, slipHint } from './misspelled-names.js';

/**
 * `secret`: the value is one, as in `db_password_prod`. `secrets`: the values in it are, as in
 * `db_passwords`. The other kinds are reason enough to hide a value, but not to report it. `likely`:
 * a string or number probably is one, as in `dbpass`. `possible`: a string may be one, as in
 * `password_of_admin` or `private_key`. `vaulted`: the strings in it are, as in the `vault_x` that
 * Ansible's documentation has `x: "{{ vault_x }}"` read.
 */
type SecretName = 'secret' | 'secrets' | 'likely' | 'possible' | 'vaulted';

const noun =
  '(?:password|passwd|passphrase|(?<![^_])(?:pass|pwd|pw|psk|secret|token|secret_key_base|' +
  '(?:api|secret|secret_access|auth|encryption)_?key))';
const variant =
  '(?:_?\\d{1,4}|_(?:prod|production|live|stage|staging|dev|development|test|qa|uat|old|new|plain|b64|base64|value)){0,3}';
const one = new RegExp(`${noun}${variant}$|^ansible_(?:\\w+_)?session_key$`);
const several = new RegExp(`${noun}s${variant}$`);
const likely = new RegExp(
  '(?:(?<!by|com|sur|over|under|ask|proxy|multi|kee|last|low|high)pass|pwd?|secret|token|masterauth|' +
    '(?<![^_])(?:salt|pepper|authorization|sig|erlang_cookie|app_?key|r[ow]_?community6?|community_string)|' +
    'snmp\\w{0,40}communit(?:y|ies)|' +
    `(?:priv|shared|account|gossip|shared_access)_?key)${variant}$`,
);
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

/** A name such as `tokens_per_second`. */
const rate = /_per_(?:sec|second|minute|hour|day|request)$/;

/** The directives of nginx that name an upstream. */
const upstream = /(?:(?:nginx|apache2?|httpd)_(?:[a-z]+_){0,3}proxy|fastcgi|uwsgi|scgi|grpc)_pass$/;

/** HashiCorp Vault's settings start with `vault_` too. They are known by their last word, their first, or as a whole. */
const vaultSetting = new RegExp(
  [
    '_(?:addr|backend|bucket|cert|certificate|datacenter|dir|directory|disabled?|duration|enabled?|files?|format|group|' +
      'iface|label|level|method|mode|mount|parallel|path|port|protocol|pubkey|public_key|region|scheme|size|suffix|' +
      'template|time|timeout|ttl|type|version)$',
    '^vault_(?:architecture|backend|cluster|listener|log|plugins?|raft|service_registration|storage|systemd|telemetry)(?![^_])',
    '^vault_(?:(?:api|bind|listen|node|server|service)_)?(?:address|domain|host|name|url)$',
    '^vault_(?:config|id|identity|identity_list|namespace|role|user)$',
  ].join('|'),
);

/** Each name of a secret has one of these, unless it is misspelled. */
export const secretHint =
  /pass|pw|psk|secret|token|key|credential|salt|pepper|auth|cookie|sig|vault_|communit(?:y|ies)(?!\.)/i;

/** Most names and texts have none of these, and need no closer look. */
export const nameHint = new RegExp(`${secretHint.source}|${slipHint}`, 'i');

/** A misspelled name, such as `db_pasword`, counts as the one that is meant. */
export function classifyName(key: string): SecretName | undefined {
  const spelled = classifySpelledName(key);
  if (spelled !== undefined || !nameHint.test(key)) return spelled;
  const name = toSnakeCase(key);
  const meant = respell(name);
  return meant === name ? undefined : classifySpelledName(meant);
}

/** Takes a name as it is written. That is for findings, since a doubt is reason enough only to hide a value. */
export function classifySpelledName(key: string): SecretName | undefined {
  if (!secretHint.test(key)) return undefined;
  if (isPrompt(key)) return 'likely';
  const name = toSnakeCase(key);
  if (name === 'community') return 'possible';
  if (upstream.test(name) || /(?<![^_])nopassw(?:or)?d$/.test(name)) return undefined;
  if (one.test(name)) return 'secret';
  if (several.test(name)) return 'secrets';
  if (likely.test(name)) return 'likely';
  if (key.startsWith('vault_') && !vaultSetting.test(name)) return 'vaulted';
  const last = [...name.matchAll(somewhere)].at(-1);
  if (last === undefined || rate.test(name)) return undefined;
  const rest = name.slice(last.index + last[0].length).split('_');
  return rest.some((word) => descriptions.has(word)) ? undefined : 'possible';
}

/** Whether a key is the question for a password, as in the `responses` of `expect`. */
export function isPrompt(key: string): boolean {
  return (
    key.length <= 200 &&
    /[\s:?*(]/.test(key) &&
    /ass(?:word|phrase)/i.test(key) &&
    !/\by(?:es)?[/|]n|\{[{%]/i.test(key)
  );
}

/** Whether a key among secrets holds something else, as `name` does in a list of tokens. */
export function isDescription(key: string): boolean {
  return descriptions.has(toSnakeCase(key).split('_').at(-1) ?? '');
}

/** The semicolon ends a directive, as in the files of nginx. */
export function isBooleanWord(text: string): boolean {
  return /^(?:yes|no|true|false|on|off);?$/i.test(text);
}

const nssService = String.raw`(?:files|compat|systemd|sss|ldap|nis|nisplus|db|winbind|cache|extrausers|mymachines|altfiles|usrfiles|hesiod|(?:cache_)?oslogin|\[!?\w+=\w+\])`;

/** Settings that are named like secrets, each with the values that it takes. */
const settings: readonly (readonly [name: RegExp, value: RegExp])[] = [
  [/update_password$/, /^(?:always|on_create|on_new_username)$/],
  [/server_?tokens$/i, /^(?:on|off|build|prod|productonly|major|minor|min|minimal|os|full);?$/i],
  [/^passwd$/, new RegExp(String.raw`^${nssService}(?:[ \t]+${nssService}){0,9}["']?$`)],
  [/^passwd$/, /^(?:files|compat)(?:[ \t]+[a-z_]+){0,9}["']?$/],
  // A community of BGP, unlike one of SNMP.
  [/^community$/i, /^(?:\d+:\d|no[-_](?:export|advertise)|local[-_]as|internet$|none$)/i],
  [/^PASSWD$/, /^(?:ALL$|(?:NO)?(?:EXEC|SETENV):)/],
  // The pattern with which `lineinfile` looks for the line of a password.
  [/./, /^(?:\\s[*+]| )?\(?\.[*+]\)?\$?$/],
];

/** The last label tells a domain name from a dotted setting, such as `db.password.admin`. */
const domainName =
  /^(?:[a-z\d][a-z\d-]*\.){2,}(?:[a-z]{2}|com|org|net|edu|gov|info|app|dev|page|cloud|local|lan|internal|example|test)\.?$/;

/**
 * Whether one domain name points to another, as in `master-key.example.org: pages.example.org`. The
 * name alone does not tell, since `api-key.example.org` may also hold the key for that site.
 */
function isDomainAlias(key: string, text: string): boolean {
  return domainName.test(text) && domainName.test(key) && classifyName(key) === 'possible';
}

/** Whether a name and its value are a known setting, such as `update_password: always`. */
export function isSetting(key: string, text: string): boolean {
  if (text.length > 200) return false;
  return (
    isDomainAlias(key, text.trim()) ||
    settings.some(
      ([name, value]) => value.test(text.trim()) && (name.test(key) || name.test(respell(key))),
    )
  );
}

function toSnakeCase(key: string): string {
  return key.replace(/(?<=[a-z\d])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z]{2})|[-.]/g, '_').toLowerCase();
}
