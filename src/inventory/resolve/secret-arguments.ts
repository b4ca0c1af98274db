/**
 * Finds the arguments for ssh that may have a secret, or a route, in a play, before the variables are merged. It goes by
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

type ValueTest = (value: Node) => boolean;

export function secretTester(inventory: Inventory): ValueTest {
  return reachTester(inventory, holdsRedacted);
}

/** Returns a test that a value passes if it `holds` something, or if its templates lead to a value that does. */
export function reachTester(inventory: Inventory, holds: ValueTest): ValueTest {
  const holders = once(() => findHolders(inventory, holds));
  return oncePerObject(
    (value: Node) => holds(value) || listWords(value).some((word) => holders().has(word)),
  );
}

/** The variables that pass such a test on some host. */
function findHolders(
  { vars, defaults, ungrouped, tags, hosts, ansible }: Inventory,
  holds: ValueTest,
): ReadonlySet<string> {
  const holders = new Set<string>();
  const readersOf = new Map<string, Set<string>>();
  const add = (name: string, value: Node): void => {
    if (holds(value)) holders.add(name);
    for (const word of listWords(value)) memo(readersOf, word, () => new Set<string>()).add(name);
  };
  const layers = new Set([
    ...vars,
    ...defaults,
    ungrouped?.defaults,
    ...[...tags.values()].flatMap((tag) => [tag.vars, tag.defaults]),
    ...hosts.map(({ definition }) => definition.vars),
  ]);
  for (const layer of layers)
    for (const { key, value } of layer?.entries ?? []) add(variableName(key, ansible), value);
  for (const host of hosts)
    for (const { name, value } of transportVariables(host)) add(name, value);
  // Iterating over a set includes the names that are added meanwhile.
  for (const name of holders) for (const reader of readersOf.get(name) ?? []) holders.add(reader);
  return holders;
}

/** The words of all templates in a value. They include the variables that the templates read. */
export function listWords(value: Node): readonly string[] {
  if (value.kind === 'map') return value.entries.flatMap((entry) => listWords(entry.value));
  if (value.kind === 'list') return value.items.flatMap(listWords);
  return value.kind === 'string' && holdsTemplate(value.value)
    ? (value.value.match(/\w+/g) ?? [])
    : [];
}
