/** Hides what may be an unencrypted secret in a value, for reports and the text of `diff`. */
import { memo, oncePerObject } from '../data/memo.js';
import { overlappingRanges } from '../source/ranges.js';
import type { Source, Span } from '../source/source.js';
import { takesValue } from './inline-secrets.js';
import { findLabel, findLabelledValues, isValueKey } from './labelled-values.js';
import { canBeSecret, mayBePlainSecret, type KeyedValue } from './plain-secrets.js';
import { redactRanges } from './redact-text.js';
import { asSensitive, isRedacted, redacted } from './secrecy.js';
import { classifyName, isDescription } from './secret-names.js';
import { findSecretsInString, findWrittenSecrets } from './written-secrets.js';

type Value = KeyedValue & Partial<Span>;

/** The keys and list indexes that lead to a value. */
type Keys = readonly (string | number)[];

const hiddenValues = {
  amongSecrets: new WeakMap<Value, Value>(),
  other: new WeakMap<Value, Value>(),
};

/**
 * Marks the unencrypted secrets in a value as sensitive, so that they are displayed as redacted, and
 * replaces those that are only a part of a string. Returns the same object if there are none. Lists
 * and maps keep their shape.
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
  return name === 'secret' || name === 'secrets' || name === 'vaulted' || /credentials$/i.test(key);
}

/** `isInside` is true below a key such as `db_passwords`. */
function hide(node: Value, key: string, isInside: boolean): Value {
  const { items, entries } = node;
  if (isRedacted(node)) return node;
  if ((items ?? entries) === undefined) return hideScalar(node, key, isInside);
  const isAmong = isInside || holdsSecrets(key);
  return memo(hiddenValues[isAmong ? 'amongSecrets' : 'other'], node, () => {
    const parts = entries ?? items?.map((value) => ({ key: '', value })) ?? [];
    const label = entries && findLabel(entries);
    const nameOf = (own: string, index: number): string => {
      if (items !== undefined) return findFlag(items, index) ?? '';
      return label !== undefined && isValueKey(own) ? label : own;
    };
    const hidden = parts.map((part, index) => ({
      ...part,
      value: hide(part.value, nameOf(part.key, index), isAmong),
    }));
    if (hidden.every(({ value }, index) => value === parts[index]?.value)) return node;
    return entries
      ? { ...node, entries: hidden }
      : { ...node, items: hidden.map(({ value }) => value) };
  });
}

/** The name that an item has from the one before it, as in `[--password, hunter2]`. */
function findFlag(items: readonly Value[], index: number): string | undefined {
  const [flag, own] = [items[index - 1]?.value, items[index]?.value];
  const isArgument = typeof flag === 'string' && takesValue(flag) && !String(own).startsWith('-');
  return isArgument ? flag.replace(/^-+/, '') : undefined;
}

function hideScalar(node: Value, key: string, isInside: boolean): Value {
  const name = (isValueKey(key) ? findWrittenLabel(node) : undefined) ?? key;
  if (mayBePlainSecret(name, node) || isAliasOfSecret(node)) return asSensitive(node);
  if (isInside && !isDescription(key) && canBeSecret(node)) return asSensitive(node);
  return typeof node.value === 'string' ? hideInString(node) : node;
}

const hideInString = /* @__PURE__ */ oncePerObject((node: Value): Value => {
  const text = String(node.value);
  const secrets = findSecretsInString(text);
  if (secrets.length === 0) return node;
  const value = redactRanges(text, secrets);
  return value.trim() === redacted ? asSensitive(node) : { ...node, value };
});

const labelsOf = /* @__PURE__ */ oncePerObject(({ text }: Source) => findLabelledValues(text));

/** A value may be shown without the map around it, so its label is looked up where it is written. */
function findWrittenLabel({ source, start = 0 }: Value): string | undefined {
  const labels = source && labelsOf(source);
  if (source === undefined || labels?.size === 0) return undefined;
  const before = source.text.slice(Math.max(0, start - 100), start);
  const key = /\b\w+["']?[ \t]*:[^:]*$/.exec(before)?.[0];
  return key === undefined ? undefined : labels?.get(start - key.length);
}

const secretsBesideAliases = /* @__PURE__ */ oncePerObject(({ text }: Source) =>
  /&[\w-]/.test(text) && /\*[\w-]/.test(text)
    ? findWrittenSecrets(text).filter(({ key }) => key !== '')
    : [],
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
