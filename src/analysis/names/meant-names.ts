/**
 * Chooses the variable that was probably meant by a name which nothing sets, for a suggestion such as "did you mean
 * `max_clients`?". It chooses among all that the project sets and that Ansible provides.
 */
import { indexNames } from '../search/name-index.js';
import { listAnsibleNames } from './ansible-names.js';
import { isMistyped, openNearNames, passesOn, type NearName } from './near-names.js';
import type { NameScope } from './scope.js';
import { listSetters } from './setters.js';

/**
 * The most names with one more word that are checked. A common prefix starts many names, and each of them costs a
 * search of the project.
 */
const maxLonger = 10;

/**
 * Returns a function that finds what was meant by one of `names`. That is a set name which it mistypes, or else the
 * only set name with one more word at its end, such as `db_host_name` for `db_host`. A name of one word gets no longer
 * name, since many names start with such a word.
 */
export function openMeantNames(
  scope: NameScope,
  names: readonly string[],
): (name: string) => NearName | undefined {
  const ofAnsible = listAnsibleNames();
  const listNear = openNearNames(
    names,
    new Set([...indexNames(scope.project).listWords(), ...ofAnsible]),
  );
  return (name) => {
    const isSet = (near: NearName): boolean => {
      if (ofAnsible.has(near.name)) return true;
      const setters = listSetters(scope, near.name);
      return setters.length > 0 && !setters.some((setter) => passesOn(setter, name));
    };
    const mistyped = listNear(name).find((near) => isMistyped(name, near) && isSet(near));
    if (mistyped !== undefined || !name.includes('_')) return mistyped;
    const longer = listNear(name).filter(({ difference }) => difference === 'last word');
    const [only, second] = longer.length > maxLonger ? [] : longer.filter(isSet);
    return second === undefined ? only : undefined;
  };
}
