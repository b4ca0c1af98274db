/** Formats results as text, like Python's `'%s' % value`. */
import { JinjaError } from './error.js';
import type { Final } from './finalize.js';
import { str } from './repr.js';
import { startRun } from './session.js';

/** Converts a result to a string. Returns undefined if it is encrypted or too large. */
export function textOfResult(value: Final): string | undefined {
  if (typeof value === 'string') return value;
  try {
    return str(startRun({ lookup: () => undefined }).run, value);
  } catch (error) {
    if (error instanceof JinjaError) return undefined;
    throw error;
  }
}
