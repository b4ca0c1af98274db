/** Tags and services as defined in the files, for the page: descriptions, settings, components and owned resources. */
import { patternText } from '../../inventory/model/tag-patterns.js';
import { memo } from '../../base/data/memo.js';
import { claimsOf } from '../../inventory/model/claims.js';
import { componentData, isSpecial, type Data } from '../../inventory/model/component-data.js';
import { dataToJson } from '../../inventory/model/json.js';
import type { Components, Inventory, Name, Service, Tag } from '../../inventory/model/inventory.js';
import { transportAsValue } from '../../inventory/model/transport.js';
import { isSensitive, redacted } from '../../base/secrecy/secrecy.js';
import { markerOf, type Document, type MapNode, type Node } from '../../formats/yaml/node.js';
import { escapeControls } from '../../base/text/terminal.js';
import { pathText } from '../../base/text/path-text.js';
import type { Span } from '../../base/source/source.js';
import { nodeText } from '../explain/explain-text.js';
import type { Ledger } from './page-ledger.js';
import type { NameIndexes } from './page-hosts.js';
import type {
  PageClaim,
  PageComponent,
  PageField,
  PageService,
  PageSetting,
  PageTag,
} from '@inventory-script/report-page/shape';
import { hidePlainSecrets } from '../../base/secrecy/hide-plain-secrets.js';
import type { ResolvedInventory } from '../../inventory/resolve/resolved-host.js';
import { pathFrom } from '../../base/source/path-from.js';
import { taskFiles } from '../../inventory/model/service-files.js';
import { overlayAlone } from '../../inventory/resolve/overlay.js';
import { listKeptTransports } from '../../inventory/resolve/transport-kinds.js';
import { entriesOf, nodeAt } from '../../formats/yaml/look-up.js';

/** The context needed to convert definitions. */
interface DefinitionContext {
  readonly ledger: Ledger;
  readonly documents: readonly Document[];
  /** The displayed name of a file. */
  readonly nameOf: (path: string) => string;
  readonly groupVars: ReturnType<typeof collectGroupVars>;
}

/** What each group of an ordinary inventory sets, inline and in files. Empty for our format. */
export function collectGroupVars({
  hosts,
  ordinaryGroups,
}: ResolvedInventory): ReadonlyMap<string, ReadonlySet<MapNode>> {
  const byGroup = new Map<string, Set<MapNode>>();
  for (const { files } of ordinaryGroups ? hosts : [])
    for (const { rank, vars } of files?.listLayers() ?? [])
      if (rank?.group) memo(byGroup, rank.group.name, () => new Set()).add(vars);
  return byGroup;
}

export function pageTags(
  { tags }: Inventory,
  numbers: NameIndexes,
  { ledger, documents, groupVars }: DefinitionContext,
): PageTag[] {
  const descriptions = descriptionsIn(documents, 'tags');
  return inOrder(tags.values(), numbers.tags).map((tag: Tag) => ({
    name: tag.name,
    order: tag.order,
    ...(tag.priority !== undefined && { priority: tag.priority }),
    location: ledger.location(tag),
    ...descriptionOf(descriptions, tag),
    includes: tag.includes.map((include) => include.name),
    ...(tag.patterns && { patterns: tag.patterns.map(patternText) }),
    services: tag.services.map((service) => [service.name, service.state]),
    vars: [tag.vars, ...(groupVars.get(tag.name) ?? [])].flatMap((vars) =>
      settingsOf(vars, ledger),
    ),
    ...(tag.defaults && { defaults: settingsOf(tag.defaults, ledger) }),
    ...(tag.transportLayer && { transport: transportSettings(tag, ledger) }),
  }));
}

function transportSettings(tag: Tag, ledger: Ledger): PageSetting[] {
  const written = listKeptTransports(tag)
    .map(transportAsValue)
    .reduce((lower, higher) => overlayAlone(lower, higher));
  return written.kind === 'map' ? settingsOf(written, ledger) : [];
}

/** Every leaf of a map, in file order. */
export function settingsOf(vars: MapNode | undefined, ledger: Ledger): PageSetting[] {
  const settings: PageSetting[] = [];
  const walk = (map: MapNode, keys: readonly string[]): void => {
    for (const entry of map.entries) {
      const { key, value } = entry;
      const path = [...keys, key];
      if (
        value.kind === 'map' &&
        value.entries.length > 0 &&
        value.marker === undefined &&
        !isSensitive(value)
      )
        walk(value, path);
      else
        settings.push([
          ledger.text(pathText(path)),
          ledger.location(value),
          ledger.text(textWithMarker(value)),
        ]);
    }
  };
  if (vars !== undefined) walk(hidePlainSecrets(vars), []);
  return settings;
}

function textWithMarker(node: Node): string {
  const marker = markerOf(node);
  return marker === undefined || node.kind === 'unset'
    ? nodeText(node, true)
    : `${marker} ${nodeText(node, true)}`;
}

