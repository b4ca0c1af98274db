/**
 * Writes `hosts.yml`. `all.hosts` has every host, which fixes the order of `groups.all`. The groups nest
 * under `all`, because Ansible takes a file with the top-level key `plugin` for the settings of a plugin.
 * A group with several parents has its members under the first, and only its name under the others.
 */
import type { GroupLinks } from '../../../inventory/vars-files/group-ranks.js';
import { memo } from '../../../base/data/memo.js';
import { foldRanges } from '../../../base/text/fold-ranges.js';
import { escapeControls } from '../../../base/text/terminal.js';
import { commentsIn, type Item } from '../../../formats/inventory-text/item.js';
import { hasRange, expandRange } from '../../../inventory/model/host-range.js';
import type { Host, HostDefinition, Tag } from '../../../inventory/model/inventory.js';
import { textToYaml } from '../../../inventory/model/yaml.js';
import { readNotation, notationOf } from '../../../ansible/ask/outline/notation.js';
import { textOf } from '../../../inventory/model/read.js';
import { listTagEntries } from '../../../inventory/model/tag-entries.js';
import {
  collectionField,
  createField,
  spaced,
  wordField,
  type OutputField,
} from '../../import/write/field.js';
import { listFilesOfHost } from '../hidden-sources.js';
import type { TypedValues } from '../typed-values.js';
import type { SourceComments } from './source-comments.js';
import type { OutputVariable, VariableWriter } from './variable-fields.js';
import { valueKey } from '../values.js';

interface HostsFileInput {
  readonly typed: TypedValues;
  /** With `all`, and with the priorities. */
  readonly groups: readonly GroupLinks[];
  readonly comments: SourceComments;
  /** The values that stand beside a host's name. */
  readonly inlineOf: (host: string) => readonly OutputVariable[];
  /** Writes the values that stand under the `vars` of a group. */
  readonly varsOf: (group: string) => readonly OutputField[];
}

interface Context extends HostsFileInput {
  readonly writer: VariableWriter;
  readonly hosts: ReadonlyMap<string, Host>;
  readonly groupsByName: ReadonlyMap<string, GroupLinks>;
  /** The groups whose members have been written. */
  readonly defined: Set<string>;
}

/** Call it after the other files are written: it takes the comments that those have left. */
export function hostsFileFields(writer: VariableWriter, input: HostsFileInput): OutputField[] {
  const context: Context = {
    ...input,
    writer,
    hosts: new Map(input.typed.hosts.map(({ host }) => [host.name, host])),
    groupsByName: new Map(input.groups.map((group) => [group.name, group])),
    defined: new Set(),
  };
  const vars = section('vars:', input.varsOf('all'));
  const hosts = section('hosts:', hostFields(context));
  const topGroups = context.groupsByName.get('all')?.children ?? [];
  const children = topGroups
    .filter((name) => name !== 'ungrouped')
    .map((name) => groupField(context, name));
  // Ansible fills this group itself.
  const ungrouped = section('ungrouped:', section('vars:', input.varsOf('ungrouped')));
  const fields = [
    ...vars,
    ...[...hosts, ...section('children:', [...children, ...ungrouped])].map(spaced),
  ];
  return [createField('all:', { children: fields, text: fields.length === 0 ? ' {}' : '' })];
}

function section(label: string, children: readonly OutputField[]): OutputField[] {
  return children.length === 0 ? [] : [createField(label, { children })];
}

/** Hosts of one range stay a range as long as their `signature` is the same. */
function foldHosts(
  { hosts }: Context,
  names: readonly string[],
  signatureOf: (host: string) => string,
): readonly { readonly name: string; readonly first: string }[] {
  const foldable = names.map((name) => {
    const written = hosts.get(name)?.definition.name.name ?? name;
    const isFolded = hasRange(written) && !name.includes(':');
    return { name, signature: isFolded ? `${written}\n${signatureOf(name)}` : name };
  });
  return foldRanges(foldable).map(({ name, members }) => ({ name, first: members[0]?.name ?? '' }));
}

