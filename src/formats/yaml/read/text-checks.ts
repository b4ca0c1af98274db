/** Checks that run before parsing: whole-file encryption and raw control characters. */
import { diagnostic, type Diagnostic } from '../../../base/diagnostics/diagnostic.js';
import type { Source } from '../../../base/source/source.js';
import { isVaultText } from '../../../base/secrecy/vault-text.js';

/**
 * Characters that PyYAML rejects: lone surrogates, and anything unprintable except tabs and line
 * breaks.
 */
const forbidden = /[^\t\n\r -~\x85\xa0-\ud7ff\ue000-\ufffd\u{10000}-\u{10ffff}]/u;
const allForbidden = new RegExp(forbidden.source, 'gu');

/** Reports a file that is entirely encrypted with Ansible Vault. */
export function findWholeFileVault(source: Source): Diagnostic | undefined {
  if (!isVaultText(source.text)) return undefined;
  const end = /[\r\n]|$/.exec(source.text)?.index ?? 0;
  return diagnostic(
    'syntax/whole-file-vault',
    { source, start: 0, end },
    'the whole file is encrypted with Ansible Vault',
    {
      help: 'decrypt it and encrypt individual values instead: `ansible-vault encrypt_string` creates a `!vault` value',
    },
  );
}

/** Reports the first raw control character, if any, with a count of the rest. */
export function findControlCharacters(source: Source): Diagnostic | undefined {
  const { text } = source;
  const first = forbidden.exec(text);
  if (first === null) return undefined;
  const count = text.match(allForbidden)?.length ?? 1;
  const name = `U+${first[0].charCodeAt(0).toString(16).toUpperCase().padStart(4, '0')}`;
  const suffix = count === 1 ? '' : `, and ${count - 1} more`;
  return diagnostic(
    'syntax/control-character',
    { source, start: first.index, end: first.index + 1 },
    `the text contains the raw control character ${name}${suffix}`,
    { help: 'remove it, or write it as an escape such as `\\x07` inside double quotes' },
  );
}

/** Replaces control characters with U+FFFD, so that parsing can find other errors. */
export function withoutControlCharacters(text: string): string {
  return text.replace(allForbidden, '\ufffd');
}
