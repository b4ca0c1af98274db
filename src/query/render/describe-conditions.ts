/** The conditions of a file or task in words. */
import { shorten } from '../../base/text/shorten.js';

/** Empty if there are none. */
export function describeConditions(
  conditions: readonly string[],
  maxLength = 100,
): readonly string[] {
  return conditions.length === 0 ? [] : [`if ${shorten(joinAll(conditions), maxLength)}`];
}

/** Such as `(a or b) and c`. */
function joinAll(conditions: readonly string[]): string {
  return conditions
    .map((text) => (conditions.length > 1 && text.includes(' or ') ? `(${text})` : text))
    .join(' and ');
}

/** The conditions of a task that is reached in several ways. Those of each way must all hold, and one way is enough. */
export function joinConditions(ways: readonly (readonly string[])[]): readonly string[] {
  const common = keepShared(ways);
  const rests = ways.map((way) => way.filter((condition) => !common.includes(condition)));
  if (rests.some((rest) => rest.length === 0)) return common;
  const alternatives = rests.map((rest) => {
    const text = joinAll(rest);
    return text.includes(' and ') ? `(${text})` : text;
  });
  return [...common, [...new Set(alternatives)].join(' or ')];
}

/** The conditions that each of the ways has. */
export function keepShared(ways: readonly (readonly string[])[]): readonly string[] {
  const [first = []] = ways;
  return first.filter((condition) => ways.every((way) => way.includes(condition)));
}
