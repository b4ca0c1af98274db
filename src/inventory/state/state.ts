/** The applied values of an inventory, and the possible results of reading them. */
import type { Result } from '../../base/data/result.js';
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Node } from '../../formats/yaml/node.js';
import { startOf, type Source, type Span } from '../../base/source/source.js';
import { builtIn, plainType, type Type } from '../types/type.js';
import type { StateDeclaration } from './declaration.js';

/** An applied export. The span is that of its name in the state. */
export interface AppliedExport extends Span {
  readonly name: string;
  /** The exact value, with positions in the state. */
  readonly value: Node;
  readonly type: Type;
  readonly sensitive: boolean;
  /** Whether the inventory declared the value, or it was set from outside (`apply --set`, Terraform). */
  readonly origin: 'declared' | 'given';
}

export interface State {
  /** The text of the state. */
  readonly source: Source;
  /** An ID that is created with the first version. Two states of the same lineage have a common origin. */
  readonly lineage: string;
  /** Increases by one with every change. */
  readonly serial: number;
  /** When it was written: RFC 3339, in UTC; undefined if unknown. */
  readonly time: string | undefined;
  /** Who applied it, as `user@host`; undefined if unknown. */
  readonly user: string | undefined;
  /** The program that wrote it, with its version. */
  readonly tool: string;
  /** Digest of the declarations that it was created from; undefined if unknown. */
  readonly sourceDigest: string | undefined;
  /** True if a value that is null is not stored, as in the states of Terraform. */
  readonly omitsNull?: boolean;
  /** By name, in code point order. */
  readonly exports: ReadonlyMap<string, AppliedExport>;
}

/**
 * The result of reading a state. `absent` means that nothing has been applied yet. `broken` means
 * that the state is unreadable or invalid; never treat this as absent. `location` names the state
 * in messages.
 */
export type StateRead = {
  /** Set for a state in S3. */
  readonly remote?: StateDeclaration;
} & (
  | { readonly kind: 'absent'; readonly location: string }
  | { readonly kind: 'present'; readonly location: string; readonly state: State }
  | { readonly kind: 'broken'; readonly location: string; readonly diagnostic: Diagnostic }
);

/**
 * Returns the values in a state, or undefined if it could not be read. Any of them may be secret.
 */
export function valuesOf(read: Result<State, Diagnostic>): readonly Node[] | undefined {
  return read.ok ? [...read.value.exports.values()].map(({ value }) => value) : undefined;
}

/** The applied value of an export that the inventory declares without one. */
export function findApplied(
  state: State,
  { name, type }: { readonly name: string; readonly type: Type },
): AppliedExport | undefined {
  const applied = state.exports.get(name);
  if (applied !== undefined || state.omitsNull !== true || !namesNull(type)) return applied;
  const span = startOf(state.source);
  return {
    name,
    value: { kind: 'null', ...span },
    type: builtIn('null'),
    sensitive: false,
    origin: 'given',
    ...span,
  };
}

/** Whether a type allows null explicitly, which `any` does not. */
export function namesNull(type: Type): boolean {
  const plain = plainType(type);
  if (plain.kind === 'union') return plain.members.some(namesNull);
  if (plain.kind === 'enum') return plain.values.some(({ kind }) => kind === 'null');
  return plain.kind === 'built-in' && plain.name === 'null';
}
