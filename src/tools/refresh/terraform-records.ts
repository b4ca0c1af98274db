/**
 * The records in a Terraform or OpenTofu state (version 4): the instances of one type of resource,
 * or the items of one output. Values that the state marks as sensitive are marked here too.
 */
import { fail, ok, type Result } from '../../base/data/result.js';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import {
  createRecord,
  type RawRecord,
  type TextFault,
} from '../../inventory/host-sources/answer.js';
import { nullNode, textNode } from '../../inventory/host-sources/field-values.js';
import { followKeys } from '../../inventory/host-sources/key-path.js';
import { reportUnreadable } from '../../inventory/host-sources/read-file-answer.js';
import { listKeyedRecords } from '../../inventory/host-sources/read-json-records.js';
import type { HostSource } from '../../inventory/model/host-source.js';
import {
  boolOf,
  childMap,
  entriesOf,
  itemsOf,
  textAt,
  textOf,
} from '../../inventory/model/read.js';
import type { System } from '../../base/platform/system.js';
import { asSensitive } from '../../base/secrecy/secrecy.js';
import { whollySecret } from '../../base/secrecy/secret-sources.js';
import {
  nowhere,
  startOf,
  type Source,
  type Span,
  type Spanned,
} from '../../base/source/source.js';
import { findEntry, type Entry, type MapNode, type Node } from '../../formats/yaml/node.js';
import { readJson } from '../../formats/yaml/read/json.js';
import { suggestion } from '../../base/text/suggest.js';
import { failedFetch, type Fetched } from './fetcher.js';
import { readInput } from './read-input.js';

export async function fetchTerraform(system: System, hostSource: HostSource): Promise<Fetched> {
  const text = await readInput(system, hostSource);
  if (!text.ok) return failedFetch(text.error);
  const state = readState(whollySecret(text.value), hostSource);
  if (!state.ok) return failedFetch(reportUnreadable(hostSource, state.error));
  const { root, ...version } = state.value;
  const output = textAt(hostSource.options, 'output');
  const records = output ? listOutput(root, output) : listInstances(root, hostSource);
  if (!records.ok) return failedFetch(reportUnreadable(hostSource, records.error));
  return { value: { records: records.value, isBlankNull: true, state: version }, diagnostics: [] };
}

interface StateDocument {
  readonly root: MapNode;
  readonly lineage: string;
  readonly serial: number;
}

const pullHelp =
  'use `command: [tofu, state, pull]`, or the same with `terraform`, instead of `file`';

function readState(source: Source, declaration: Span): Result<StateDocument, TextFault> {
  const failed = (message: string, help?: string): Result<never, TextFault> =>
    fail({ span: declaration, message, help });
  if (source.text.trim() === '')
    return failed(
      'there is no state',
      'check the folder and the workspace; a configuration that was never applied has no state',
    );
  const read = readJson(source);
  if (!read.ok)
    return fail({
      span: read.error.span,
      message: `the state is not valid JSON: ${read.error.message}`,
    });
  const root: MapNode =
    read.value.kind === 'map' ? read.value : { kind: 'map', entries: [], ...startOf(source) };
  if (findEntry(root, 'encrypted_data')) return failed('the state is encrypted', pullHelp);
  if (findEntry(root, 'backend'))
    return failed('the file only refers to a remote backend', pullHelp);
  if (findEntry(root, 'format_version'))
    return failed(
      'this is the output of `show -json`, not a state',
      'use the state file, or the output of `state pull`',
    );
  const [version, serial] = ['version', 'serial'].map((key) => {
    const node = findEntry(root, key)?.value;
    return node?.kind === 'int' ? Number(node.value) : undefined;
  });
  const lineage = textAt(root, 'lineage')?.value;
  if (version !== undefined && version !== 4)
    return failed(`the state has version ${version}, but only version 4 is supported`);
  return version === undefined || serial === undefined || lineage === undefined
    ? failed('it is not a state: it lacks `version`, `serial` or `lineage`')
    : ok({ root, lineage, serial });
}

type Records = Result<readonly RawRecord[], TextFault>;

function place({ source, start }: Span): Span {
  return { source, start, end: start };
}

function listOutput(root: MapNode, { value: name, span }: Spanned<string>): Records {
  const outputs = childMap(root, 'outputs');
  const output = outputs && childMap(outputs, name);
  if (output === undefined) {
    const names = entriesOf(root, 'outputs').map(({ key }) => key);
    return fail({
      span,
      message: `the state has no output \`${name}\``,
      help: suggestion(name, names),
    });
  }
  if (boolOf(findEntry(output, 'sensitive')?.value) === true)
    return fail({
      span,
      message: `the output \`${name}\` is sensitive`,
      help: 'add an output without the secrets; a snapshot is not encrypted',
    });
  const value = findEntry(output, 'value')?.value;
  if (value?.kind === 'map') return ok(listKeyedRecords(value, place));
  if (value?.kind !== 'list')
    return fail({ span, message: `the output \`${name}\` is not a list or a map of objects` });
  return ok(value.items.map((item, index) => createRecord(index, item, place(item))));
}

