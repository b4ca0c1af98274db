/** Compact views of syntax trees, so that an expectation fits on one line. */
import { parseDocument } from '../../../src/formats/yaml/read/parse.js';
import type { Diagnostic, Outcome } from '../../../src/base/diagnostics/diagnostic.js';
import type { Document, Node } from '../../../src/formats/yaml/node.js';
import type { Source } from '../../../src/base/source/source.js';

/** A source with this text. */
export function sourceOf(text: string): Source {
  return { path: '/inventory.yaml', name: 'inventory.yaml', text };
}

export function parse(text: string): Outcome<Document> {
  return parseDocument(sourceOf(text));
}

/** Parses a document that must be valid, and returns its root. */
export function rootOf(text: string): Node {
  const { value, diagnostics } = parse(text);
  if (diagnostics.length > 0 || value.root === undefined)
    throw new Error(diagnostics.map(summarizeDiagnostic).join('; ') || 'no root');
  return value.root;
}

/** Returns the value of the key `a` in a document that must be valid. */
export function valueOfA(text: string): Node {
  const root = rootOf(text);
  const entry = root.kind === 'map' ? root.entries.find((entry) => entry.key === 'a') : undefined;
  if (entry === undefined) throw new Error('no key `a`');
  return entry.value;
}

/** Formats a diagnostic as `code "source text" message`. */
export function summarizeDiagnostic({ code, span, message }: Diagnostic): string {
  return `${code} ${JSON.stringify(span.source.text.slice(span.start, span.end))} ${message}`;
}

/**
 * Converts a tree to JSON that preserves node kinds: `['m', [[key, value] …]]`, `['l', items]`,
 * `['n']`, `['b', true]`, `['i', '12']`, `['f', bits in hexadecimal]`, `['s', text]`. Vault, unsafe
 * and unset values use their full names. A marker comes last.
 */
export function treeOf(node: Node): unknown[] {
  switch (node.kind) {
    case 'map': {
      const entries = node.entries.map((entry) => [entry.key, treeOf(entry.value)]);
      return node.marker === undefined ? ['m', entries] : ['m', entries, node.marker];
    }
    case 'list':
      return node.marker === undefined
        ? ['l', node.items.map(treeOf)]
        : ['l', node.items.map(treeOf), node.marker];
    case 'null':
      return ['n'];
    case 'bool':
      return ['b', node.value];
    case 'int':
      return ['i', String(node.value)];
    case 'float':
      return ['f', bitsOf(node.value)];
    case 'string':
      return ['s', node.value];
    case 'vault':
    case 'unsafe':
      return [node.kind, node.value];
    case 'unset':
    case 'unknown':
      return [node.kind];
  }
}

/** A tree with the written text of every node and key, for comparing spans. */
export function spansOf(node: Node): unknown {
  switch (node.kind) {
    case 'map':
      return {
        kind: node.kind,
        at: [node.start, node.end],
        entries: node.entries.map((entry) => [entry.start, entry.end, spansOf(entry.value)]),
      };
    case 'list':
      return { kind: node.kind, at: [node.start, node.end], items: node.items.map(spansOf) };
    case 'null':
    case 'bool':
    case 'int':
    case 'float':
    case 'string':
    case 'vault':
    case 'unsafe':
    case 'unset':
    case 'unknown':
      return { kind: node.kind, at: [node.start, node.end] };
  }
}

/** The eight bytes of a float, in hexadecimal. */
export function bitsOf(value: number): string {
  const bytes = Buffer.alloc(8);
  bytes.writeDoubleBE(value);
  return bytes.toString('hex');
}

/** The source text of a node, from its first character to its last: a scalar with its quotes, no tag, no anchor. */
export function writtenText(node: Node): string {
  return node.source.text.slice(node.start, node.end);
}
