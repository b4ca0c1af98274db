/** Tags and services as defined in the files, for the page: descriptions, settings, components and owned resources. */
import { patternText } from '../../inventory/model/tag-patterns.js';
import { memo } from '../../base/data/memo.js';
import { claimsOf } from '../../inventory/model/claims.js';
import { componentData, isSpecial, type Data } from '../../inventory/model/component-data.js';
import type { Components, Inventory, Service, Tag } from '../../inventory/model/inventory.js';
import { transportAsValue } from '../../inventory/model/transport.js';
import { isSensitive, redacted } from '../../base/secrecy/secrecy.js';
import { markerOf, type Document, type MapNode, type Node } from '../../formats/yaml/node.js';
import { escapeControls, escapeLines } from '../../base/text/terminal.js';
import { pathText } from '../../base/text/path-text.js';
import type { Span } from '../../base/source/source.js';
import { nodeText } from '../explain/explain-text.js';
import type { Ledger } from './page-ledger.js';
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
import { byCodePoint } from '../../base/data/order.js';
import { oneLineJson } from '../explain/one-line-json.js';
import { keyOfSpan } from '../../analysis/playbooks/model.js';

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
  { ledger, documents, groupVars }: DefinitionContext,
): PageTag[] {
  const describe = readDescriptions(documents, 'tags');
  return inPageOrder(tags).map((tag) => ({
    name: tag.name,
    order: tag.order,
    ...(tag.priority !== undefined && { priority: tag.priority }),
    location: ledger.location(tag),
    ...describe(tag),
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
  const listLeaves = (map: MapNode, keys: readonly string[]): PageSetting[] =>
    map.entries.flatMap(({ key, value }): PageSetting[] => {
      const path = [...keys, key];
      if (
        value.kind === 'map' &&
        value.entries.length > 0 &&
        value.marker === undefined &&
        !isSensitive(value)
      )
        return listLeaves(value, path);
      return [
        [ledger.text(pathText(path)), ledger.location(value), ledger.text(textWithMarker(value))],
      ];
    });
  return vars === undefined ? [] : listLeaves(hidePlainSecrets(vars), []);
}

function textWithMarker(node: Node): string {
  const marker = markerOf(node);
  const text = nodeText(node, true);
  return marker === undefined || node.kind === 'unset' ? text : `${marker} ${text}`;
}

export function pageServices({ services }: Inventory, context: DefinitionContext): PageService[] {
  const describe = readDescriptions(context.documents, 'services');
  return inPageOrder(services).map((service) => ({
    name: service.name,
    order: service.order ?? null,
    location: context.ledger.location(service),
    ...describe(service),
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
  if (isSpecial(data)) return escapeControls(oneLineJson(data.special, true));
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
      return [[name, describeTemplate(value, isSecret, nameOf)]];
    if (name === 'file' && typeof value === 'string')
      return [[name, escapeControls(nameOf(value))]];
    return [[name, fieldsOf(value, nameOf)]];
  });
}

/** The file of a template, or else its text. */
function describeTemplate(
  template: Data,
  isSecret: boolean,
  nameOf: (path: string) => string,
): PageField[1] {
  const { file, inline } = template as Readonly<Record<string, Data | undefined>>;
  if (file !== undefined) return fieldsOf(typeof file === 'string' ? nameOf(file) : file, nameOf);
  if (isSecret || inline === undefined) return redacted;
  return typeof inline === 'string' ? escapeLines(inline) : fieldsOf(inline, nameOf);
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
 * Reads descriptions from the syntax trees, because the model does not contain them. The returned function takes the
 * place of a tag's or service's name, and gives its field `description`, if any.
 */
function readDescriptions(
  documents: readonly Document[],
  section: 'tags' | 'services',
): (name: Span) => { readonly description?: string } {
  const entries = documents.flatMap(({ root }) => entriesOf(nodeAt(root, section)));
  const nodes = new Map(
    entries.map((entry) => [keyOfSpan(entry), nodeAt(entry.value, 'description')]),
  );
  return (name) => {
    const node = nodes.get(keyOfSpan(name));
    return node?.kind === 'string' ? { description: escapeControls(node.value) } : {};
  };
}

/** Sorts tags or services by order and then by name. The page refers to them by their indexes in this list. */
export function inPageOrder<T extends Tag | Service>(items: ReadonlyMap<string, T>): T[] {
  return [...items.values()].sort(
    (a, b) => (a.order ?? 0) - (b.order ?? 0) || byCodePoint(a.name, b.name),
  );
}
