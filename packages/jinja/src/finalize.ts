/**
 * Converts the result of an expression: evaluates all templates in it, converts tuples to lists, removes `omit`, and
 * fails on undefined values.
 */
import { formatDateTime } from './datetime.js';
import { failWithSafeMessage } from './error.js';
import { spend, spendCharacters, spendText } from './limits.js';
import { deeper } from './repr.js';
import { failBlank, force, requireDefined, type Run } from './run.js';
import {
  isObject,
  isOmit,
  typeName,
  type Key,
  type Raw,
  type Scalar,
  type Value,
  type Vault,
} from './values.js';

export interface FinalList {
  readonly kind: 'list';
  readonly items: readonly Final[];
}
/** Keys stay scalars, since Ansible converts them to strings only when it writes JSON. */
export interface FinalDict {
  readonly kind: 'dict';
  readonly entries: ReadonlyMap<Key, { readonly key: Scalar; readonly value: Final }>;
}
export type Final = Scalar | FinalList | FinalDict | Vault;

export function finalize(run: Run, value: Value): Final {
  spend(run.budget);
  const resolved = requireDefined(force(run, value));
  spendText(run.budget, resolved);
  // Each level indents the value when it is printed.
  spendCharacters(run.budget, run.depth);
  if (!isObject(resolved)) return resolved;
  switch (resolved.kind) {
    case 'vault':
      return resolved;
    case 'list':
    case 'tuple':
      return deeper(run, () => ({ kind: 'list', items: finalizeItems(run, resolved.items) }));
    case 'dict':
      return deeper(run, () => {
        const entries = new Map<Key, { key: Scalar; value: Final }>();
        for (const [hash, entry] of resolved.entries) {
          const inner = requireDefined(force(run, entry.value));
          if (isOmit(inner)) continue;
          if (isObject(entry.key))
            failWithSafeMessage(
              'unsupported',
              `a dict with keys of type ${typeName(entry.key)} cannot be stored in a variable`,
            );
          spendText(run.budget, entry.key);
          entries.set(hash, { key: entry.key, value: finalize(run, inner) });
        }
        return { kind: 'dict', entries };
      });
    case 'datetime':
      return formatDateTime(resolved).replace(' ', 'T');
    case 'blank':
      return failBlank(resolved);
    case 'omit':
      return failWithSafeMessage('value', '`omit` cannot be used here');
    case 'callable':
      return failWithSafeMessage(
        'type',
        `the result is the method \`${resolved.name}\`, not a value`,
        'call it with `()`',
      );
    case 'range':
      return failWithSafeMessage('type', 'a range cannot be stored in a variable', 'add `| list`');
    case 'timedelta':
    case 'unknown':
      return failWithSafeMessage(
        'type',
        `a result of type ${typeName(resolved)} cannot be stored in a variable`,
      );
  }
}

function finalizeItems(run: Run, raws: readonly Raw[]): Final[] {
  const items: Final[] = [];
  for (const raw of raws) {
    const value = requireDefined(force(run, raw));
    if (!isOmit(value)) items.push(finalize(run, value));
  }
  return items;
}
