/** Turns placed values into the texts of an ordinary inventory. Writes nothing to the disk. */
import type { Owner } from '../../../ansible/ask/outline/outline.js';
import type { GroupLinks } from '../../../inventory/vars-files/group-ranks.js';
import type { Source } from '../../../base/source/source.js';
import { agreeing, someNames } from '../../../base/text/some-names.js';
import { escapeControls } from '../../../base/text/terminal.js';
import type { Comment, Item } from '../../../formats/inventory-text/item.js';
import type { Node } from '../../../formats/yaml/node.js';
import { fieldsToYaml, type OutputField } from '../../import/write/field.js';
import { commentFields } from '../../import/write/values.js';
import type { CopiedFile, CopiedFiles } from '../copied-files.js';
import type { ListHiddenSources } from '../hidden-sources.js';
import type { GroupValue, Placement } from '../place-values.js';
import type { TypedHost, TypedValues } from '../typed-values.js';
import { valueKey } from '../values.js';
import { hostsFileFields } from './hosts-file.js';
import { hostsFile, planLayout, sharingTester, type Layout } from './layout.js';
import { SourceComments } from './source-comments.js';
import { VariableWriter, type OutputVariable } from './variable-fields.js';

export interface EjectedFile {
  /** Relative to the folder of the result. */
  readonly name: string;
  readonly text: string;
  /** The absolute paths of the files whose text it has. */
  readonly sources: readonly string[];
  /** True if it has an unencrypted secret from the state of an upstream. */
  readonly hasPlainSecret: boolean;
  readonly copyOf?: CopiedFile;
}

export interface WriteInput {
  readonly typed: TypedValues;
  readonly placement: Placement;
  readonly copied: CopiedFiles;
  readonly groups: readonly GroupLinks[];
  /** Maps the group of each service to the variables with its definition. */
  readonly definitions: ReadonlyMap<string, ReadonlyMap<string, Node>>;
  /** The files of the typed inventory, the main one first. */
  readonly sources: readonly Source[];
  readonly listHiddenSources: ListHiddenSources;
}

interface Context extends WriteInput {
  readonly comments: SourceComments;
  readonly layout: Pick<Layout, 'isInline' | 'isShared'>;
  /** Names the place of a value that overrides that of a group. */
  readonly locate: (place: Owner | CopiedFile, variable: string) => string;
}

/** `hosts.yml` comes last. */
export function writeFiles(input: WriteInput): readonly EjectedFile[] {
  const { placement, copied, groups, definitions, typed } = input;
  const groupVariables = new Map(
    groups.map(({ name }) => [
      name,
      [...(placement.groups.get(name)?.keys() ?? []), ...(definitions.get(name)?.keys() ?? [])],
    ]),
  );
  const layout = planLayout({ placement, copied, groupVariables });
  const locate: Context['locate'] = (place, variable) => {
    if ('path' in place) return layout.pathOfCopy(place);
    return place.kind === 'host' && layout.isInline(place.name, variable)
      ? hostsFile
      : layout.fileOf(place);
  };
  const context = { ...input, layout, locate, comments: new SourceComments(input.sources) };
  const copies = copied.all.map((file): EjectedFile => {
    const name = layout.pathOfCopy(file);
    return { name, text: file.text, sources: [file.path], hasPlainSecret: false, copyOf: file };
  });
  return [
    ...groups.flatMap(({ name }) => groupFile(context, layout, name) ?? []),
    ...typed.hosts.flatMap((host) => hostFile(context, layout, host) ?? []),
    ...copies,
    inventoryFile(context, hostsFile, (writer, group) =>
      groupFields(context, writer, listDefaults(context, group)),
    ),
  ];
}

/** An inventory file that has every value inline. */
export function writeSingleFile(input: WriteInput, name: string): EjectedFile {
  const context: Context = {
    ...input,
    comments: new SourceComments(input.sources),
    layout: { isInline: () => true, isShared: sharingTester(input.placement) },
    locate: (place) =>
      'kind' in place && place.kind === 'group'
        ? `the group ${place.name}`
        : "the value beside the host's name",
  };
  return inventoryFile(context, name, (writer, group) => {
    const values = listGroupVariables(context, group);
    const names = new Set(values.map((value) => value.name));
    const defaults = listDefaults(context, group).filter((each) => !names.has(each.name));
    return groupFields(context, writer, [...defaults, ...values]);
  });
}

function toFile(name: string, writer: VariableWriter, fields: readonly OutputField[]): EjectedFile {
  const { sources, hasPlainSecret } = writer;
  sources.delete('');
  return { name, text: fieldsToYaml(fields), sources: [...sources], hasPlainSecret };
}

function groupFile(context: Context, layout: Layout, group: string): EjectedFile | undefined {
  const writer = new VariableWriter(context.comments);
  const fields = groupFields(context, writer, listGroupVariables(context, group));
  if (fields.length === 0) return undefined;
  return toFile(layout.fileOf({ kind: 'group', name: group }), writer, fields);
}

function listDefaults({ typed }: Context, group: string): OutputVariable[] {
  return [...(typed.defaults.get(group) ?? [])].map(([name, span]) => ({
    name,
    value: span.value,
    span,
  }));
}

function listGroupVariables(context: Context, group: string): OutputVariable[] {
  const { typed, placement, definitions } = context;
  const placed = placement.groups.get(group);
  const sameAs = typed.groups.get(group)?.sameAs;
  const variables = [...(typed.groups.get(group)?.settings.keys() ?? [])].flatMap(
    (name): OutputVariable[] => {
      const entry = placed?.get(name);
      if (entry === undefined) return [];
      const remarks =
        sameAs === undefined
          ? describeValue(context, name, entry)
          : [`# Only for hosts that a play adds. The others get it from the group ${sameAs}.`];
      const sources = context.listHiddenSources(name, undefined);
      return [{ name, value: entry.value, span: entry.setting.written?.span, sources, remarks }];
    },
  );
  for (const [name, value] of definitions.get(group) ?? [])
    variables.push({ name, value, span: undefined, sharedKey: `definition of ${group}` });
  return variables;
}

