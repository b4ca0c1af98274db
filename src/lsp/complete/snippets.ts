/** Snippets, for editors that support them: whole definitions, and the start of a field's value. */
import type { FileKind, Schema } from '../../inventory/schema/locate.js';
import { candidate, matches, stepsInService, type Candidate } from './candidate.js';
import { takes } from '../language/schema-at.js';
import type { CompletionTarget } from './completion-target.js';

/** By section: what the snippet defines, its first line, and the lines that are indented below that. */
type SnippetTable = ReadonlyMap<unknown, readonly [string, ...string[]]>;

const definitions: SnippetTable = new Map([
  ['hosts', ['host', '- name: ${1:name}', 'tags: [$2]']],
  ['tags', ['tag', '${1:name}:', 'order: ${2:10}', 'vars:', '  $0']],
  [
    'services',
    [
      'service',
      '${1:name}:',
      'order: ${2:10}',
      'binaries:',
      '  package: {type: ${3|deb,rpm|}, package: ${4:name}}',
    ],
  ],
  ['upstreams', ['upstream', '${1:name}:', 'source: $0']],
  ['exports', ['export', '${1:name}:', 'type: ${2:string}']],
  ['variables', ['declaration', '${1:name}:', 'type: ${2:string}']],
  ['types', ['enum', '${1:Name}:', 'enum: [${2:value}]']],
] as const);

const components: SnippetTable = new Map([
  ['binaries', ['binary', '${1:name}:', 'type: ${2|deb,rpm|}', 'package: ${3:name}']],
  [
    'configs',
    ['config', '${1:name}:', 'path: ${2:/etc/name.conf}', 'template: {file: ${3:name.conf.j2}}'],
  ],
  ['processes', ['process', '${1:name}:', 'type: systemd', 'unit: ${2:name}.service']],
] as const);

/**
 * Suggests a snippet for a new definition if the cursor is on an otherwise empty line in a section.
 */
export function completeDefinition(kind: FileKind, target: CompletionTarget): Candidate[] {
  const { path, slot, isFlow, isClosed } = target;
  if (slot !== 'key' || isFlow || isClosed) return [];
  const inService = stepsInService(kind, path);
  const [table, steps] = inService.length > 0 ? [components, inService] : [definitions, path];
  const [noun, ...lines] = (matches(steps, ['*']) ? table.get(steps[0]) : undefined) ?? [];
  return noun === undefined
    ? []
    : [candidate(target, 'snippet', `new ${noun}`, { snippet: lines.join('\n  '), rank: 2 })];
}

/**
 * Returns a snippet that inserts a field with the brackets or line break that its value needs;
 * undefined if it needs neither.
 */
export function fieldSnippet(
  target: CompletionTarget,
  name: string,
  schema: Schema,
): string | undefined {
  if (target.slot !== 'key' || target.isClosed || takes(schema, 'string')) return undefined;
  if (takes(schema, 'object')) return target.isFlow ? `${name}: {$0}` : `${name}:\n  $0`;
  if (!takes(schema, 'array')) return undefined;
  const firstKey = { hosts: 'name', keyed_groups: 'key' }[name];
  return firstKey === undefined || target.isFlow
    ? `${name}: [$0]`
    : `${name}:\n  - ${firstKey}: $0`;
}
