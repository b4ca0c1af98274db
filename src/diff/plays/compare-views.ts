/**
 * Compares the variables of hosts as a play sees them: those of the inventory, merged with the `group_vars` and
 * `host_vars` beside its playbook. This merged inventory is a *view*. `playbooks/web.yml` and `playbooks/db.yml` have
 * the same view, so each folder of playbooks is compared once.
 */
import type { Play } from '../../analysis/playbooks/model.js';
import { createParsed } from '../../analysis/templates/parse-template.js';
import { viewAsPlay } from '../../ansible/layers/play-view.js';
import { oncePerObject, once } from '../../base/data/memo.js';
import type { ResolvedInventory } from '../../inventory/resolve/resolved-host.js';
import { mapBoth, type Both } from '../model/both.js';
import { addDerivedValues } from '../derived/add-derived.js';
import type { Difference } from '../../inventory/resolve/node-differences.js';
import { compareUnreadFiles } from '../inventory/unread-files.js';
import { compareVariables } from '../inventory/variables.js';
import type { Change, SideKey } from '../model/model.js';
import { type RunPair, pairRuns } from './pair-runs.js';
import type { PlaySide } from './play-side.js';
import { createAllowance } from '../derived/allowance.js';
import { findTagRenames } from '../inventory/match-tags.js';
import { matchHosts } from '../inventory/match-hosts.js';
import { splitBy, unite, indexBy } from '../model/lists.js';

/** A change of some hosts, with the plays that see it. */
export interface ChangeInPlays {
  readonly change: Change;
  readonly plays: readonly Play[];
}

interface FolderChanges {
  readonly changes: readonly ChangeInPlays[];
  /** The differing values from which the changes were made. */
  readonly differences: readonly Difference[];
}

/** Gives one result for each folder with a play that passes `isCompared`. */
export function compareFolders(
  sides: Both<PlaySide>,
  isCompared: (play: Play) => boolean,
): readonly FolderChanges[] {
  const inventories = mapBoth(sides, ({ side }) => side.resolved);
  const renames = findTagRenames(inventories);
  // A *run* is a play with the folder of its playbook on each side, and with the hosts that it runs on.
  const allRuns = pairRuns(sides, matchHosts(inventories).pairs, isCompared);
  // All folders share the limit on the evaluation of templates, and the parsed templates.
  const allowance = createAllowance();
  const parsed = createParsed();
  const byFolder = splitBy(allRuns, ({ folders }) => `${folders.old}\n${folders.new}`);
  return byFolder.map((runs) => {
    const toView = (inventory: ResolvedInventory, key: SideKey): ResolvedInventory =>
      viewAsPlay(sides[key].inventory, inventory, { playbookDir: runs[0].folders[key] }).value;
    const hosts = unite(runs, (run) => run.hosts);
    // These views have only the hosts that the plays run on.
    const views = mapBoth(sides, ({ side }, key) => ({
      ...side,
      resolved: toView({ ...side.resolved, hosts: hosts.map((pair) => pair[key]) }, key),
    }));
    // The same hosts in the same order, now with the variables of the views.
    const pairs = hosts.map((pair, index) =>
      mapBoth(views, ({ resolved }, key) => resolved.hosts[index] ?? pair[key]),
    );
    const { changes, differences } = compareVariables(views, pairs, renames);
    // A template may read other hosts through `hostvars`, so a view of all hosts is made if one is needed.
    const viewsOfAllHosts = mapBoth(inventories, (inventory, key) =>
      once(() => toView(inventory, key)),
    );
    const viewAll = (key: SideKey): ResolvedInventory => viewsOfAllHosts[key]();
    // `compareUnreadFiles` gives the changed variables files that cannot be read. `addDerivedValues` adds to each
    // change the variables whose templates give another result because of it.
    const allChanges = [
      ...compareUnreadFiles(views),
      ...(changes.length === 0
        ? []
        : addDerivedValues(changes, { ...views, pairs, viewAll, allowance, parsed }).map(
            markDerived,
          )),
    ];
    return { changes: addPlays(allChanges, runs), differences };
  });
}

/** Notes that the results of templates were computed without the `vars` of the plays. */
function markDerived(change: Change): Change {
  const derived = change.derived?.map((value) => ({ ...value, lacksPlayVariables: true }));
  return derived ? { ...change, derived } : change;
}

/** Gives each change the plays that run on one of its hosts. */
function addPlays(changes: readonly Change[], runs: readonly RunPair[]): readonly ChangeInPlays[] {
  const byHost = indexBy(runs, ({ hosts }) => hosts.map((pair) => pair.new.host.name));
  const listPlays = oncePerObject((hosts: readonly string[]) =>
    unite(hosts, (host) => byHost.get(host)?.map(({ play }) => play) ?? []),
  );
  return changes.map((change) => ({ change, plays: listPlays(change.hosts ?? []) }));
}
