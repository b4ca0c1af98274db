/** Compares two components and returns the paths at which they differ for Ansible. */
import { isSpecial, type Data } from '../../inventory/model/component-data.js';
import { identical } from '../../inventory/resolve/unify.js';

interface DataDifference {
  readonly keys: readonly string[];
  readonly old: Data | undefined;
  readonly new: Data | undefined;
}

/**
 * Lists all differences under `keys`. `isSameText` compares strings. Lists are compared as a whole.
 */
export function dataDifferences(
  old: Data | undefined,
  current: Data | undefined,
  keys: readonly string[],
  isSameText: (old: string, current: string) => boolean,
): DataDifference[] {
  const [before, after] = [fieldsOf(old), fieldsOf(current)];
  if (before !== undefined && after !== undefined) {
    return [...new Set([...after.keys(), ...before.keys()])].flatMap((key) =>
      dataDifferences(before.get(key), after.get(key), [...keys, key], isSameText),
    );
  }
  return isSame(old, current, isSameText) ? [] : [{ keys, old, new: current }];
}

function isSame(
  old: Data | undefined,
  current: Data | undefined,
  isSameText: (old: string, current: string) => boolean,
): boolean {
  if (old === undefined || current === undefined) return old === current;
  if (isSpecial(old) || isSpecial(current))
    return isSpecial(old) && isSpecial(current) && identical(old.special, current.special);
  if (typeof old === 'string' && typeof current === 'string')
    return old === current || isSameText(old, current);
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
