/**
 * Help for a host pattern that was given in place of a name, as in `--tag '!maintenance'`. The most
 * similar name would be bad advice, because `maintenance` selects the opposite hosts.
 */
import { shellWord } from '../../base/text/shell-word.js';
import type { Inventory } from '../model/inventory.js';
import { serviceGroup, tagGroup } from '../model/safe-name.js';

/** Matches `!old`, `&prod`, `~web\d`, `web*`, `web:!old` and `web:&prod`, but not the address `::1`. */
const patternSyntax = /^[!&~]|\*|:[!&]/;

/** Matches each name in a pattern, such as `web-eu` and `old` in `web-eu:!old*`. */
const nameInPattern = /[^!&:*]+/g;

export function isPattern(name: string): boolean {
  return patternSyntax.test(name);
}

/**
 * Undefined unless `name` is a pattern. `given` are all names that were passed with it. `toGroup` turns
 * the name of a tag or service into that of its group, since patterns only know groups.
 */
export function helpForPattern(
  name: string,
  given: readonly string[] = [name],
  toGroup: (name: string) => string = (same) => same,
): string | undefined {
  if (!isPattern(name)) return undefined;
  const convert = (part: string): string =>
    part.startsWith('~') ? part : part.replace(nameInPattern, (word) => toGroup(word));
  const pattern = shellWord(given.map(convert).join(','));
  return `a name is expected here, not a pattern; \`hosts ${pattern}\` lists the hosts of a pattern, and Ansible takes it as \`--limit ${pattern}\``;
}

/** Returns a function that turns the name of a `host`, `tag` or `service` into its name in a pattern. */
export function groupNamer(kind: string, { ansible }: Inventory): (name: string) => string {
  if (kind === 'service') return serviceGroup;
  return (name) => (kind === 'tag' ? tagGroup(name, ansible) : name);
}
