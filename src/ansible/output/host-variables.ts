/**
 * The variables of a host as Ansible receives them. Transport variables and composed variables
 * override merged ones, and `inventory_tags`, `inventory_services` and `inventory_secret_sources`
 * are added. Names are in their safe form, in code point order. Each variable and each shared list
 * is serialized only once, however many hosts have it.
 *
 * An entry is one variable as it is printed, `"name": value`. A part is the entry of a variable that
 * does not come from the merge: a transport variable, a composed one, or one of the three above.
 */
import type { Inventory, Tag, TagService } from '../../inventory/model/inventory.js';
import {
  dataToJson,
  jsonList,
  namesJson,
  nodeToJson,
  type JsonStyle,
} from '../../inventory/model/json.js';
import { secretSourceData } from '../../inventory/model/secret-source-data.js';
import type { ResolvedHost, ResolvedInventory } from '../../inventory/resolve/resolve.js';
import { serviceData } from '../../inventory/resolve/service-data.js';
import type { Assignment } from '../../inventory/resolve/services.js';
import { transportVariables, type TransportVariable } from '../../inventory/resolve/transport.js';
import type { Variable } from '../../inventory/resolve/variables.js';
import { pushAll, countBefore } from '../../base/data/arrays.js';
import { byCodePoint } from '../../base/data/order.js';

/** The position of a generated or host-specific variable among the merged variables. */
interface VariableSlot {
  readonly name: string;
  /** The number of merged variable names that sort before it. */
  readonly rank: number;
  /** True if a merged variable may have the same name, in which case this one overrides it. */
  readonly isMerged: boolean;
  /** `"name": ` */
  readonly key: string;
}

/** A generated or host-specific variable with its position. */
export interface SlotEntry<T> {
  readonly slot: VariableSlot;
  readonly entry: T;
}

/**
 * Writes the variables of hosts as JSON objects, each after the text `before`. `indent` is the indentation of the
 * closing brace.
 */
export function hostVariablesWriter(
  resolved: ResolvedInventory,
  style: JsonStyle,
  indent: string,
): (host: ResolvedHost, before: string) => string {
  const { partsOf, entryOf } = entryMakers(resolved, style, indent + style.unit, (text) => text);
  const write = entriesWriter(style, indent);
  /** The last host whose text may serve the next host too, as in a range. */
  let last: { readonly host: ResolvedHost; readonly text: string } | undefined;
  return (host, before) => {
    const transport = transportVariables(host.host);
    const isShared = transport.length + host.composed.length === 0 && !host.isAlone;
    if (isShared && last !== undefined && isAlike(last.host, host)) return before + last.text;
    const entries = interleave(host.variables(), partsOf(host, transport), entryOf);
    if (!isShared) return write(entries, before);
    const text = write(entries, '');
    last = { host, text };
    return before + text;
  };
}

/**
 * Returns a function that prints `before`, then `entries` as a JSON object. It mutates `entries`.
 */
export function entriesWriter(
  { unit }: JsonStyle,
  indent: string,
): (entries: string[], before: string) => string {
  const inner = indent + unit;
  const separator = unit === '' ? ', ' : `,\n${inner}`;
  const [open, close] = unit === '' ? ['{', '}'] : [`{\n${inner}`, `\n${indent}}`];
  return (entries, before) => {
    if (entries.length === 0) return `${before}{}`;
    // A single join avoids copying the string again. This is most of the output of a large
    // inventory.
    entries[0] = before + open + (entries[0] ?? '');
    entries.push((entries.pop() ?? '') + close);
    return entries.join(separator);
  };
}

/**
 * Interleaves merged variables with `parts`; both must be sorted by name. A part replaces a merged
 * variable of the same name.
 */
export function interleave<T>(
  variables: readonly Variable[],
  parts: readonly SlotEntry<T>[],
  entryOf: (variable: Variable) => T,
): T[] {
  const entries: T[] = [];
  let index = 0;
  for (const { slot, entry } of parts) {
    const { rank, isMerged } = slot;
    for (
      let variable = variables[index];
      variable !== undefined && variable.rank < rank;
      variable = variables[++index]
    )
      entries.push(entryOf(variable));
    if (isMerged && variables[index]?.rank === rank) index++;
    entries.push(entry);
  }
  for (let variable = variables[index]; variable !== undefined; variable = variables[++index])
    entries.push(entryOf(variable));
  return entries;
}

/** Converts variables to output entries. */
interface EntryMakers<T> {
  /**
   * Returns the entries of a host's transport, composed and generated variables, sorted by name.
   */
  readonly partsOf: (
    host: ResolvedHost,
    transport: readonly TransportVariable[],
  ) => readonly SlotEntry<T>[];
  /** Returns the entry of a merged variable. */
  readonly entryOf: (variable: Variable) => T;
}

/**
 * Formats each entry as `"name": value` with the indentation `inner`, and passes it to `make`.
 * Shared entries are built only once.
 */
