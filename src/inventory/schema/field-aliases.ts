/**
 * Recognizes fields that use another tool's name or are one level too high, and suggests a valid
 * replacement.
 */
import type { Help } from '../../base/diagnostics/suggestion.js';
import { anyOf, suggestName, writeText } from '../../formats/yaml/advice.js';
import { findEntry, type Node } from '../../formats/yaml/node.js';
import { textAt } from '../../base/source/source.js';
import { nearest, didYouMean } from '../../base/text/suggest.js';
import { fieldsOf, type DataLocation } from './locate.js';
import { fitsPointer, inlineText } from './inline-text.js';
import { nodeAt } from '../../formats/yaml/look-up.js';

interface FieldAlias {
  /** The JSON pointer of the map that has the field; a `*` is any one key or index. */
  readonly parentPattern: string;
  readonly names: RegExp;
  /** The correct field name. */
  readonly field: string;
  /**
   * A template for the new value, in which `$` is the original value. By default the value is
   * unchanged.
   */
  readonly value?: string;
}

const fieldAliases: readonly FieldAlias[] = [
  { parentPattern: '/hosts/*', names: /^(?:hostname|host|fqdn)$/, field: 'name' },
  {
    parentPattern: '/hosts/*',
    names: /^(?:hostname|host|address|ip|ansible_host)$/,
    field: 'vars',
    value: '{ansible_host: $}',
  },
  { parentPattern: '/hosts/*', names: /^(?:host_?vars|variables)$/, field: 'vars' },
  { parentPattern: '/hosts/*', names: /^(?:groups?|roles?)$/, field: 'tags' },
  {
    parentPattern: '/*/*/transport',
    names: /^(?:address|hostname|ip|ansible_host)$/,
    field: 'host',
  },
  { parentPattern: '/*/*/transport', names: /^(?:ansible_port|ssh_port)$/, field: 'port' },
  {
    parentPattern: '/*/*/transport',
    names: /^(?:username|login|remote_user|ansible_user)$/,
    field: 'user',
  },
  {
    parentPattern: '/*/*/transport',
    names: /^(?:key|key_file|private_key|private_key_file|ssh_key|ansible_ssh_private_key_file)$/,
    field: 'identity_file',
  },
  {
    parentPattern: '/*/*/transport',
    names: /^(?:bastion|jump|jump_host)$/,
    field: 'proxy_jump',
  },
  { parentPattern: '/tags/*', names: /^(?:precedence|weight)$/, field: 'order' },
  { parentPattern: '/tags/*', names: /^(?:ansible_)?group_priority$/, field: 'priority' },
  { parentPattern: '/tags/*', names: /^(?:parents?|inherits|extends)$/, field: 'includes' },
  { parentPattern: '/tags/*', names: /^group_vars$/, field: 'vars' },
  { parentPattern: '/services/*', names: /^priority$/, field: 'order' },
  { parentPattern: '/services/*', names: /^(?:path|src)$/, field: 'file' },
  { parentPattern: '/secret_sources/*', names: /^(?:path|src)$/, field: 'file' },
  { parentPattern: '/upstreams/*', names: /^(?:dir|directory|folder|path)$/, field: 'source' },
  { parentPattern: '/binaries/*', names: /^(?:name|pkg)$/, field: 'package' },
  { parentPattern: '/configs/*', names: /^(?:dest|destination)$/, field: 'path' },
  { parentPattern: '/configs/*', names: /^(?:file|src)$/, field: 'template', value: '{file: $}' },
  {
    parentPattern: '/configs/*',
    names: /^(?:content|inline)$/,
    field: 'template',
    value: '{inline: $}',
  },
  { parentPattern: '/configs/*/template', names: /^src$/, field: 'file' },
  { parentPattern: '/configs/*/copy', names: /^src$/, field: 'file' },
  { parentPattern: '/configs/*/template', names: /^content$/, field: 'inline' },
];

/** Finds the field that `name` is an alias for, unless the map already has that field. */
function findAlias(location: DataLocation, name: string, pointer: string): FieldAlias | undefined {
  const { node, schema } = location;
  const fields = fieldsOf(schema, node);
  return fieldAliases.find(
    ({ parentPattern, names, field }) =>
      names.test(name) &&
      fitsPointer(parentPattern, pointer) &&
      (fields.length === 0 || fields.includes(field)) &&
      !hasField(node, field),
  );
}

/** Suggests a replacement for an unknown field that is a common alias of a known one. */
export function fieldAliasHelp(
  location: DataLocation,
  name: string,
  pointer: string,
): Help | undefined {
  const alias = findAlias(location, name, pointer);
  const entry = location.node.kind === 'map' ? findEntry(location.node, name) : undefined;
  if (alias === undefined || entry === undefined) return undefined;
  const valueText = inlineText(entry.value);
  if (valueText === undefined)
    return alias.value === undefined ? suggestName(name, alias.field) : didYouMean(alias.field);
  const span = { source: entry.source, start: entry.start, end: entry.value.end };
  const advice = writeText(
    `${alias.field}: ${(alias.value ?? '$').replace('$', () => valueText)}`,
    {
      span,
    },
  );
  if (alias.value === undefined) return anyOf(advice.text, suggestName(name, alias.field));
  // An anchor, alias or tag between the key and its value would be lost.
  return textAt(span) === `${name}: ${valueText}` ? advice : advice.text;
}

const connectionPlugin =
  /^(?:winrm|psrp|paramiko(?:_ssh)?|docker|podman|buildah|kubectl|lx[cd]|incus|chroot|jail|libssh|network_cli|netconf|httpapi|aws_ssm|\w+\.\w+\.\w+)$/;

/** Help for the name of a connection plugin as the `type` of a transport. */
export function connectionTypeHelp({ name }: DataLocation, type: string): string | undefined {
  return name === 'transport' && connectionPlugin.test(type)
    ? `write \`type: plugin, connection: ${type}\`, and put its settings below \`options\`, as in \`options: {ansible_user: admin}\``
    : undefined;
}

/** Finds an unknown key that is probably a misspelling or alias of the field `missing`. */
export function misnamedField(
  location: DataLocation,
  missing: string,
  pointer: string,
): string | undefined {
  const { node, schema } = location;
  if (node.kind !== 'map') return undefined;
  const fields = new Set([...fieldsOf(schema, node), ...allFields(schema)]);
  return node.entries.find(
    ({ key }) =>
      !fields.has(key) &&
      (key.startsWith(`${missing}:`) ||
        nearest(key, fields) === missing ||
        findAlias(location, key, pointer)?.field === missing),
  )?.key;
}

/** The fields of all variants. */
function allFields({ oneOf = [] }: DataLocation['schema']): readonly string[] {
  return oneOf.flatMap(({ properties = {} }) => Object.keys(properties));
}

function hasField(node: Node, name: string): boolean {
  return nodeAt(node, name) !== undefined;
}
