/**
 * The records in a Terraform or OpenTofu state (version 4): the instances of one type of resource,
 * or the items of one output, which may also come from `terraform output -json`. Values that either
 * marks as sensitive are marked here too.
 */
import { fail, ok, type Result } from '../../base/data/result.js';
import { diagnostic, type Diagnostic, type Outcome } from '../../base/diagnostics/diagnostic.js';
import {
  createRecord,
  type Answer,
  type RawRecord,
  type StateVersion,
  type TextFault,
} from './answer.js';
import { nullNode, textNode } from './field-values.js';
import { reportUnreadable } from './answer.js';
import { chooseRecords, listEntries, listItems } from './list-records.js';
import type { HostSource } from '../model/host-source.js';
import { childMap, entriesOf, itemsOf, textAt, textOf } from '../model/read.js';
import { isOutput } from '../state/supplied-values.js';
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
import { ansibleTypes, describeAnsibleResources, type Instance } from './ansible-resources.js';
import {
  addressOf,
  findSecrets,
  isSensitiveOutput,
  markSecrets,
  readAttributes,
  type HoldsSecret,
} from './state-secrets.js';

export function listStateRecords(
  { root, version }: StateDocument,
  hostSource: HostSource,
): Outcome<Answer | undefined> {
  const output = textAt(hostSource.options, 'output');
  const plain = itemsOf(hostSource.options, 'not_secret').flatMap((item) => textOf(item) ?? []);
  const findOrigin = findSecrets(root, plain);
  const holdsSecret: HoldsSecret = (text) => findOrigin(text) !== undefined;
  const records = output
    ? listOutput(root, output, holdsSecret, hostSource.minRecords === 0)
    : listInstances(root, hostSource, holdsSecret);
  if (!records.ok)
    return { value: undefined, diagnostics: [reportUnreadable(hostSource, records.error)] };
  const wanted = textAt(hostSource.options, 'resource')?.value;
  const isOmitted = (type: string): boolean => type !== wanted && ansibleTypes.test(type);
  const value: Answer = {
    ...chooseRecords(hostSource, records.value),
    listOmitted: () => describeAnsibleResources(readInstances(root, isOmitted, holdsSecret)),
    isBlankNull: true,
    findSecretOrigin: findOrigin,
    ...(version && { state: version }),
  };
  return { value, diagnostics: [] };
}

interface StateDocument {
  readonly root: MapNode;
  /** Undefined for what `terraform output -json` prints, which is read as a state that has only outputs. */
  readonly version: StateVersion | undefined;
}

const pullHelp =
  'use `command: [tofu, state, pull]`, or the same with `terraform`, instead of `file`';

const outputsHelp =
  'use a state, or what `terraform output -json` prints without the name of an output; a bare value needs `type: json`';

export function readState(
  source: Source,
  hostSource: HostSource,
): Result<StateDocument, TextFault> {
  const failed = (message: string, help?: string): Result<never, TextFault> =>
    fail({ span: hostSource, message, help });
  const wantsOutput = textAt(hostSource.options, 'output') !== undefined;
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
  // This comes first, because an output may have any name, such as `version` or `backend`.
  if (read.value.kind === 'map' && read.value.entries.every(({ value }) => isOutput(value))) {
    if (wantsOutput) return ok({ root: createMap([['outputs', read.value]]), version: undefined });
    if (read.value.entries.length > 0)
      return failed(
        'this is the output of `output -json`, which has no resources',
        'write `output: NAME` instead of `resource`, or use the state file, or the output of `state pull`',
      );
  }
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
    ? failed(
        'it is not a state: it lacks `version`, `serial` or `lineage`',
        wantsOutput ? outputsHelp : undefined,
      )
    : ok({ root, version: { lineage, serial } });
}

const emptyHelp =
  'if all its machines may be gone, as after `terraform destroy`, give the source `expect: {min: 0}`';

type Records = Result<Answer, TextFault>;

function place({ source, start }: Span): Span {
  return { source, start, end: start };
}

