/** Helpers for suggesting corrections: matching JSON pointers and quoting a value's source text. */
import type { Node } from '../../formats/yaml/node.js';
import { textAt } from '../../base/source/source.js';

/**
 * Whether a JSON pointer matches a pattern, in which `*` is any one key or index. Component
 * patterns also match under `/services/NAME`.
 */
export function fitsPointer(pattern: string, pointer: string): boolean {
  const patternKeys = pattern.split('/').slice(1);
  const keys = pointer.split('/').slice(1);
  const isComponent = /^(?:binaries|configs|processes)$/.test(patternKeys[0] ?? '');
  const start = isComponent && keys[0] === 'services' ? 2 : 0;
  return (
    keys.length - start === patternKeys.length &&
    patternKeys.every((key, index) => key === '*' || key === keys[start + index])
  );
}

/** Returns the source text of a one-line scalar or flow collection; otherwise undefined. */
export function inlineText(node: Node | undefined): string | undefined {
  if (node === undefined) return undefined;
  const text = textAt(node);
  const isBlock = (node.kind === 'map' || node.kind === 'list') && !/^[[{]/.test(text);
  return isBlock || text === '' || /[\r\n`]/.test(text) ? undefined : text;
}
