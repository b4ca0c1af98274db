/**
 * Makes the entries for the files that change on hosts, such as `/etc/app.conf` with the lines `- port=80` and
 * `+ port=8080`. A *write* is one file that a task puts on a host, and the input has the old and the new write for each
 * host and destination. Hosts with the same change share one entry. It also names its *causes*, the changed variables
 * and files that lead to it, and says if its task fails.
 */
import type { Digests } from '../../../analysis/host-files/digests.js';
import { showsHole, type FileWrite } from '../../../analysis/host-files/model.js';
import { pushAll } from '../../../base/data/arrays.js';
import { memo, oncePerObject } from '../../../base/data/memo.js';
import type { Both } from '../../model/both.js';
import { nameOn, type PlaySide } from '../../plays/play-side.js';
import { describeChange, type Description, withoutLines } from './describe-change.js';
import type { FileChange } from '../../model/file-changes.js';
import type { WritePair } from '../../files/pair-files.js';
import type { HidingRules } from '../hiding-rules.js';
import { publishPath } from '../rendered-secrets.js';
import {
  keyOfFailure,
  listWrites,
  type Difference,
  type Failure,
  type CatalogDiff,
} from '../../tasks/differences.js';
import { publishGuards } from '../publish-conditions.js';
import { hostOf } from '../../tasks/context/pair-writes.js';
import { wordFailure } from '../word-reasons.js';
import type { Presentation } from './list-changes.js';
import { orderRecipients } from './name-causes.js';
import { memoizePairs } from '../../inventory/host-sets.js';
import { byText, indexBy } from '../../model/lists.js';
import { latestOf } from '../../inventory/pair-lists.js';
import { keyOfSpan } from '../../../analysis/playbooks/model.js';

/**
 * Returns a function that says whether the file of a changed task is among the `pairs`, so that the entry of the task
 * need not show it again. A `Difference` has the old and the new *call* of a task on one host.
 */
export function createFileTest(
  sides: Both<PlaySide>,
  pairs: readonly WritePair[],
): (difference: Difference) => boolean {
  const shown = new Set(pairs.map(({ host, writes }) => `${host}\n${latestOf(writes).path}`));
  // A call with `switches` happens only if a run sets some variable, so its task always has an entry of its own.
  return (difference) =>
    !difference.switches &&
    listWrites(difference).some((write) =>
      shown.has(`${hostOf(sides, difference, write)}\n${write.path}`),
    );
}

/**
 * The search for causes is slow, since a file may read thousands of values. So among the hosts that get the same lines
 * through the same edits, only this many are searched.
 */
const maxSearchedHosts = 20;

/**
 * Makes the entries, sorted by their paths. `shownFailures` are the failures that these entries show, so that the
 * entries of tasks leave them out.
 */
