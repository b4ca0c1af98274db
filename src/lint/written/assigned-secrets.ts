/**
 * Decides whether a wrongly written `NAME=VALUE` may hold a secret, such as `ansible_password=ab#cd` in an INI inventory.
 * The findings about such text then quote and show nothing of the value.
 */
import { withoutSecrets } from '../../base/diagnostics/conceal.js';
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { classifyName, isDescription, secretHint } from '../../base/secrecy/secret-names.js';
import { findWrittenSecrets } from '../../base/secrecy/written-secrets.js';

/** Parts of misspelled or unusual names of secrets. */
const otherHint = /pa?s+wo?r?d|psw|community|(?<![a-z])pin(?![a-z])/i;

/**
 * Hides more than other findings do, because values with `#` or a backslash are often passwords. These
 * characters can also hide the shape of a secret, so the text is searched with and without them.
 */
export function mayHoldSecret(name: string, value: string): boolean {
  const text = `${name}=${value}`;
  return (
    classifyName(name) !== undefined ||
    ((secretHint.test(name) || otherHint.test(name)) && !isDescription(name)) ||
    [text, text.replace(/[#\\]/g, '')].some((form) => findWrittenSecrets(form).length > 0)
  );
}

/** Like `mayHoldSecret`, for a text that starts with the name, such as `password=x` or `web1 password=x`. */
export function mayAssignSecret(text: string): boolean {
  const sign = text.search(/[=:]/);
  return sign >= 0 && mayHoldSecret(text.slice(0, sign), text.slice(sign + 1));
}

/** Ansible takes `ansible_password=…` on a line of its own for the name of a host. Hides such names in all findings. */
export function withoutSecretHosts(
  findings: readonly Diagnostic[],
  hosts: readonly string[],
): readonly Diagnostic[] {
  const texts = new Set(hosts.filter((host) => host.includes('=') && mayAssignSecret(host)));
  return withoutSecrets(findings, { spans: [], texts });
}
