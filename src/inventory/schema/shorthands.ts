/**
 * Suggests a valid replacement for a value that has the wrong shape but a clear intent: a name
 * instead of a map, a single value instead of a list, or a number without its unit.
 */
import type { Help } from '../../base/diagnostics/suggestion.js';
import { writeText } from '../../formats/yaml/advice.js';
import { findEntry, type Node } from '../../formats/yaml/node.js';
import { nanosecondsOf } from '../../base/text/duration.js';
import { variantsOf, type DataLocation } from './locate.js';
import { conversionHelp } from './conversion-help.js';
import { fitsPointer, inlineText } from './inline-text.js';

/** Returns the replacement for a value's source text; undefined if the intent is unclear. */
type Correction = (valueText: string, node: Node) => string | undefined;

/** How to expand a scalar at each JSON pointer. `*` matches any one key or index. */
const corrections: readonly (readonly [pointer: string, correct: Correction])[] = [
  ['/hosts/*', (name, node) => (isInFlow(node) ? `{name: ${name}}` : `name: ${name}`)],
  ['/hosts/*/transport', transportOf],
  ['/tags/*/transport', transportOf],
  ['/tags/*/services/*', assignedService],
  ['/upstreams/*', (source) => `{source: ${source}}`],
  ['/exports/*', (value) => (value === '[]' ? undefined : `{value: ${value}}`)],
  ['/secret_sources/*', (file) => `{type: yaml, file: ${file}}`],
  ['/state', (file) => `{type: file, file: ${file}}`],
  ['/services/*', (file) => `{order: 10, file: ${file}}`],
  ['/binaries/*', (name) => `{type: rpm, package: ${name}}`],
  ['/configs/*', (path) => `{path: ${path}, template: {file: ${templateFor(path)}}}`],
  ['/processes/*', (unit) => `{type: systemd, unit: ${unit}}`],
  ['/configs/*/template', (file) => `{file: ${file}}`],
  ['/configs/*/copy', (file) => `{file: ${file}}`],
  [
    '/processes/*/timeout',
    (seconds) => ((nanosecondsOf(`${seconds}s`) ?? 0n) > 0n ? `${seconds}s` : undefined),
  ],
];

/** Pointers at which non-string values are corrected too. */
const takesAnyScalar = /^\/exports\/|^\/tags\/[^/]*\/services\/|\/timeout$/;

/** Maps keyed by name, which users often write as lists of names. */
const mapsOfNames = ['/tags', '/tags/*/services'];

/** Suggests a correction for a value of the wrong type at `pointer`, if one is known. */
export function shorthandHelp(located: DataLocation, pointer: string): Help | undefined {
  const { node, parent, name } = located;
  if (name !== undefined && mapsOfNames.some((pattern) => fitsPointer(pattern, pointer)))
    return namesAsMap(name, node);
  const valueText = inlineText(node);
  if (valueText === undefined) return pointer === '/hosts' ? hostsHelp(node) : undefined;
  if (fitsPointer('/binaries/*/version', pointer) && isNumber(node) && isRpm(parent))
    return `write it in full, \`epoch:version-release.arch\`: \`version: "0:${valueText}-1.noarch"\``;
  const [pattern = '', correct] =
    corrections.find(([candidate]) => fitsPointer(candidate, pointer)) ?? [];
  const corrected =
    node.kind === 'string' || takesAnyScalar.test(pointer) ? correct?.(valueText, node) : undefined;
  if (corrected !== undefined)
    return writeText(corrected, { lead: leadOf(pattern, located), span: node });
  return name === undefined ? undefined : conversionHelp(located, name);
}

/** Returns the prefix shown before a corrected value: its field name or list dash. */
function leadOf(pattern: string, { node, name = '' }: DataLocation): string {
  if (pattern === '/hosts/*') return isInFlow(node) ? '' : '- ';
  return pattern.endsWith('*') ? '' : `${name}: `;
}

/** Help for `hosts` written as a block map instead of a list. */
function hostsHelp(node: Node): string | undefined {
  const [first] = node.kind === 'map' ? node.entries : [];
  return first && `write each host as an item of a list: \`- name: ${first.key}\``;
}

function transportOf(type: string): string {
  return type === 'ssh' || type === 'local'
    ? `{type: ${type}}`
    : `{type: plugin, connection: ${type}}`;
}

/** Suggests converting a name, or a list of names, to a map with those keys. */
function namesAsMap(key: string, node: Node): Help | undefined {
  const names = (node.kind === 'list' ? node.items : [node]).map(inlineText);
  return names.every((name) => name !== undefined && /^[A-Za-z0-9][\w-]*$/.test(name))
    ? writeText(`{${names.map((name) => `${name ?? ''}: {}`).join(', ')}}`, {
        lead: `${key}: `,
        span: node,
        isCertain: true,
      })
    : undefined;
}

function assignedService(valueText: string): string | undefined {
  if (valueText === 'present' || valueText === 'true') return '{}';
  return valueText === 'absent' || valueText === 'false' ? '{state: absent}' : undefined;
}

function templateFor(path: string): string {
  return `templates/${path.split('/').at(-1) ?? 'file'}.j2`;
}

function isRpm(binary: Node | undefined): boolean {
  const type = binary?.kind === 'map' ? findEntry(binary, 'type')?.value : undefined;
  return type?.kind === 'string' && type.value === 'rpm';
}

/** Suggests a value for a missing field, if there are only a few candidates. */
export function missingFieldHelp(
  located: DataLocation,
  field: string,
  pointer: string,
): string | undefined {
  if (field === 'type') {
    const { properties } = located.schema;
    const fixedType = properties?.type?.const ?? [];
    const types = [variantsOf(located.schema, located.node), fixedType]
      .flat()
      .map((type) => `\`type: ${type}\``);
    return types.length === 0 ? undefined : `add ${types.join(' or ')}`;
  }
  if (field === 'template' && fitsPointer('/configs/*', pointer))
    return 'add `template: {file: PATH}` or `template: {inline: TEXT}`';
  return undefined;
}

/** Other tools' values for `type` and `state`, mapped to ours. */
const valueAliases: Readonly<Record<string, string>> = {
  apt: 'deb',
  dpkg: 'deb',
  dnf: 'rpm',
  yum: 'rpm',
  started: 'running',
  service: 'systemd',
  installed: 'present',
  removed: 'absent',
};

/** Translates another tool's value to ours, if the result is in `allowed`. */
export function translateValue(value: string, allowed: readonly string[]): string | undefined {
  const equivalent = Object.hasOwn(valueAliases, value) ? valueAliases[value] : undefined;
  return equivalent !== undefined && allowed.includes(equivalent) ? equivalent : undefined;
}

function isNumber({ kind }: Node): boolean {
  return kind === 'int' || kind === 'float';
}

/** True for an item of a list in brackets. */
function isInFlow({ source, start }: Node): boolean {
  return !/-\s+$/.test(source.text.slice(Math.max(0, start - 20), start));
}
