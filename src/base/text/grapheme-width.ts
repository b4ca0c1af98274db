/**
 * The columns that a terminal gives to one grapheme, such as two for an emoji.
 * Loads late: the library takes tens of milliseconds to compile its patterns.
 */
import stringWidth from 'string-width';

export function measureGrapheme(grapheme: string): number {
  return stringWidth(grapheme);
}
