/** Adds the changes of plays to a diff, each once. */
import { groupedBy } from '../../base/data/grouped-by.js';
import { memo } from '../../base/data/memo.js';
import { findExposure } from '../inventory/exposed-sides.js';
import { keyOfCompared } from '../inventory/compared-values.js';
import { splitReorders } from '../inventory/key-order.js';
import type { Change, Diff, Side } from '../model/model.js';
import type { Difference } from '../../inventory/resolve/node-differences.js';
import type { Both } from '../model/both.js';

interface Additions {
  /** What the variables folders beside the playbooks show. */
  readonly seen: readonly Change[];
  /** What only the files show. */
  readonly inFiles: readonly Change[];
}

export function amendDiff(
  diff: Diff,
  additions: Additions,
  sides: Both<Side>,
  differences: readonly Difference[],
): Diff {
  const [seen, inFiles] = [splitReorders(additions.seen), splitReorders(additions.inFiles)];
  const amended = addChanges(
    diff,
    { seen: seen.changes, inFiles: inFiles.changes },
    sides,
    differences,
  );
  return { ...amended, reordered: [...amended.reordered, ...seen.reordered, ...inFiles.reordered] };
}

function addChanges(
  diff: Diff,
  additions: Additions,
  sides: Both<Side>,
  differences: readonly Difference[],
): Diff {
  const { seen, inFiles } = additions;
  // A file that cannot be read may have taken a secret from the other side.
  const unread = [...seen, ...inFiles].filter(({ subject }) => subject === 'file');
  const exposure = findExposure(sides.old, sides.new, differences);
  const exposed = new Set([
    ...diff.exposedSides,
    ...exposure.exposedSides,
    ...unread.flatMap((change) => [
      ...(change.new ? ['old' as const] : []),
      ...(change.old ? ['new' as const] : []),
    ]),
  ]);
  const listed = [...diff.changes, ...omitListed(diff.changes, seen)];
  const changes = [...listed, ...omitShown(listed, inFiles)];
  return {
    ...diff,
    changes,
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

/**
 * A change that only a file shows stays for the hosts for which nothing shows it yet, apart from added
 * ones. A file can reach plays in several ways.
 */
function omitShown(listed: readonly Change[], inFiles: readonly Change[]): readonly Change[] {
  const shown = new Map<string, Set<string>>();
  const note = (key: string, { hosts = [] }: Change): void => {
    const own = memo(shown, key, () => new Set());
    for (const host of hosts) own.add(host);
  };
  for (const change of listed) for (const place of placesOf(change)) note(place, change);
  const added = new Set(
    listed.flatMap(({ subject, action, hosts = [] }) =>
      subject === 'host' && action === 'added' ? hosts : [],
    ),
  );
  return inFiles.flatMap((change) => {
    const key = [change.name, ...placesOf(change)].join('\n');
    const sets = [key, ...placesOf(change)].flatMap((own) => shown.get(own) ?? []);
    const hosts = change.hosts?.filter((host) => ![added, ...sets].some((set) => set.has(host)));
    note(key, change);
    if (sets.length === 0) return change;
    return hosts?.length ? { ...change, hosts } : [];
  });
}

function placesOf({ subject, keys, old, new: current }: Change): readonly string[] {
  const name = subject === 'variable' ? keys[0] : subject;
  return [old, current].flatMap((aspect) =>
    aspect?.span ? `${name ?? ''}\n${aspect.span.source.name}` : [],
  );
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
