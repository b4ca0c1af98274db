/** Finds the strings in a file that contain code: expressions, templates and references. */
import {
  codeRanges,
  scanJinja,
  type JinjaForm,
  type JinjaToken,
} from '../../formats/jinja/scan-jinja.js';
import type { FileKind } from '../../inventory/schema/locate.js';
import {
  scannedInInventory,
  scannedInService,
  type Scanned,
} from '../../inventory/schema/reference-fields.js';
import type { MapNode, Node, StringNode } from '../../formats/yaml/node.js';
import { memo } from '../../base/data/memo.js';
import { wordSpan } from '../../base/source/word-span.js';
import type { Span } from '../../base/source/source.js';
import { mayHoldReferences } from '../../inventory/upstream/reference-text.js';
import { entriesOf, itemsOf, nodeAt } from '../../formats/yaml/look-up.js';

export interface JinjaText {
  readonly node: StringNode;
  readonly form: JinjaForm;
}

interface EmbeddedCode {
  readonly jinja: readonly JinjaText[];
  /** Strings that may contain references. Relevant only if the inventory has upstreams. */
  readonly references: readonly StringNode[];
}

const codeByRoot = new WeakMap<MapNode, EmbeddedCode>();

/** Finds the code in a file. A string reused through aliases is listed once. */
export function embeddedCode({
  root,
  kind,
}: {
  readonly root: MapNode;
  readonly kind: FileKind;
}): EmbeddedCode {
  return memo(codeByRoot, root, () => findCode(root, kind));
}

function findCode(root: MapNode, kind: FileKind): EmbeddedCode {
  const strings = new Set<StringNode>();
  const exported = new Set<StringNode>();
  if (/\$\{|\{[{%]/.test(root.source.text))
    for (const { key, value } of root.entries)
      collect(value, scannedAt(kind, [key]), key === 'exports' ? exported : strings);
  const keyedGroups = itemsOf(nodeAt(root, 'ansible', 'keyed_groups'));
  const expressions = [
    ...['compose', 'groups']
      .flatMap((key) => entriesOf(nodeAt(root, 'ansible', key)))
      .map(({ value }) => value),
    ...keyedGroups.map((group) => nodeAt(group, 'key')),
  ];
  const templates = [...strings, ...keyedGroups.map((group) => nodeAt(group, 'parent_group'))];
  return {
    jinja: [...jinjaTexts(expressions, 'expression'), ...jinjaTexts(templates, 'template')],
    references: [...new Set([...strings, ...exported])].filter(({ value }) =>
      mayHoldReferences(value),
    ),
  };
}

function jinjaTexts(nodes: readonly (Node | undefined)[], form: JinjaForm): JinjaText[] {
  return [...new Set(nodes)].flatMap((node) =>
    node?.kind === 'string' && codeRanges(node.value, form).length > 0 ? [{ node, form }] : [],
  );
}

function collect(node: Node, scanned: Scanned | undefined, strings: Set<StringNode>): void {
  if (scanned === undefined) return;
  if (node.kind === 'string' && node.value.includes('{')) strings.add(node);
  for (const { key, value } of entriesOf(node)) collect(value, scannedBelow(scanned, key), strings);
  if (node.kind === 'list')
    for (const item of node.items) collect(item, scannedBelow(scanned, '*'), strings);
}

/** Whether the value at a path may contain references and templates. */
export function takesCode(kind: FileKind, path: readonly (string | number)[]): boolean {
  return typeof scannedAt(kind, path) === 'string';
}

function scannedAt(kind: FileKind, path: readonly (string | number)[]): Scanned | undefined {
  return path
    .map(String)
    .reduce(scannedBelow, kind === 'service_file' ? scannedInService : scannedInInventory);
}

function scannedBelow(scanned: Scanned | undefined, key: string): Scanned | undefined {
  if (typeof scanned === 'object') return scanned.get(key) ?? scanned.get('*');
  return scanned === 'deep' ? scanned : undefined;
}

/** Returns the Jinja tokens with their spans in the file. String tokens exclude their quotes. */
export function tokensWithSpans({
  node,
  form,
}: JinjaText): readonly (JinjaToken & { readonly span: Span })[] {
  return scanJinja(node.value, form).map((token) => {
    const word =
      token.kind === 'string'
        ? { ...token, text: token.text.slice(1, -1), start: token.start + 1, end: token.end - 1 }
        : token;
    return { ...word, span: wordSpan({ value: node.value, span: node }, word) };
  });
}
