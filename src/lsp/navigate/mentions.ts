/**
 * Finds where names are defined and used in one file's tree. Every name belongs to a scope: the
 * inventory, a service or an upstream.
 */
import { listJumpNames } from './jump-names.js';
import { comparedNames } from '../../inventory/expr/compared-names.js';
import type { ValueKeys } from '../../formats/jinja/scan-jinja.js';
import type { FileKind } from '../../inventory/schema/locate.js';
import {
  findEntry,
  type Entry,
  type MapNode,
  type Node,
  type StringNode,
} from '../../formats/yaml/node.js';
import { spanWithin } from '../../base/source/span-within.js';
import { spanOf, type Source, type Span } from '../../base/source/source.js';
import { isRefinement } from '../../inventory/types/parse.js';
import { isBuiltIn } from '../../inventory/types/type.js';
import { spanInScalar } from '../../inventory/upstream/span-in-scalar.js';
import { parseReferences } from '../../inventory/upstream/reference-text.js';
import { embeddedCode, type JinjaText } from '../language/embedded-code.js';
import { lookedUpNames } from '../language/looked-up-names.js';
import { entriesOf, itemsOf, nodeAt } from '../../formats/yaml/look-up.js';
import { findSourceMentions, listFieldTypes } from './source-mentions.js';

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
  | 'host source'
  | 'source field'
  | 'host'
  | 'variable'
  | 'field';

