/** Computes the new text of each file: takes the definitions out, and writes them into the `vars` of their holders, or wherever the caller puts them. */
import { groupedBy } from '../../../base/data/grouped-by.js';
import { memo } from '../../../base/data/memo.js';
import { fail, ok, type Result } from '../../../base/data/result.js';
import type { Diagnostic } from '../../../base/diagnostics/diagnostic.js';
import { edited } from '../../../base/source/edits.js';
import type { Source } from '../../../base/source/source.js';
import { entriesOf, itemsOf, nodeAt } from '../../../formats/yaml/look-up.js';
import type { Entry, Node } from '../../../formats/yaml/node.js';
import { parseDocument } from '../../../formats/yaml/read/parse.js';
import { isPlainText } from '../../../formats/yaml/format/scalar-style.js';
import type { Inventory } from '../../../inventory/model/inventory.js';
import { textOf } from '../../../inventory/model/read.js';
import { identical } from '../../../inventory/resolve/unify.js';
import { editsFor } from '../../../lint/removal-edits.js';
import { indented, withAdditions, type Addition } from './add-lines.js';
import type { Move } from './contests.js';
import { describeHolder, type Definition, type Holder } from './definitions.js';
import { readEntryLines, splitLines, withoutEntries } from './entry-lines.js';
import type { RaisedOrder } from './raise-orders.js';
import { refuse } from './refusal.js';

interface RewritePlan {
  readonly inventory: Inventory;
  /** The files of the inventory that no other one reads, the main file first. */
  readonly ownFiles: readonly Source[];
  readonly moves: readonly Move[];
  readonly orders: readonly RaisedOrder[];
  readonly addsGroupVariables: boolean;
}

export interface Rewritten {
  readonly source: Source;
  readonly text: string;
  /** The definitions that it has received. */
  readonly received: readonly Definition[];
}

/** A file of the inventory once the definitions are taken out. */
export interface Draft {
  readonly source: Source;
  /** Undefined for a file that has only comments. */
  readonly root: Node | undefined;
  readonly additions: Addition[];
  readonly received: Definition[];
}

export function moveIntoVars(plan: RewritePlan): Result<readonly Rewritten[], Diagnostic> {
  const taken = plan.moves.flatMap(({ definition, overridden }) => [...overridden, definition]);
  return rewriteFiles(plan, taken, (drafts) => {
    fillDrafts(drafts, plan);
  });
}

/** `fill` gets a draft of each of `ownFiles`, and adds the definitions to them. */
export function rewriteFiles(
  plan: Pick<RewritePlan, 'ownFiles' | 'orders'>,
  taken: readonly Definition[],
  fill: (drafts: readonly Draft[]) => void,
): Result<readonly Rewritten[], Diagnostic> {
  const files = new Map(
    plan.ownFiles.map((source): [string, Rewritten] => [
      source.path,
      { source, text: source.text, received: [] },
    ]),
  );
  for (const [path, definitions] of groupedBy(taken, ({ entry }) => entry.source.path)) {
    const [{ entry: first }] = definitions;
    const removed = definitions.map(({ entry, place }) => ({ entry, map: place.vars }));
    const text = withoutEntries(first.source, removed);
    const help = 'write its map in block style, with one variable on each line';
    if (text === undefined)
      return fail(refuse(first, { reason: 'its text cannot be told from that of others', help }));
    files.set(path, { source: first.source, text, received: [] });
  }
  const drafts = plan.ownFiles.map((source) => {
    const text = files.get(source.path)?.text ?? source.text;
    const orders = plan.orders.filter(({ tag }) => tag.source.path === source.path);
    return openDraft({ ...source, text }, orders, text !== source.text);
  });
  fill(drafts);
  for (const { source, root, additions, received } of drafts) {
    const file = files.get(source.path);
    const text = withAdditions(source, root, additions);
    if (file !== undefined) files.set(source.path, { ...file, text, received });
  }
  const changed = [...files.values()].filter(({ source, text }) => source.text !== text);
  // The files that gain values are written first, so that a killed run leaves a value twice rather than nowhere.
  return ok(changed.sort((a, b) => Math.sign(b.received.length) - Math.sign(a.received.length)));
}

