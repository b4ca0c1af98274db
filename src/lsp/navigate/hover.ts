/**
 * Builds hovers in Markdown. A hover shows one of the following:
 * - a variable's values, each with its source and hosts;
 * - an export's type and value, or why the value is unknown;
 * - a name's definition;
 * - a field's purpose.
 */
import { patternText } from '../../inventory/model/tag-patterns.js';
import { describePriority } from '../../inventory/model/describe-priority.js';
import { isDisabled } from '../../inventory/model/disabled-hosts.js';
import { findSensitiveTemplates } from '../../inventory/model/sensitive-templates.js';
import { formatLocation } from '../../base/source/position.js';
import { usesOf, type Use } from '../../query/explain/uses.js';
import { redactRanges } from '../../base/secrecy/redact-text.js';
import type { Node } from '../../formats/yaml/node.js';
import { pathAt, type PathStep } from '../../formats/yaml/path-at.js';
import { parseDocument } from '../../formats/yaml/read/parse.js';
import { sketchOf } from '../../formats/yaml/read/sketch.js';
import { commandFor } from '../../base/text/own-command.js';
import { shorten } from '../../base/text/shorten.js';
import type { Span } from '../../base/source/source.js';
import { typeText } from '../../inventory/types/type.js';
import type { OwnExport } from '../../inventory/upstream/own-exports.js';
import { mayHoldReferences } from '../../inventory/upstream/reference-text.js';
import type { Analysis } from '../session/analysis.js';
import {
  descriptionIn,
  exportDescription,
  paragraphs,
  pluginDescriptions,
} from '../language/descriptions.js';
import { embeddedCode, tokensWithSpans } from '../language/embedded-code.js';
import { stepsBelowVars } from '../language/expected-type.js';
import { exportsOf } from '../session/exports-of.js';
import {
  aboutDeclaration,
  aboutValue,
  aboutVariable,
  hostsText,
  originLine,
} from './hover-variable.js';
import { describeSourceName } from './hover-source.js';
import type { Mention } from './mentions.js';
import { hostsIn, definitionsOf, nameAt } from './navigate.js';
import { partOfExport, partValueText } from '../language/parts.js';
import { referencePartAt, type ReferencePart } from './reference-part.js';
import { keyAt } from './same-key.js';
import { fieldsAt, schemasAt } from '../language/schema-at.js';
import type { LocatedDocument } from '../session/session.js';
import { typeFieldsAt } from '../complete/type-fields.js';
import { yamlTags } from '../complete/yaml-tags.js';

interface Hover {
  readonly text: string;
  readonly span: Span;
}

export function hoverAt(
  located: LocatedDocument,
  offset: number,
  analyses: readonly Analysis[],
): Hover | undefined {
  const mention = nameAt(located, offset);
  const steps = pathAt(located.draft.root, offset);
  if (mention !== undefined) {
    const text = aboutName(located, mention, analyses);
    return text === undefined
      ? undefined
      : { text: text + aboutOrigins(located, steps), span: mention.span };
  }
  const part = referencePartAt(located, offset, analyses);
  if (part !== undefined)
    return { text: aboutPart(part) + aboutOrigins(located, steps), span: part.span };
  const last = steps.at(-1);
  if (last === undefined) return undefined;
  const wordHover =
    aboutYamlTag(located, last, offset) ??
    aboutPlugin(located, last.node, offset) ??
    aboutKey(located, offset, analyses);
  if (wordHover !== undefined) return wordHover;
  const span = last.entry !== undefined && offset <= last.entry.end ? last.entry : last.node;
  const text = [aboutValue(located, steps), aboutField(located, steps, analyses)]
    .filter((paragraph) => paragraph !== undefined)
    .join('\n\n');
  return text === '' ? undefined : { text, span };
}

/**
 * The hover for a variable that is read, declared or composed. Keys that a layer sets are handled
 * by `aboutValue`.
 */
function aboutKey(
  located: LocatedDocument,
  offset: number,
  analyses: readonly Analysis[],
): Hover | undefined {
  const key = keyAt(located, offset);
  if (
    key?.kind !== 'variable' ||
    (key.role === 'set' && pathAt(located.draft.root, offset)[0]?.key !== 'ansible')
  )
    return undefined;
  const text = aboutVariable(located.analysis, key.path.keys, analyses);
  return text === undefined ? undefined : { text, span: key.span };
}

