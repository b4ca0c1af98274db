/** Compiles an `each` entry once, to a function that makes the definition for a record. */
import { diagnostic } from '../../base/diagnostics/diagnostic.js';
import { isHostName } from '../model/build-hosts.js';
import { isPlaceholder, type SourceEntry } from '../model/host-source.js';
import type { HostDefinition, Name } from '../model/inventory.js';
import {
  hasFields,
  type FieldTransport,
  type Transport,
  type TransportField,
} from '../model/transport.js';
import { settingOf } from '../model/read.js';
import { findEntry, type Entry, type MapNode, type Node } from '../../formats/yaml/node.js';
import { shorten } from '../../base/text/shorten.js';
import { builtIns, typeText, type Type } from '../types/type.js';
import { checkTransportField, guardSetting } from './connection-values.js';
import { compileTags } from './data-tags.js';
import { compileText, scalarText, type EntryContext, type Fill } from './field-references.js';
import { alternativesOf } from './field-values.js';
import type { RecordDefinition } from './unique-names.js';

interface CompiledEntry {
  readonly selectableTags: readonly Name[];
  readonly fill: Fill<RecordDefinition>;
}

export function compileEntry(
  context: EntryContext,
  definition: HostDefinition,
  entry: SourceEntry,
): CompiledEntry {
  const name = compileName(context, entry.node);
  const tags = compileTags(context, entry.node);
  const transport = compileTransport(context, definition.transport, entry.node);
  const vars = definition.vars && compileMap(context, definition.vars, true);
  return {
    selectableTags: tags.selectable,
    fill: (record, errors) => ({
      name: name(record, errors),
      tags: tags.fill(record),
      transport: transport(record, errors),
      vars: vars === undefined ? definition.vars : vars(record, errors),
      optOut: definition.optOut,
      disabled: definition.disabled,
      written: undefined,
      entry,
      record,
    }),
  };
}

function compileName(context: EntryContext, entry: MapNode): Fill<Name> {
  const node = findEntry(entry, 'name')?.value ?? entry;
  const { source, start, end } = node;
  const text = isPlaceholder(node) ? compileText(context, node.written) : undefined;
  if (node !== entry && (text === undefined || text.references.size === 0)) {
    const { name, fields } = context.hostSource;
    context.diagnostics.push(
      diagnostic('source/entry', node, 'every record would get the same name', {
        help: `refer to a field, as in \`\${${name}.${fields[0]?.name ?? 'name'}}\``,
      }),
    );
  }
  return (record, errors) => {
    const name = text && scalarText(text.fill(record, errors));
    if (name === undefined)
      errors.push({
        message: ' has no host name',
        related: [{ span: node, message: 'the name is taken from here' }],
      });
    else if (!isHostName(name))
      errors.push({
        message: `: \`${shorten(name, 60)}\` is not a host name`,
        help: 'a name has only letters, digits, `-`, `_` and single dots; change it in the source, or with `from`',
      });
    return { name: name ?? '', source, start, end };
  };
}

/** Returns undefined for a value without references, which all records then share. */
function compileValue(context: EntryContext, node: Node, setting = ''): Fill | undefined {
  if (isPlaceholder(node)) return guardSetting(setting, compileText(context, node.written));
  if (node.kind === 'map') return compileMap(context, node, false);
  if (node.kind !== 'list') return undefined;
  const fills = node.items.map((item) => compileValue(context, item, setting));
  if (!fills.some(Boolean)) return undefined;
  const { marker, source, start, end } = node;
  return (record, errors) => {
    const items = node.items.map((item, index) => fills[index]?.(record, errors) ?? item);
    return { kind: 'list', items, marker, source, start, end };
  };
}

/** With `areSettings`, the keys are variables, and a connection variable without a value is omitted. */
function compileMap(
  context: EntryContext,
  node: MapNode,
  areSettings: boolean,
): Fill<MapNode> | undefined {
  const parts = node.entries.map((entry) => ({
    entry,
    fill: compileValue(
      context,
      entry.value,
      areSettings && entry.key.startsWith('ansible') ? entry.key : '',
    ),
    omitsNull: areSettings && entry.key.startsWith('ansible_'),
  }));
  if (parts.every(({ fill }) => fill === undefined)) return undefined;
  const { marker, source, start, end } = node;
  return (record, errors) => {
    const entries: Entry[] = [];
    for (const { entry, fill, omitsNull } of parts) {
      const value = fill?.(record, errors);
      if (value === undefined) entries.push(entry);
      else if (!omitsNull || value.kind !== 'null') entries.push(withValue(entry, value));
    }
    return { kind: 'map', entries, marker, source, start, end };
  };
}

