/**
 * Finds where a file sets, declares and reads keys. These include variables, their nested keys, and
 * the fields of exports and types. There are too many mentions to cache, so each search walks the
 * tree with a filter.
 */
import type { ValueKeys } from '../../formats/jinja/scan-jinja.js';
import { combineTags } from '../../inventory/model/combine-definitions.js';
import { boolOf } from '../../inventory/model/read.js';
import { variableName } from '../../inventory/model/safe-name.js';
import { sshVariables } from '../../inventory/model/transport-names.js';
import type { Entry, Node, StringNode } from '../../formats/yaml/node.js';
import { oncePerObject } from '../../base/data/memo.js';
import { parsePath } from '../../base/text/path-text.js';
import { wordSpan } from '../../base/source/word-span.js';
import type { Span } from '../../base/source/source.js';
import { isRefinement } from '../../inventory/types/parse.js';
import { isBuiltIn } from '../../inventory/types/type.js';
import { parseReferences, type Reference } from '../../inventory/upstream/reference-text.js';
import type { Draft, InventoryIndex } from '../session/analysis.js';
import { embeddedCode, tokensWithSpans } from '../language/embedded-code.js';
import { scopeOfUpstream, type KeyMention, type KeyPath } from './mentions.js';
import { entriesOf, itemsOf, nodeAt } from '../../formats/yaml/look-up.js';

interface KeySearch {
  /** Whether a key or string could contain a match. */
  readonly mayContain: (text: string, span: Span) => boolean;
  readonly onMention: (mention: KeyMention) => void;
  /**
   * Called for two paths that share their nested keys, because one takes its value or type from the
   * other.
   */
  readonly onLink?: (left: KeyPath, right: KeyPath) => void;
}

interface KeyWalk extends KeySearch {
  readonly names: InventoryIndex;
}

/** Precedence of the layers. A tag uses its order, which falls between the inventory and a host. */
const strengths = {
  defaults: -Number.MAX_VALUE,
  inventory: Number.MIN_SAFE_INTEGER,
  host: Number.MAX_SAFE_INTEGER,
  compose: Number.MAX_VALUE,
};

/** Reports all mentions in the keys and strings that pass the search's filter. */
export function searchKeys(names: InventoryIndex, draft: Draft, search: KeySearch): void {
  const walk: KeyWalk = { ...search, names };
  if (draft.kind !== 'service_file') {
    searchLayers(walk, draft);
    searchDeclarations(walk, draft);
  }
  const { jinja, references } = embeddedCode(draft);
  for (const text of jinja.filter(({ node }) => search.mayContain(node.value, node)))
    for (const { kind, text: name, keys, span } of tokensWithSpans(text))
      if (kind !== 'local' && keys?.at(-1) === name && keys[0] !== null)
        report(walk, pathIn(walk, 'variable', keys), { name, span, role: 'read' });
  if (names.upstreams.size === 0) return;
  for (const node of references)
    if (search.mayContain(node.value, node)) searchReferences(walk, node);
}

/** An amendment lies between its tag and the next order. */
function strengthOfTag({ key, value }: Entry, names: InventoryIndex): number {
  if (boolOf(nodeAt(value, 'amends')) === true) return (tagsOf(names).get(key)?.order ?? 0) + 0.5;
  const order = nodeAt(value, 'order');
  return order?.kind === 'int' ? Number(order.value) : 0;
}

const tagsOf = oncePerObject(({ definitions }: InventoryIndex) => combineTags(definitions));

function searchLayers(walk: KeyWalk, { root }: Draft): void {
  const variables = pathIn(walk, 'variable', []);
  searchValue(walk, nodeAt(root, 'vars'), variables, strengths.inventory);
  for (const tag of entriesOf(nodeAt(root, 'tags')))
    searchValue(walk, nodeAt(tag.value, 'vars'), variables, strengthOfTag(tag, walk.names));
  const hosts = itemsOf(nodeAt(root, 'hosts'));
  for (const host of hosts) searchValue(walk, nodeAt(host, 'vars'), variables, strengths.host);
  const tags = entriesOf(nodeAt(root, 'tags')).map(({ value }) => value);
  for (const owner of [root, ...tags])
    searchValue(walk, nodeAt(owner, 'defaults'), variables, strengths.defaults);
  for (const owner of [...hosts, ...tags, nodeAt(root, 'host_defaults')]) {
    for (const field of entriesOf(nodeAt(owner, 'transport'))) {
      if (field.key === 'options') searchValue(walk, field.value, variables, strengths.host);
      const name = sshVariables.get(field.key);
      if (name !== undefined && walk.mayContain(name, field))
        report(walk, childPath(walk, variables, name), {
          name,
          span: field,
          role: 'transport',
          strength: strengths.host,
        });
    }
  }
  searchValue(walk, nodeAt(root, 'ansible', 'compose'), variables, strengths.compose);
}

function searchValue(walk: KeyWalk, node: Node | undefined, path: KeyPath, strength: number): void {
  if (node?.kind === 'string') linkValue(walk, node, path);
  if (node?.kind === 'list')
    for (const item of node.items) searchValue(walk, item, childPath(walk, path, null), strength);
  for (const entry of entriesOf(node)) {
    const { key: name, value } = entry;
    const mayMatch = walk.mayContain(name, entry);
    if (!mayMatch && !mayHaveKeys(value)) continue;
    const entryPath = childPath(walk, path, name);
    if (mayMatch)
      report(walk, entryPath, { name, span: spanInKey(entry, name), role: 'set', strength });
    searchValue(walk, value, entryPath, strength);
  }
}

/** A string can evaluate to a map if it is a reference or a template. */
function mayHaveKeys(node: Node): boolean {
  return node.kind === 'string'
    ? node.value.endsWith('}')
    : node.kind === 'map' || node.kind === 'list';
}

