/**
 * Finds definitions of and references to names in the tree of one file. Every name belongs to a scope: the inventory, the
 * service, or the upstream.
 */
import { comparedNames } from '../expr/compared-names.js';
import type { ValueKeys } from '../expr/scan-jinja.js';
import type { FileKind } from '../schema/locate.js';
import { findEntry, type Entry, type MapNode, type Node, type StringNode } from '../syntax/node.js';
import { placeWithin } from '../text/place-within.js';
import { spanOf, type Source, type Span } from '../text/source.js';
import { isRefinement } from '../types/parse.js';
import { isBuiltIn } from '../types/type.js';
import { placeInScalar } from '../upstream/place-in-scalar.js';
import { parseReferences } from '../upstream/reference-text.js';
import { embeddedCode, type JinjaText } from './embedded-code.js';
import { entriesOf, itemsOf, nodeAt } from './tree.js';

export type NameKind =
  | 'tag'
  | 'service'
  | 'binary'
  | 'config'
  | 'process'
  | 'upstream'
  | 'export'
  | 'type'
  | 'secret source'
  | 'host'
  | 'variable'
  | 'field';

/** An occurrence of a name. */
export interface Mention {
  readonly kind: NameKind;
  readonly name: string;
  /**
   * Equal names of the same kind and scope mean the same thing. The scope is the path of an inventory or the location of a
   * service.
   */
  readonly scope: string;
  /** The name without quotes and without a prefix such as `binary.`. */
  readonly span: Span;
  readonly isDefinition: boolean;
  /** The value of the definition; undefined for a reference. */
  readonly value: Node | undefined;
  /** The whole text with its prefix (`binary.`), if it is longer than the span. */
  readonly fullSpan?: Span;
  /**
   * For a string compared in an expression: whether it is the name itself or a tag's group name.
   */
  readonly compared?: 'name' | 'group' | undefined;
}

/** The path to a key, rooted at an inventory's variables, exports or types. */
export interface KeyPath {
  readonly scope: string;
  readonly owner: 'variable' | 'export' | 'type';
  /** The first key is the export or type name, or the variable name as Ansible receives it. */
  readonly keys: ValueKeys;
}

/** An occurrence of a variable, of a part of one, or of a field (`key-mentions.ts`). Only a declaration is a definition. */
export interface KeyMention extends Mention {
  readonly path: KeyPath;
  /** `transport` marks a transport field that sets a variable with a different name. */
  readonly role: 'set' | 'transport' | 'declare' | 'read';
  /** If two mentions set the same variable, the stronger one wins. */
  readonly strength?: number | undefined;
}

export function isKeyMention(mention: Mention): mention is KeyMention {
  return 'path' in mention;
}

/** Returns a key for a span that is the same in every inventory that includes its file. */
export function placeKey({ source, start, end }: Span): string {
  return `${start} ${end} ${source.path}`;
}

/** The inventory that the file belongs to. */
export interface MentionContext {
  readonly kind: FileKind;
  /** The entry file of its inventory. */
  readonly inventory: string;
  /** The entry file of each upstream, by name. */
  readonly upstreams: ReadonlyMap<string, string>;
  readonly hasUpstreams: boolean;
}

interface Collecting extends MentionContext {
  readonly mentions: Mention[];
}

/** Every mention in a file except those of keys, in order. */
export function mentionsIn(root: MapNode, context: MentionContext): readonly Mention[] {
  const collecting: Collecting = { ...context, mentions: [] };
  if (context.kind === 'service_file') visitComponents(collecting, root, root.source.path);
  else visitInventory(collecting, root);
  const code = embeddedCode({ root, kind: context.kind });
  for (const text of code.jinja) visitComparisons(collecting, text);
  if (context.hasUpstreams) for (const node of code.references) visitReferences(collecting, node);
  return collecting.mentions.sort((a, b) => a.span.start - b.span.start);
}

function visitInventory(to: Collecting, root: MapNode): void {
  for (const { key, value } of root.entries) {
    if (key === 'hosts') for (const item of itemsOf(value)) visitHost(to, item);
    if (key === 'host_defaults') visitHostReferences(to, value);
    if (key === 'ansible') visitParentGroups(to, value);
    const read = readers[key];
    if (read !== undefined) for (const entry of entriesOf(value)) read(to, entry);
  }
}

function visitParentGroups(to: Collecting, ansible: Node): void {
  for (const group of itemsOf(nodeAt(ansible, 'keyed_groups'))) {
    const parent = nodeAt(group, 'parent_group');
    if (parent?.kind === 'string')
      addMention(
        to,
        { kind: 'tag', name: parent.value, scope: to.inventory, compared: 'group' },
        parent,
      );
  }
}

