/**
 * Decides whether an installed version, such as `1.4.0`, is one that an entry of `requirements.yml` asks for, such as
 * `>=1.2,<2`. Only a collection may have such a range.
 */
import type { Requirement } from '../../analysis/playbooks/requirement-entries.js';

/** Undefined if that is not known. A role records the branch or commit that it came from, but a collection does not. */
export function fitsVersion(
  installed: string,
  { type, version }: Requirement,
): boolean | undefined {
  if (version === undefined || withoutPrefix(version) === withoutPrefix(installed)) return true;
  if (type === 'role') return false;
  const answers = new Set(version.split(',').map((bound) => fitsBound(installed, bound.trim())));
  if (answers.has(false)) return false;
  return answers.has(undefined) ? undefined : true;
}

function withoutPrefix(version: string): string {
  return version.replace(/^v(?=\d)/, '');
}

/** `bound` is such as `>=1.2.0` or `1.2.0`. */
function fitsBound(installed: string, bound: string): boolean | undefined {
  const [operator = ''] = /^(?:[<>=]=?|!=)/.exec(bound) ?? [];
  const actual = readNumbers(installed);
  const wanted = readNumbers(bound.slice(operator.length).trim());
  if (actual === undefined || wanted === undefined) return undefined;
  // Negative if the installed version is lower than the bound, positive if it is higher, and undefined if they are
  // equal.
  const order = [0, 1, 2]
    .map((index) => (actual[index] ?? 0) - (wanted[index] ?? 0))
    .find((difference) => difference !== 0);
  if (operator === '!=') return order !== undefined;
  if (order === undefined) return operator !== '<' && operator !== '>';
  return operator.startsWith(order < 0 ? '<' : '>');
}

function readNumbers(version: string): readonly number[] | undefined {
  const isRelease = /^v?\d{1,6}(?:\.\d{1,9}){0,2}$/.test(version);
  return isRelease ? withoutPrefix(version).split('.').map(Number) : undefined;
}