function aboutPlugin({ draft }: LocatedDocument, node: Node, offset: number): Hover | undefined {
  const token = embeddedCode(draft)
    .jinja.filter((code) => code.node === node)
    .flatMap(tokensWithSpans)
    .find(({ span }) => span !== node && span.start <= offset && offset < span.end);
  if (token?.kind !== 'filter' && token?.kind !== 'test') return undefined;
  const plugin = pluginDescriptions(token.kind).find(({ name }) => name === token.text);
  return (
    plugin && {
      text: `**${token.kind}** \`${plugin.signature}\`\n\n${plugin.description}`,
      span: token.span,
    }
  );
}

/** Describes the YAML tag after a key. */
function aboutYamlTag(
  { draft: { source } }: LocatedDocument,
  { entry }: PathStep,
  offset: number,
): Hover | undefined {
  if (entry === undefined) return undefined;
  const [match = '', tag = ''] = /^: +(!\w+)/.exec(source.text.slice(entry.end)) ?? [];
  const end = entry.end + match.length;
  const span = { source, start: end - tag.length, end };
  const text = span.start <= offset && offset < end ? yamlTags.get(tag) : undefined;
  return text === undefined ? undefined : { text, span };
}

/** Lists the origins of the values that a string references; empty if it has no references. */
function aboutOrigins({ analysis }: LocatedDocument, steps: readonly PathStep[]): string {
  const node = steps.at(-1)?.node;
  if (node?.kind !== 'string' || !mayHoldReferences(node.value)) return '';
  const origins = analysis.bestResolution().loaded.workspace.upstreams?.originsAt(node) ?? [];
  return origins.length === 0 ? '' : `\n\n${origins.map(originLine).join('  \n')}`;
}

function aboutName(
  { analysis }: LocatedDocument,
  mention: Mention,
  analyses: readonly Analysis[],
): string | undefined {
  const { kind, name } = mention;
  const [definition] = definitionsOf(mention, analyses);
  const head = headOf(mention);
  switch (kind) {
    case 'tag':
      return aboutTag(analysis, mention) ?? (definition && head);
    case 'service':
      return aboutService(analysis, mention) ?? (definition && head);
    case 'export':
      return aboutExport(mention, analyses);
    case 'upstream':
      return `${head}${definition === undefined ? ' is not declared' : `: \`${analysis.upstreams.get(name) ?? 'no inventory found'}\``}`;
    case 'host source':
    case 'source field':
      return describeSourceName(analysis, mention) ?? (definition && head);
    case 'host':
      return definition && aboutHost(analysis, mention);
    default:
      return definition === undefined
        ? undefined
        : `${head}\n\n\`\`\`yaml\n${dedentedSource(definition.value)}\n\`\`\``;
  }
}

function headOf({ kind, name }: Mention): string {
  return `**${kind}** \`${name}\``;
}

function aboutTag(analysis: Analysis, mention: Mention): string | undefined {
  const resolution = analysis.bestResolution();
  const tag = resolution.loaded.inventory.tags.get(mention.name);
  if (tag === undefined) return undefined;
  const hosts = usesOf(
    { kind: 'tag', name: mention.name, span: mention.span },
    resolution.resolved,
  );
  const includes =
    tag.includes.length === 0
      ? ''
      : `, includes ${tag.includes.map((include) => `\`${include.name}\``).join(', ')}`;
  const matches = (tag.patterns ?? []).map((pattern) => `, matches \`${patternText(pattern)}\``);
  return [
    `${headOf(mention)}, order ${tag.order}${describePriority(tag)}${includes}${matches.join('')}`,
    descriptionIn(analysis, 'tags', tag.name) ?? '',
    tag.amended
      ? `amended at ${tag.amended.by.map((entry) => `\`${formatLocation(entry)}\``).join(', ')}`
      : '',
    namesOf(hosts),
  ]
    .filter((paragraph) => paragraph !== '')
    .join('\n\n');
}

function aboutExport(mention: Mention, analyses: readonly Analysis[]): string | undefined {
  const ownExport = exportsOf(analyses, mention.scope).find(
    (exported) => exported.name === mention.name,
  );
  return (
    ownExport &&
    paragraphs(
      `${headOf(mention)}: \`${typeText(ownExport.type)}\``,
      exportDescription(mention.scope, mention.name, analyses),
      exportValue(ownExport, mention.scope),
    )
  );
}

