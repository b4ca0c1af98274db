/** Recognises the files that hold secrets by their names, such as `/etc/app/password` or `.pgpass`. */
import { classifyName } from './secret-names.js';

/** The name that the content of such a file has among the names of secrets. */
export const secretFileLabel = 'content_password';

const wellKnown =
  /^\.?(?:netrc|htdigest|erlang\.cookie)$|\.(?:key|keytab|keyring|secrets?)$|^passwd-|credentials(?:\.\w+)?$|^id_(?:rsa|dsa|ecdsa|ed25519)$/;

/** Programs, pages and settings that are merely about a password. */
const aboutSecrets =
  /^\/etc\/passwd$|\/(?:s?bin|pam\.d|pam-configs|sudoers\.d|init\.d|logrotate\.d|cron\.\w+)\/|\.(?:sh|py|rb|pl|ps1|js|css|html|md|pub|service|timer)$/;

/** A path may have templates. That of a template may end with `.j2`. */
export function isSecretFile(path: string): boolean {
  const target = path.replace(/\.j2$/, '');
  if (target.length > 500 || target.includes('\n') || aboutSecrets.test(target)) return false;
  const [name = '', folder] = target.split(/[/\\]/).toReversed();
  if (wellKnown.test(name) || (folder === 'secrets' && /^[\w-]+$/.test(name))) return true;
  // The last word, which may be the variable in `{{ app_password_file }}`.
  const [, word = ''] = /([\w-]{1,99}?)(?:_(?:file|path) ?(?:\}\}|⟧)|\.\w{1,6})?$/.exec(name) ?? [];
  return ['secret', 'secrets', 'likely'].includes(classifyName(word) ?? '');
}

/**
 * Whether the last value on a line of such a file is a secret, as it is in `HOST:PORT:DB:USER:PASSWORD`. A line with a
 * key, such as `region: eu`, says for itself what it holds.
 */
export function endsWithSecret(line: string): boolean {
  return !/^\s*(?:#|["']?[\w.-]+["']?(?: ?=|: ))/.test(line.slice(0, 200));
}
