/**
 * What the inventory plugin in `packages/collection` reads: the plan of `--list`, with each distinct
 * value printed once. The format is private. Each line is a JSON object:
 *
 *   {"format": 2}
 *   {"groups": {NAME: {"children", "hosts", "vars"}}, "copied": {GROUP: [NAME]}, "second_names": [GROUP], "disabled": [HOST]}
 *   {"parts": [VALUE], "entries": [{NAME: VALUE}], "models": {HOST: [ENTRY]}, "copies": [[HOST, MODEL, {NAME: VALUE}]]}   repeated
 *
 * The groups are as in `--list`, and `copied` names those of their variables that `group_variables` has put there.
 * Parts and entries are numbered from 0 across all lines. A part is a map or list inside a value,
 * where `{"__ansible_part": PART}` stands for it; no real value has a key with that prefix.
 * A model is a host with the list of its entries. A copy has the variables of a model, with other values for some.
 */
import { memo } from '../../base/data/memo.js';
import { listLeftOut } from '../../inventory/model/disabled-hosts.js';
import type { JsonStyle } from '../../inventory/model/json.js';
import { indexSecondNames } from '../../inventory/model/tag-groups.js';
import type { ResolvedHost, ResolvedInventory } from '../../inventory/resolve/resolve.js';
import { transportVariables } from '../../inventory/resolve/transport.js';
import type { Variable } from '../../inventory/resolve/variables.js';
import { listCopiedVariables } from './group-entries.js';
import { entryMakers, interleave, type SlotEntry } from './host-variables.js';
import { emitGroup, planList, type ListChunk, type ListPlan } from './list.js';

const style: JsonStyle = { unit: '', redact: false, markTemplates: true };

/** The plugin decodes one line while the next is written, and never holds the whole text. */
const hostsPerLine = 250;

/** Hosts with the same merged variables need several models if their transports have other keys. Each host searches them all. */
const maxModelsOfKind = 8;

/** The output for the plugin, in chunks. */
export function* emitForPlugin(resolved: ResolvedInventory): Generator<ListChunk> {
  const plan = planList(resolved, style);
  yield { text: '{"format": 2}\n{"groups": {' };
  for (const [index, group] of plan.groups.entries()) {
    yield { text: `${index === 0 ? '' : ','}${JSON.stringify(group.name)}:` };
    yield* emitGroup(group, style);
  }
  const copied = resolved.inventory.ansible.groupVariables
    ? listCopiedVariables(plan.resolved)
    : [];
  const disabled = JSON.stringify(listLeftOut(resolved.inventory).map(({ name }) => name));
  const secondNames = JSON.stringify([...indexSecondNames(resolved.inventory).keys()]);
  yield {
    text: `}, "copied": ${JSON.stringify(Object.fromEntries(copied))}, "second_names": ${secondNames}, "disabled": ${disabled}}\n`,
  };
  yield* emitHosts(plan);
}

/** The members of `models` and `copies` on one line. */
interface Batch {
  readonly models: string[];
  readonly copies: string[];
}

/** A host that later hosts with the same merged variables can copy. */
interface Model {
  readonly name: string;
  /** Its variables that do not come from the merge. */
  readonly own: readonly SlotEntry<string>[];
}

function* emitHosts(plan: ListPlan): Generator<ListChunk> {
  const parts = new TextTable();
  const entries = new TextTable();
  const addHost = hostAdder(plan, parts, entries);
  const { hosts } = plan.resolved;
  for (let start = 0; start < hosts.length; start += hostsPerLine) {
    const batch: Batch = { models: [], copies: [] };
    for (const [offset, host] of hosts.slice(start, start + hostsPerLine).entries())
      addHost(batch, host, start + offset);
    const newEntries = entries.takeNew().map((entry) => `{${entry}}`);
    yield {
      text: `{"parts":[${parts.takeNew().join()}],"entries":[${newEntries.join()}],"models":{${batch.models.join()}},"copies":[${batch.copies.join()}]}\n`,
    };
  }
}

/** Returns a function that adds a host to a batch, and its new values to the tables. */
function hostAdder(
  { resolved, ownEntries }: ListPlan,
  parts: TextTable,
  entries: TextTable,
): (batch: Batch, host: ResolvedHost, hostIndex: number) => void {
  if (ownEntries !== undefined)
    return (batch, { host }, hostIndex) =>
      void batch.models.push(`"${host.name}":[${ownEntries(hostIndex).map(entries.add).join()}]`);
  const share = (json: string): string => `{"__ansible_part":${parts.add(json)}}`;
  const { partsOf } = entryMakers(resolved, { ...style, share }, '', (text) => text);
  const { entryOf } = entryMakers(resolved, { ...style, share }, '', entries.add);
  const modelsByVariables = new Map<readonly Variable[], Model[]>();
  return (batch, host) => {
    const { name, definition } = host.host;
    const variables = host.variables();
    const own = partsOf(host, transportVariables(host.host));
    const isShared = !host.isAlone && definition.vars === undefined;
    const models = isShared ? memo(modelsByVariables, variables, () => []) : [];
    const model = models.find((each) => haveSameNames(own, each.own));
    if (model !== undefined) {
      const differing = own.filter(({ entry }, index) => entry !== model.own[index]?.entry);
      const values = differing.map(({ entry }) => entry).join();
      batch.copies.push(`["${name}","${model.name}",{${values}}]`);
      return;
    }
    const numbered = own.map(({ slot, entry }) => ({ slot, entry: entries.add(entry) }));
    batch.models.push(`"${name}":[${interleave(variables, numbered, entryOf).join()}]`);
    if (models.length < maxModelsOfKind) models.push({ name, own });
  };
}

function haveSameNames(left: Model['own'], right: Model['own']): boolean {
  return left.length === right.length && left.every(({ slot }, at) => slot === right[at]?.slot);
}

/** Numbers distinct texts in the order in which they are added. */
class TextTable {
  private readonly numbers = new Map<string, string>();
  private readonly unprinted: string[] = [];

  /** Returns the number of a text, as it is printed. */
  readonly add = (text: string): string => {
    let number = this.numbers.get(text);
    if (number === undefined) {
      this.numbers.set(text, (number = String(this.numbers.size)));
      this.unprinted.push(text);
    }
    return number;
  };

  /** Returns the texts that were added since the last call. */
  takeNew(): readonly string[] {
    return this.unprinted.splice(0);
  }
}
