/**
 * What the inventory plugin in `packages/collection` reads: the plan of `--list`, with each distinct
 * value printed once. The format is private. Each line is a JSON object:
 *
 *   {"format": 1}
 *   {"groups": {NAME: {"children", "hosts", "vars"}}}   as in `--list`
 *   {"parts": [VALUE], "entries": [{NAME: VALUE}], "hosts": {NAME: [ENTRY]}}   repeated
 *
 * Parts and entries are numbered from 0 across all lines. A part is a map or list inside a value,
 * where `{"__ansible_part": PART}` stands for it; no real value has a key with that prefix.
 */
import type { JsonStyle } from '../../inventory/model/json.js';
import type { ResolvedHost, ResolvedInventory } from '../../inventory/resolve/resolve.js';
import { transportVariables } from '../../inventory/resolve/transport.js';
import { entryMakers, interleave } from './host-variables.js';
import { emitGroup, planList, type ListChunk, type ListPlan } from './list.js';

const style: JsonStyle = { unit: '', redact: false, markTemplates: true };

/** The plugin decodes one line while the next is written, and never holds the whole text. */
const hostsPerLine = 250;

/** The output for the plugin, in chunks. */
export function* emitForPlugin(resolved: ResolvedInventory): Generator<ListChunk> {
  const plan = planList(resolved, style);
  yield { text: '{"format": 1}\n{"groups": {' };
  for (const [index, group] of plan.groups.entries()) {
    yield { text: `${index === 0 ? '' : ','}${JSON.stringify(group.name)}:` };
    yield* emitGroup(group, style);
  }
  yield { text: '}}\n' };
  yield* emitHosts(plan);
}

function* emitHosts(plan: ListPlan): Generator<ListChunk> {
  const parts = new TextTable();
  const entries = new TextTable();
  const numberEntries = entryNumberer(plan, parts, entries);
  const { hosts } = plan.resolved;
  for (let start = 0; start < hosts.length; start += hostsPerLine) {
    const members = hosts
      .slice(start, start + hostsPerLine)
      .map((host, offset) => `"${host.host.name}":[${numberEntries(host, start + offset).join()}]`);
    const newEntries = entries.takeNew().map((entry) => `{${entry}}`);
    yield {
      text: `{"parts":[${parts.takeNew().join()}],"entries":[${newEntries.join()}],"hosts":{${members.join()}}}\n`,
    };
  }
}

/** Returns a function that adds the entries of a host to the tables, and lists their numbers. */
function entryNumberer(
  { resolved, ownEntries }: ListPlan,
  parts: TextTable,
  entries: TextTable,
): (host: ResolvedHost, hostIndex: number) => readonly string[] {
  if (ownEntries !== undefined) return (_, hostIndex) => ownEntries(hostIndex).map(entries.add);
  const share = (json: string): string => `{"__ansible_part":${parts.add(json)}}`;
  const { partsOf, entryOf } = entryMakers(resolved, { ...style, share }, '', entries.add);
  return (host) =>
    interleave(host.variables(), partsOf(host, transportVariables(host.host)), entryOf);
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
