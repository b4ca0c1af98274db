/**
 * Limits the total size of the results that a command keeps or prints. The limits of the Jinja engine are not enough
 * for that: they count a result that many hosts share once, but it is printed for each host.
 */
import type { Node } from '../../formats/yaml/node.js';

/**
 * Subtracts roughly the printed size of the results from the room that is left. Returns false if they do not fit, and
 * then no room is left.
 */
export type TakeRoom = (results: readonly Node[]) => boolean;

/**
 * `shared` is the room for all calls together. The results of one call may exceed what is left by `small`, so small
 * ones always fit. Both are in characters.
 */
export function createRoom(shared: number, small: number): TakeRoom {
  let room = shared;
  return (results) => {
    let left = room + small;
    const fits = (node: Node, depth: number, key = ''): boolean => {
      const value = 'value' in node ? String(node.value) : '';
      // A value takes about one line: some punctuation, two spaces for each level, its key and its text.
      left -= 8 + 2 * depth + key.length + value.length;
      if (left < 0) return false;
      if (node.kind === 'list') return node.items.every((item) => fits(item, depth + 1));
      return (
        node.kind !== 'map' ||
        node.entries.every((entry) => fits(entry.value, depth + 1, entry.key))
      );
    };
    const isFitting = results.every((result) => fits(result, 0));
    // The allowance `small` is used first, and what remains of it is not carried over.
    room = Math.max(0, Math.min(room, left));
    return isFitting;
  };
}
