/** Counts the hosts and other names of an inventory against the limits, before any range is expanded. */
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { adviseOnExcess, canHold, describeExcess } from '../../base/platform/capacity.js';
import type { Document } from '../../formats/yaml/node.js';
import { entriesOf, itemsOf, nodeAt } from '../../formats/yaml/look-up.js';
import { hasRoom, startTally } from '../../formats/yaml/read/too-large.js';
import { countRange, hasRange, maxHostsOfRanges } from './host-range.js';
import type { HostDefinition, Name } from './inventory.js';

/** Each needs as much memory as this many values of a file, in addition to the values that define it. */
const weights = { hostOfRange: 2, hostEntry: 3, tagOrVariable: 20 };

/** What the hosts, tags and top-level variables of a file need, as a number of values. */
export function weighNames({ root }: Document): number {
  const keys = ['tags', 'vars', 'defaults'].map((key) => entriesOf(nodeAt(root, key)).length);
  return keys.reduce(
    (sum, count) => sum + count * weights.tagOrVariable,
    itemsOf(nodeAt(root, 'hosts')).length * weights.hostEntry,
  );
}

/** Reports the first entry that exceeds a limit. `documents` are the files of the inventory. */
export function findExcessHosts(
  definitions: readonly HostDefinition[],
  documents: readonly Document[],
): Diagnostic | undefined {
  const tally = startTally(documents.map(({ source }) => source));
  const names = documents.reduce((sum, document) => sum + weighNames(document), 0);
  let [inRanges, single] = [0, 0];
  for (const { name } of definitions) {
    const isRange = hasRange(name.name);
    if (isRange) inRanges += countRange(name.name);
    else single++;
    if (inRanges > maxHostsOfRanges)
      return diagnostic(
        'check/host-range',
        name,
        `with \`${name.name}\`, the ranges expand to more than ${maxHostsOfRanges} hosts`,
        { help: 'use smaller ranges, or several inventories' },
      );
    if (!canHold('hosts', inRanges + single)) return tooLarge(name, 'hosts');
    if (isRange && !hasRoom(tally, names + inRanges * weights.hostOfRange)) return tooLarge(name, 'values');
  }
  return undefined;
}

function tooLarge(name: Name, what: 'hosts' | 'values'): Diagnostic {
  const message = `with \`${name.name}\`, the inventory has ${describeExcess(what)}`;
  return diagnostic('syntax/too-large', name, message, { help: adviseOnExcess() });
}
