/**
 * Finds the inline group values that lose to `group_vars` only after a play has put a listed host into another
 * group. In a typed inventory, they would win over the files of that group too.
 */
import { openPlays, type Plays } from '../../../analysis/questions/plays/open-plays.js';
import type { OpenInventory } from '../../../ansible/layers/open-inventory.js';
import type { Project } from '../../../analysis/playbooks/model.js';
import type { Created } from '../../../analysis/playbooks/run-time.js';
import { rankGroups } from '../../../inventory/vars-files/group-ranks.js';
import { groupedBy } from '../../../base/data/grouped-by.js';
import { oncePerObject } from '../../../base/data/memo.js';
import type { Diagnostic } from '../../../base/diagnostics/diagnostic.js';
import { formatLocation } from '../../../base/source/position.js';
import { everything } from '../../../inventory/resolve/select.js';
import { listPrioritizedGroups } from '../group-tree.js';
import type { PlayFolder } from '../play-folders.js';
import { listJoinable } from '../play-values.js';
import type { Sources } from '../read-sources.js';
import { askForPassword, nameRival, reportConflict } from './inline-messages.js';
import { createJudge, listContested, type Fate, type Rival } from './inline-values.js';
import type { KeptFiles } from './kept-files.js';

/** An inline value that a host loses to `rival` once `task` has put the host into `joined`. */
interface LossOnJoining {
  readonly fate: Fate;
  readonly rival: Rival;
  readonly joined: string;
  readonly task: Created;
}

/**
 * Reports the values that a host loses by joining a group. `result` is the new inventory. A loss through `group_by` is
 * an error. One through `add_host` is a warning, because the hosts of that task are usually new ones.
 */
export function findLossesOnJoining(
  sources: Sources,
  kept: KeptFiles,
  result: OpenInventory,
  folders: readonly PlayFolder[],
): readonly Diagnostic[] {
  if (listContested(sources.inventory, kept).size === 0) return [];
  const playsOf = oncePerObject((project: Project) =>
    openPlays(project, result, result.select(everything).value),
  );
  const losses = folders.flatMap((folder) =>
    listJoinable(folder, result).flatMap((joined) =>
      listLosses({ sources, kept, folder }, joined, () => playsOf(folder.project)),
    ),
  );
  const causes = groupedBy(losses, ({ fate, rival, task }) =>
    rival.entry === undefined
      ? `${task.how} ${rival.file.vars.source.path}`
      : `${task.how} ${fate.group} ${fate.variable}`,
  );
  return [...causes.values()].map(([loss]) => report(sources, loss));
}

function listLosses(
  { sources, kept, folder }: { sources: Sources; kept: KeptFiles; folder: PlayFolder },
  joined: string,
  openFolderPlays: () => Plays,
): readonly LossOnJoining[] {
  const { inventory } = sources;
  const judge = createJudge(inventory, kept);
  const { varsFolders } = kept.openFolder(folder.path);
  const groups = listPrioritizedGroups(inventory);
  const before = varsFolders.planHosts(inventory.hosts, rankGroups(groups));
  const after = varsFolders.planHosts(
    inventory.hosts,
    rankGroups(groups, () => [joined]),
  );
  return [...before].flatMap(([host, plan]) => {
    const winning = judge(host, plan).filter(({ wins }) => wins);
    const joinedPlan = after.get(host);
    if (winning.length === 0 || joinedPlan === undefined) return [];
    const lost = judge(host, joinedPlan).filter(
      ({ group, variable, rival }) =>
        rival !== undefined &&
        winning.some((fate) => fate.group === group && fate.variable === variable),
    );
    if (lost.length === 0) return [];
    const [task] = folder.plays.flatMap(
      (play) => openFolderPlays().mayJoin(play, host, joined) ?? [],
    );
    return lost.flatMap((fate) =>
      task && fate.rival ? { fate, rival: fate.rival, joined, task } : [],
    );
  });
}

function report(sources: Sources, { fate, rival, joined, task }: LossOnJoining): Diagnostic {
  const problem = `loses to ${nameRival(rival)} if the \`${task.how}\` at \`${formatLocation(task.span)}\` puts \`${fate.host}\` into \`${joined}\``;
  const error =
    rival.entry === undefined
      ? askForPassword(fate, rival)
      : reportConflict(sources, fate, rival, problem);
  return task.how === 'group_by'
    ? error
    : { ...error, code: 'import/play-differs', severity: 'warning' };
}
