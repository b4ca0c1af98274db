/** Counts the hosts of an inventory against the limits, before any range is expanded. */
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { adviseOnExcess, canHold, describeExcess } from '../../base/platform/capacity.js';
import type { Source } from '../../base/source/source.js';
import { hasRoom, startTally } from '../../formats/yaml/read/too-large.js';
import { countRange, hasRange, maxHostsOfRanges } from './host-range.js';
import type { HostDefinition, Name } from './inventory.js';

/** A host of a range needs as much memory as this many values of a file. */
const valuesPerHost = 2;

/** Reports the first entry that exceeds a limit. `sources` are the files of the inventory. */
export function findExcessHosts(
  definitions: readonly HostDefinition[],
  sources: readonly Source[],
): Diagnostic | undefined {
  const tally = startTally(sources);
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
    if (isRange && !hasRoom(tally, inRanges * valuesPerHost)) return tooLarge(name, 'values');
  }
  return undefined;
}

function tooLarge(name: Name, what: 'hosts' | 'values'): Diagnostic {
  const message = `with \`${name.name}\`, the inventory has ${describeExcess(what)}`;
  return diagnostic('syntax/too-large', name, message, { help: adviseOnExcess() });
}
