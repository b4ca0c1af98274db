/**
 * Adds the changes in the `group_vars` and `host_vars` beside the playbooks to the diff of the inventories. A change
 * that the inventory already shows for a host is not listed again.
 */
import { groupedBy } from '../../base/data/grouped-by.js';
import { findExposure } from '../inventory/exposed-sides.js';
import { keyOfValues } from '../inventory/compared-values.js';
import { splitReorders } from '../inventory/key-order.js';
import type { Change, Diff, Side, SideKey } from '../model/model.js';
import type { Difference } from '../../inventory/resolve/node-differences.js';
import type { Both } from '../model/both.js';

/**
 * `additions` are the changes that only the plays see, such as an edit of `playbooks/group_vars/web.yml`, and
 * `differences` the values behind them. A side is *exposed* if these show that it has a secret in plain text.
 */
export function amendDiff(
  diff: Diff,
  additions: readonly Change[],
  sides: Both<Side>,
  differences: readonly Difference[],
): Diff {
  // `reordered` are the maps whose keys only have another order, without affecting any template.
  const { changes, reordered } = splitReorders(additions);
  // A change about a `file` says that one side cannot read it. That side may have encrypted a value that the other side
  // has in plain text, so the other side counts as exposed.
  const unreadableFiles = changes.filter(({ subject }) => subject === 'file');
  const exposure = findExposure(sides, differences);
  const exposed = new Set([
    ...diff.exposedSides,
    ...exposure.exposedSides,
    ...unreadableFiles.map((change): SideKey => (change.new ? 'old' : 'new')),
  ]);
  return {
    ...diff,
    changes: [...diff.changes, ...omitListed(diff.changes, changes)],
    reordered: [...diff.reordered, ...reordered],
    exposedSides: [...exposed],
    replacedTexts: [...diff.replacedTexts, ...exposure.replacedTexts],
  };
}

/**
 * Drops from the additions what `listed` has already: the same unreadable file, or the same change on the same host.
 */
function omitListed(listed: readonly Change[], additions: readonly Change[]): readonly Change[] {
  const listedByValues = groupedBy(listed, (change) =>
    change.subject === 'variable' ? keyOfValues(change) : undefined,
  );
  const listedFiles = new Set(
    listed.flatMap(({ subject, name }) => (subject === 'file' ? name : [])),
  );
  return additions.flatMap((change) => {
    if (change.subject === 'file' && listedFiles.has(change.name)) return [];
    const listedHosts = new Set(
      listedByValues.get(keyOfValues(change))?.flatMap(({ hosts = [] }) => hosts),
    );
    if (change.subject !== 'variable' || listedHosts.size === 0) return change;
    const hosts = change.hosts?.filter((host) => !listedHosts.has(host)) ?? [];
    return hosts.length === 0 ? [] : { ...change, hosts };
  });
}
