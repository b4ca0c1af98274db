/** Words the changed files of hosts, and finds the secrets in them. */
import { keyOfSpan } from '../../../analysis/answers/join-answers.js';
import type { Digests } from '../../../analysis/host-files/digests.js';
import { showsHole, type FileWrite, type Segment } from '../../../analysis/host-files/model.js';
import { pushAll } from '../../../base/data/arrays.js';
import { groupedBy } from '../../../base/data/grouped-by.js';
import { memo, oncePerObject } from '../../../base/data/memo.js';
import { byCodePoint } from '../../../base/data/order.js';
import { isSecretFile } from '../../../base/secrecy/secret-files.js';
import { displayName } from '../../../base/source/display-name.js';
import { showCondition } from '../../../query/render/show-content.js';
import { mapBoth, type Both } from '../../model/both.js';
import type { PlaySide } from '../../plays/play-side.js';
import { describeChange, type Description } from './describe-change.js';
import type { FileChange } from '../../model/file-changes.js';
import type { WritePair } from '../../files/pair-files.js';
import type { Publicity } from '../publicity.js';
import {
  listRenderedSecrets,
  listSecretsOfSecretFile,
  type ShowPath,
} from '../rendered-secrets.js';
import type { SecretPath } from '../../model/secret-paths.js';
import {
  keyOfFailure,
  listWrites,
  type Difference,
  type Failure,
  type CatalogDiff,
} from '../../tasks/differences.js';
import { publishGuards } from '../publish-conditions.js';
import { hostOf } from '../../tasks/context/pair-writes.js';
import { wordMissingName } from '../word-reasons.js';
import type { Presentation } from './list-changes.js';
import { orderRecipients } from './name-causes.js';

/** Returns a function that says whether a difference writes a file that `pairs` has already, on the same host. */
export function createFileTest(
  sides: Both<PlaySide>,
  pairs: readonly WritePair[],
): (difference: Difference) => boolean {
  const shown = new Set(
    pairs.map(({ host, writes }) => `${host}\n${(writes.new ?? writes.old)?.path ?? ''}`),
  );
  return (difference) =>
    !difference.switches &&
    listWrites(difference).some((write) =>
      shown.has(`${hostOf(sides, difference, write)}\n${write.path}`),
    );
}

/** The distinct pairs of contents. */
export function listContents(
  pairs: readonly WritePair[],
): readonly Both<readonly Segment[] | undefined>[] {
  const distinct = [
    ...groupedBy(pairs, ({ writes }) => writes.old?.content ?? null).values(),
  ].flatMap((sameOld) => [
    ...groupedBy(sameOld, ({ writes }) => writes.new?.content ?? null).values(),
  ]);
  return distinct.map(([{ writes }]) =>
    mapBoth(
      writes,
      (write) => write && ('segments' in write.content ? write.content.segments : []),
    ),
  );
}

/** The variables that the files use as secrets. */
export function listSecretsOfFiles(
  writes: readonly (FileWrite | undefined)[],
): readonly SecretPath[] {
  const contents = new Set(writes.map((write) => write?.content));
  const ofSecretFiles = new Set(
    writes.map((write) => write && !write.isSensitive && isSecretFile(write.path) && write.content),
  );
  return [...contents].flatMap((content) => {
    if (!content || !('segments' in content) || content.kind === 'copy') return [];
    return [
      ...listRenderedSecrets(content.segments),
      ...(ofSecretFiles.has(content) ? listSecretsOfSecretFile(content.segments) : []),
    ];
  });
}

/** Of the hosts that the same edits give the same lines, only this many are searched for the causes, since a file may read thousands of values. */
const maxAsked = 20;

