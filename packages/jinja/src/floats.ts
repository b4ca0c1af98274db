/** Python's conversion of numbers to float. */
import { failOpenly } from './error.js';

/** Converts a number to a float. As in Python, an int that is too large is an error. */
export function toFloat(value: bigint | number | boolean): number {
  const float = Number(value);
  if (typeof value === 'bigint' && !Number.isFinite(float))
    failOpenly('value', 'int too large to convert to float');
  return float;
}