export function describeWrites(
  sides: Both<PlaySide>,
  pairs: readonly WritePair[],
  tools: HidingRules & { readonly digests: Digests },
  { findCauses, differences }: Pick<Presentation, 'findCauses'> & Pick<CatalogDiff, 'differences'>,
): { readonly files: readonly FileChange[]; readonly shownFailures: ReadonlySet<Failure> } {
  const describe = createDescriber(tools);
  const findWriters = indexWriters(sides, differences);
  const shownFailures = new Set<Failure>();
  const entries = new Map<string, FileChange & Record<'hosts' | 'causes', string[]>>();
  // For each entry, its hosts so far, grouped by the edits that reach them, so that `maxSearchedHosts` can be kept.
  const hostsByCauseMask = oncePerObject((_entry: FileChange) => new Map<string, string[]>());
  for (const pair of pairs) {
    const { host, writes } = pair;
    const description = describe(pair);
    if (description === undefined) continue;
    // The new write, or the old one if the file is no longer written.
    const write = latestOf(writes);
    const { span, source, notifies } = write;
    // The changed calls that write this file. They have its failures and its causes.
    const writers = findWriters(host, write);
    const failures =
      description.status === 'fails' ? writers.flatMap(({ failure }) => failure ?? []) : [];
    for (const failure of failures) shownFailures.add(failure);
    // A file that is new for this host may come from a task that has always failed, as when a host joins a play whose
    // template is broken. `isOld` says that the old side failed in the same way, perhaps on other hosts. Without
    // `writers`, the failing task is unchanged, and shows only because another task that wrote the file is gone.
    const failedBefore =
      writers.length === 0
        ? description.status === 'fails'
        : !writes.old && failures.length > 0 && failures.every((failure) => failure.isOld?.());
    // An entry shows one failure, preferably one that the change has caused.
    const mainFailure = failedBefore
      ? undefined
      : (failures.find(({ isNewFailure }) => isNewFailure) ?? failures[0]);
    const change = {
      ...(failedBefore ? asOldFailure(description) : description),
      path: publishPath(write, tools),
      notifies,
      ...publishGuards(write.conditions),
    };

    // Hosts with the same key share an entry. If a destination has a part that only a run knows, different files may
    // look the same, so their source is part of the key.
    const key = JSON.stringify([
      change,
      showsHole(change.path) && source,
      keyOfFailure(mainFailure),
    ]);
    const entry = memo(entries, key, () => ({
      ...change,
      ...(mainFailure && wordFailure(mainFailure)),
      span,
      source: source && nameOn(sides.new, source),
      hosts: [],
      causes: [],
    }));
    entry.hosts.push(host);

    // `causes` of a call is a bit mask of the edits that may reach it. `findCauses` searches for those that change it.
    const causeMask = writers.map(({ causes }) => causes).join();
    const similarHosts = memo(hostsByCauseMask(entry), causeMask, () => []);
    similarHosts.push(host);
    if (similarHosts.length <= maxSearchedHosts) pushAll(entry.causes, writers.flatMap(findCauses));
  }
  const files = Array.from(entries.values(), (change) => orderRecipients(sides.new, change)).sort(
    byText(({ path }) => path),
  );
  return { files, shownFailures };
}

/** A task that failed before the change is no news for the section "Fails". */
function asOldFailure(description: Description): Description {
  const remarks = description.remarks.map(
    (text) => `its task failed before the change too: ${text}`,
  );
  return { ...description, status: 'may change', remarks };
}

/** Returns a function that words a pair of writes. It has a cache, since many hosts have the same pair. */
function createDescriber(
  tools: Parameters<typeof describeChange>[1],
): (pair: WritePair) => Description | undefined {
  const describe = memoizePairs((old: FileWrite | undefined, current: FileWrite | undefined) =>
    describeChange({ old, new: current }, tools),
  );
  return ({ writes, hasRivals, mayStay }) => {
    // With `mayStay`, the task now writes to a path that only a run knows, and that may be the same.
    if (mayStay)
      return withoutLines('may change', ['only a run knows whether its task still writes it']);
    const description = describe(writes.old, writes.new);
    if (!description || !hasRivals || description.status === 'fails') return description;
    // With `hasRivals`, another task writes the same file, and may do so after this one.
    const remarks =
      writes.old && writes.new
        ? description.remarks
        : [`this task ${writes.new ? 'now' : 'no longer'} writes it, beside another`];
    return { ...description, status: 'may change', remarks };
  };
}

/**
 * Returns a function that gives the changed calls which make a write. The items of a loop share a task, and are told
 * apart by their sources.
 */
function indexWriters(
  sides: Both<PlaySide>,
  differences: readonly Difference[],
): (host: string, write: FileWrite) => readonly Difference[] {
  const keyOf = (host: string, { span, source }: FileWrite): string =>
    `${host} ${keyOfSpan(span)} ${source ?? ''}`;
  const byWrite = indexBy(differences, (difference) =>
    latestOf(difference.calls).files.map((write) => keyOf(hostOf(sides, difference, write), write)),
  );
  return (host, write) => byWrite.get(keyOf(host, write)) ?? [];
}
