/**
 * One place in Jinja that reads a variable, as plain data. `{{ db.port | default(80) }}` is a read of the name `db`
 * with the key `port`, and both have the guard `default`. `../names/README.md` has more examples.
 */
import type { Span } from '../../base/source/source.js';

export interface NameRead {
  readonly name: string;
  /** The place of the name alone. It is the whole string if YAML has escaped the name. */
  readonly span: Span;
  /**
   * - `name`: from the variables of the task, as in `port`, `vars.port` and `lookup('vars', 'port')`.
   * - `hostvars`: from those of some host, which lack the variables of plays and roles.
   */
  readonly through: 'name' | 'hostvars';
  readonly guard: Guard;
  /** The constant keys after the name, up to the first computed one. `'web' in groups` has the key `web`. */
  readonly keys: readonly KeyRead[];
  /**
   * True if the text may be evaluated without this read, as in a branch, the body of a loop or macro, or a fallback.
   */
  readonly isInBranch: boolean;
  /** What becomes of the value, after its keys. */
  readonly purpose: Purpose;
}

/**
 * - `truth`: it is taken as true or false as it is, as in `if x`, `not x` and `when: x | default(true)`
 * - `decoded`: what it stands for is asked in another way, as in `x | bool`, `x == 'no'` and `x is defined`
 * - `value`: anything else
 */
export type Purpose = 'truth' | 'decoded' | 'value';

export interface KeyRead {
  readonly key: string;
  readonly span: Span;
  /** What happens if this key is missing. In `db.get('port')`, the key has a guard, and the name has none. */
  readonly guard: Guard;
}

/** What the author has written for the case that a name or key is not set. */
export type Guard =
  /** Nothing: Ansible fails if it evaluates the read. */
  | { readonly kind: 'none' }
  /** The read does not fail. */
  | { readonly kind: 'optional'; readonly by: OptionalBy }
  /** The read fails on purpose, so the author expects the value from whoever runs the play. */
  | { readonly kind: 'asked'; readonly by: 'mandatory' | 'assert' };

/**
 * - `default`: `x | default(1)`, `vars.get('x')`, `lookup('vars', 'x', default=1)`
 * - `test`: `x is defined`, `'x' in vars`
 * - `select`: `[x, y] | select('defined')`
 * - `condition`: an `if`, `and`, `or` or `when` around the read has tested the name
 * - `fallback`: `y | default(x)`, which needs `x` only if `y` is not set either
 */
type OptionalBy = 'default' | 'test' | 'select' | 'condition' | 'fallback';

export const unguarded: Guard = { kind: 'none' };

export function optionalBy(by: OptionalBy): Guard {
  return { kind: 'optional', by };
}

/**
 * Whether a guard shows that the author knows that the name may be unset. The `x` in `y | default(x)` does not count:
 * the author relies on it.
 */
export function expectsUnset(guard: Guard): boolean {
  return guard.kind !== 'none' && guard.by !== 'fallback';
}
