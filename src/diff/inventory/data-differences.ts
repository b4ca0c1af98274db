/** Compares the data that Ansible gets for a service or a secret source, and lists the paths at which it differs. */
import { isSpecial, type Data } from '../../inventory/model/component-data.js';
import { identical } from '../../inventory/resolve/unify.js';
import { samePath } from './same-path.js';
import { mapBoth, type Both } from '../model/both.js';
import type { Side } from '../model/model.js';
import { isOnBothSides, pairByKey } from './pair-lists.js';

type Values = Both<Data | undefined>;

interface DataDifference {
  readonly keys: readonly string[];
  readonly values: Values;
}

/** Maps are compared key by key, and lists as a whole. `keys` are the path of the values. */
export function dataDifferences(
  sides: Both<Side>,
  values: Values,
  keys: readonly string[] = [],
): DataDifference[] {
  const fields = mapBoth(values, fieldsOf);
  if (!isOnBothSides(fields)) return isSame(sides, values) ? [] : [{ keys, values }];
  return pairByKey(fields).flatMap(([key, parts]) => dataDifferences(sides, parts, [...keys, key]));
}

function isSame(sides: Both<Side>, { old, new: current }: Values): boolean {
  if (old === undefined || current === undefined) return old === current;
  // A special value is a syntax node that plain data cannot express, such as encrypted text.
  if (isSpecial(old) || isSpecial(current))
    return isSpecial(old) && isSpecial(current) && identical(old.special, current.special);
  // Any string may be a path.
  if (typeof old === 'string' && typeof current === 'string') return samePath(sides, old, current);
  return JSON.stringify(old) === JSON.stringify(current);
}

/** The fields of a map; undefined for anything else. */
export function fieldsOf(data: Data | undefined): ReadonlyMap<string, Data> | undefined {
  if (typeof data !== 'object' || Array.isArray(data) || isSpecial(data)) return undefined;
  if (data instanceof Map) return data as ReadonlyMap<string, Data>;
  return new Map(
    Object.entries(data as Readonly<Record<string, Data | undefined>>).flatMap(
      ([key, value]): [string, Data][] => (value === undefined ? [] : [[key, value]]),
    ),
  );
}
