/** Helpers for inspecting the diagrams that `graph` prints. */
import type { ArrowKind, PictureKind } from '../../../src/query/graph/picture.js';

/** Returns the node titles in a Mermaid diagram. */
export function titlesIn(mermaid: string): readonly string[] {
  return [...mermaid.matchAll(/^ {4}n\d+\W+<b>(.*?)<\/b>/gm)].map((match) =>
    decoded(match[1] ?? ''),
  );
}

function decoded(text: string): string {
  return text.replace(/#(\d+);/g, (_, code: string) => String.fromCharCode(Number(code)));
}

export const kinds: readonly PictureKind[] = [
  'hosts',
  'group',
  'tag',
  'service',
  'upstream',
  'inventory',
];

export const arrowKinds: readonly ArrowKind[] = ['has', 'includes', 'gives', 'removes', 'uses'];
