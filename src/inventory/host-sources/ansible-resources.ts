/**
 * Describes the resources of Terraform's Ansible providers that a source does not read. They hold
 * groups and variables that its hosts do not get. Of the values, only a port is shown.
 */
import { counted } from '../../base/text/counted.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { holdsSensitive, isSensitive } from '../../base/secrecy/secrecy.js';
import { shorten } from '../../base/text/shorten.js';
import type { Node } from '../../formats/yaml/node.js';
import type { RawRecord } from './answer.js';
import { scalarText } from './field-references.js';

export interface Instance {
  readonly type: string;
  readonly record: RawRecord;
}

/** `ansible/ansible` has the first two types, and the older `nbering/ansible` has all four. */
export const ansibleTypes = /^ansible_(?:host|group|host_var|group_var)$/;

const maxGroups = 30;
const maxNames = 30;

/** One line for each group, and one for each other type. */
export function describeAnsibleResources(instances: readonly Instance[]): string[] {
  return [...groupedBy(instances, ({ type }) => type)].flatMap(([type, same]) => {
    const described = type === 'ansible_group' ? same.slice(0, maxGroups) : [];
    const rest = same.length - described.length;
    const noun = described.length === 0 ? 'resource' : 'more resource';
    return [
      ...described.map(({ record }) => `${type} ${describeGroup(record)}`),
      ...(rest === 0 ? [] : [`${counted(rest, noun)} of the type ${type}`]),
    ];
  });
}

function describeGroup(record: RawRecord): string {
  const name = showText(record.get('name') ?? record.get('inventory_group_name'));
  const children = record.get('children');
  const childNames = children?.kind === 'list' && !isSensitive(children) ? children.items : [];
  const parts = [
    ...listNames('children', childNames.map(showText)),
    ...describeVariables(record.get('variables') ?? record.get('vars')),
  ];
  return parts.length === 0 ? name : `${name}: ${parts.join('; ')}`;
}

function describeVariables(variables: Node | undefined): string[] {
  if (variables?.kind !== 'map') return [];
  if (isSensitive(variables)) return ['sensitive variables'];
  const names = variables.entries.map(({ key, value }) => {
    const text = showText(value);
    return /^ansible_(?:ssh_)?port$/.test(key) && /^\d+$/.test(text)
      ? `${key}=${text}`
      : forComment(key);
  });
  return listNames('variables', names);
}

function listNames(label: string, names: readonly string[]): string[] {
  const rest = names.length > maxNames ? ` and ${names.length - maxNames} more` : '';
  return names.length === 0 ? [] : [`${label} ${names.slice(0, maxNames).join(', ')}${rest}`];
}

function showText(node: Node | undefined): string {
  return node === undefined || holdsSensitive(node) ? '?' : forComment(scalarText(node) ?? '?');
}

function forComment(text: string): string {
  return shorten(text, 60).replace(/[\p{C}\p{Zl}\p{Zp}]/gu, '?');
}