function visitComparisons(to: Collecting, { node, form }: JinjaText): void {
  if (!/inventory_|group|hostvars/.test(node.value) || !/["']/.test(node.value)) return;
  const scope = to.inventory;
  for (const { kind, name, span } of comparedNames({ value: node.value, span: node }, form)) {
    if (kind === 'group') addMention(to, { kind: 'tag', name, scope, compared: 'group' }, span);
    else if (kind !== 'value') addMention(to, { kind, name, scope, compared: 'name' }, span);
  }
}

/** For each section, the function that collects the definitions and references in one entry. */
const readers: Readonly<Record<string, (to: Collecting, entry: Entry) => void>> = {
  tags: visitTag,
  services(to, entry) {
    define(to, 'service', entry);
    if (entry.value.kind === 'map')
      visitComponents(to, entry.value, serviceScope(entry.source, entry.key));
  },
  secret_sources(to, entry) {
    define(to, 'secret source', entry);
  },
  upstreams(to, entry) {
    define(to, 'upstream', entry);
  },
  exports(to, entry) {
    define(to, 'export', entry);
    for (const field of entriesOf(entry.value))
      if (field.key === 'type') visitType(to, field.value);
  },
  types(to, entry) {
    define(to, 'type', entry);
    visitType(to, entry.value);
  },
  variables(to, entry) {
    if (entry.key !== '*') visitType(to, entry.value);
  },
};

/** The scope of components that a service declares inline. */
export function serviceScope({ path }: Pick<Source, 'path'>, service: string): string {
  return `${path}#${service}`;
}

function visitTag(to: Collecting, entry: Entry): void {
  define(to, 'tag', entry);
  for (const { key, value } of entriesOf(entry.value)) {
    if (key === 'includes') for (const item of itemsOf(value)) refer(to, 'tag', item);
    else if (key === 'services')
      for (const serviceEntry of entriesOf(value))
        addMention(
          to,
          { kind: 'service', name: serviceEntry.key, scope: to.inventory },
          serviceEntry,
        );
  }
}

function visitHost(to: Collecting, item: Node): void {
  for (const { key, value } of entriesOf(item)) {
    if (key === 'name' && value.kind === 'string')
      to.mentions.push({
        kind: 'host',
        name: value.value,
        scope: to.inventory,
        span: unquotedSpan(value, value.value),
        isDefinition: true,
        value: item,
      });
  }
  visitHostReferences(to, item);
}

/** Collects the tags and the jump host that a host or `host_defaults` refers to. */
function visitHostReferences(to: Collecting, owner: Node): void {
  for (const item of itemsOf(nodeAt(owner, 'tags'))) refer(to, 'tag', item);
  const jump = nodeAt(owner, 'transport', 'proxy_jump');
  refer(to, 'host', nodeAt(jump, 'host'));
  if (jump?.kind !== 'string' || jump.value.includes('{')) return;
  // ssh's syntax: a comma-separated list of `user@host:port`.
  for (const { 0: name, index } of jump.value.matchAll(
    /(?<=^|[,@])[^\s,@:[]+(?=(?::\d+)?(?:,|$))/g,
  )) {
    const span = placeWithin(
      { value: jump.value, span: jump },
      { start: index, end: index + name.length },
    );
    addMention(to, { kind: 'host', name, scope: to.inventory }, span);
  }
}

const kinds = { binaries: 'binary', configs: 'config', processes: 'process' } as const;

function visitComponents(to: Collecting, service: MapNode, scope: string): void {
  for (const { key, value } of service.entries) {
    if (key !== 'binaries' && key !== 'configs' && key !== 'processes') continue;
    for (const entry of entriesOf(value)) {
      to.mentions.push({
        kind: kinds[key],
        name: entry.key,
        scope,
        span: unquotedSpan(entry, entry.key),
        isDefinition: true,
        value: entry.value,
      });
      if (key === 'processes')
        for (const field of entriesOf(entry.value)) visitProcessField(to, field, scope);
    }
  }
}

function visitProcessField(to: Collecting, { key, value }: Entry, scope: string): void {
  if (key === 'after')
    for (const item of itemsOf(value))
      if (item.kind === 'string')
        addMention(to, { kind: 'process', name: item.value, scope }, item);
  if (key !== 'restart_on' && key !== 'reload_on') return;
  for (const item of itemsOf(value)) {
    if (item.kind !== 'string') continue;
    const [, kind, name] = /^(binary|config)\.(.*)$/.exec(item.value) ?? [];
    if (name === undefined || (kind !== 'binary' && kind !== 'config')) continue;
    const span = placeWithin(
      { value: item.value, span: item },
      { start: kind.length + 1, end: item.value.length },
    );
    to.mentions.push({
      kind,
      name,
      scope,
      span,
      isDefinition: false,
      value: undefined,
      fullSpan: item,
    });
  }
}

const constraintKeys = new Set(['type', 'enum', 'required', 'description']);
const word = /[A-Za-z0-9][\w-]*(?:\.[A-Za-z0-9][\w-]*)?/g;

/** Collects the type names in a type expression, following the grammar in `types/parse.ts`. */
function visitType(to: Collecting, node: Node): void {
  if (node.kind === 'string') {
    for (const match of node.value.matchAll(word)) visitTypeName(to, node, match[0], match.index);
  } else if (node.kind === 'map') {
    const [first, second] = node.entries;
    if (isRefinement(node)) {
      const type = findEntry(node, 'type');
      if (type !== undefined) visitType(to, type.value);
    } else if (first?.key === 'fields' && second === undefined) {
      for (const { value } of entriesOf(first.value)) visitType(to, value);
    } else
      for (const { key, value } of node.entries) if (!constraintKeys.has(key)) visitType(to, value);
  }
}

function visitTypeName(
  to: Collecting,
  node: Node & { readonly kind: 'string' },
  name: string,
  start: number,
): void {
  const before = node.value[start - 1];
  if (
    isBuiltIn(name) ||
    name === 'list' ||
    name === 'map' ||
    before === '"' ||
    before === "'" ||
    /^\s*\??\s*:/.test(node.value.slice(start + name.length))
  )
    return;
  const spanBetween = (from: number, end: number): Span =>
    placeWithin({ value: node.value, span: node }, { start: from, end });
  const dot = name.indexOf('.');
  if (dot < 0) {
    to.mentions.push({
      kind: 'type',
      name,
      scope: to.inventory,
      span: spanBetween(start, start + name.length),
      isDefinition: false,
      value: undefined,
    });
    return;
  }
  const upstream = name.slice(0, dot);
  to.mentions.push({
    kind: 'upstream',
    name: upstream,
    scope: to.inventory,
    span: spanBetween(start, start + dot),
    isDefinition: false,
    value: undefined,
  });
  to.mentions.push({
    kind: 'type',
    name: name.slice(dot + 1),
    scope: scopeOfUpstream(to, upstream),
    span: spanBetween(start + dot + 1, start + name.length),
    isDefinition: false,
    value: undefined,
  });
}

/** The scope of the exports and types of an upstream. */
export function scopeOfUpstream(
  { upstreams }: Pick<MentionContext, 'upstreams'>,
  name: string,
): string {
  return upstreams.get(name) ?? `unknown upstream ${name}`;
}

function visitReferences(to: Collecting, node: StringNode): void {
  for (const piece of parseReferences(node.value).pieces) {
    if (piece.kind !== 'reference') continue;
    for (const kind of ['upstream', 'export'] as const) {
      const { name, start, end } = piece[kind];
      const scope = kind === 'upstream' ? to.inventory : scopeOfUpstream(to, piece.upstream.name);
      addMention(to, { kind, name, scope }, placeInScalar(node, piece.start, start, end));
    }
  }
}

function define(to: Collecting, kind: NameKind, entry: Entry): void {
  to.mentions.push({
    kind,
    name: entry.key,
    scope: to.inventory,
    span: unquotedSpan(entry, entry.key),
    isDefinition: true,
    value: entry.value,
  });
}

function refer(to: Collecting, kind: NameKind, item: Node | undefined): void {
  if (item?.kind === 'string')
    addMention(to, { kind, name: item.value, scope: to.inventory }, item);
}

/** Records a use of a name at `span`. */
function addMention(
  to: Collecting,
  { kind, name, scope, compared }: Pick<Mention, 'kind' | 'name' | 'scope' | 'compared'>,
  span: Span,
): void {
  to.mentions.push({
    kind,
    name,
    scope,
    compared,
    span: unquotedSpan(span, name),
    isDefinition: false,
    value: undefined,
  });
}

/** Returns a string's span without its quotes. */
function unquotedSpan(span: Span, value: string): Span {
  return placeWithin({ value, span: spanOf(span) }, { start: 0, end: value.length });
}
