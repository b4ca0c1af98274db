/** Counts the hosts and other names of an inventory against the limits, before any range is expanded. */
import { oncePerObject } from '../../base/data/memo.js';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { adviseOnExcess, canHold, describeExcess } from '../../base/platform/capacity.js';
import type { Source } from '../../base/source/source.js';
import type { Document, Node } from '../../formats/yaml/node.js';
import { entriesOf, itemsOf, nodeAt } from '../../formats/yaml/look-up.js';
import {
  countedSections,
  hasRoom,
  refuseMore,
  startTally,
  type Tally,
} from '../../formats/yaml/read/too-large.js';
import { weighNode } from '../../formats/yaml/weigh-node.js';
import { countRange, hasRange, maxHostsOfRanges } from './host-range.js';
import type { HostDefinition, Name } from './inventory.js';

/** Each needs as much memory as this many values of a file, in addition to the values that define it. */
const weights = { hostOfRange: 2, hostEntry: 3, tagOrVariable: 20 };

const namingKeys = ['tags', 'vars', 'defaults'];

export const rangeAdvice = 'use smaller ranges, or several inventories';

/** What a file needs beyond its tree, as a number of values: for its hosts, tags and top-level variables, and for printing it. */
export const weighDefinitions = oncePerObject(({ root }: Document): number => {
  const keys = namingKeys.map((key) => entriesOf(nodeAt(root, key)).length);
  return keys.reduce(
    (sum, count) => sum + count * weights.tagOrVariable,
    itemsOf(nodeAt(root, 'hosts')).length * weights.hostEntry + weighPrinted(root),
  );
});

/** Spares a large file the parsing if the part of `weighDefinitions` that its tokens show is already too much. */
export function refuseUnparsed(source: Source, tally: Tally): Diagnostic | undefined {
  let weight = 0;
  for (const { key, entries, values } of countedSections(source))
    if (key === 'hosts') weight += entries * weights.hostEntry;
    else weight += values + (namingKeys.includes(key) ? entries * weights.tagOrVariable : 0);
  return hasRoom(tally, weight) ? undefined : refuseMore(source, tally, weight);
}

/** A host is printed as one text, with all that it inherits and that aliases repeat, but only one host at a time. */
function weighPrinted(root: Node | undefined): number {
  const weighLargest = (list: Node): number =>
    itemsOf(list).reduce((max, item) => Math.max(max, weighNode(item)), 0);
  return entriesOf(root).reduce(
    (sum, { key, value }) => sum + (key === 'hosts' ? weighLargest(value) : weighNode(value)),
    0,
  );
}

/** Starts a tally with the files of an inventory. */
export function tallyDocuments(documents: readonly Document[]): Tally {
  const tally = startTally(documents.map(({ source }) => source));
  for (const document of documents) tally.values += weighDefinitions(document);
  return tally;
}

/** Reports the first entry that exceeds a limit. `documents` are the files of the inventory. */
export function findExcessHosts(
  definitions: readonly HostDefinition[],
  documents: readonly Document[],
): Diagnostic | undefined {
  const tally = tallyDocuments(documents);
  let [inRanges, single] = [0, 0];
  for (const { name } of definitions) {
    const isRange = hasRange(name.name);
    if (isRange) inRanges += countRange(name.name);
    else single++;
    const tooMany = refuseHosts(name, { inRanges, total: inRanges + single });
    if (tooMany !== undefined) return tooMany;
    if (isRange && !hasRoom(tally, inRanges * weights.hostOfRange)) return tooLarge(name, 'values');
  }
  return undefined;
}

/** Reports an entry of a typed or an ordinary inventory if there are too many hosts, counted up to and with it. */
export function refuseHosts(
  entry: Name,
  { inRanges, total }: { readonly inRanges: number; readonly total: number },
): Diagnostic | undefined {
  if (inRanges > maxHostsOfRanges)
    return diagnostic(
      'check/host-range',
      entry,
      `with \`${entry.name}\`, the ranges expand to more than ${maxHostsOfRanges} hosts`,
      { help: rangeAdvice },
    );
  return canHold('hosts', total) ? undefined : tooLarge(entry, 'hosts');
}

function tooLarge(name: Name, what: 'hosts' | 'values'): Diagnostic {
  const message = `with \`${name.name}\`, the inventory has ${describeExcess(what)}`;
  return diagnostic('syntax/too-large', name, message, { help: adviseOnExcess() });
}
