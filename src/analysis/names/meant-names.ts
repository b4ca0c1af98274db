/**
 * Chooses the variable that was probably meant by a name which nothing sets, for a suggestion such as "did you mean
 * `max_clients`?". It chooses among the variables that the project sets and those that Ansible provides.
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
 * Returns a function that finds the variable that was meant by one of `names`. It tries two things in turn:
 * 1. a variable that differs by a typo, such as `db_host` for `db_hots`;
 * 2. the only variable with one more word at its end, such as `db_host_name` for `db_host`. This is not tried for a
 *    name of one word, since many names start with such a word.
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
    // A near name may be any word of the project, so something must set it. A definition that reads `name` itself, as
    // `email: "{{ mail }}"` does, shows that both names are meant.
    const canBeMeant = (near: NearName): boolean => {
      if (ofAnsible.has(near.name)) return true;
      const setters = listSetters(scope, near.name);
      return setters.length > 0 && !setters.some((setter) => passesOn(setter, name));
    };
    const mistyped = listNear(name).find((near) => isMistyped(name, near) && canBeMeant(near));
    if (mistyped !== undefined || !name.includes('_')) return mistyped;
    const longer = listNear(name).filter(({ difference }) => difference === 'last word');
    const [only, second] = longer.length > maxLonger ? [] : longer.filter(canBeMeant);
    return second === undefined ? only : undefined;
  };
}
