/** The groups of an inventory in Ansible's YAML format, and the places that Ansible's messages are about. */
import { textAt, type Source, type Span } from '../../base/source/source.js';
import type { Entry, Node } from '../../formats/yaml/node.js';
import { plainType } from '../../formats/yaml/read/plain-scalars.js';
import { entriesOf, nodeAt } from '../../formats/yaml/look-up.js';
import { parseAnsibleYaml } from '../../formats/yaml/read/ansible-yaml.js';
import { expandRange } from '../../inventory/model/host-range.js';
import { patternOf } from './outline/outline.js';

/** Each group with the name of its parent, in the order in which Ansible reads them. */
export function listYamlGroups(
  node: Node | undefined,
  parent = '',
): readonly (readonly [group: Entry, parent: string])[] {
  return entriesOf(node).flatMap((group) => [
    [group, parent] as const,
    ...listYamlGroups(nodeAt(group.value, 'children'), group.key),
  ]);
}

const sections = new Set(['hosts', 'children', 'vars']);

/** Ansible names no line for most faults of a YAML inventory. This finds the first that can be meant. */
export function locateYamlFault(source: Source, message: string): Span | undefined {
  const root = parseAnsibleYaml(source);
  if (!root.ok) return root.error.code === 'syntax/whole-file-vault' ? undefined : root.error.span;
  const isSkipping = message.startsWith('Skipping');
  for (const [group, parent] of listYamlGroups(root.value)) {
    const fault = isSkipping ? findSkipped(group, message) : findRefused(group, parent, message);
    if (fault !== undefined) return fault;
  }
  return undefined;
}

function findSkipped(group: Entry, message: string): Entry | undefined {
  if (message.startsWith(`Skipping '${group.key}'`)) return group;
  return entriesOf(group.value).find(({ key }) =>
    message.includes(`(${key}) in group (${group.key})`),
  );
}

function findRefused(group: Entry, parent: string, message: string): Entry | undefined {
  const isMap = ({ kind }: Node): boolean => kind === 'map' || kind === 'null';
  const isName = (entry: Entry): boolean => plainType(textAt(entry)) === 'string';
  const isUnknown = !isMap(group.value) && message.includes(group.key);
  if (!isName(group) || isUnknown || message.includes(`'${group.key}' as child to '${parent}'`))
    return group;
  const isBadHost = (host: Entry): boolean =>
    !isName(host) ||
    !expandRange(patternOf(host)).ok ||
    (!isMap(host.value) && message.includes('expected dictionary'));
  return (
    entriesOf(group.value).find(
      ({ key, value }) => sections.has(key) && !isMap(value) && value.kind !== 'string',
    ) ??
    entriesOf(nodeAt(group.value, 'hosts')).find(isBadHost) ??
    entriesOf(nodeAt(group.value, 'vars')).find(
      ({ key, value }) =>
        key === 'ansible_group_priority' && message.includes(`'${textAt(value)}'`),
    )
  );
}
