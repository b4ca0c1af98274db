/**
 * Parses YAML into a syntax tree (`node.ts`) and diagnostics. The quick reader (`quick-read.ts`)
 * handles the common syntax; the full parser (`full-parse.ts`) handles the rest and reports errors.
 * Never throws. Not specific to inventories, so the root may be any value.
 */
import type { Outcome } from '../../../base/diagnostics/diagnostic.js';
import type { Source } from '../../../base/source/source.js';
import { runSteps, type Steps } from '../../../base/data/steps.js';
import { readText } from './full-parse.js';
import { failedDocument, type Document, type MapNode } from '../node.js';
import { parseParts } from './parse-parts.js';
import { blankComment, readBraces, readSections, type ParsedSection } from './quick-read.js';
import {
  findControlCharacters,
  findWholeFileVault,
  withoutControlCharacters,
} from './text-checks.js';

/** A function that parses a source. */
export type ParseText = (source: Source) => Outcome<Document>;

/** Longer files are parsed in parts. */
const maxUndividedLength = 32 * 1024;

/** Parses a source. If that fails, the root is undefined and a diagnostic explains why. */
export function parseDocument(source: Source): Outcome<Document> {
  return (
    refuseCharacters(source) ??
    readQuickly(source) ??
    (isLarge(source) ? runSteps(parseParts(source)) : undefined) ??
    readText(source, source.text)
  );
}

/** Like `parseDocument`, but in short steps if the source can be split. */
export function* parseSteps(source: Source): Steps<Outcome<Document>> {
  if (!isLarge(source)) return parseDocument(source);
  return (
    refuseCharacters(source) ??
    (yield* parseParts(source)) ??
    readQuickly(source) ??
    readText(source, source.text)
  );
}

function isLarge({ text }: Source): boolean {
  return text.length > maxUndividedLength;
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

/**
 * Parses as many sections as possible with the quick reader, and passes the rest to the full
 * parser. Sections that were already read are blanked out to preserve offsets. Returns undefined if
 * this would save little or there is an error; the caller then runs the full parser on the whole
 * source.
 */
function readQuickly(source: Source): Outcome<Document> | undefined {
  const map = readBraces(source);
  if (map !== undefined)
    return { value: { source, root: map, usesMarkers: false }, diagnostics: [] };
  const sections = readSections(source);
  if (sections === undefined) return undefined;
  const read = sections.flatMap((section) => section.entry ?? []);
  const rest = read.length === sections.length ? undefined : readRest(source, sections);
  if (rest === undefined && read.length < sections.length) return undefined;
  const slow = rest?.root?.kind === 'map' ? rest.root.entries : [];
  const entries = [...read, ...slow].sort((a, b) => a.start - b.start);
  const [start, end] = [entries[0]?.start ?? 0, entries.at(-1)?.value.end ?? 0];
  const root: MapNode = { source, start, end, kind: 'map', entries, marker: undefined };
  const { usesMarkers = false, merges } = rest ?? {};
  return { value: { source, root, usesMarkers, merges }, diagnostics: [] };
}

function readRest(source: Source, sections: readonly ParsedSection[]): Document | undefined {
  const unread = sections.filter((section) => section.entry === undefined);
  const length = unread.reduce((sum, section) => sum + section.end - section.start, 0);
  if (length > source.text.length / 2) return undefined;
  const text = sections.map((section) =>
    section.entry === undefined
      ? source.text.slice(section.start, section.end)
      : blankComment(section.end - section.start),
  );
  const { value, diagnostics } = readText(
    source,
    blankComment(sections[0]?.start ?? 0) + text.join(''),
  );
  const isWhole = value.root?.kind === 'map' && value.root.entries.length === unread.length;
  return isWhole && diagnostics.length === 0 ? value : undefined;
}
