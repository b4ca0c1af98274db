/** The `attribute` argument of Jinja2's filters: `a.b.0`, or several of them separated by commas for `sort`. */
import { getItem } from '../access.js';
import { spendVisits, visit } from '../limits.js';
import { isUndefined, list, type Value } from '../values.js';
import { requireDefined, type Run } from '../run.js';

export type Getter = (item: Value) => Value;

function parts(attribute: Value): readonly Value[] {
  if (attribute === null) return [];
  return typeof attribute === 'string'
    ? attribute.split('.').map((part) => (/^\d+$/.test(part) ? BigInt(part) : part))
    : [attribute];
}

/**
 * Creates a getter for an attribute path. If `missing` is set, it replaces undefined attributes.
 */
export function getter(run: Run, attribute: Value | undefined, missing?: Value): Getter {
  const steps = attribute === undefined ? [] : parts(requireDefined(attribute));
  return (item) => {
    spendVisits(run.budget, 1 + steps.length);
    let value = item;
    for (const step of steps) {
      value = getItem(run, value, step);
      if (isUndefined(value) && missing !== undefined && missing !== null) value = missing;
    }
    return value;
  };
}

/** Lower-cases a string, and returns any other value unchanged. */
export function foldCase(run: Run, value: Value): Value {
  visit(run.budget, value);
  return typeof value === 'string' ? value.toLowerCase() : value;
}

/** The key to compare by; ignores case unless `caseSensitive` is set. */
export function comparisonKey(
  run: Run,
  attribute: Value | undefined,
  caseSensitive: boolean,
): Getter {
  const get = getter(run, attribute);
  return (item) =>
    caseSensitive ? requireDefined(get(item)) : foldCase(run, requireDefined(get(item)));
}

/** The key of `sort`. It is a list even for a single attribute, so that equal values do not have to be ordered. */
export function sortKey(run: Run, attribute: Value | undefined, caseSensitive: boolean): Getter {
  const paths = typeof attribute === 'string' ? attribute.split(',') : [attribute];
  const keys = paths.map((path) => comparisonKey(run, path, caseSensitive));
  return (item) => list(keys.map((key) => key(item)));
}
