/**
 * The terms of a host pattern such as `web:&site_a:!old`, and how their hosts combine: first the terms without a
 * sign, then those with `&`, then those with `!`, regardless of their position. Follows Ansible's `InventoryManager`.
 */
import type { Spanned } from '../../base/source/source.js';

/** A name, a glob, or `~` with a regular expression. Its value and span leave out the sign. */
export interface Term extends Spanned<string> {
  readonly sign: '' | '&' | '!';
}

export const missingTerm = {
  message: 'expected a pattern after `&` or `!`',
  help: 'write the pattern directly after the sign, without a space',
} as const;

/** Reads one of the parts that `splitPattern` returns. */
export function readTerm({ value, span }: Spanned<string>): Term {
  const [sign] = value;
  if (sign !== '&' && sign !== '!') return { sign: '', value, span };
  return {
    sign,
    value: value.slice(1),
    span: { ...span, start: Math.min(span.start + 1, span.end) },
  };
}

/** The hosts that the terms select together. Without a term that adds hosts, `&` and `!` apply to `all`. */
export function combineTerms<Host>(
  terms: readonly Term[],
  hostsOf: (term: Term) => ReadonlySet<Host>,
  all: () => Iterable<Host>,
): ReadonlySet<Host> {
  const withSign = (sign: Term['sign']): readonly ReadonlySet<Host>[] => [
    ...new Set(terms.filter((term) => term.sign === sign).map(hostsOf)),
  ];
  const added = withSign('');
  const selected = new Set<Host>();
  for (const hosts of added.length === 0 ? [all()] : added)
    for (const host of hosts) selected.add(host);
  for (const hosts of withSign('&'))
    for (const host of selected) if (!hosts.has(host)) selected.delete(host);
  for (const hosts of withSign('!')) for (const host of hosts) selected.delete(host);
  return selected;
}

type Subscript = (hosts: readonly string[]) => readonly string[] | undefined;

/**
 * Parses `x[0]`, `x[-1]`, `x[0:2]` (both ends included) and `x[1:]`. In a regular expression,
 * brackets are never a subscript.
 */
export function splitSubscript(pattern: string): {
  readonly expression: string;
  readonly subscript: Subscript | undefined;
} {
  const match = pattern.startsWith('~')
    ? null
    : /^(.+)\[(?:(-?[0-9]+)|([0-9]+)[:-]([0-9]*))\]$/su.exec(pattern);
  if (match === null) return { expression: pattern, subscript: undefined };
  const [, expression = '', single, from = '0', to = ''] = match;
  const hostAt =
    (index: number): Subscript =>
    (hosts) => {
      const host = hosts.at(index);
      return host === undefined ? undefined : [host];
    };
  if (single !== undefined) return { expression, subscript: hostAt(Number(single)) };
  const start = Number(from);
  // Ansible treats an end of 0 as missing.
  return {
    expression,
    subscript:
      to !== '' && Number(to) === 0
        ? hostAt(start)
        : (hosts) => hosts.slice(start, to === '' ? undefined : Number(to) + 1),
  };
}