export function entryMakers<T>(
  { inventory, names }: ResolvedInventory,
  style: JsonStyle,
  inner: string,
  make: (text: string) => T,
): EntryMakers<T> {
  const slotOf = slotFinder(names);
  const part = (name: string, json: string): SlotEntry<T> => {
    const slot = slotOf(name);
    return { slot, entry: make(slot.key + json) };
  };
  const itemOf = serviceWriter(inventory, style, inner + style.unit);
  const servicesOf = remember((services: readonly Assignment[]) =>
    part('inventory_services', jsonList(services.map(itemOf), style, inner)),
  );
  const tagsOf = remember((tags: readonly Tag[]) =>
    part(
      'inventory_tags',
      namesJson(
        tags.map((tag) => tag.name),
        style,
        inner,
      ),
    ),
  );
  const secretSourceParts = secretSourcesJson(inventory, style, inner).map((json) =>
    part('inventory_secret_sources', json),
  );
  const variablePart = ({ name, value }: TransportVariable): SlotEntry<T> =>
    part(name, nodeToJson(value, style, inner));
  return {
    entryOf: variableWriter(names, style, inner, make),
    partsOf(host, transport) {
      // The result of `map` changes its kind once this is optimized, and `interleave` is then compiled again.
      const parts: SlotEntry<T>[] = [];
      for (const variable of transport) parts.push(variablePart(variable));
      pushAll(parts, secretSourceParts);
      parts.push(servicesOf(host.services, host.isAlone));
      parts.push(tagsOf(host.tags, host.isAlone));
      if (host.composed.length > 0) {
        pushAll(parts, host.composed.map(variablePart));
        parts.sort((a, b) => byCodePoint(a.slot.name, b.slot.name));
      }
      return parts;
    },
  };
}

/** Whether two hosts have identical output, as consecutive hosts of a range usually do. */
function isAlike(left: ResolvedHost, right: ResolvedHost): boolean {
  const { definition } = left.host;
  const { definition: rightDefinition } = right.host;
  return (
    left.tags === right.tags &&
    left.services === right.services &&
    // Check this first: for a host with its own `vars`, each call of `variables()` merges again.
    (definition === rightDefinition ||
      (definition.vars === undefined && rightDefinition.vars === undefined)) &&
    left.variables() === right.variables()
  );
}

/** Returns a memoized function that finds a name's slot in the sorted merged variable `names`. */
function slotFinder(names: readonly string[]): (name: string) => VariableSlot {
  const slotsByName = new Map<string, VariableSlot>();
  return (name) => {
    let slot = slotsByName.get(name);
    if (slot === undefined) {
      const rank = rankOf(name, names);
      slotsByName.set(
        name,
        (slot = { name, rank, isMerged: names[rank] === name, key: `${JSON.stringify(name)}: ` }),
      );
    }
    return slot;
  };
}

/** Counts the sorted `names` that come before `name`. */
function rankOf(name: string, names: readonly string[]): number {
  return countBefore(names, (other) => byCodePoint(other, name) < 0);
}

/** Converts variables to entries, caching those that several tag sets share. */
function variableWriter<T>(
  names: readonly string[],
  style: JsonStyle,
  indent: string,
  make: (text: string) => T,
): (variable: Variable) => T {
  const quoted = names.map((name) => JSON.stringify(name));
  const textsById: (T | undefined)[] = [];
  const write = ({ rank, value }: Variable): T =>
    make(`${quoted[rank] ?? ''}: ${nodeToJson(value, style, indent)}`);
  return (variable) =>
    variable.id < 0 ? write(variable) : (textsById[variable.id] ??= write(variable));
}

/** Serializes items of `inventory_services`, once for each service assignment in a tag. */
function serviceWriter(
  inventory: Inventory,
  style: JsonStyle,
  indent: string,
): (assignment: Assignment) => string {
  const textsByService = new Map<TagService, string>();
  return (assignment) => {
    let text = textsByService.get(assignment.tagService);
    if (text === undefined) {
      const json = dataToJson(serviceData(assignment, inventory), style, indent);
      textsByService.set(assignment.tagService, (text = style.share?.(json) ?? json));
    }
    return text;
  };
}

/** The JSON of the secret sources, which every host receives; an empty list if there are none. */
function secretSourcesJson(
  { secretSources }: Inventory,
  style: JsonStyle,
  indent: string,
): readonly string[] {
  return secretSources.size === 0
    ? []
    : [dataToJson(secretSourceData(secretSources.values()), style, indent)];
}

/** Memoizes `make`, except for keys that belong to a single host. */
function remember<K, V>(make: (key: K) => V): (key: K, isAlone: boolean) => V {
  const cache = new Map<K, V>();
  return (key, isAlone) => {
    if (isAlone) return make(key);
    let value = cache.get(key);
    if (value === undefined) cache.set(key, (value = make(key)));
    return value;
  };
}
