/** Hides what may be an unencrypted secret in a value, for reports and the text of `diff`. */
import { memo, oncePerObject } from '../data/memo.js';
import { overlappingRanges } from '../source/ranges.js';
import type { Source, Span } from '../source/source.js';
import { canBeSecret, mayBePlainSecret, type KeyedValue } from './plain-secrets.js';
import { redactRanges } from './redact-text.js';
import { asSensitive, isRedacted } from './secrecy.js';
import { classifyName, isDescription } from './secret-names.js';
import { findUrlPasswords } from './url-passwords.js';
import { findWrittenSecrets } from './written-secrets.js';

type Value = KeyedValue & Partial<Span>;

/** The keys and list indexes that lead to a value. */
type Keys = readonly (string | number)[];

const hiddenValues = {
  amongSecrets: new WeakMap<Value, Value>(),
  other: new WeakMap<Value, Value>(),
};

/**
 * Marks the unencrypted secrets in a value as sensitive, so that they are displayed as redacted, and
 * replaces the passwords in its URLs. Returns the same object if there are none.
 */
export function hidePlainSecrets<T extends Value>(node: T, keys: Keys = []): T {
  const names = keys.filter((key) => typeof key === 'string');
  const isInside = (typeof keys.at(-1) === 'number' ? names : names.slice(0, -1)).some(
    holdsSecrets,
  );
  return hide(node, names.at(-1) ?? '', isInside) as T;
}

function holdsSecrets(key: string): boolean {
  const name = classifyName(key);
  return name === 'secret' || name === 'secrets' || /credentials$/i.test(key);
}

/** `isInside` is true below a key such as `db_passwords`. */
function hide(node: Value, key: string, isInside: boolean): Value {
  const { items, entries } = node;
  if (isRedacted(node)) return node;
  if ((items ?? entries) === undefined) return hideScalar(node, key, isInside);
  const isAmong = isInside || holdsSecrets(key);
  return memo(hiddenValues[isAmong ? 'amongSecrets' : 'other'], node, () => {
    const parts = entries ?? items?.map((value) => ({ key: '', value })) ?? [];
    const hidden = parts.map((part) => ({ ...part, value: hide(part.value, part.key, isAmong) }));
    if (hidden.every(({ value }, index) => value === parts[index]?.value)) return node;
    return entries
      ? { ...node, entries: hidden }
      : { ...node, items: hidden.map(({ value }) => value) };
  });
}

function hideScalar(node: Value, key: string, isInside: boolean): Value {
  if (mayBePlainSecret(key, node) || isAliasOfSecret(node)) return asSensitive(node);
  if (isInside && !isDescription(key) && canBeSecret(node)) return asSensitive(node);
  if (typeof node.value !== 'string') return node;
  const passwords = findUrlPasswords(node.value);
  return passwords.length === 0 ? node : { ...node, value: redactRanges(node.value, passwords) };
}

const secretsBesideAliases = /* @__PURE__ */ oncePerObject(({ text }: Source) =>
  /&[\w-]/.test(text) && /\*[\w-]/.test(text) ? findWrittenSecrets(text) : [],
);

/** An alias has the position of its anchor, so the text there tells whether it is a secret. */
function isAliasOfSecret({ kind, value, source, start = 0, end = 0 }: Value): boolean {
  if (source === undefined || value === undefined || kind === 'bool') return false;
  const secrets = secretsBesideAliases(source);
  const [secret] = secrets.length === 0 ? [] : overlappingRanges(secrets, { start, end });
  return (
    secret !== undefined &&
    secret.start >= start &&
    !/[:=]/.test(source.text.slice(start, secret.start))
  );
}
