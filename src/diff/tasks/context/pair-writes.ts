/**
 * Finds how the changed tasks change the files on hosts, and gives the old and the new *write* of each such file: what
 * one task puts at one destination. Unchanged tasks are evaluated too if they may write the same path, since the last
 * write decides what a file holds:
 *
 *     - template: {src: motd.j2, dest: /etc/motd}    # edited
 *     - copy: {content: Closed, dest: /etc/motd}     # unchanged, but it overwrites the edit
 */
import {
  findReceiver,
  isDelegated,
  listHostFiles,
  type Within,
} from '../../../analysis/catalog/files-of-hosts.js';
import { chooseByDestination } from '../../../analysis/host-files/choose-by-path.js';
import type { FileWrite } from '../../../analysis/host-files/model.js';
import { otherHost, type Step } from '../../../analysis/traces/steps.js';
import { memo } from '../../../base/data/memo.js';
import { mapBoth, sideKeys, type Both } from '../../model/both.js';
import { addFormerContents, doubtReplaced } from '../../files/lone-writes.js';
import { pairFiles, type WritePair } from '../../files/pair-files.js';
import { shareContents } from '../../files/shared-contents.js';
import { readInventory, type PlaySide, areHostsKnown } from '../../plays/play-side.js';
import { leaveOut, listWrites, type CatalogDiff, type Difference } from '../differences.js';
import type { Edits } from '../reach/edits.js';

/**
 * If the limit on the work keeps a host's other tasks from being evaluated, that host gets no pairs, and is noted in
 * `compared` as left out.
 */
export function pairChangedWrites(
  sides: Both<PlaySide>,
  compared: CatalogDiff,
  { formerNames }: Edits,
): readonly WritePair[] {
  const { differences, catalogs, reached, digests } = compared;
  const writingDifferences = differences.filter(certainlyWritesFiles);
  if (writingDifferences.length === 0) return [];
  const paths = new Set(writingDifferences.flatMap(listWrites).map(({ path }) => path));
  const pathsByHost = indexChangedPaths(sides, writingDifferences);
  const newNames = addFormerNames(pathsByHost, formerNames);
  const unfinishedHosts = new Set<string>();
  const listOthers = createOtherTaskEvaluator(compared, pathsByHost, unfinishedHosts);
  const hasPlaybook = createPlaybookTest(sides, compared, writingDifferences);
  // For each side, ask which tasks write the changed paths. `within` narrows that question, and supplies the results of
  // the tasks that are evaluated already (`reached`).
  const files = mapBoth(catalogs, ({ plays }, key) => {
    // The services of a typed inventory write files too. They are compared as a playbook that starts with an entry of
    // the kind `components`.
    const components = compared.playbooks.find(({ stops }) => stops[key][0]?.kind === 'components');
    const within: Within = {
      hosts: new Set(pathsByHost.keys()),
      paths: [...paths],
      calls: reached[key],
      listOthers,
      componentStep: components?.stops[key][0]?.step,
      hasPlaybook: (path) => hasPlaybook(sides[key].identify(path)),
    };
    // Only the changed paths are rendered. Every file of tasks is searched, but only for the tasks whose `dest` may be
    // one of these paths. `isCompared` also finds what the unknown parts of a content depend on.
    const question = {
      isCompared: true,
      isWanted: (path: string) => paths.has(path),
      tasks: { hasFile: () => true, hasStep: chooseByDestination(within.paths) },
      within,
    };
    // A renamed host has its former name on the old side. Its files get the new name, so that they find their pairs.
    return listHostFiles(plays, question, sides[key].plays())
      .filter(({ host, path }) => pathsByHost.get(host)?.paths.has(path))
      .map((file) => ({ ...file, host: newNames.get(file.host) ?? file.host }));
  });
  // `doubtReplaced` marks a dropped file that may still be written, under a path that only a run knows.
  const pairs = doubtReplaced(
    pairFiles(sides, files, digests).filter(({ host }) => !unfinishedHosts.has(host)),
  );
  // Without known hosts, a file that one group gains may be the one that another group loses, which `addFormerContents`
  // adds as a possible change. `shareContents` lets the pairs with the same changed lines share their contents.
  return shareContents(
    areHostsKnown(sides.new) ? pairs : addFormerContents(pairs, digests),
    digests,
  );
}

/**
 * A difference does not count if its host is made up, if the call only may differ (`suspects`, `hiddenBy`), or if it
 * happens only when a run sets a variable (`switches`).
 */
