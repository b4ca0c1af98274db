/** The regex parser's state, and helpers for errors and group references. */
import { fail } from '../error.js';
import type { Flags, Pattern } from './pattern.js';

/** The pattern as code points, the current position, and the groups parsed so far. */
export interface RegexReader {
  readonly chars: readonly string[];
  index: number;
  flags: Flags;
  groups: number;
  readonly open: Set<number>;
  readonly names: Map<string, number>;
  depth: number;
  /** The groups that conditionals refer to, which may be defined later in the pattern. */
  readonly conditions: number[];
}

export function failSyntax(reader: RegexReader, message: string): never {
  return fail('value', `regular expression: ${message} at position ${reader.index}`, {
    problem: 'the regular expression is invalid',
  });
}

export function next(reader: RegexReader): string | undefined {
  return reader.chars[reader.index];
}

/** Creates a backreference to a group name or number. The group must already be closed. */
export function reference(reader: RegexReader, name: string): Pattern {
  const index = groupIndex(reader, name);
  if (reader.open.has(index)) return failSyntax(reader, 'cannot refer to an open group');
  return { type: 'reference', index, ignoreCase: reader.flags.i };
}

/** Resolves a group name or number to its index. The group must already exist. */
export function groupIndex(reader: RegexReader, name: string): number {
  const index = /^\d+$/.test(name) ? Number(name) : reader.names.get(name);
  if (index === undefined) return failSyntax(reader, `unknown group name '${name}'`);
  if (index === 0 || index > reader.groups)
    return failSyntax(reader, `invalid group reference ${index}`);
  return index;
}
