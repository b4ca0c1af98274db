/** Adds the changes of plays to a diff, each once. */
import { groupedBy } from '../../base/data/grouped-by.js';
import { findExposure } from '../inventory/exposed-sides.js';
import { keyOfCompared } from '../inventory/compared-values.js';
import { splitReorders } from '../inventory/key-order.js';
import type { Change, Diff, Side, SideKey } from '../model/model.js';
import type { Difference } from '../../inventory/resolve/node-differences.js';
import type { Both } from '../model/both.js';

/** `additions` are what the variables folders beside the playbooks show. */
export function amendDiff(
  diff: Diff,
  additions: readonly Change[],
  sides: Both<Side>,
  differences: readonly Difference[],
): Diff {
  const { changes: seen, reordered } = splitReorders(additions);
  // A file that cannot be read may have taken a secret from the other side. If neither side can read it, only the old one is exposed.
  const unread = seen.filter(({ subject }) => subject === 'file');
  const exposure = findExposure(sides.old, sides.new, differences);
  const exposed = new Set([
    ...diff.exposedSides,
    ...exposure.exposedSides,
    ...unread.map((change): SideKey => (change.new ? 'old' : 'new')),
  ]);
  return {
    ...diff,
    changes: [...diff.changes, ...omitListed(diff.changes, seen)],
    reordered: [...diff.reordered, ...reordered],
    exposedSides: [...exposed],
    replacedTexts: [...diff.replacedTexts, ...exposure.replacedTexts],
  };
}

function keyOfValues({ name, old, new: current }: Change): string {
  return [name, keyOfCompared(old?.value), keyOfCompared(current?.value)].join('\n');
}

function withoutHosts(change: Change, shown: ReadonlySet<string>): Change | [] {
  if (change.subject !== 'variable' || shown.size === 0) return change;
  const hosts = change.hosts?.filter((host) => !shown.has(host)) ?? [];
  return hosts.length === 0 ? [] : { ...change, hosts };
}

/** Drops the hosts for which the inventory already shows the same change. */
function omitListed(listed: readonly Change[], seen: readonly Change[]): readonly Change[] {
  const byKey = groupedBy(
    listed.filter(({ subject }) => subject === 'variable'),
    keyOfValues,
  );
  const files = new Set(listed.flatMap(({ subject, name }) => (subject === 'file' ? name : [])));
  return seen
    .filter(({ subject, name }) => subject !== 'file' || !files.has(name))
    .flatMap((change) =>
      withoutHosts(
        change,
        new Set(byKey.get(keyOfValues(change))?.flatMap(({ hosts = [] }) => hosts)),
      ),
    );
}
