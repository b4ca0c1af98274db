/** Builds a document's tree from parser events, and checks that there is exactly one non-empty document. */
import type { Source } from '../../../base/source/source.js';
import { startOf } from '../../../base/source/source.js';
import { diagnostic, type Diagnostic, type Outcome } from '../../../base/diagnostics/diagnostic.js';
import { newBuilder, report, skipBlanks, type Builder, type BuildOptions } from './builder.js';
import { buildNode } from './collection-nodes.js';
import { EVENT_ID, type DocumentEvent, type Event } from './events.js';
import { failedDocument, type Document, type Node } from '../node.js';
import { findOldLineBreak } from './quoted-text.js';
import { tagHandles } from './tags.js';

/** Builds the tree from the events of `text`, whose offsets match `source`. It uses the events up. */
export function buildDocument(
  source: Source,
  text: string,
  events: Event[],
  options: BuildOptions = {},
): Outcome<Document> {
  const first = events[0];
  if (first?.type !== EVENT_ID.DOCUMENT) return failedDocument(source, [emptyFile(source)]);
  const builder = newBuilder(source, text, events, options);
  const oldLineBreak = builder.oldLineBreaks ? findOldLineBreak(builder) : undefined;
  if (oldLineBreak !== undefined) return failedDocument(source, [oldLineBreak]);
  const root = buildRoot(builder, first);
  const hasMoreDocuments = events.length > builder.eventIndex;
  if (hasMoreDocuments) reportSecondDocument(builder);
  else if (isAbsent(root, events))
    return failedDocument(source, [...builder.diagnostics, emptyFile(source)]);
  const usable = !hasMoreDocuments && !builder.overBudget;
  return {
    value: {
      source,
      root: usable ? root : undefined,
      usesMarkers: builder.usesMarkers,
      merges: builder.merges,
    },
    diagnostics: builder.diagnostics,
  };
}

function buildRoot(builder: Builder, document: DocumentEvent): Node {
  builder.handles = tagHandles(document);
  builder.eventIndex = 1;
  const root = buildNode(builder);
  builder.eventIndex++;
  return root;
}

function isAbsent(root: Node, events: readonly Event[]): boolean {
  const first = events[1];
  return (
    root.kind === 'null' &&
    first?.type === EVENT_ID.SCALAR &&
    first.valueStart < 0 &&
    first.tagStart < 0
  );
}

function emptyFile(source: Source): Diagnostic {
  return diagnostic('syntax/empty', startOf(source), 'the file does not contain a YAML document', {
    help: 'write at least `hosts: []`',
  });
}

/** Points at the `---` of the second document, or at its first line if it has none. */
function reportSecondDocument(builder: Builder): void {
  const { text } = builder;
  const marker = /^(?:---|\.\.\.)(?=\s|$)/gm;
  marker.lastIndex = builder.end;
  let match = marker.exec(text);
  let start = match?.index ?? builder.end;
  while (match?.[0] === '...') {
    start = skipBlanks(text, match.index + 3);
    match = text.startsWith('---', start) ? null : marker.exec(text);
    if (match !== null && match.index !== start) match = null;
  }
  report(
    builder,
    'syntax/multiple-documents',
    { start, end: Math.min(start + 3, text.length) },
    {
      message: 'a second YAML document starts here, but a file can have only one',
      help: 'put each document into a file of its own',
    },
  );
}
