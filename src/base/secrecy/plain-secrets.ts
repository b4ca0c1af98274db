/**
 * Recognises unencrypted secrets by the names of their keys. `lint` reports those that are certain
 * enough. Whatever may be published hides these and more: see `hide-plain-secrets.ts` for values,
 * and `written-secrets.ts` for text. Commands that print values on request hide nothing.
 */
import { isSensitive, type InspectedValue } from './secrecy.js';
import {
  classifyName,
  classifySpelledName,
  isDescription,
  isSetting,
  isBooleanWord,
} from './secret-names.js';
import { isVaultText } from './vault-text.js';

export interface KeyedValue extends InspectedValue {
  readonly items?: readonly KeyedValue[];
  readonly entries?: readonly { readonly key: string; readonly value: KeyedValue }[];
}

/** Whether the key names a secret, and the value can be one. */
export function isPlainSecret(key: string, node: InspectedValue): boolean {
  return classifyName(key) === 'secret' && canBeSecret(node, key);
}

/** Like `isPlainSecret`, but also for a word under a name that only suggests a secret. */
export function mayBePlainSecret(key: string, node: InspectedValue): boolean {
  const name = classifyName(key);
  if (name === undefined || !canBeSecret(node, key)) return false;
  if (name === 'secret') return true;
  const text = String(node.value);
  if (isBooleanWord(text)) return false;
  if (name === 'likely') return !/^\d$|^[\w./-]+\.(?:pem|key)$/.test(text);
  return (name === 'vaulted' && typeof node.value === 'string') || !/^[-\d.]+$/.test(text);
}

/**
 * Whether a value is a number or a string. Empty strings and templates do not count. Nor do paths
 * and URLs, except in Ansible's own passwords, and URLs in the variables of a vault.
 */
export function canBeSecret(node: InspectedValue, key = ''): boolean {
  if (isSensitive(node)) return false;
  const { kind, value } = node;
  if (kind === 'int' || kind === 'float') return true;
  if ((kind !== 'string' && kind !== 'unsafe') || typeof value !== 'string') return false;
  if (value === '' || (kind === 'string' && isMeantAsTemplate(value))) return false;
  if (key.startsWith('ansible_') && classifyName(key) === 'secret') return true;
  if (isSetting(key, value)) return false;
  if (key.endsWith('_pass') && key.includes('proxy') && upstreamAddress.test(value)) return false;
  if (/^https?:/.test(value)) return classifyName(key) === 'vaulted';
  return !/^(?:[~/]|\.\.?\/)/.test(value) || isBase64(value);
}

/** A random password such as `a{%Zq9` opens a tag by chance, and never closes it. */
function isMeantAsTemplate(text: string): boolean {
  return /\{[{%]/.test(text) && /^\{[{%]|[}%]\}|\s/.test(text);
}

/** A `proxy_pass` is either the password for a proxy, or where a web server sends requests. */
const upstreamAddress = /^(?:[\w.-]+:\d{2,5}(?:\/|$)|unix:|\$[a-z_]+$)/;

/** One in 64 random values starts with a slash. Unlike a path, it has padding or mixes cases wildly. */
function isBase64(text: string): boolean {
  if (!/^[A-Za-z\d+/]{8,}={0,2}$/.test(text)) return false;
  return /[+=]/.test(text) || (text.match(/[a-z\d][A-Z]|[A-Z][A-Z\d]|\d[a-z]/g)?.length ?? 0) > 2;
}

/** SOPS and eyaml write `ENC[METHOD,…]`. */
const ciphertext = /^ENC\[\w+,[^\]]*\]$/;

function isEncrypted(text: string): boolean {
  return ciphertext.test(text) || isVaultText(text);
}

/**
 * The secrets that a key holds without any encryption: its value, or the items and values directly
 * in it. A list or map called `secrets` usually has only their names.
 */
export function listUnencrypted<T extends KeyedValue>(key: string, node: T): readonly T[] {
  const name = classifySpelledName(key);
  if ((name !== 'secret' && name !== 'secrets') || isSensitive(node)) return [];
  const values = node.entries?.flatMap((entry) =>
    isDescription(entry.key) || classifyName(entry.key) === 'secret' ? [] : entry.value,
  );
  if (name === 'secrets' && /secrets/i.test(key)) return [];
  const candidates = node.items ?? (name === 'secret' ? [node] : (values ?? []));
  return (candidates as readonly T[]).filter(
    (value) => canBeSecret(value, key) && !isEncrypted(String(value.value).trim()),
  );
}