function hostFields(context: Context): OutputField[] {
  const { writer, hosts, inlineOf } = context;
  for (const path of [...hosts.values()].flatMap(listFilesOfHost)) writer.sources.add(path);
  const signatureOf = (host: string): string =>
    JSON.stringify(inlineOf(host).map(({ name, value }) => [name, valueKey(value)]));
  const entries = foldHosts(context, [...hosts.keys()], signatureOf);
  const uses = new Map<string | undefined, number>();
  for (const { sharedKey } of entries.flatMap(({ first }) => inlineOf(first)))
    uses.set(sharedKey, (uses.get(sharedKey) ?? 0) + 1);
  const keepShared = (variable: OutputVariable): OutputVariable =>
    uses.get(variable.sharedKey) === 1 ? { ...variable, sharedKey: undefined } : variable;
  return entries.map(({ name, first }) => {
    const definition = hosts.get(first)?.definition;
    const children = writer.fields(inlineOf(first).map(keepShared));
    const items = definition ? listEntryItems(context, definition) : [];
    const notes = takeNotes(context, items);
    const label = `${textToYaml(name)}:`;
    return children.length === 0
      ? createField(label, notes)
      : collectionField(label, children, notes);
  });
}

/** The items of `hosts` that define and amend a host. */
function listEntryItems({ comments }: Context, definition: HostDefinition): Item[] {
  return [definition, ...(definition.amended?.by ?? [])].flatMap(({ name, entry }) => {
    let item = comments.itemAt(entry?.node ?? name);
    while (item !== undefined && item.parent?.key !== 'hosts') item = item.parent;
    return item ?? [];
  });
}

/** Takes the comments of items, and those inside them that have found no place. A single one may stay on the line. */
function takeNotes(
  { comments, writer }: Context,
  items: readonly Item[],
): Pick<OutputField, 'above' | 'beside'> {
  const left = items.flatMap((item) => comments.listUnwritten(item));
  const last = left.at(-1)?.gap === undefined ? [] : left.splice(-1);
  const above = writer.ledger.take(left);
  return {
    above,
    beside: writer.ledger
      .take(last)
      .map((text) => `  ${text}`)
      .join(''),
  };
}

function groupField(context: Context, name: string): OutputField {
  const { groupsByName, defined, typed, comments, writer } = context;
  const label = `${textToYaml(name)}:`;
  const group = groupsByName.get(name);
  if (group === undefined || defined.has(name)) return createField(label, {});
  defined.add(name);
  const tag = typed.groups.get(name)?.tag;
  const vars = varsFields(context, group);
  const members = section('hosts:', memberFields(context, group, tag));
  const item = tag && comments.itemAt(tag);
  const entries = tag ? listTagEntries(tag) : [];
  for (const { source } of entries) writer.sources.add(source.path);
  const { above, beside } = takeNotes(
    context,
    entries.flatMap((entry) => comments.itemAt(entry) ?? []),
  );
  const children = group.children.map((child) => groupField(context, child));
  return createField(label, {
    above: [...above, ...describeTag(item)],
    beside,
    children: [...vars, ...members, ...section('children:', children)],
  });
}

function varsFields({ varsOf }: Context, { name, priority }: GroupLinks): OutputField[] {
  const values = varsOf(name);
  if (priority === undefined) return section('vars:', values);
  const fields = [wordField('ansible_group_priority:', String(priority)), ...values];
  return [collectionField('vars:', fields, { prefersInline: values.length === 0 })];
}

/** The `description` of a tag as a comment. */
function describeTag(item: Item | undefined): readonly string[] {
  const description = item?.children.find(({ key }) => key === 'description');
  const text = description && textOf(readNotation([notationOf(description)]));
  const lines = text?.trim().split('\n') ?? [];
  return lines.map((line) => `# ${escapeControls(line)}`.trimEnd());
}

/** A member has the comments of its item in the tag's `hosts`. */
function memberFields(context: Context, group: GroupLinks, tag: Tag | undefined): OutputField[] {
  const items = new Map<string, Item[]>();
  for (const listed of tag?.hosts?.withSpans() ?? []) {
    context.writer.sources.add(listed.source.path);
    const item = context.comments.itemAt(listed);
    const expansion = item && commentsIn(item).length > 0 ? expandRange(listed.name) : undefined;
    const first = expansion?.ok === true ? expansion.value[0] : undefined;
    if (item !== undefined && first !== undefined) memo(items, first, () => []).push(item);
  }
  // A host with a comment starts a new range.
  let start = '';
  const signatureOf = (host: string): string => (items.has(host) ? (start = host) : start);
  return foldHosts(context, group.hosts, signatureOf).map(({ name, first }) =>
    createField(`${textToYaml(name)}:`, takeNotes(context, items.get(first) ?? [])),
  );
}
