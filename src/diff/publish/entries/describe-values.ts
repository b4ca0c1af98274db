/** Words the edited variables that no pair of calls shows. */
import type { Call } from '../../../analysis/questions/catalog/model.js';
import { lineOf } from '../../../analysis/playbooks/model.js';
import { memo } from '../../../base/data/memo.js';
import type { Publicity } from '../publicity.js';
import { publishEditedValue } from '../publish-written.js';
import type { EditedSetting } from '../../model/task-changes.js';
import { toReader, withPrivateReads } from './private-reads.js';
import type { CatalogDiff, Difference } from '../../tasks/differences.js';
import type { EditedValue } from '../../tasks/context/edited-values.js';

/**
 * Returns a function that lists the edited values which the new call of a difference reads. Each value is worded once,
 * for all calls and hosts.
 */
export function describeEditedValues(
  compared: CatalogDiff,
  values: readonly EditedValue[],
  publicity: Publicity,
): (difference: Difference) => readonly EditedSetting[] {
  const byReader = new Map<Call | undefined, Map<string, EditedSetting[]>>();
  for (const value of values) {
    const setting = describeValue(compared, value, publicity);
    if (setting === undefined) continue;
    for (const { calls, host } of value.readers)
      memo(
        memo(byReader, calls.new, () => new Map()),
        host,
        () => [],
      ).push(setting);
  }
  return ({ calls, host }) => byReader.get(calls.new)?.get(host) ?? [];
}

function describeValue(
  compared: CatalogDiff,
  { entry, old, readers }: EditedValue,
  publicity: Publicity,
): EditedSetting | undefined {
  const [first] = readers;
  if (first?.calls.new === undefined) return undefined;
  const reader = toReader(compared, first.calls.new.step, first.host);
  const nodes = { old, new: entry.value };
  const lines = publishEditedValue(reader, entry.key, nodes, withPrivateReads(publicity, readers));
  if (lines.length === 0) return undefined;
  return {
    kind: 'edited value',
    name: entry.key,
    isAdded: old === undefined,
    at: lineOf(entry),
    lines,
  };
}
