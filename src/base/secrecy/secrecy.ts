/**
 * Decides whether a value may be shown. All code that prints, compares or stores values uses this
 * module. To add a reason to redact, add a row to `policies` and a line to `secrecyOf`.
 */

/** The placeholder that is displayed instead of a secret. */
export const redacted = '<redacted>';

/**
 * The subset of a syntax node that this module needs. It is declared here because `base/diagnostics/`
 * redacts too, and may not import syntax nodes.
 */
export interface InspectedValue {
  readonly kind: string;
  readonly value?: unknown;
  readonly sensitive?: boolean | undefined;
  readonly items?: readonly InspectedValue[];
  readonly entries?: readonly { readonly value: InspectedValue }[];
}

interface Policy {
  /** The value is displayed as `redacted`. */
  readonly isRedacted: boolean;
  /** Its kind, keys and length are secret too, and so is whatever it is merged into. */
  readonly isSensitive: boolean;
}

const policies = {
  /** A `!vault` value: only the fact that it is encrypted may be shown. */
  'vault-text': { isRedacted: true, isSensitive: false },
  /** A scalar in a sensitive export or field (encrypted or not), or a string that embeds one. */
  'sensitive-scalar': { isRedacted: true, isSensitive: true },
  /** A map or list of a sensitive export or field, including its keys. */
  'sensitive-collection': { isRedacted: true, isSensitive: true },
  /** A sensitive value that is not applied yet: the reference that it waits for may be shown. */
  'sensitive-unknown': { isRedacted: false, isSensitive: true },
  public: { isRedacted: false, isSensitive: false },
} as const satisfies Record<string, Policy>;

type Secrecy = keyof typeof policies;

/** Classifies the value itself, ignoring its children. */
export function secrecyOf({ kind, sensitive }: InspectedValue): Secrecy {
  if (sensitive !== true) return kind === 'vault' ? 'vault-text' : 'public';
  if (kind === 'unknown') return 'sensitive-unknown';
  return kind === 'map' || kind === 'list' ? 'sensitive-collection' : 'sensitive-scalar';
}

/** Whether the value is displayed as `redacted`. */
export function isRedacted(value: InspectedValue): boolean {
  return policies[secrecyOf(value)].isRedacted;
}

/** Whether everything derived from the value must be hidden, even its keys and length. */
export function isSensitive(value: InspectedValue): boolean {
  return policies[secrecyOf(value)].isSensitive;
}

/** Whether the value or a part of it is redacted. */
export function holdsRedacted(value: InspectedValue): boolean {
  return isRedacted(value) || partsOf(value).some(holdsRedacted);
}

/** Whether the value or a part of it is sensitive. */
export function holdsSensitive(value: InspectedValue): boolean {
  return isSensitive(value) || partsOf(value).some(holdsSensitive);
}

/** The `sensitive` flag of a merged value: it is set if either side is sensitive. */
export function sensitiveOf(left: InspectedValue, right: InspectedValue): true | undefined {
  return isSensitive(left) || isSensitive(right) ? true : undefined;
}

/** A copy in which the value and all its parts are sensitive. */
export function asSensitive<T extends InspectedValue>(value: T): T {
  const { kind, items, entries } = value;
  if (kind === 'unset') return value;
  return {
    ...value,
    kind,
    sensitive: true,
    ...(items && { items: items.map(asSensitive) }),
    ...(entries && {
      entries: entries.map((entry) => ({ ...entry, value: asSensitive(entry.value) })),
    }),
  };
}

/** The outermost sensitive parts of a value, in order. */
export function sensitiveParts<T extends InspectedValue>(value: T): readonly T[] {
  return isSensitive(value) ? [value] : (partsOf(value) as readonly T[]).flatMap(sensitiveParts);
}

/** Whether the value contains an unencrypted sensitive scalar. Null does not count. */
export function holdsUnencrypted(value: InspectedValue): boolean {
  return secrecyOf(value) === 'sensitive-scalar'
    ? value.kind !== 'vault' && value.kind !== 'null'
    : partsOf(value).some(holdsUnencrypted);
}

const noParts: readonly InspectedValue[] = [];

function partsOf(value: InspectedValue): readonly InspectedValue[] {
  return value.entries?.map((entry) => entry.value) ?? value.items ?? noParts;
}