function certainlyWritesFiles(difference: Difference): boolean {
  const { host, suspects, switches, hiddenBy } = difference;
  return (
    host !== otherHost && !suspects && !switches && !hiddenBy && listWrites(difference).length > 0
  );
}

/**
 * Returns the function that `listHostFiles` calls for each task that the comparison has not evaluated. The task is
 * evaluated only if it may write one of the changed paths of the host, or is delegated and so may write on another
 * host. Once the limit on the work is reached, the host is added to `unfinishedHosts` instead.
 */
function createOtherTaskEvaluator(
  compared: CatalogDiff,
  pathsByHost: ReadonlyMap<string, ChangedPaths>,
  unfinishedHosts: Set<string>,
): Within['listOthers'] {
  const isWorkSpent = compared.work.startStage();
  return (step, host, evaluate) => {
    if (!isDelegated(step) && pathsByHost.get(host)?.mayBeWrittenAt(step) !== true) return [];
    if (isWorkSpent()) {
      unfinishedHosts.add(host);
      leaveOut(compared, 'calls', step, host);
      return [];
    }
    const entries = evaluate();
    for (const entry of entries) if (entry.kind === 'call') compared.work.count(entry, host);
    return entries;
  };
}

/** Gives the old name of each renamed host the paths of the new one. Returns the new names by the old. */
function addFormerNames(
  pathsByHost: Map<string, ChangedPaths>,
  formerNames: Edits['formerNames'],
): ReadonlyMap<string, string> {
  const newNames = new Map<string, string>();
  for (const [name, former] of formerNames) {
    const changed = pathsByHost.get(name);
    if (changed === undefined || pathsByHost.has(former)) continue;
    pathsByHost.set(former, changed);
    newNames.set(former, name);
  }
  return newNames;
}

/** The host that gets a file of a call. */
export function hostOf(sides: Both<PlaySide>, { host }: Difference, write: FileWrite): string {
  return findReceiver(readInventory(sides.new).hosts, host, write);
}

/** The destinations that the differing calls write on one host. */
interface ChangedPaths {
  readonly paths: ReadonlySet<string>;
  readonly mayBeWrittenAt: (step: Step) => boolean;
}

/**
 * Maps each host to its changed paths. A path counts for the host that runs the task, and for the target of a
 * `delegate_to`. Each host has its own paths, since a new host gets every file, and the others only a few. Hosts with
 * equal paths share one object.
 */
function indexChangedPaths(
  sides: Both<PlaySide>,
  writingDifferences: readonly Difference[],
): Map<string, ChangedPaths> {
  const pathsByHost = new Map<string, Set<string>>();
  for (const difference of writingDifferences)
    for (const write of listWrites(difference))
      for (const host of [
        difference.host,
        write.target ?? difference.host,
        hostOf(sides, difference, write),
      ])
        memo(pathsByHost, host, () => new Set()).add(write.path);
  const shared = new Map<string, ChangedPaths>();
  const share = (paths: ReadonlySet<string>): ChangedPaths =>
    memo(shared, [...paths].join('\n'), () => ({
      paths,
      mayBeWrittenAt: chooseByDestination([...paths]),
    }));
  return new Map(Array.from(pathsByHost, ([host, paths]) => [host, share(paths)]));
}

/**
 * Returns a test for the playbooks that are searched for other tasks which write a changed path. It takes the name from
 * `identify`, which is equal on both sides.
 */
function createPlaybookTest(
  sides: Both<PlaySide>,
  { catalogs }: CatalogDiff,
  writingDifferences: readonly Difference[],
): (name: string) => boolean {
  const changedPlaybooks = new Set(
    sideKeys.flatMap((key) =>
      writingDifferences
        .flatMap(({ calls }) => calls[key]?.step.run.playbook ?? [])
        .map(sides[key].identify),
    ),
  );
  // The playbooks of each side. The empty name stands for the services.
  const playbooks = mapBoth(
    catalogs,
    ({ planned }, key) =>
      new Set(['', ...planned.map(({ playbook }) => playbook)].map(sides[key].identify)),
  );
  // Usually only the playbooks with a changed write count. All do if they run as one sequence (`--playbook`), or if a
  // changed one is new or gone, since its files are then compared with those of the others.
  const takesAll =
    sides.new.project().isNamed ||
    [...changedPlaybooks].some((name) => !playbooks.old.has(name) || !playbooks.new.has(name));
  return (name) => takesAll || changedPlaybooks.has(name);
}
