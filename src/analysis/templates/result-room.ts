/**
 * Bounds the results that a command keeps or prints. The limits of the engine count a result that
 * many hosts share once, but it is printed for each.
 */
import type { Node } from '../../formats/yaml/node.js';

/** Deducts roughly the printed size of results. False if they do not fit, which uses up the room. */
export type TakeRoom = (results: readonly Node[]) => boolean;

/** Both sizes are in characters. Results up to the size `small` fit even after `shared` is used up. */
export function createRoom(shared: number, small: number): TakeRoom {
  let room = shared;
  return (results) => {
    let left = room + small;
    const fits = (node: Node, depth: number, key = ''): boolean => {
      const value = 'value' in node ? String(node.value) : '';
      left -= 8 + 2 * depth + key.length + value.length;
      if (left < 0) return false;
      if (node.kind === 'list') return node.items.every((item) => fits(item, depth + 1));
      return (
        node.kind !== 'map' ||
        node.entries.every((entry) => fits(entry.value, depth + 1, entry.key))
      );
    };
    const isFitting = results.every((result) => fits(result, 0));
    room = Math.max(0, Math.min(room, left));
    return isFitting;
  };
}
