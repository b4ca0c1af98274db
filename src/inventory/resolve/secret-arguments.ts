/**
 * Finds the arguments for ssh that may have a secret in a play, before the variables are merged. It goes by
 * the words in templates, for all hosts at once, and so may find too many. It does not see `group_vars`.
 *
 *     vars: {gate: !vault …, route: "admin@{{ gate }}"}
 *     hosts: [{name: db, transport: {proxy_jump: "{{ route }}"}}]
 */
import { holdsTemplate } from '@inventory-script/jinja/template-markers';
import { memo, once, oncePerObject } from '../../base/data/memo.js';
import { holdsRedacted } from '../../base/secrecy/secrecy.js';
import type { Node } from '../../formats/yaml/node.js';
import type { Inventory } from '../model/inventory.js';
import { variableName } from '../model/safe-name.js';
import { transportVariables } from './transport.js';

export type SecretTest = (value: Node) => boolean;

export function secretTester(inventory: Inventory): SecretTest {
  const secretNames = once(() => findSecretNames(inventory));
  return oncePerObject(
    (value: Node) =>
      holdsRedacted(value) || listWords(value).some((word) => secretNames().has(word)),
  );
}

/** The variables that hold a secret on some host, or whose templates lead to one. */
function findSecretNames({ vars, tags, hosts, ansible }: Inventory): ReadonlySet<string> {
  const secretNames = new Set<string>();
  const readersOf = new Map<string, Set<string>>();
  const add = (name: string, value: Node): void => {
    if (holdsRedacted(value)) secretNames.add(name);
    for (const word of listWords(value)) memo(readersOf, word, () => new Set<string>()).add(name);
  };
  const layers = new Set([
    ...vars,
    ...[...tags.values()].map((tag) => tag.vars),
    ...hosts.map(({ definition }) => definition.vars),
  ]);
  for (const layer of layers)
    for (const { key, value } of layer?.entries ?? []) add(variableName(key, ansible), value);
  for (const host of hosts)
    for (const { name, value } of transportVariables(host)) add(name, value);
  // Iterating over a set includes the names that are added meanwhile.
  for (const name of secretNames)
    for (const reader of readersOf.get(name) ?? []) secretNames.add(reader);
  return secretNames;
}

/** The words of all templates in a value. They include the variables that the templates read. */
function listWords(value: Node): readonly string[] {
  if (value.kind === 'map') return value.entries.flatMap((entry) => listWords(entry.value));
  if (value.kind === 'list') return value.items.flatMap(listWords);
  return value.kind === 'string' && holdsTemplate(value.value)
    ? (value.value.match(/\w+/g) ?? [])
    : [];
}
