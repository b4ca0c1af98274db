/**
 * Adds `inventory_unknown`, which lists the values that are not known yet (`docs/ansible.md`, "Values
 * that are not known yet").
 *
 * With `defaults` or `group_variables`, a host also gets such values from its groups. Ansible
 * does not merge the maps of groups. So a variable that is unknown on any group has a companion,
 * `inventory_unknown_DIGEST`, on each group that sets it. Ansible picks the companion as it picks the
 * variable, and `inventory_unknown` is a template that joins the companions.
 * Loads late: only inventories with upstreams have unknown values.
 */
import { mayBecomeTemplate } from '@inventory-script/jinja/template-markers';
import { byCodePoint } from '../../base/data/order.js';
import { shortHash } from '../../base/data/short-hash.js';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { resolveDeclared } from '../../base/source/path-from.js';
import { spanOf, type Span } from '../../base/source/source.js';
import { commandFor } from '../../base/text/own-command.js';
import { pathText } from '../../base/text/path-text.js';
import type { Entry, MapNode, Node, UnknownNode } from '../../formats/yaml/node.js';
import type { Inventory } from '../../inventory/model/inventory.js';
import { listExports } from '../../inventory/model/unknown-template.js';
import { findInlineVariables } from '../../inventory/resolve/inline-variables.js';
import { valuesByAnsibleName } from '../../inventory/resolve/received-values.js';
import type { ResolvedHost, ResolvedInventory } from '../../inventory/resolve/resolve.js';
import type { ComposedVariable } from '../../inventory/resolve/resolved-host.js';
import { variablesIn, withSecretVariables } from './secret-variables.js';
import { gapsOfHost, gapsOfVariable, type Gap } from './unknown-paths.js';
import { hasInlineVariables } from '../../inventory/model/has-defaults.js';
import { listAllDefaults } from '../../inventory/resolve/defaults.js';

const listName = 'inventory_unknown';

/** The companion of all variables that a listed host has itself. */
const ownName = `${listName}_own`;

type GroupVariables = ReadonlyMap<string, ReadonlyMap<string, Node>>;

/** Gives the hosts `inventory_unknown`, and variables for the secrets embedded in strings. */
export function withUpstreamVariables(resolved: ResolvedInventory): ResolvedInventory {
  const { inventory } = resolved;
  const onGroups = hasInlineVariables(inventory)
    ? listUnknownNames(findInlineVariables(resolved))
    : [];
  const hosts = resolved.hosts.map((host) => {
    const added = describeHost(host, inventory, onGroups);
    const composed = [...host.composed, ...added].sort((a, b) => byCodePoint(a.name, b.name));
    return withSecretVariables(added.length === 0 ? host : { ...host, composed });
  });
  return { ...resolved, hosts };
}

/** Like `withUpstreamVariables`, for the variables of groups. */
export function withUpstreamVariablesOnGroups(groups: GroupVariables): GroupVariables {
  const onGroups = listUnknownNames(groups);
  const complete = (values: ReadonlyMap<string, Node>): ReadonlyMap<string, Node> => {
    const all = new Map(values);
    for (const [name, value] of values) {
      for (const secret of variablesIn(value)) all.set(secret.name, secret.value);
      if (!onGroups.includes(name)) continue;
      all.set(companionOf(name), describeGaps(gapsOfVariable(name, value), value));
      all.set(listName, joinInPlay(onGroups.map(companionOf), value));
    }
    return all;
  };
  return new Map([...groups].map(([group, values]) => [group, complete(values)]));
}

/** The variables that are unknown on some group, as a whole or in part. */
function listUnknownNames(groups: GroupVariables): readonly string[] {
  const names = [...groups.values()].flatMap((values) =>
    [...values].flatMap(([name, value]) => (gapsOfVariable(name, value).length > 0 ? name : [])),
  );
  return [...new Set(names)].sort(byCodePoint);
}

/** A listed host keeps its own values, so a group can only bring those that it lacks. */
function describeHost(
  host: ResolvedHost,
  inventory: Inventory,
  onGroups: readonly string[],
): readonly ComposedVariable[] {
  const span = host.host.definition.name;
  const gaps = gapsOfHost(host, inventory);
  const values = onGroups.length === 0 ? undefined : valuesByAnsibleName(host, inventory.ansible);
  const lacking = onGroups.filter((name) => values?.has(name) !== true).map(companionOf);
  if (gaps.length === 0)
    return lacking.length === onGroups.length
      ? []
      : [{ name: listName, value: joinInPlay(lacking, span) }];
  const own = describeGaps(gaps, span);
  return lacking.length === 0
    ? [{ name: listName, value: own }]
    : [
        { name: listName, value: joinInPlay([ownName, ...lacking], span) },
        { name: ownName, value: own },
      ];
}

/** The variable's own name need not be one that Jinja can read. */
function companionOf(name: string): string {
  return `${listName}_${shortHash(name).toString(16).padStart(8, '0')}`;
}

/** A template for the union of the maps in these variables. It is undefined if that is empty. */
function joinInPlay(names: readonly string[], span: Span): Node {
  const maps = names.map((name) => `${name} | default({})`).join(', ');
  return { kind: 'string', value: `{{ {} | combine(${maps}) or undef() }}`, ...spanOf(span) };
}

/** Path → the exports that it waits for, in path order. */
function describeGaps(gaps: readonly Gap[], span: Span): MapNode {
  const texts = new Map(gaps.map(({ keys, nodes }) => [pathText(keys), listExports(nodes)]));
  const paths = [...texts.keys()].sort(byCodePoint);
  const entries = paths.map((key): Entry => {
    const value = texts.get(key) ?? '';
    return {
      key,
      value: { kind: mayBecomeTemplate(value) ? 'unsafe' : 'string', value, ...spanOf(span) },
      ...spanOf(span),
    };
  });
  return { kind: 'map', entries, ...spanOf(span) };
}

/** One error for each unknown value, as `unknown: error` requires. */
export function findUnknown({ hosts, inventory }: ResolvedInventory): Diagnostic[] {
  const byPosition = new Map<string, UnknownNode>();
  const defaults = listAllDefaults(inventory).flatMap(({ vars }) => vars.entries);
  const add = (gaps: readonly Gap[]): void => {
    for (const node of gaps.flatMap(({ nodes }) => nodes))
      byPosition.set(`${node.source.path} ${node.start}`, node);
  };
  for (const { key, value } of defaults) add(gapsOfVariable(key, value));
  for (const host of hosts) add(gapsOfHost(host, inventory));
  return [...byPosition.values()].map((node) =>
    diagnostic(
      'upstream/not-known',
      spanOf(node),
      `\`${listExports([node])}\` is not known yet: ${node.references[0]?.reason ?? ''}`,
      { help: helpFor(node, inventory.upstreams) },
    ),
  );
}

function helpFor({ references }: UnknownNode, upstreams: Inventory['upstreams']): string {
  const names = new Set(references.map((reference) => reference.name.split('.', 1)[0] ?? ''));
  const commands = upstreams.flatMap(({ name, directory }) =>
    names.has(name) && directory !== undefined
      ? [`\`${commandFor(resolveDeclared(directory))('apply')}\``]
      : [],
  );
  return `run ${commands.join(' and ')} first, or remove \`unknown: error\``;
}
