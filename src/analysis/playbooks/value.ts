/**
 * What can be said of a value before a run: it is known, it is one of several *options*, or it is unknown for a cause,
 * such as a fact that it needs.
 */
import type { Cause } from '../templates/causes.js';
import type { Span } from '../../base/source/source.js';
import type { Node } from '../../formats/yaml/node.js';
import { keyOfValue } from './nodes.js';
import { lastOfEach } from '../../base/data/distinct.js';
import { keyOfSpan } from './model.js';

/**
 * In place of a node, `undefined` says that nothing sets the variable. Whether a value is a secret is marked on its
 * node.
 */
export type Value =
  | { readonly kind: 'known'; readonly node: Node | undefined }
  | { readonly kind: 'several'; readonly options: readonly (Node | undefined)[] }
  | UnknownValue;

export interface UnknownValue {
  readonly kind: 'unknown';
  readonly cause: Cause;
  readonly span: Span;
  /** The fact or variable that it needs. */
  readonly subject?: string | undefined;
  /** Set for a list or map of which only some parts are unknown. */
  readonly parts?: Node | undefined;
}

/** Whether something holds. `may` means that only a run decides. */
export type Verdict = 'no' | 'may' | 'yes';

export const notSet: Value = { kind: 'known', node: undefined };

/** A value with more possible results than this counts as unknown. */
export const maxOptions = 16;

export function knownValue(node: Node | undefined): Value {
  return node === undefined ? notSet : { kind: 'known', node };
}

export function unknownValue(cause: Cause, span: Span, subject?: string): UnknownValue {
  return { kind: 'unknown', cause, span, subject };
}

/** Another value that is unknown for the same cause, such as one that is computed from this one. */
export function alsoUnknown({ cause, span, subject }: UnknownValue): UnknownValue {
  return unknownValue(cause, span, subject);
}

/** Undefined unless the value is known and set. */
export function nodeOf(value: Value): Node | undefined {
  return value.kind === 'known' ? value.node : undefined;
}

/** The possible results of a value. Empty if it is unknown. */
export function optionsOf(value: Value): readonly (Node | undefined)[] {
  if (value.kind === 'unknown') return [];
  return value.kind === 'known' ? [value.node] : value.options;
}

/** A value that may be any of these. If they have too many options, it is unknown, and `span` is given as the place. */
export function oneOf(values: readonly Value[], span: Span): Value {
  const [first = notSet] = values;
  if (values.length < 2) return first;
  const unknown = values.find((value) => value.kind === 'unknown');
  if (unknown !== undefined) return alsoUnknown(unknown);
  const options = lastOfEach(values.flatMap(optionsOf), (node) => node && keyOfValue(node));
  if (options.length > maxOptions) return unknownValue('limit', span);
  return options.length === 1 ? knownValue(options[0]) : { kind: 'several', options };
}

/** A key that is equal for equal values. It may hold secrets, so it must not be shown. */
export function keyOf(value: Value): string {
  return value.kind === 'unknown'
    ? `${value.cause} ${keyOfSpan(value.span)} ${value.subject ?? ''} ${value.parts ? keyOfValue(value.parts) : ''}`
    : optionsOf(value)
        .map((node) => node && keyOfValue(node))
        .join('|');
}

/** The verdict for "both hold". */
export function lowest(left: Verdict, right: Verdict): Verdict {
  if (left === 'no' || right === 'no') return 'no';
  return left === 'yes' ? right : 'may';
}

export function negate(verdict: Verdict): Verdict {
  return ({ yes: 'no', may: 'may', no: 'yes' } as const)[verdict];
}

export function verdictOf(holds: boolean | undefined): Verdict {
  if (holds === undefined) return 'may';
  return holds ? 'yes' : 'no';
}
