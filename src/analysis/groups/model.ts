/**
 * The type of a place that names a group, as `explain --group` lists it. It has no text of a file, since that may be
 * secret.
 */
import type { Span } from '../../base/source/source.js';

/** `docs/json.md` says what each kind is. */
export type GroupUseKind =
  | 'definition'
  | 'parent'
  | 'child'
  | 'match'
  | 'constructed'
  | 'vars_file'
  | 'play'
  | 'group_by'
  | 'add_host'
  | 'delegate_to'
  | 'loop'
  | 'condition'
  | 'template'
  | 'value'
  | 'variable';

export interface GroupUse {
  readonly kind: GroupUseKind;
  readonly span: Span;
  /**
   * - `name`: the name is written here. `wildcard`: a pattern such as `web*` fits it.
   * - `variable`: the name comes from a variable or a loop.
   * - `computed`: only a run knows the name, and it may be this one.
   */
  readonly how: 'name' | 'wildcard' | 'variable' | 'computed';
  /** The other group of a `parent`, `child` or `match`, or the name of a `variable`. */
  readonly name?: string | undefined;
}

const inventoryKinds: readonly GroupUseKind[] = [
  'definition',
  'parent',
  'child',
  'match',
  'constructed',
  'vars_file',
];

export function isOfInventory({ kind }: GroupUse): boolean {
  return inventoryKinds.includes(kind);
}
