/** Refuses texts whose trees would not fit into the heap, before they are parsed. */
import { memo } from '../../../base/data/memo.js';
import { diagnostic, type Diagnostic } from '../../../base/diagnostics/diagnostic.js';
import {
  adviseOnExcess,
  canHold,
  capacity,
  describeExcess,
} from '../../../base/platform/capacity.js';
import { startOf, type Source } from '../../../base/source/source.js';
import { countValues, type Counts } from '../../../base/yaml-tokens/count-values.js';

const counts = new WeakMap<Source, Counts>();

/** The files that are in memory at the same time. */
export interface Tally {
  readonly uncounted: Source[];
  /** An upper bound: until a file is counted, each of its characters stands for a value. */
  values: number;
}

export function startTally(sources: readonly Source[] = []): Tally {
  return {
    uncounted: [...sources],
    values: sources.reduce((sum, { text }) => sum + text.length, 0),
  };
}

/** Whether the files fit together with `more` values. Counts only as many files as it takes to tell. */
export function hasRoom(tally: Tally, more = 0): boolean {
  while (!canHold('values', tally.values + more)) {
    const source = tally.uncounted.pop();
    if (source === undefined) return false;
    tally.values += valuesOf(source) - source.text.length;
  }
  return true;
}

function valuesOf(source: Source): number {
  return memo(counts, source, () => countValues(source.text, capacity().values)).values;
}

/** Empty for a file that was too small to be counted. */
export function countedSections(source: Source): Counts['sections'] {
  return counts.get(source)?.sections ?? [];
}

/** Adds a file to the tally, or reports that it does not fit. */
export function refuseTooLarge(source: Source, tally = startTally()): Diagnostic | undefined {
  const { length } = source.text;
  const isCounted = !canHold('values', tally.values + length);
  const values = isCounted ? valuesOf(source) : length;
  const fitsAlone = canHold('values', values);
  if (fitsAlone && hasRoom(tally, values)) {
    tally.values += values;
    if (!isCounted) tally.uncounted.push(source);
    return undefined;
  }
  return tooLarge(source, fitsAlone ? 'with this file, the inventory' : 'the file');
}

/** Adds what a parsed file will need beyond its tree, as a number of values, or reports that it does not fit. */
export function refuseMore(
  source: Source,
  tally: Tally,
  values: number,
  cause = 'with this file',
): Diagnostic | undefined {
  if (!hasRoom(tally, values)) return tooLarge(source, `${cause}, the inventory`);
  tally.values += values;
  return undefined;
}

function tooLarge(source: Source, subject: string): Diagnostic {
  // The first line could be the whole file, so the message does not quote it.
  const span = startOf({ ...source, text: '' });
  return diagnostic('syntax/too-large', span, `${subject} has ${describeExcess('values')}`, {
    help: adviseOnExcess(),
  });
}
