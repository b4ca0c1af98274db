/** Refuses the text of a host source whose records would not fit into the heap, before it is parsed. */
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { weighText } from '../../base/platform/capacity.js';
import type { Source } from '../../base/source/source.js';
import { countOf } from '../../base/text/count-of.js';
import { refuseMore, startTally } from '../../formats/yaml/read/too-large.js';
import type { HostSource } from '../model/host-source.js';

/** Each needs as much memory as this many values of a file. A record's weight includes its host. */
const weights = { record: 5, field: 1.5, cell: 0.25 };

/** What that many records need once their fields are picked. */
export function weighRecords({ fields }: HostSource, count: number): number {
  return Math.ceil(count * (weights.record + fields.length * weights.field));
}

/** For a table or a snapshot. Each line may be a record, and each delimiter may start a cell. */
export function refuseManyRows(
  hostSource: HostSource,
  source: Source,
  tally = startTally(),
): Diagnostic | undefined {
  const { text } = source;
  const lines = countOf(text, '\n') || countOf(text, '\r');
  const cells =
    lines + [',', ';', '\t', '|'].reduce((max, each) => Math.max(max, countOf(text, each)), 0);
  const values = weighText(text) + cells * weights.cell + weighRecords(hostSource, lines);
  return refuseMore(source, tally, values);
}
