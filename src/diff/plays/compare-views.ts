/**
 * Compares the values that hosts get from the variables folders beside the playbooks. All plays in one folder see the
 * same, so each folder is compared once.
 */
import type { Play } from '../../analysis/playbooks/model.js';
import type { ParsedTemplates } from '../../analysis/templates/parse-template.js';
import { viewAsPlay } from '../../ansible/layers/play-view.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { memo, oncePerObject } from '../../base/data/memo.js';
import type { ResolvedInventory } from '../../inventory/resolve/resolved-host.js';
import { mapBoth, type Both } from '../model/both.js';
import { addDerivedValues } from '../derived/add-derived.js';
import type { Allowance } from '../derived/allowance.js';
import type { HostPair } from '../inventory/match-hosts.js';
import type { TagRenames } from '../inventory/match-tags.js';
import type { Difference } from '../../inventory/resolve/node-differences.js';
import { compareUnreadFiles } from '../inventory/unread-files.js';
import { compareVariables } from '../inventory/variables.js';
import type { Change, Side, SideKey } from '../model/model.js';
import type { RunPair } from './pair-runs.js';
import type { PlaySide } from './play-side.js';

interface Comparison {
  readonly sides: Both<PlaySide>;
  /** For the results of templates in all plays. */
  readonly allowance: Allowance;
  readonly pairs: readonly HostPair[];
  readonly renames: TagRenames;
}

/** A change of some hosts, with the plays that see it. */
export interface SeenChange {
  readonly change: Change;
  readonly seenBy: readonly Play[];
}

interface ViewChanges {
  readonly changes: readonly SeenChange[];
  readonly differences: readonly Difference[];
}

export function compareFolders(comparison: Comparison, runs: readonly RunPair[]): ViewChanges {
  const byFolders = groupedBy(runs, ({ folders }) => `${folders.old}\n${folders.new}`);
  const parsed: ParsedTemplates = { trees: new Map(), paths: new Map() };
  const results = Array.from(byFolders.values(), (inFolder) =>
    compareFolder(comparison, inFolder, parsed),
  );
  return {
    changes: results.flatMap(({ changes }) => changes),
    differences: results.flatMap(({ differences }) => differences),
  };
}

/** All `runs` have the same folders. */
function compareFolder(
  { sides, renames, allowance }: Comparison,
  runs: readonly [RunPair, ...RunPair[]],
  parsed: ParsedTemplates,
): ViewChanges {
  const view = (selected: ResolvedInventory, key: SideKey): ResolvedInventory =>
    viewAsPlay(sides[key].inventory, selected, { playbookDir: runs[0].folders[key] }).value;
  const views = viewHosts(sides, [...new Set(runs.flatMap(({ hosts }) => hosts))], view);
  const { changes, differences } = compareVariables(views.old, views.new, views.pairs, renames);
  const wholeViews = new Map<SideKey, ResolvedInventory>();
  const viewAll = (key: SideKey): ResolvedInventory =>
    memo(wholeViews, key, () => view(sides[key].side.resolved, key));
  const all = [
    ...compareUnreadFiles(views.old, views.new),
    ...(changes.length === 0
      ? []
      : addDerivedValues(changes, { ...views, viewAll, allowance, parsed }).map(markDerived)),
  ];
  const byHost = new Map<string, Play[]>();
  for (const { play, hosts } of runs)
    for (const pair of hosts) memo(byHost, pair.new.host.name, () => []).push(play);
  const listPlays = oncePerObject((hosts: readonly string[]) => [
    ...new Set(hosts.flatMap((host) => byHost.get(host) ?? [])),
  ]);
  return {
    changes: all.map((change) => ({ change, seenBy: listPlays(change.hosts ?? []) })),
    differences,
  };
}

function markDerived(change: Change): Change {
  const derived = change.derived?.map((value) => ({ ...value, lacksPlayVariables: true }));
  return derived ? { ...change, derived } : change;
}

interface HostViews extends Both<Side> {
  readonly pairs: readonly HostPair[];
}

/** The sides with only these hosts, as `view` shows them. */
function viewHosts(
  sides: Both<PlaySide>,
  listed: readonly HostPair[],
  view: (selected: ResolvedInventory, key: SideKey) => ResolvedInventory,
): HostViews {
  const views = mapBoth(sides, ({ side }, key) => {
    const selected = { ...side.resolved, hosts: listed.map((pair) => pair[key]) };
    return { ...side, resolved: view(selected, key) };
  });
  const pairs = listed.map((pair, index) =>
    mapBoth(views, ({ resolved }, key) => resolved.hosts[index] ?? pair[key]),
  );
  return { ...views, pairs };
}
