/** Help for what is right in Ansible's own inventories, and is written differently in ours. */
import type { Help } from '../../base/diagnostics/suggestion.js';
import { importHelp, savedListHelp } from '../../base/text/own-command.js';
import { anyOf, suggestName } from '../../formats/yaml/advice.js';
import { entriesOf, nodeAt } from '../../formats/yaml/look-up.js';
import type { Node } from '../../formats/yaml/node.js';
import { iniHostHelp } from './ini-host.js';
import { fitsPointer } from './inline-text.js';
import type { DataLocation } from './locate.js';
import { isAnsibleGroup } from './sections.js';

/** Help for an unknown field of the map at `pointer`. */
export function habitFieldHelp(
  { node, name = '' }: DataLocation,
  field: string,
  pointer: string,
): Help | undefined {
  if (pointer === '') return sectionHelp(node, field);
  if (fitsPointer('/tags/*', pointer)) return tagFieldHelp(name, field);
  if (fitsPointer('/hosts/*', pointer)) return hostFieldHelp(node, field);
  const isVariable = field === 'vars' || field.startsWith('ansible_');
  return pointer === '/host_defaults' && isVariable
    ? 'put variables below the top-level `vars`, or below the `vars` of a tag that `host_defaults` lists'
    : undefined;
}

/** Help for a value of the wrong type at `pointer`. */
export function habitValueHelp(
  { node, name = '' }: DataLocation,
  pointer: string,
): string | undefined {
  if (fitsPointer('/ansible/groups/*', pointer) && (node.kind === 'map' || node.kind === 'list'))
    return `\`ansible.groups\` takes only conditions; ${describeAsTag(name, node)}`;
  if (fitsPointer('/tags/*', pointer) && node.kind === 'list') return listedHostsHelp;
  if (node.kind === 'null' && /^\/tags\/[^/]+\/match(?:\/\d+)?$/.test(pointer))
    return 'put a pattern in quotes if it starts with `!`, `&` or `*`, as in `"!canary"`';
  if (node.kind === 'map' && fitsPointer('/tags/*/hosts/*', pointer)) return onlyNamesHelp;
  if (
    fitsPointer('/tags/*/hosts', pointer) &&
    entriesOf(node).some(({ value }) => entriesOf(value).length > 0)
  )
    return onlyNamesHelp;
  if (node.kind === 'string' && fitsPointer('/hosts/*', pointer)) return iniHostHelp(node.value);
  return name === 'vars' && (node.kind === 'list' || node.kind === 'string')
    ? 'write each variable as `name: value`, without a dash or `=`'
    : undefined;
}

/** Help for a tag that is named like a section of an INI inventory, such as `web:vars`. */
export function iniSectionHelp(name: string): string | undefined {
  const [, tag, section] = /^([\w-]+):(vars|children)$/.exec(name) ?? [];
  if (tag === undefined) return undefined;
  return section === 'vars'
    ? `name the tag \`${tag}\`, and put the variables below its \`vars\``
    : tagFieldHelp(tag, 'children');
}

const hostVarsHelp =
  'put the variables of a host below `vars` in its item of `hosts`, or in the folder `host_vars` beside the inventory';

const sectionHelps: ReadonlyMap<string, string> = new Map([
  [
    'group_vars',
    'put the variables of a group below `vars` in its entry of `tags`, or in the folder `group_vars` beside the inventory',
  ],
  ['host_vars', hostVarsHelp],
  ['hostvars', hostVarsHelp],
  ['_meta', hostVarsHelp],
  ['vars_files', 'list the files in `include`, and put the variables of each below its `vars`'],
]);

function sectionHelp(root: Node, field: string): Help | undefined {
  const value = nodeAt(root, field);
  if (value === undefined) return undefined;
  if (field === 'children' || (field === 'groups' && !hasOnlyConditions(value)))
    return groupsHelp(root, field, value);
  const isOurs = nodeAt(root, 'hosts')?.kind === 'list' || nodeAt(root, 'tags') !== undefined;
  if (!isOurs && nodeAt(nodeAt(root, '_meta'), 'hostvars') !== undefined)
    return savedListHelp(root.source.name, root.source.text);
  if (!isOurs && isAnsibleGroup(root, field)) return importHelp(root.source.name);
  if (field === 'all' || field === 'ungrouped')
    return `\`${field}\` is not written here: put variables below the top-level \`vars\`, hosts below \`hosts\`, and groups below \`tags\``;
  const isGroup = entriesOf(value).some(({ key }) => /^(?:hosts|children|vars)$/.test(key));
  return sectionHelps.get(field) ?? (isGroup ? describeAsTag(field, value) : undefined);
}

