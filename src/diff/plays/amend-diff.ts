/** Adds the changes of plays to a diff, each once. */
import { pushAll } from '../../base/data/arrays.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { memo, once } from '../../base/data/memo.js';
import { joinDerived } from '../derived/collect.js';
import { findReaders, followReaders } from '../derived/reach.js';
import { findExposure } from '../inventory/exposed-sides.js';
import { keyOfCompared } from '../inventory/compared-values.js';
import { splitReorders } from '../inventory/key-order.js';
import type { Change, DerivedValue, Diff, Side } from '../model.js';
import type { Difference } from '../inventory/node-differences.js';
import type { Both } from '../both.js';

interface Additions {
  /** What the layers of plays show. */
  readonly seen: readonly Change[];
  /** What only the files show. */
  readonly inFiles: readonly Change[];
  /** The hosts for which `seen` replaces the changes of the inventory's variables. */
  readonly hostsInPlays: ReadonlySet<string>;
  /** Whether a task or template may read the inventory's value of a variable through `hostvars`. */
  readonly isReadPastPlays: (name: string) => boolean;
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
    { ...additions, seen: seen.changes, inFiles: inFiles.changes },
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
  const { seen, inFiles, hostsInPlays } = additions;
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
  const parts =
    hostsInPlays.size === 0
      ? { remaining: diff.changes, seen }
      : leaveToPlays(
          withoutResultsOfPlays(diff.changes, additions, sides.new),
          additions,
          sides.new,
        );
  const { changes: kept, reordered } = splitReorders(parts.remaining);
  const listed = [...kept, ...omitListed(kept, parts.seen)];
  const changes = [...listed, ...omitShown(listed, inFiles)];
  return {
    ...diff,
    changes,
    reordered: [...diff.reordered, ...reordered],
    exposedSides: [...exposed],
    replacedTexts: [...diff.replacedTexts, ...exposure.replacedTexts],
  };
}

/**
 * With `--playbook`, the plays say what changes for their hosts. The results that are left go to the same
 * change in a play. If no play has it, it stays for those who read it through `hostvars`.
 */
function leaveToPlays(
  changes: readonly Change[],
  { seen, hostsInPlays, isReadPastPlays }: Additions,
  { resolved }: Side,
): { readonly remaining: readonly Change[]; readonly seen: readonly Change[] } {
  const inPlays = groupedBy(seen, keyOfValues);
  const handedOn = new Map<Change, DerivedValue[]>();
  const answers = new Map<string, boolean>();
  const readers = once(() => findReaders(resolved));
  const followers = new Map<string, readonly string[]>();
  const isRead = ({ keys: [name = ''] }: Change): boolean =>
    memo(followers, name, () => [name, ...followReaders(readers(), [name]).keys()]).some((own) =>
      memo(answers, own, isReadPastPlays),
    );
  const remaining = changes.flatMap((change) => {
    const rest = withoutHosts(change, hostsInPlays);
    if (!Array.isArray(rest)) return rest;
    const [same] = inPlays.get(keyOfValues(change)) ?? [];
    if (change.derived === undefined) return same === undefined && isRead(change) ? change : [];
    if (same === undefined) return change;
    pushAll(
      memo(handedOn, same, () => [...(same.derived ?? [])]),
      change.derived,
    );
    return [];
  });
  const withResults = (change: Change): Change => {
    const values = handedOn.get(change);
    return values === undefined ? change : { ...change, derived: joinDerived(values) };
  };
  return { remaining, seen: seen.map(withResults) };
}

function keyOfValues({ name, old, new: current }: Change): string {
  return [name, keyOfCompared(old?.value), keyOfCompared(current?.value)].join('\n');
}

function withoutHosts(change: Change, hostsInPlays: ReadonlySet<string>): Change | [] {
  if (change.subject !== 'variable' || hostsInPlays.size === 0) return change;
  const hosts = change.hosts?.filter((host) => !hostsInPlays.has(host)) ?? [];
  return hosts.length === 0 ? [] : { ...change, hosts };
}

/**
 * Drops the results of templates that the plays answer for. A play does not follow a change of its
 * groups, or one that it reads from another host, so these results stay unless it lists them.
 */
function withoutResultsOfPlays(
  changes: readonly Change[],
  { seen, hostsInPlays }: Pick<Additions, 'seen' | 'hostsInPlays'>,
  { resolved }: Side,
): readonly Change[] {
  const inPlays = groupedBy(
    seen.flatMap(({ derived = [] }) => derived),
    ({ name }) => name,
  );
  const readsOthers = once(() => followReaders(findReaders(resolved), ['hostvars']));
  return changes.map((change) => {
    if (change.derived === undefined) return change;
    const { derived: all, ...rest } = change;
    const derived = all.flatMap((value) => {
      const isOwn = change.subject === 'variable' && !readsOthers().has(value.keys[0] ?? '');
      const listed = inPlays.get(value.name)?.flatMap(({ results }) => results);
      const covered = isOwn ? hostsInPlays : new Set(listed?.flatMap(({ hosts }) => hosts));
      const results = value.results
        .map((result) => ({ ...result, hosts: result.hosts.filter((host) => !covered.has(host)) }))
        .filter(({ hosts }) => hosts.length > 0);
      return results.length === 0 ? [] : { ...value, results };
    });
    return derived.length === 0 ? rest : { ...rest, derived };
  });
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
