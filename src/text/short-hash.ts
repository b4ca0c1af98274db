/**
 * Computes a 32-bit FNV-1a hash over UTF-16 code units. A different `seed` gives a different hash.
 */
export function shortHash(text: string, seed = 0x811c9dc5): number {
  let hash = seed;
  for (let index = 0; index < text.length; index++)
    hash = Math.imul(hash ^ text.charCodeAt(index), 0x01000193);
  return hash >>> 0;
}