export function describeWrites(
  sides: Both<PlaySide>,
  pairs: readonly WritePair[],
  tools: Publicity & { readonly digests: Digests; readonly showPath: ShowPath },
  { findCauses, differences }: Pick<Presentation, 'findCauses'> & Pick<CatalogDiff, 'differences'>,
): { readonly files: readonly FileChange[]; readonly shownFailures: ReadonlySet<Failure> } {
  const { system } = sides.new.inventory.files;
  const describe = createDescriber(tools);
  const findWriters = indexWriters(sides, differences);
  const shownFailures = new Set<Failure>();
  const changes = new Map<string, FileChange & Record<'hosts' | 'causes', string[]>>();
  const askedHosts = oncePerObject((_entry: FileChange) => new Map<string, string[]>());
  for (const pair of pairs) {
    const { host, writes } = pair;
    const description = describe(pair);
    const write = writes.new ?? writes.old;
    if (description === undefined || write === undefined) continue;
    const { span, source, notifies } = write;
    const writers = findWriters(host, write);
    const failures =
      description.status === 'fails' ? writers.flatMap(({ failure }) => failure ?? []) : [];
    for (const failure of failures) shownFailures.add(failure);
    const isOld =
      !writes.old && failures.length > 0 && failures.every((failure) => failure.isOld?.());
    const failure = isOld
      ? undefined
      : (failures.find(({ isNewFailure }) => isNewFailure) ?? failures[0]);
    const change = {
      ...(isOld ? asOldFault(description) : description),
      path: tools.showPath(write),
      notifies,
      conditions: write.conditions.map(({ written }) => showCondition(written)),
      ...publishGuards(write.conditions),
    };
    // The source tells apart the files whose destinations have the same hole.
    const key = JSON.stringify([change, showsHole(change.path) && source, keyOfFailure(failure)]);
    const entry = memo(changes, key, () => ({
      ...change,
      ...(failure && { missingName: wordMissingName(failure), isNewFailure: failure.isNewFailure }),
      span,
      source: source && displayName(system, source),
      hosts: [],
      causes: [],
    }));
    entry.hosts.push(host);
    const alike = memo(askedHosts(entry), writers.map(({ causes }) => causes).join(), () => []);
    if (alike.push(host) <= maxAsked) pushAll(entry.causes, writers.flatMap(findCauses));
  }
  const files = Array.from(changes.values(), (change) => orderRecipients(sides.new, change)).sort(
    (left, right) => byCodePoint(left.path, right.path),
  );
  return { files, shownFailures };
}

/** For a host or item that joins a task which has failed before. That is no news for the section "Fails". */
function asOldFault(description: Description): Description {
  const remarks = description.remarks.map(
    (text) => `its task failed before the change too: ${text}`,
  );
  return { ...description, status: 'may change', remarks };
}

/** Returns a function that words a pair of writes. Many hosts have the same pair. */
function createDescriber(
  tools: Parameters<typeof describeChange>[1],
): (pair: WritePair) => Description | undefined {
  const described = new Map<
    FileWrite | undefined,
    Map<FileWrite | undefined, Description | undefined>
  >();
  return ({ writes, hasRivals, mayStay }) => {
    const byNew = memo(
      described,
      writes.old,
      () => new Map<FileWrite | undefined, Description | undefined>(),
    );
    const description: Description | undefined = mayStay
      ? {
          status: 'may change',
          remarks: ['only a run knows whether its task still writes it'],
          lines: [],
        }
      : memo(byNew, writes.new, () => describeChange(writes, tools));
    if (description === undefined) return undefined;
    const status = hasRivals && description.status !== 'fails' ? 'may change' : description.status;
    if (status === description.status || description.status === 'changed')
      return { ...description, status };
    const remarks = [`this task ${writes.new ? 'now' : 'no longer'} writes it, beside another`];
    return { ...description, status, remarks };
  };
}

/** Returns a function that gives the differences behind a write. The items of a loop have one task, but each its own source. */
function indexWriters(
  sides: Both<PlaySide>,
  differences: readonly Difference[],
): (host: string, write: FileWrite) => readonly Difference[] {
  const keyOf = (host: string, { span, source }: FileWrite): string =>
    `${host} ${keyOfSpan(span)} ${source ?? ''}`;
  const writers = differences.flatMap((difference) =>
    [
      ...new Set(
        (difference.calls.new ?? difference.calls.old)?.files.map((write) =>
          keyOf(hostOf(sides, difference, write), write),
        ),
      ),
    ].map((key) => ({ key, difference })),
  );
  const byWrite = groupedBy(writers, ({ key }) => key);
  return (host, write) =>
    byWrite.get(keyOf(host, write))?.map(({ difference }) => difference) ?? [];
}