function listInstances(root: MapNode, hostSource: HostSource): Records {
  const wanted = textAt(hostSource.options, 'resource');
  const managed = itemsOf(root, 'resources')
    .filter((resource) => resource.kind === 'map')
    .filter((resource) => textAt(resource, 'mode')?.value === 'managed');
  const types = managed.map((resource) => textAt(resource, 'type')?.value ?? '');
  const resources = managed.filter((_, index) => types[index] === wanted?.value);
  if (resources.length === 0 && wanted !== undefined && hostSource.minRecords > 0)
    return fail({
      span: wanted.span,
      message: `the state has no resource of the type \`${wanted.value}\``,
      help: suggestion(wanted.value, new Set(types)),
    });
  const records: RawRecord[] = [];
  for (const resource of resources)
    for (const instance of itemsOf(resource, 'instances')) {
      if (instance.kind !== 'map' || findEntry(instance, 'deposed') !== undefined) continue;
      const record = readInstance(resource, instance);
      const isTainted = textAt(instance, 'status')?.value === 'tainted';
      records.push(isTainted ? { ...record, warning: warnOfTaint(hostSource, record) } : record);
    }
  return ok(records);
}

function warnOfTaint(hostSource: HostSource, { id }: RawRecord): Diagnostic {
  const message = `\`${id}\` of \`${hostSource.name}\` is tainted: the next apply replaces it`;
  return diagnostic('source/tainted', hostSource, message);
}

function readInstance(resource: MapNode, instance: MapNode): RawRecord {
  const [module, type = '', name = ''] = ['module', 'type', 'name'].map(
    (key) => textAt(resource, key)?.value,
  );
  const index = findEntry(instance, 'index_key')?.value;
  const key = index?.kind === 'int' ? String(index.value) : JSON.stringify(textOf(index));
  const address = `${module === undefined ? '' : `${module}.`}${type}.${name}${index === undefined ? '' : `[${key}]`}`;
  const identity = createMap([
    ['address', textNode(address)],
    ['module', module === undefined ? nullNode : textNode(module)],
    ['name', textNode(name)],
    ['index', index ?? nullNode],
  ]);
  const attributes = markSensitive(
    unwrap(childMap(instance, 'attributes') ?? nullNode, true),
    instance,
  );
  const own =
    attributes.kind === 'map' ? attributes.entries.filter((entry) => entry.key !== 'resource') : [];
  const record = createMap([
    ...own.map((entry) => [entry.key, entry.value] as const),
    ['resource', identity],
  ]);
  return createRecord(address, record, place(instance));
}

function createMap(pairs: readonly (readonly [string, Node])[]): MapNode {
  const entries = pairs.map(([key, value]): Entry => ({ key, value, ...nowhere }));
  return { kind: 'map', entries, ...nowhere };
}

/** An attribute without a fixed type is stored as `{value, type}`. What is inside is not wrapped again. */
function unwrap(node: Node, isInstance = false): Node {
  if (node.kind === 'list') return { ...node, items: node.items.map((item) => unwrap(item)) };
  if (node.kind !== 'map') return node;
  const [value, type] = ['value', 'type'].map((key) => findEntry(node, key)?.value);
  const isType = /^(?:string|number|bool|list|set|map|object|tuple)$/.test(
    textOf(type?.kind === 'list' ? type.items[0] : type) ?? '',
  );
  if (!isInstance && node.entries.length === 2 && value !== undefined && isType) return value;
  return {
    ...node,
    entries: node.entries.map((entry) => ({ ...entry, value: unwrap(entry.value) })),
  };
}

/** Terraform does not mark every copy of a secret, so equal strings in the instance are marked too. */
function markSensitive(attributes: Node, instance: MapNode): Node {
  const marked = new Set(
    itemsOf(instance, 'sensitive_attributes').flatMap((path) => findMarked(attributes, path) ?? []),
  );
  if (marked.size === 0) return attributes;
  const texts = new Set([...marked].flatMap(listTexts));
  const mark = (node: Node): Node => {
    if (node.kind === 'null') return node;
    if (marked.has(node) || (node.kind === 'string' && texts.has(node.value)))
      return asSensitive(node);
    if (node.kind === 'list') return { ...node, items: node.items.map(mark) };
    return node.kind === 'map'
      ? { ...node, entries: node.entries.map((entry) => ({ ...entry, value: mark(entry.value) })) }
      : node;
  };
  return mark(attributes);
}

/** Follows a path of `sensitive_attributes`. A step into a set has no key, so the whole set counts. */
function findMarked(attributes: Node, path: Node): Node | undefined {
  let node: Node | undefined = attributes;
  for (const step of path.kind === 'list' ? path.items : []) {
    const written = followKeys(step, ['value']);
    const key = written?.kind === 'map' ? followKeys(written, ['value']) : written;
    if (key?.kind !== 'int' && (key?.kind !== 'string' || node?.kind === 'list')) return node;
    node = followKeys(node, [String(key.value)]);
  }
  return node;
}

function listTexts(node: Node): string[] {
  if (node.kind === 'list') return node.items.flatMap(listTexts);
  if (node.kind === 'map') return node.entries.flatMap(({ value }) => listTexts(value));
  return node.kind === 'string' && node.value !== '' ? [node.value] : [];
}
