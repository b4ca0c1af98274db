/**
 * Finds the secret parts of inventory files. Looks only at the source text of types, so that it
 * also works for files with errors; those are the files that diagnostics quote. If in doubt, treats
 * a value as secret.
 */
import { textsIn } from '../../base/secrecy/redact-text.js';
import { findKey, type Node } from '../../formats/yaml/node.js';
import { memo } from '../../base/data/memo.js';
import { reachableFrom } from '../../base/data/reachable.js';
import { spanOf, type Span } from '../../base/source/source.js';
import type { FileDefinitions } from './inventory.js';
import { listParts } from '../../formats/yaml/walk.js';

type FileExports = Pick<FileDefinitions, 'exports' | 'types'>;

const marker = 'sensitive';

/**
 * Returns the spans of secret export values. An export counts if it is sensitive, has sensitive
 * fields, or has a field that may be a misspelt `sensitive`.
 */
export function secretSpansOf(files: readonly FileExports[]): readonly Span[] {
  const exports = files.flatMap((file) => file.exports);
  if (exports.length === 0) return [];
  const secretWords = wordsOfSecretTypes(files);
  return exports.flatMap(({ sensitive, complete, type, value, possibleValues }) => {
    const isSecret =
      sensitive || (type !== undefined && wordsIn(type).some((word) => secretWords.has(word)));
    if (isSecret) return possibleValues.flatMap(spansIn);
    return !complete && value !== undefined ? spansIn(value) : [];
  });
}

/** The word `sensitive`, and the names of all types that use it directly or indirectly. */
function wordsOfSecretTypes(files: readonly FileExports[]): ReadonlySet<string> {
  const typesByWord = new Map<string, string[]>();
  for (const { key, value } of files.flatMap((file) => file.types))
    for (const word of wordsIn(value)) memo(typesByWord, word, () => []).push(key);
  return reachableFrom([marker], (word) => typesByWord.get(word));
}

function wordsIn(type: Node): readonly string[] {
  if (findKey(type, (key) => key === marker) !== undefined) return [marker];
  return textsIn(type).flatMap((text) => text.split(/[\s<>|().]+/));
}

/** Returns a value's span, plus the spans of any nested values that come from aliases. */
function spansIn(value: Node): readonly Span[] {
  const inner = listParts(value).flatMap(spansIn);
  return [spanOf(value), ...inner.filter(({ start }) => start < value.start)];
}
