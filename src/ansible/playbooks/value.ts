/** What can be said of a value before a run: it is known, one of several, or unknown for a cause. */
import type { Span } from '../../base/source/source.js';
import type { Node } from '../../formats/yaml/node.js';
import { keyOfValue } from './nodes.js';

/** In place of a node, `undefined` says that nothing sets the variable. A node carries its own secrecy. */
export type Value =
  | { readonly kind: 'known'; readonly node: Node | undefined }
  | { readonly kind: 'several'; readonly options: readonly (Node | undefined)[] }
  | { readonly kind: 'unknown'; readonly cause: Cause; readonly span: Span };

/**
 * - `fact`: it needs a fact. `path`: that fact holds a path, as `ansible_env.HOME` does.
 * - `result`: it needs the result of a task. `secret`: it needs a secret.
 * - `input`: it needs a prompt, a variable that only `-e` can set, or a file that cannot be read.
 * - `order`: it depends on what has run before, as in a loop whose items are not known.
 * - `template`: only Ansible can evaluate it. `limit`: it has too many options, or takes too much work.
 */
export type Cause =
  | 'fact'
  | 'path'
  | 'result'
  | 'secret'
  | 'input'
  | 'order'
  | 'template'
  | 'limit';

export type Verdict = 'no' | 'may' | 'yes';

export const notSet: Value = { kind: 'known', node: undefined };

export const maxOptions = 16;

export function knownValue(node: Node | undefined): Value {
  return node === undefined ? notSet : { kind: 'known', node };
}

export function unknownValue(cause: Cause, span: Span): Value {
  return { kind: 'unknown', cause, span };
}

/** Undefined unless the value is known and set. */
export function nodeOf(value: Value): Node | undefined {
  return value.kind === 'known' ? value.node : undefined;
}

/** Empty if the value is unknown. */
export function optionsOf(value: Value): readonly (Node | undefined)[] {
  if (value.kind === 'unknown') return [];
  return value.kind === 'known' ? [value.node] : value.options;
}

/** Any of the values. `span` is blamed if there are too many. */
export function oneOf(values: readonly Value[], span: Span): Value {
  const [first = notSet] = values;
  if (values.length < 2) return first;
  const unknown = values.find(({ kind }) => kind === 'unknown');
  if (unknown !== undefined) return unknown;
  const byKey = new Map(values.flatMap(optionsOf).map((node) => [node && keyOfValue(node), node]));
  const options = [...byKey.values()];
  if (options.length > maxOptions) return unknownValue('limit', span);
  return options.length === 1 ? knownValue(options[0]) : { kind: 'several', options };
}

/** Equal for equal values. It must not be shown. */
export function keyOf(value: Value): string {
  return value.kind === 'unknown'
    ? `${value.cause} ${value.span.source.path}:${value.span.start}`
    : optionsOf(value)
        .map((node) => node && keyOfValue(node))
        .join('|');
}

export function lowest(left: Verdict, right: Verdict): Verdict {
  if (left === 'no' || right === 'no') return 'no';
  return left === 'yes' ? right : 'may';
}

export function negate(verdict: Verdict): Verdict {
  return ({ yes: 'no', may: 'may', no: 'yes' } as const)[verdict];
}