export function pageServices(
  { services }: Inventory,
  numbers: NameIndexes,
  context: DefinitionContext,
): PageService[] {
  const descriptions = descriptionsIn(context.documents, 'services');
  return inOrder(services.values(), numbers.services).map((service: Service) => ({
    name: service.name,
    order: service.order ?? null,
    location: context.ledger.location(service),
    ...descriptionOf(descriptions, service),
    ...(service.file === undefined ? {} : { file: context.nameOf(service.components.path) }),
    components: [
      ...pageComponents(service.components, context),
      ...pageTasks(service.components, context),
    ],
    claims: pageClaims(service.components, context.ledger),
  }));
}

/** Includes defaults, as `show` does. The template text of a sensitive file is omitted. */
function pageComponents(
  components: Components,
  { ledger, nameOf }: DefinitionContext,
): PageComponent[] {
  const data = componentData(components);
  const { binaries, configs, processes } = components;
  const sections = [
    ['binary', 'binaries', binaries],
    ['config', 'configs', configs],
    ['process', 'processes', processes],
  ] as const;
  return sections.flatMap(([kind, section, named]) => {
    const byName = data[section];
    if (!(byName instanceof Map)) return [];
    return [...named].map((component): PageComponent => {
      const fields = fieldsOf(byName.get(component.name) as Data, nameOf);
      return {
        kind,
        name: component.name,
        location: ledger.location(component),
        fields: typeof fields === 'string' ? [] : fields,
      };
    });
  });
}

function pageTasks(components: Components, { ledger, nameOf }: DefinitionContext): PageComponent[] {
  return [
    ...(components.roles ?? []).map((role): PageComponent => ({
      kind: 'role',
      name: escapeControls(role.name),
      location: ledger.location(role),
      fields: (role.vars ? hidePlainSecrets(role.vars).entries : []).map(({ key, value }) => [
        escapeControls(key),
        fieldsOf({ special: value }, nameOf),
      ]),
    })),
    ...[...taskFiles(components)].map(([name, { span, value }]): PageComponent => ({
      kind: 'tasks',
      name,
      location: ledger.location(span),
      fields: [['file', escapeControls(nameOf(pathFrom(span.source, value)))]],
    })),
  ];
}

function fieldsOf(data: Data, nameOf: (path: string) => string): string | readonly PageField[] {
  if (isSpecial(data))
    return escapeControls(
      dataToJson(data, { unit: '', redact: true, inWords: true, markTemplates: false }, ''),
    );
  if (typeof data !== 'object') return escapeControls(String(data));
  if (Array.isArray(data))
    return data.map((item: Data) => String(fieldsOf(item, nameOf))).join(', ');
  const pairs: readonly (readonly [string, Data | undefined])[] =
    data instanceof Map
      ? [...(data as ReadonlyMap<string, Data>)]
      : Object.entries(data as Readonly<Record<string, Data | undefined>>);
  const isSecret = pairs.some(([name, value]) => name === 'sensitive' && value === true);
  return pairs.flatMap(([name, value]): PageField[] => {
    if (value === undefined || (Array.isArray(value) && value.length === 0)) return [];
    if (name === 'template' && typeof value === 'object')
      return [templateField(value, isSecret, nameOf)];
    if (name === 'file' && typeof value === 'string')
      return [[name, escapeControls(nameOf(value))]];
    return [[name, fieldsOf(value, nameOf)]];
  });
}

function templateField(
  template: Data,
  isSecret: boolean,
  nameOf: (path: string) => string,
): PageField {
  const { file, inline } = template as Readonly<Record<string, Data | undefined>>;
  if (typeof file === 'string') return ['template', escapeControls(nameOf(file))];
  if (file !== undefined) return ['template', fieldsOf(file, nameOf)];
  if (isSecret || inline === undefined) return ['template', redacted];
  return [
    'template',
    typeof inline === 'string'
      ? inline.split('\n').map(escapeControls).join('\n')
      : fieldsOf(inline, nameOf),
  ];
}

/** The resources that components own. */
function pageClaims(components: Components, ledger: Ledger): PageClaim[] {
  return claimsOf(components).map(({ kind, key, component, span }) => [
    kind,
    escapeControls(key),
    component,
    ledger.location(span),
  ]);
}

/**
 * Reads descriptions from the syntax trees, because the model does not contain them. They are keyed
 * by the location of the tag or service name.
 */
function descriptionsIn(
  documents: readonly Document[],
  section: 'tags' | 'services',
): ReadonlyMap<string, string> {
  const descriptions = new Map<string, string>();
  for (const { root } of documents) {
    for (const entry of entriesOf(nodeAt(root, section))) {
      const description = nodeAt(entry.value, 'description');
      if (description?.kind === 'string') descriptions.set(keyOf(entry), description.value);
    }
  }
  return descriptions;
}

function keyOf({ source, start }: Span): string {
  return `${start} ${source.path}`;
}

function descriptionOf(
  descriptions: ReadonlyMap<string, string>,
  span: Span,
): { readonly description?: string } {
  const description = descriptions.get(keyOf(span));
  return description === undefined ? {} : { description: escapeControls(description) };
}

function inOrder<T extends Name>(items: Iterable<T>, numbers: ReadonlyMap<string, number>): T[] {
  return [...items].sort((a, b) => (numbers.get(a.name) ?? 0) - (numbers.get(b.name) ?? 0));
}
