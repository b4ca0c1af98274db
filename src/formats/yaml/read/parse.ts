/**
 * Parses YAML into a syntax tree (`node.ts`) and diagnostics. Never throws. Not specific to
 * inventories, so the root may be any value.
 */
import type { Outcome } from '../../../base/diagnostics/diagnostic.js';
import type { Source } from '../../../base/source/source.js';
import { readText } from './read-text.js';
import { failedDocument, type Document } from '../node.js';
import {
  findControlCharacters,
  findWholeFileVault,
  withoutControlCharacters,
} from './text-checks.js';

/** A function that parses a source. */
export type ParseText = (source: Source) => Outcome<Document>;

/** Parses a source. If that fails, the root is undefined and a diagnostic explains why. */
export function parseDocument(source: Source): Outcome<Document> {
  return refuseCharacters(source) ?? readText(source, source.text);
}

/** Rejects a source that is encrypted or contains control characters. */
function refuseCharacters(source: Source): Outcome<Document> | undefined {
  const vault = findWholeFileVault(source);
  if (vault !== undefined) return failedDocument(source, [vault]);
  const control = findControlCharacters(source);
  if (control === undefined) return undefined;
  const { diagnostics } = readText(source, withoutControlCharacters(source.text));
  return failedDocument(source, [
    control,
    ...diagnostics.filter((diagnostic) => diagnostic.code !== 'syntax/invalid'),
  ]);
}