/** Removes the `defaults` that are left empty, and changes the orders that are written. */
function openDraft(cut: Source, orders: readonly RaisedOrder[], hasLostEntries: boolean): Draft {
  const document = parseDocument(cut).value;
  const holders = [document.root, ...entriesOf(nodeAt(document.root, 'tags')).map((e) => e.value)];
  const emptied = (hasLostEntries ? holders.flatMap(entriesOf) : [])
    .filter(({ key, value }) => key === 'defaults' && entriesOf(value).length === 0)
    .map((key: Entry) => ({ kind: 'key', key }) as const);
  const removals = (editsFor(emptied, [document]) ?? []).map((edit) => {
    const comments = cut.text.slice(edit.start, edit.end).match(/^ *#.*\r?\n/gm) ?? [];
    return { ...edit, text: edit.text + comments.join('') };
  });
  const numbers = orders.flatMap(({ tag, order }) => {
    const written = nodeAt(document.root, 'tags', tag.name, 'order');
    return written ? { ...written, text: `${order}` } : [];
  });
  const edits = [...removals, ...numbers].sort((a, b) => a.start - b.start);
  const source = { ...cut, text: edited(cut.text, edits) };
  const { root } = edits.length === 0 ? document : parseDocument(source).value;
  const additions = orders
    .filter(({ tag }) => nodeAt(root, 'tags', tag.name, 'order') === undefined)
    .map(({ tag, order }) => ({
      path: ['tags', tag.name],
      lines: [`order: ${order}`],
      isFirst: true,
    }));
  return { source, root, additions, received: [] };
}

function fillDrafts(drafts: readonly Draft[], plan: RewritePlan): void {
  const [main] = drafts;
  if (main === undefined) return;
  if (plan.addsGroupVariables)
    main.additions.push({ path: ['ansible'], lines: ['group_variables: true'] });
  const findHostEntry = indexHostEntries(drafts);
  const byHolder = groupedBy(plan.moves, ({ definition }) =>
    describeHolder(definition.place.holder),
  );
  for (const moves of byHolder.values()) {
    const { holder } = moves[0].definition.place;
    const lines = moves.flatMap(writeMove);
    const [draft = main, ...additions] =
      holder.kind === 'host'
        ? addToHost(holder, lines, findHostEntry(holder.name), plan.inventory)
        : addToGroup(holder, lines, drafts, plan.inventory);
    for (const addition of additions) draft.additions.push(addition);
    for (const { definition, overridden } of moves)
      for (const one of [...overridden, definition]) draft.received.push(one);
  }
}

/** The file to add to, which is the main one by default, and the additions. */
type Placement = readonly [Draft | undefined, ...Addition[]];

function addToGroup(
  { kind, name }: Holder,
  lines: readonly string[],
  drafts: readonly Draft[],
  { tags }: Inventory,
): Placement {
  if (kind === 'inventory') return [undefined, { path: ['vars'], lines }];
  const addition = { path: ['tags', name, 'vars'], lines };
  const findField = ({ root }: Draft, ...keys: string[]): Node | undefined =>
    nodeAt(root, 'tags', name, ...keys);
  const draft =
    drafts.find((one) => findField(one, 'amends')) ??
    drafts.find(({ source }) => source.path === tags.get(name)?.source.path);
  if (draft !== undefined) return [draft, addition];
  const amends = { path: ['tags', name], lines: ['amends: true'], isFirst: true };
  return [drafts.find((one) => findField(one)), amends, addition];
}

interface HostEntry {
  readonly draft: Draft;
  readonly index: number;
  readonly isAmendment: boolean;
}

/** Returns a function that finds the highest entry of `hosts` that is for this host alone. */
function indexHostEntries(drafts: readonly Draft[]): (host: string) => HostEntry | undefined {
  const byName = new Map<string | undefined, HostEntry[]>();
  for (const draft of drafts)
    for (const [index, item] of itemsOf(nodeAt(draft.root, 'hosts')).entries()) {
      const isAmendment = nodeAt(item, 'amends') !== undefined;
      memo(byName, textOf(nodeAt(item, 'name')), () => []).push({ draft, index, isAmendment });
    }
  return (host) =>
    byName.get(host)?.find(({ isAmendment }) => isAmendment) ?? byName.get(host)?.[0];
}

function addToHost(
  { name }: Holder,
  lines: readonly string[],
  entry: HostEntry | undefined,
  { hosts, allHosts = hosts }: Inventory,
): Placement {
  if (entry !== undefined) return [entry.draft, { path: ['hosts', entry.index, 'vars'], lines }];
  const definition = allHosts.find((host) => host.name === name)?.definition;
  const amends = (definition?.amended?.original ?? definition)?.record?.hostSource.name ?? 'true';
  const fields = [`amends: ${amends}`, 'vars:', ...indented(lines)];
  const word = isPlainText(name) ? name : JSON.stringify(name);
  return [undefined, { path: ['hosts'], lines: [`- name: ${word}`, ...indented(fields)] }];
}

function writeMove({ definition, overridden, needsReplace }: Move): readonly string[] {
  const { entry, place } = definition;
  const losers = overridden.flatMap((loser) => {
    const { comments, lines } = readEntryLines(loser.entry, loser.place.vars);
    if (identical(loser.entry.value, entry.value) && !lines.join().includes('#')) return comments;
    const { kind, holder } = loser.place;
    const origin =
      kind === 'file' ? loser.entry.source.name : `the ${kind} of ${describeHolder(holder)}`;
    const commented = [...comments, ...lines].map((line) => `#   ${line}`.trimEnd());
    return [`# Overridden, from ${origin}:`, ...commented];
  });
  const { comments, lines } = readEntryLines(entry, place.vars);
  const text = lines.join('\n');
  const colon = text.indexOf(':', entry.end - entry.start) + 1;
  const marked = needsReplace ? `${text.slice(0, colon)} !replace${text.slice(colon)}` : text;
  return [...losers, ...comments, ...splitLines(marked)];
}