/** Links a value to its origin if it is a single reference or a template such as `{{ a.b }}`. */
function linkValue(walk: KeyWalk, { value }: StringNode, path: KeyPath): void {
  if (walk.onLink === undefined || !value.endsWith('}')) return;
  const [piece, second] = parseReferences(value).pieces;
  if (piece?.kind === 'reference' && second === undefined)
    walk.onLink(path, pathOfReference(walk, piece));
  const keys = /^\{\{\s*([\w.]+)\s*\}\}$/.exec(value)?.[1]?.split('.');
  if (keys !== undefined && path.owner === 'variable')
    walk.onLink(path, pathIn(walk, 'variable', keys));
}

function searchDeclarations(walk: KeyWalk, { root }: Draft): void {
  for (const entry of entriesOf(nodeAt(root, 'variables'))) {
    const keys = parsePath(entry.key);
    if (keys === undefined || entry.key === '*') continue;
    let path = pathIn(walk, 'variable', []);
    let offset = 0;
    for (const name of keys) {
      path = childPath(walk, path, name);
      offset = entry.key.indexOf(name, offset);
      if (walk.mayContain(entry.key, entry))
        report(walk, path, { name, span: spanInKey(entry, name, offset), role: 'declare' });
      offset += name.length;
    }
    const isTypeless = entriesOf(entry.value).some(
      ({ key }) => key === 'required' || key === 'description',
    );
    searchType(walk, isTypeless ? nodeAt(entry.value, 'type') : entry.value, path);
  }
  for (const { key, value } of entriesOf(nodeAt(root, 'types')))
    searchType(walk, value, pathIn(walk, 'type', [key]));
  for (const { key, value } of entriesOf(nodeAt(root, 'exports'))) {
    const path = pathIn(walk, 'export', [key]);
    searchType(walk, nodeAt(value, 'type'), path);
    searchValue(walk, nodeAt(value, 'value'), path, strengths.inventory);
  }
}

function searchType(walk: KeyWalk, node: Node | undefined, path: KeyPath): void {
  if (node?.kind === 'string') linkTypes(walk, node.value, path);
  if (node?.kind !== 'map') return;
  if (isRefinement(node)) {
    searchType(walk, nodeAt(node, 'type'), path);
    return;
  }
  const fields = node.entries.length === 1 ? nodeAt(node, 'fields') : undefined;
  for (const entry of entriesOf(fields?.kind === 'map' ? fields : node)) {
    const name = entry.key.replace(/\?$/, '');
    const fieldPath = childPath(walk, path, name);
    if (walk.mayContain(name, entry))
      report(walk, fieldPath, { name, span: spanInKey(entry, name), role: 'declare' });
    searchType(walk, entry.value, fieldPath);
  }
}

const maxTypeDepth = 32;

/** Links the named types in an expression such as `list<User> | network.Db`. */
function linkTypes(walk: KeyWalk, text: string, path: KeyPath): void {
  const keys = [...path.keys];
  for (const [token] of text.matchAll(/(?:list|map) *<|>|[\w.-]+/g)) {
    if (token === '>') keys.pop();
    else if (token.endsWith('<')) keys.push(null);
    else if (!isBuiltIn(token) && keys.length <= maxTypeDepth) {
      const [first = '', second] = token.split('.');
      const scope = second === undefined ? walk.names.path : scopeOfUpstream(walk.names, first);
      walk.onLink?.(
        { ...path, keys: [...keys] },
        { scope, owner: 'type', keys: [second ?? first] },
      );
    }
  }
}

function searchReferences(walk: KeyWalk, node: StringNode): void {
  for (const piece of parseReferences(node.value).pieces) {
    if (piece.kind !== 'reference') continue;
    const path = pathOfReference(walk, piece);
    for (const [index, step] of piece.steps.entries()) {
      if (step.kind === 'index') continue;
      const span = spanInString(node, step.name, node.value.indexOf(step.name, step.start));
      report(
        walk,
        { ...path, keys: path.keys.slice(0, index + 2) },
        { name: step.name, span, role: 'read' },
      );
    }
  }
}

function pathOfReference({ names }: KeyWalk, reference: Reference): KeyPath {
  return {
    scope: scopeOfUpstream(names, reference.upstream.name),
    owner: 'export',
    keys: [
      reference.export.name,
      ...reference.steps.map((step) => (step.kind === 'index' ? null : step.name)),
    ],
  };
}

function pathIn({ names }: KeyWalk, owner: KeyPath['owner'], keys: ValueKeys): KeyPath {
  return { scope: names.path, owner, keys };
}

function childPath(
  { names }: KeyWalk,
  { scope, owner, keys }: KeyPath,
  key: string | null,
): KeyPath {
  const ansible = names.definitions[0]?.ansible;
  const isVariable = keys.length === 0 && key !== null && ansible !== undefined;
  return { scope, owner, keys: [...keys, isVariable ? variableName(key, ansible) : key] };
}

function spanInKey(entry: Entry, name: string, start = 0): Span {
  return wordSpan({ value: entry.key, span: entry }, { start, end: start + name.length });
}

function spanInString(node: StringNode, name: string, start: number): Span {
  return wordSpan({ value: node.value, span: node }, { start, end: start + name.length });
}

function report(
  walk: KeyWalk,
  path: KeyPath,
  { name, span, role, strength }: Pick<KeyMention, 'name' | 'span' | 'role' | 'strength'>,
): void {
  const kind = path.owner === 'variable' ? 'variable' : 'field';
  walk.onMention({
    name,
    span,
    role,
    strength,
    kind,
    path,
    scope: path.scope,
    isDefinition: role === 'declare',
    value: undefined,
  });
}