/** As in a file for Ansible's plugin `constructed`. These belong in `ansible.groups`. */
function hasOnlyConditions(groups: Node): boolean {
  const entries = entriesOf(groups);
  return entries.length > 0 && entries.every(({ value }) => /^(?:string|bool)$/.test(value.kind));
}

function groupsHelp(root: Node, field: string, groups: Node): Help {
  const notes = entriesOf(groups).flatMap(({ key, value }) => listMemberHelp(key, value));
  const hasTags = nodeAt(root, 'tags') !== undefined;
  const step = hasTags ? 'move them to `tags`' : `write \`tags\` instead of \`${field}\``;
  const text = [`groups are called tags here: ${step}`, ...notes.slice(0, 1)].join('; ');
  return hasTags ? text : anyOf(text, suggestName(field, 'tags'));
}

function describeAsTag(name: string, group: Node): string {
  return [
    `a group is a tag here: move \`${name}\` below the top-level \`tags\``,
    ...listMemberHelp(name, group),
  ].join('; ');
}

/** What else has to change when a group becomes a tag. */
function listMemberHelp(name: string, group: Node): readonly string[] {
  const fields = group.kind === 'list' ? ['hosts'] : entriesOf(group).map(({ key }) => key);
  return fields.flatMap((field) =>
    field === 'hosts' ? listedHostsHelp : (tagFieldHelp(name, field) ?? []),
  );
}

const listedHostsHelp =
  'a tag lists its hosts as `hosts: [NAME, …]`, and each of them is defined below the top-level `hosts`';

const onlyNamesHelp =
  'a tag lists only the names of its hosts: define each host and its `vars` below the top-level `hosts`';

function tagFieldHelp(tag: string, field: string): string | undefined {
  if (field === 'children')
    return `a tag does not list its children: write \`includes: [${tag}]\` in each of them`;
  if (field === 'variables')
    return `to demand a variable of its hosts, declare it below the top-level \`variables\` with \`required: ${tag}\`; for values, write \`vars\``;
  return field === 'disabled'
    ? 'a tag cannot be disabled: write `disabled` on its hosts, or in an amendment, whose name can be a range'
    : undefined;
}

/** Below `vars`, these names would be valid, and have no effect. */
const connectionFields: readonly (readonly [names: RegExp, variable: string])[] = [
  [/^(?:hostname|host|address|ip)$/, 'ansible_host'],
  [/^(?:ssh_)?port$/, 'ansible_port'],
  [/^(?:(?:ssh_|remote_)?user|username)$/, 'ansible_user'],
  [/^connection$/, 'ansible_connection'],
  [/^become$/, 'ansible_become'],
];

function hostFieldHelp(host: Node, field: string): string | undefined {
  const variable = connectionFields.find(([names]) => names.test(field))?.[1];
  if (nodeAt(host, 'name') !== undefined) {
    if (field.startsWith('ansible_')) return 'put it below `vars`';
    if (field === 'enabled' || field === 'active')
      return 'to take the host out, write `disabled: true`, or `disabled` with the reason';
    return variable && `put it below \`vars\`, as \`${variable}\``;
  }
  return field === findHostKey(host)
    ? `write \`name: ${field}\`, and put the variables of the host below \`vars\``
    : undefined;
}

/** The name in an item of `hosts` such as `web1: {rack: a3}`, or `web1:` with other fields beside it. */
export function findHostKey(host: Node): string | undefined {
  const [first, second] = entriesOf(host);
  const isHost =
    first !== undefined &&
    (first.value.kind === 'null' || (first.value.kind === 'map' && second === undefined)) &&
    !/^(?:vars|transport|tags|each|amends|disabled|default_tags)$|^\w+:/.test(first.key);
  return isHost ? first.key : undefined;
}