function groupFields(
  { comments }: Context,
  writer: VariableWriter,
  variables: readonly OutputVariable[],
): OutputField[] {
  if (variables.length === 0) return [];
  const sections = variables.flatMap(({ span }) => listSections(span && comments.itemAt(span)));
  const heads = [...new Set(sections)].sort((left, right) => left.start - right.start);
  const head = writer.ledger.take(
    heads.flatMap((item) => [...(startsFile(item) ? [] : item.above), ...item.beside]),
  );
  return [
    ...commentFields(head.length === 0 ? [] : [...head, '']),
    ...writer.fields(variables),
    ...commentFields(writer.ledger.take(heads.flatMap(({ below }) => below))),
  ];
}

/** The keys above a variable whose comments describe all variables of its group. */
function listSections(item: Item | undefined): readonly Item[] {
  const parent = item?.parent;
  const isSection = ['vars', 'defaults', 'transport', 'options', 'host_defaults'].includes(
    parent?.key ?? '',
  );
  return parent && isSection ? [parent, ...listSections(parent)] : [];
}

/** Says if the value is not the group's alone, and where an edit of it would have no effect. */
function describeValue(
  { locate }: Context,
  variable: string,
  { mergedFrom, overriders }: GroupValue,
): readonly string[] {
  const places = [...overriders].map((place) => locate(place, variable));
  const remarks = [
    ...(mergedFrom.length < 2 ? [] : [`The result of ${someNames(mergedFrom)} together.`]),
    ...(places.length === 0
      ? []
      : [`On some hosts, ${someNames(places)} ${agreeing(places, 'wins', 'win')}.`]),
  ];
  return remarks.map((remark) => `# ${escapeControls(remark.replaceAll('`', ''))}`);
}

/** The values of a host that stand in `hosts.yml`, or else those of its own file. */
function listHostVariables(
  { placement, layout, listHiddenSources }: Context,
  typedHost: TypedHost,
  isInline: boolean,
): OutputVariable[] {
  const { values } = typedHost;
  const host = typedHost.host.name;
  const placed = placement.hosts.get(host);
  if (placed === undefined) return [];
  return [...new Set([...values.keys(), ...placed.keys()])].flatMap((name) => {
    const entry = placed.get(name);
    if (entry === undefined || layout.isInline(host, name) !== isInline) return [];
    const { value, key, origin } = entry;
    const span = origin === 'transport' ? value : key;
    const isShared = isInline && layout.isShared(entry);
    const sharedKey = isShared ? `${name} ${valueKey(value)}` : undefined;
    return { name, value, span, sharedKey, sources: listHiddenSources(name, typedHost.host) };
  });
}

function hostFile(context: Context, layout: Layout, typedHost: TypedHost): EjectedFile | undefined {
  const variables = listHostVariables(context, typedHost, false);
  if (variables.length === 0) return undefined;
  const writer = new VariableWriter(context.comments);
  const name = layout.fileOf({ kind: 'host', name: typedHost.host.name });
  return toFile(name, writer, writer.fields(variables));
}

/** The sections whose comments are kept even if what they describe is gone, as a disabled host is. */
const keptSections: ReadonlySet<string | undefined> = new Set([
  'hosts',
  'tags',
  'vars',
  'defaults',
  'host_defaults',
  'compose',
  'groups',
  'keyed_groups',
]);

function inventoryFile(
  context: Context,
  name: string,
  writeVars: (writer: VariableWriter, group: string) => readonly OutputField[],
): EjectedFile {
  const { typed, groups, comments, sources } = context;
  const writer = new VariableWriter(comments);
  const inline = new Map(
    typed.hosts.map((typedHost) => [
      typedHost.host.name,
      listHostVariables(context, typedHost, true),
    ]),
  );
  const paragraph = (source: Source, lines: readonly Comment[]): OutputField[] => {
    const kept = lines.filter(({ text }) => !/^#!|^# *yaml-language-server:/.test(text));
    if (kept.length === 0) return [];
    writer.sources.add(source.path);
    return commentFields(['', ...writer.ledger.take(kept), '']);
  };
  const roots = sources.flatMap((source) => comments.rootOf(source) ?? []);
  const head = roots.flatMap((root) => paragraph(root.source, listHeadComments(root)));
  const inlineOf = (host: string): readonly OutputVariable[] => inline.get(host) ?? [];
  const varsOf = (group: string): readonly OutputField[] => writeVars(writer, group);
  const body = hostsFileFields(writer, { typed, groups, comments, inlineOf, varsOf });
  const rest = roots
    .flatMap(({ children }) =>
      children.flatMap((item) => (item.key === 'ansible' ? item.children : item)),
    )
    .filter(({ key }) => keptSections.has(key))
    .flatMap((item) => paragraph(item.source, comments.listUnwritten(item)));
  const heading = rest.length === 0 ? [] : ['', '# The other comments of the typed inventory:'];
  return toFile(name, writer, [...head, ...body, ...commentFields(heading), ...rest]);
}

function startsFile(item: Item): boolean {
  return item.parent?.parent === undefined && item.parent?.children[0] === item;
}

/** The comments at the top of a file, and above its list of hosts. */
function listHeadComments({ above, children }: Item): readonly Comment[] {
  const leading = children.filter((item) => startsFile(item) || item.key === 'hosts');
  return [...above, ...leading.flatMap((item) => item.above)];
}