function aboutService(analysis: Analysis, mention: Mention): string | undefined {
  const resolution = analysis.bestResolution();
  const service = resolution.loaded.inventory.services.get(mention.name);
  if (service === undefined) return undefined;
  const hosts = usesOf(
    {
      kind: 'service',
      name: mention.name,
      keys: [],
      node: { kind: 'null', ...mention.span },
      span: mention.span,
    },
    resolution.resolved,
  );
  return `${headOf(mention)}, order ${service.order ?? 'missing'}\n\n${namesOf(hosts)}`;
}

/** For a range, it describes the first host. */
function aboutHost(analysis: Analysis, mention: Mention): string {
  const { resolved } = analysis.bestResolution();
  const [name] = hostsIn(mention.name);
  const first = (resolved.withDisabled ?? resolved).hosts.find(({ host }) => host.name === name);
  const isOff = first?.host.name === mention.name && isDisabled(first.host);
  const head = `${headOf(mention)}${isOff ? ', disabled' : ''}`;
  const tags = first?.tags ?? [];
  return tags.length === 0
    ? `${head}, no tags`
    : `${head}\n\ntags, by order: ${tags.map((tag) => `\`${tag.name}\` (${tag.order})`).join(', ')}`;
}

function aboutPart(part: ReferencePart): string {
  return (
    paragraphs(
      `\`${part.name}\`: \`${typeText(part.type)}\``,
      part.description,
      partValueText(part, part.name.replace(/^[^.]*\./, '')),
    ) ?? ''
  );
}

function exportValue(exported: OwnExport, inventory: string | undefined): string {
  return exported.value === undefined && !exported.sensitive
    ? `known after apply: \`${commandFor(inventory)(`exports ${exported.name}`)}\` shows the applied value`
    : partValueText(partOfExport(exported), exported.name);
}

/** The source text of a node, without the indentation of its first line. */
function dedentedSource(node: Node | undefined): string {
  if (node === undefined) return '';
  const { source, start, end } = node;
  const indent = start - (source.text.lastIndexOf('\n', start - 1) + 1);
  const root = source.text.includes('sensitive')
    ? (parseDocument(source).value.root ?? sketchOf(source))
    : undefined;
  const secrets = findSensitiveTemplates(root).flatMap((secret) =>
    secret.start >= start && secret.start < end
      ? [{ start: secret.start - start, end: secret.end - start }]
      : [],
  );
  const lines = redactRanges(source.text.slice(start, end), secrets)
    .split('\n')
    .map((line, index) => (index === 0 ? line : line.replace(new RegExp(`^ {0,${indent}}`), '')));
  return shorten(lines.join('\n').replaceAll('```', '`` `'), 600);
}

function namesOf(uses: readonly Use[]): string {
  const names = [...new Set(uses.map(({ host }) => host.host.name))];
  if (names.length === 0) return 'not on any host';
  return hostsText(names);
}

function aboutField(
  { draft, analysis }: LocatedDocument,
  steps: readonly PathStep[],
  analyses: readonly Analysis[],
): string | undefined {
  const path = steps.map(({ key }) => (typeof key === 'number' ? 0 : key));
  const keys = draft.kind === 'service_file' ? undefined : stepsBelowVars(path);
  if (keys !== undefined && keys.length > 0) return aboutDeclaration(analysis, keys, analyses);
  // A list item shows the description of its list.
  while (typeof path.at(-1) === 'number') path.pop();
  const last = path.at(-1);
  if (typeof last !== 'string') return undefined;
  const parentNode = steps.at(-2)?.node ?? draft.root;
  const type =
    parentNode.kind === 'map'
      ? parentNode.entries.find((entry) => entry.key === 'type')?.value
      : undefined;
  const field = fieldsAt(
    schemasAt(draft.kind, path.slice(0, -1)),
    type?.kind === 'string' ? type.value : undefined,
  ).get(last);
  return field?.description ?? typeFieldsAt(draft.kind, path.slice(0, -1)).get(last);
}