function withValue({ key, source, start, end }: TransportField, value: Node): Entry {
  return { key, value, source, start, end };
}

function compileTransport(
  context: EntryContext,
  transport: Transport | undefined,
  entry: MapNode,
): Fill<Transport | undefined> {
  const written = findEntry(entry, 'transport')?.value;
  const whole = written?.kind === 'map' ? findEntry(written, 'options')?.value : written;
  for (const node of [whole, findEntry(entry, 'vars')?.value])
    if (node !== undefined && isPlaceholder(node))
      context.diagnostics.push(
        diagnostic(
          'source/entry',
          node,
          'a record can give values, but not the names of variables or settings',
          {
            help: 'write a map, with a reference for each value',
          },
        ),
      );
  if (transport === undefined || transport.type === 'local') return () => transport;
  if (hasFields(transport)) return compileFields(context, transport);
  const connection =
    transport.connection && compileSetting(context, 'connection', transport.connection);
  const { options } = transport;
  const fillOptions = options && compileMap(context, options, true);
  return (record, errors) => {
    const value = connection?.(record, errors) ?? transport.connection;
    return {
      ...transport,
      connection: settingOf(value),
      options: fillOptions?.(record, errors) ?? options,
    };
  };
}

/** A field that is null in a record is left out, and so removes nothing from a lower layer. */
function compileFields(
  context: EntryContext,
  transport: FieldTransport,
): Fill<Transport | undefined> {
  const parts = transport.fields.map((field) => ({
    field,
    fill: compileSetting(context, field.key, field.value),
  }));
  const { type, source, start, end } = transport;
  return (record, errors) => {
    const fields: TransportField[] = [];
    for (const { field, fill } of parts) {
      const value = fill?.(record, errors);
      if (value === undefined) fields.push(field);
      else if (!isAbsent(value)) fields.push(withValue(field, value));
    }
    const isEmpty = type === 'untyped' && fields.length === 0;
    return isEmpty ? undefined : { type, fields, source, start, end };
  };
}

/** True for null, and for `proxy_jump: {host: null}`. */
function isAbsent(value: Node): boolean {
  return (
    value.kind === 'null' ||
    (value.kind === 'map' && value.entries.every((entry) => isAbsent(entry.value)))
  );
}

/** Compiles a field of a transport, and checks the type of its reference. */
function compileSetting(context: EntryContext, key: string, node: Node): Fill | undefined {
  if (!isPlaceholder(node)) return compileValue(context, node);
  const text = compileText(context, node.written);
  const expected = key === 'port' ? 'integer' : 'string';
  if (text.whole !== undefined && !mayBe(text.whole.type, expected))
    context.diagnostics.push(
      diagnostic(
        'source/reference',
        node,
        `expected \`${key === 'port' ? key : expected}\` for \`${key}\`, got \`${text.whole.name}\` of type \`${typeText(text.whole.type)}\``,
        { help: 'change the type of the field' },
      ),
    );
  const fill = guardSetting(key, text);
  return (record, errors) => {
    const count = errors.length;
    const value = fill(record, errors);
    const isChecked = value.kind !== 'null' && errors.length === count;
    const error = isChecked ? checkTransportField(key, value) : undefined;
    if (error !== undefined) errors.push(error);
    return value;
  };
}

function mayBe(type: Type, expected: 'integer' | 'string'): boolean {
  return alternativesOf(type).some((member) => {
    if (member.kind === 'enum')
      return member.values.some(({ kind }) => kind === (expected === 'integer' ? 'int' : 'string'));
    if (member.kind !== 'built-in') return member.kind === 'unknown-type';
    const isNumber = /^(?:number|integer|port)$/.test(member.name);
    const isText = member.name === 'string' || (!isNumber && builtIns[member.name] !== undefined);
    return member.name === 'any' || (expected === 'integer' ? isNumber : isText);
  });
}