/** An occurrence of a name. */
export interface Mention {
  readonly kind: NameKind;
  readonly name: string;
  /**
   * Mentions with the same name, kind and scope refer to the same thing. The scope is the path of
   * an inventory or the location of a service.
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

/**
 * An occurrence of a variable, nested key or field (see `key-mentions.ts`). Only declarations count
 * as definitions.
 */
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
export function spanKey({ source, start, end }: Span): string {
  return `${start} ${end} ${source.path}`;
}

/** The inventory that the file belongs to. */
interface MentionContext {
  readonly kind: FileKind;
  /** The entry file of its inventory. */
  readonly inventory: string;
  /** The entry file of each upstream, by name. */
  readonly upstreams: ReadonlyMap<string, string>;
  readonly hasUpstreams: boolean;
}

interface Collector extends MentionContext {
  readonly mentions: Mention[];
}

/** Returns a file's mentions in order, excluding key mentions. */
export function mentionsIn(root: MapNode, context: MentionContext): readonly Mention[] {
  const collector: Collector = { ...context, mentions: [] };
  if (context.kind === 'service_file') visitComponents(collector, root, root.source.path);
  else visitInventory(collector, root);
  const code = embeddedCode({ root, kind: context.kind });
  for (const text of code.jinja) visitComparisons(collector, text);
  if (context.hasUpstreams) for (const node of code.references) visitReferences(collector, node);
  const ofSources = findSourceMentions(root, context.inventory);
  // A reference to a record looks like one to an upstream, or like the name of a host or tag.
  const taken = new Set(ofSources.map(({ span }) => span.start));
  const others = collector.mentions.filter(
    ({ name, span }) => !taken.has(span.start) && !(taken.size > 0 && name.includes('${')),
  );
  return [...others, ...ofSources].sort((a, b) => a.span.start - b.span.start);
}

function visitInventory(collector: Collector, root: MapNode): void {
  for (const { key, value } of root.entries) {
    if (key === 'hosts') for (const item of itemsOf(value)) visitHost(collector, item);
    if (key === 'host_defaults') visitHostReferences(collector, value);
    if (key === 'ansible') visitParentGroups(collector, value);
    const read = readers[key];
    if (read !== undefined) for (const entry of entriesOf(value)) read(collector, entry);
  }
}

function visitParentGroups(collector: Collector, ansible: Node): void {
  for (const group of itemsOf(nodeAt(ansible, 'keyed_groups'))) {
    const parent = nodeAt(group, 'parent_group');
    if (parent?.kind === 'string')
      addMention(
        collector,
        { kind: 'tag', name: parent.value, scope: collector.inventory, compared: 'group' },
        parent,
      );
  }
}

function visitComparisons(collector: Collector, text: JinjaText): void {
  const { node, form } = text;
  if (!/inventory_|group|hostvars/.test(node.value)) return;
  const scope = collector.inventory;
  const names = [...comparedNames({ value: node.value, span: node }, form), ...lookedUpNames(text)];
  for (const { kind, name, span } of new Map(names.map((use) => [use.span.start, use])).values()) {
    if (kind === 'group')
      addMention(collector, { kind: 'tag', name, scope, compared: 'group' }, span);
    else if (kind !== 'value') addMention(collector, { kind, name, scope, compared: 'name' }, span);
  }
}

/** For each section, the function that collects the definitions and references in one entry. */
const readers: Readonly<Record<string, (collector: Collector, entry: Entry) => void>> = {
  tags: visitTag,
  services(collector, entry) {
    define(collector, 'service', entry);
    if (entry.value.kind === 'map')
      visitComponents(collector, entry.value, serviceScope(entry.source, entry.key));
  },
  secret_sources(collector, entry) {
    define(collector, 'secret source', entry);
  },
  host_sources(collector, entry) {
    for (const type of listFieldTypes(entry.value)) visitType(collector, type);
  },
  upstreams(collector, entry) {
    define(collector, 'upstream', entry);
  },
  exports(collector, entry) {
    define(collector, 'export', entry);
    for (const field of entriesOf(entry.value))
      if (field.key === 'type') visitType(collector, field.value);
  },
  types(collector, entry) {
    define(collector, 'type', entry);
    visitType(collector, entry.value);
  },
  variables(collector, entry) {
    if (entry.key !== '*') visitType(collector, entry.value);
  },
};

/** The scope of components that a service declares inline. */
export function serviceScope({ path }: Pick<Source, 'path'>, service: string): string {
  return `${path}#${service}`;
}

function visitTag(collector: Collector, entry: Entry): void {
  define(collector, 'tag', entry);
  visitJump(collector, entry.value);
  for (const { key, value } of entriesOf(entry.value)) {
    if (key === 'includes') for (const item of itemsOf(value)) refer(collector, 'tag', item);
    else if (key === 'hosts') for (const item of itemsOf(value)) refer(collector, 'host', item);
    else if (key === 'services')
      for (const serviceEntry of entriesOf(value))
        addMention(
          collector,
          { kind: 'service', name: serviceEntry.key, scope: collector.inventory },
          serviceEntry,
        );
  }
}

function visitHost(collector: Collector, item: Node): void {
  const amends = nodeAt(item, 'amends');
  for (const { key, value } of entriesOf(item)) {
    if (key !== 'name' || value.kind !== 'string') continue;
    if (amends?.kind === 'bool' && amends.value) refer(collector, 'host', value);
    else
      collector.mentions.push({
        kind: 'host',
        name: value.value,
        scope: collector.inventory,
        span: unquotedSpan(value, value.value),
        isDefinition: true,
        value: item,
      });
  }
  visitHostReferences(collector, item);
}

/** Collects the tags and the jump host that a host or `host_defaults` refers to. */
function visitHostReferences(collector: Collector, owner: Node): void {
  for (const item of itemsOf(nodeAt(owner, 'tags'))) refer(collector, 'tag', item);
  visitJump(collector, owner);
}

function visitJump(collector: Collector, owner: Node): void {
  const jump = nodeAt(owner, 'transport', 'proxy_jump');
  refer(collector, 'host', nodeAt(jump, 'host'));
  for (const { name, ...span } of listJumpNames(jump))
    addMention(collector, { kind: 'host', name, scope: collector.inventory }, span);
}

const kinds = { binaries: 'binary', configs: 'config', processes: 'process' } as const;

function visitComponents(collector: Collector, service: MapNode, scope: string): void {
  for (const { key, value } of service.entries) {
    if (key !== 'binaries' && key !== 'configs' && key !== 'processes') continue;
    for (const entry of entriesOf(value)) {
      collector.mentions.push({
        kind: kinds[key],
        name: entry.key,
        scope,
        span: unquotedSpan(entry, entry.key),
        isDefinition: true,
        value: entry.value,
      });
      if (key === 'processes')
        for (const field of entriesOf(entry.value)) visitProcessField(collector, field, scope);
    }
  }
}

function visitProcessField(collector: Collector, { key, value }: Entry, scope: string): void {
  if (key === 'after')
    for (const item of itemsOf(value))
      if (item.kind === 'string')
        addMention(collector, { kind: 'process', name: item.value, scope }, item);
  if (key !== 'restart_on' && key !== 'reload_on') return;
  for (const item of itemsOf(value)) {
    if (item.kind !== 'string') continue;
    const [, kind, name] = /^(binary|config)\.(.*)$/.exec(item.value) ?? [];
    if (name === undefined || (kind !== 'binary' && kind !== 'config')) continue;
    const span = spanWithin(
      { value: item.value, span: item },
      { start: kind.length + 1, end: item.value.length },
    );
    collector.mentions.push({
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

/** Collects the type names in a type expression, following the grammar in `inventory/types/parse.ts`. */
function visitType(collector: Collector, node: Node): void {
  if (node.kind === 'string') {
    for (const match of node.value.matchAll(word))
      visitTypeName(collector, node, match[0], match.index);
  } else if (node.kind === 'map') {
    const [first, second] = node.entries;
    if (isRefinement(node)) {
      const type = findEntry(node, 'type');
      if (type !== undefined) visitType(collector, type.value);
    } else if (first?.key === 'fields' && second === undefined) {
      for (const { value } of entriesOf(first.value)) visitType(collector, value);
    } else
      for (const { key, value } of node.entries)
        if (!constraintKeys.has(key)) visitType(collector, value);
  }
}

function visitTypeName(
  collector: Collector,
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
    spanWithin({ value: node.value, span: node }, { start: from, end });
  const dot = name.indexOf('.');
  if (dot < 0) {
    collector.mentions.push({
      kind: 'type',
      name,
      scope: collector.inventory,
      span: spanBetween(start, start + name.length),
      isDefinition: false,
      value: undefined,
    });
    return;
  }
  const upstream = name.slice(0, dot);
  collector.mentions.push({
    kind: 'upstream',
    name: upstream,
    scope: collector.inventory,
    span: spanBetween(start, start + dot),
    isDefinition: false,
    value: undefined,
  });
  collector.mentions.push({
    kind: 'type',
    name: name.slice(dot + 1),
    scope: scopeOfUpstream(collector, upstream),
    span: spanBetween(start + dot + 1, start + name.length),
    isDefinition: false,
    value: undefined,
  });
}

/** Returns the scope for an upstream's exports and types. */
export function scopeOfUpstream(
  { upstreams }: Pick<MentionContext, 'upstreams'>,
  name: string,
): string {
  return upstreams.get(name) ?? `unknown upstream ${name}`;
}

function visitReferences(collector: Collector, node: StringNode): void {
  for (const piece of parseReferences(node.value).pieces) {
    if (piece.kind !== 'reference') continue;
    for (const kind of ['upstream', 'export'] as const) {
      const { name, start, end } = piece[kind];
      const scope =
        kind === 'upstream' ? collector.inventory : scopeOfUpstream(collector, piece.upstream.name);
      addMention(collector, { kind, name, scope }, spanInScalar(node, piece.start, start, end));
    }
  }
}

function define(collector: Collector, kind: NameKind, entry: Entry): void {
  collector.mentions.push({
    kind,
    name: entry.key,
    scope: collector.inventory,
    span: unquotedSpan(entry, entry.key),
    isDefinition: true,
    value: entry.value,
  });
}

function refer(collector: Collector, kind: NameKind, item: Node | undefined): void {
  if (item?.kind === 'string')
    addMention(collector, { kind, name: item.value, scope: collector.inventory }, item);
}

/** Records a use of a name at `span`. */
function addMention(
  collector: Collector,
  { kind, name, scope, compared }: Pick<Mention, 'kind' | 'name' | 'scope' | 'compared'>,
  span: Span,
): void {
  collector.mentions.push({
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
  return spanWithin({ value, span: spanOf(span) }, { start: 0, end: value.length });
}
