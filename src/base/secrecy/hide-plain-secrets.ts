/** Hides what may be an unencrypted secret in a value, for reports and the text of `diff`. */
import { memo, oncePerObject } from '../data/memo.js';
import { overlappingRanges, type OffsetRange } from '../source/ranges.js';
import type { Source, Span } from '../source/source.js';
import { findNestedSecrets } from './nested-secrets.js';
import type { KeyedValue } from './plain-secrets.js';
import { redactRanges } from './redact-text.js';
import { asSensitive, isRedacted, redacted } from './secrecy.js';
import {
  findSecretFallbacks,
  holderBelow,
  isSecretAt,
  takesLabel,
  nameParts,
  placeAt,
  type SecretPlace,
} from './secret-places.js';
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
  return hide(node, placeAt(keys)) as T;
}

function hide(node: Value, place: SecretPlace): Value {
  const { items, entries } = node;
  if (isRedacted(node)) return node;
  if ((items ?? entries) === undefined) return hideScalar(node, place);
  const holder = holderBelow(place);
  return memo(hiddenValues[holder === undefined ? 'other' : 'amongSecrets'], node, () => {
    const parts = entries ?? items?.map((value) => ({ key: '', value })) ?? [];
    const names = nameParts(
      parts.map(({ key, value }) => ({ key: entries && key, scalar: value.value })),
    );
    const hidden = parts.map((part, index) => ({
      ...part,
      value: hide(part.value, { name: names[index] ?? '', holder }),
    }));
    if (hidden.every(({ value }, index) => value === parts[index]?.value)) return node;
    return entries
      ? { ...node, entries: hidden }
      : { ...node, items: hidden.map(({ value }) => value) };
  });
}

function hideScalar(node: Value, place: SecretPlace): Value {
  // A value may be shown without the map around it, so its label is looked up where it is written.
  const isLabelled = takesLabel(place.name) && isWrittenSecret(node, nestedSecrets);
  // An alias has the position of its anchor.
  if (isLabelled || isSecretAt(place, node) || isWrittenSecret(node, secretsBesideAliases))
    return asSensitive(node);
  if (typeof node.value !== 'string') return node;
  const fallbacks = findSecretFallbacks(place, node.value);
  return hideInString(
    fallbacks.length === 0 ? node : { ...node, value: redactRanges(node.value, fallbacks) },
  );
}

const hideInString = /* @__PURE__ */ oncePerObject((node: Value): Value => {
  const text = String(node.value);
  const secrets = findSecretsInString(text);
  if (secrets.length === 0) return node;
  const value = redactRanges(text, secrets);
  return value.trim() === redacted ? asSensitive(node) : { ...node, value };
});

const nestedSecrets = /* @__PURE__ */ oncePerObject(({ text }: Source) => findNestedSecrets(text));

const secretsBesideAliases = /* @__PURE__ */ oncePerObject(({ text }: Source) =>
  /&[\w-]/.test(text) && /\*[\w-]/.test(text)
    ? findWrittenSecrets(text).filter(({ key }) => key !== '')
    : [],
);

/** Whether the text of a scalar is one of the secrets in its file. */
function isWrittenSecret(
  { kind, value, source, start = 0, end = 0 }: Value,
  listSecrets: (source: Source) => readonly OffsetRange[],
): boolean {
  if (source === undefined || value === undefined || kind === 'bool') return false;
  const secrets = listSecrets(source);
  const [secret] = secrets.length === 0 ? [] : overlappingRanges(secrets, { start, end });
  return (
    secret !== undefined &&
    secret.start >= start &&
    !/[:=]/.test(source.text.slice(start, secret.start))
  );
}
