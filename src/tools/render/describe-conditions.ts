/** The conditions of a file in words. */
import { shorten } from '../../base/text/shorten.js';

/** Empty if there are none. */
export function describeConditions(
  conditions: readonly string[],
  maxLength = 100,
): readonly string[] {
  const texts = conditions.map((text) =>
    conditions.length > 1 && text.includes(' or ') ? `(${text})` : text,
  );
  return texts.length === 0 ? [] : [`if ${shorten(texts.join(' and '), maxLength)}`];
}
