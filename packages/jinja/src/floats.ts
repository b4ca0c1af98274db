/** Python's conversion of numbers to float. */
import { failWithSafeMessage } from './error.js';

/** Converts a number to a float. As in Python, an int that is too large is an error. */
export function toFloat(value: bigint | number | boolean): number {
  const float = Number(value);
  if (typeof value === 'bigint' && !Number.isFinite(float))
    failWithSafeMessage('value', 'int too large to convert to float');
  return float;
}