function listOutput(
  root: MapNode,
  { value: name, span }: Spanned<string>,
  holdsSecret: HoldsSecret,
  mayBeEmpty: boolean,
): Records {
  const outputs = childMap(root, 'outputs');
  const output = outputs && childMap(outputs, name);
  if (output === undefined) {
    const names = entriesOf(root, 'outputs').map(({ key }) => key);
    // `terraform destroy` removes all outputs.
    if (names.length === 0 && mayBeEmpty) return ok({ records: [] });
    return fail({
      span,
      message: `the state has no output \`${name}\``,
      help: names.length === 0 ? emptyHelp : suggestion(name, names),
    });
  }
  if (isSensitiveOutput(output))
    return fail({
      span,
      message: `the output \`${name}\` is sensitive`,
      help: 'add an output without the secrets; a snapshot is not encrypted',
    });
  const value = markSecrets(findEntry(output, 'value')?.value ?? nullNode, holdsSecret);
  if (value.kind === 'map') return ok(listEntries(value, place));
  if (value.kind !== 'list')
    return fail({ span, message: `the output \`${name}\` is not a list or a map` });
  return ok(listItems(value.items, place));
}

function listInstances(root: MapNode, hostSource: HostSource, holdsSecret: HoldsSecret): Records {
  const wanted = textAt(hostSource.options, 'resource');
  const types = new Set(listManaged(root).map(typeOf));
  if (wanted !== undefined && !types.has(wanted.value) && hostSource.minRecords > 0)
    return fail({
      span: wanted.span,
      message: `the state has no resource of the type \`${wanted.value}\``,
      help: [suggestion(wanted.value, types) ?? [], emptyHelp].flat().join('; '),
    });
  const records = readInstances(root, (type) => type === wanted?.value, holdsSecret).map(
    ({ record, isTainted }) =>
      isTainted ? { ...record, warning: warnOfTaint(hostSource, record) } : record,
  );
  return ok({ records });
}

function listManaged(root: MapNode): MapNode[] {
  return itemsOf(root, 'resources')
    .filter((resource) => resource.kind === 'map')
    .filter((resource) => textAt(resource, 'mode')?.value === 'managed');
}

function typeOf(resource: MapNode): string {
  return textAt(resource, 'type')?.value ?? '';
}

function readInstances(
  root: MapNode,
  isWanted: (type: string) => boolean,
  holdsSecret: HoldsSecret,
): (Instance & { readonly isTainted: boolean })[] {
  return listManaged(root)
    .filter((resource) => isWanted(typeOf(resource)))
    .flatMap((resource) =>
      itemsOf(resource, 'instances')
        .filter((instance) => instance.kind === 'map')
        .filter((instance) => findEntry(instance, 'deposed') === undefined)
        .map((instance) => ({
          type: typeOf(resource),
          record: readInstance(resource, instance, holdsSecret),
          isTainted: textAt(instance, 'status')?.value === 'tainted',
        })),
    );
}

function warnOfTaint(hostSource: HostSource, { id }: RawRecord): Diagnostic {
  const message = `\`${id}\` of \`${hostSource.name}\` is tainted: the next apply replaces it`;
  return diagnostic('source/tainted', hostSource, message);
}

function readInstance(resource: MapNode, instance: MapNode, holdsSecret: HoldsSecret): RawRecord {
  const [module, name = ''] = ['module', 'name'].map((key) => textAt(resource, key)?.value);
  const index = findEntry(instance, 'index_key')?.value;
  const key = index?.kind === 'int' ? String(index.value) : JSON.stringify(textOf(index));
  const address = `${addressOf(resource)}${index === undefined ? '' : `[${key}]`}`;
  const identity = createMap([
    ['address', textNode(address)],
    ['module', module === undefined ? nullNode : textNode(module)],
    ['name', textNode(name)],
    ['index', index ?? nullNode],
  ]);
  const attributes = readAttributes(instance, holdsSecret);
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
