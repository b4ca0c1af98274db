/** Groups the hosts and scopes that get the same layers on both sides, so that they are compared once. */
import { itemAt } from '../../base/data/arrays.js';
import type { Step } from '../../analysis/questions/plays/steps.js';
import { findMembership } from '../../analysis/questions/plays/values.js';
import { viewAsPlay, type PlayLayers, type PlayRequest } from '../../ansible/layers/play-view.js';
import type { Play, TaskScope } from '../../analysis/playbooks/model.js';
import type { GroupLinks } from '../../inventory/vars-files/group-ranks.js';
import { listParentFolders } from '../../ansible/vars-files/play-settings.js';
import { openVarsFolders } from '../../inventory/vars-files/vars-folder.js';
import { memo, oncePerObject } from '../../base/data/memo.js';
import type { HostPair } from '../inventory/match-hosts.js';
import type { Side, SideKey } from '../model.js';
import { mapBoth, type Both } from '../both.js';
import type { PlaySide } from './play-side.js';

/** What one side adds to the inventory for a host. */
interface Context {
  /** Undefined if the play does not apply to the host on this side. */
  readonly play: Play | undefined;
  readonly playbookDir: string;
  /** The groups that the host joins for the play. */
  readonly joined: readonly string[];
  /** Those among them that can change a value. */
  readonly effective: readonly string[];
  /** The parents that tasks have given to those groups. */
  readonly links: readonly GroupLinks[];
  readonly layers: PlayLayers | undefined;
}

/** A host in the tasks of a play or role. */
export interface Entry {
  readonly contexts: Both<Context>;
  readonly hosts: HostPair;
  readonly scope: TaskScope;
  /** True if the host only may get to these tasks. */
  readonly isPossible?: boolean;
  /** Set if the contexts have the layers of some variables only. */
  readonly listAllLayers?: (key: SideKey) => PlayLayers;
}

export interface Case {
  readonly contexts: Both<Context>;
  /** The entries that see each host in this way. */
  readonly hosts: Map<HostPair, Entry[]>;
}

interface Place {
  /** A side without a step has only the variables folders. */
  readonly steps: Both<Step | undefined>;
  readonly play: Play | undefined;
  readonly folders: Both<string>;
  readonly hosts: HostPair;
}

const notJoined = { joined: [], effective: [], links: [] } as const;

/** Without `listLayers`, only the variables folders beside the playbooks count. */
export function createEntry(
  sides: Both<PlaySide>,
  { steps, play, folders, hosts }: Place,
  listLayers?: (step: Step, host: string) => PlayLayers | undefined,
): Entry {
  const contexts = mapBoth(steps, (step, key): Context => {
    const { name } = hosts[key].host;
    const { joined, effective, links } =
      step && listLayers ? listJoined(sides[key], step, name) : notJoined;
    const layers = step && listLayers?.(step, name);
    return { play: step?.play, playbookDir: folders[key], joined, effective, links, layers };
  });
  const own = itemAt([steps.new ?? steps.old ?? []].flat(), 0);
  const { use = steps.old?.use, parents, taskFiles } = own;
  return { contexts, hosts, scope: { play: play ?? own.play, use, parents, taskFiles } };
}

/** A group that the inventory lacks matters only if it has a variables file or a parent, or ends `ungrouped`. */
function listJoined(
  side: PlaySide,
  step: Step,
  host: string,
): Pick<Context, 'joined' | 'effective' | 'links'> {
  const { groups: joined, links } = findMembership(step, host).joined;
  if (joined.length === 0) return notJoined;
  const isUngrouped = side.plays().listGroups(host).includes('ungrouped');
  const isEffective = (group: string): boolean =>
    listInventoryGroups(side).has(group) ||
    links.some(({ children }) => children.includes(group)) ||
    foldersOf(side)(step.play.folder).some((own) => own.findEntry(group) !== undefined);
  return { joined, effective: isUngrouped ? joined : joined.filter(isEffective), links };
}

const listInventoryGroups = oncePerObject(
  ({ inventory }: PlaySide) => new Set(inventory.listGroups().map(({ name }) => name)),
);

const foldersOf = oncePerObject(({ inventory }: PlaySide) =>
  oncePerObject(({ path }: Play['folder']) => {
    const settings = inventory.readSettings(path);
    return openVarsFolders(
      inventory.files.system,
      listParentFolders(settings),
      settings.extensions,
      settings.sops,
    );
  }),
);

export function collectCases(
  entries: readonly Entry[],
  restrict: (layers: PlayLayers, key: SideKey, entry: Entry) => PlayLayers | undefined,
  groups: 'joined' | 'effective' = 'effective',
): readonly Case[] {
  const cases = new Map<string, Case>();
  const numbers = new Map<unknown, number>();
  for (const entry of entries) {
    const contexts = mapBoth(entry.contexts, (context, key) => ({
      ...context,
      layers: context.layers && restrict(context.layers, key, entry),
    }));
    const key = [contexts.old, contexts.new].flatMap((context) => [
      context.playbookDir,
      context[groups].join(),
      JSON.stringify(context.links),
      memo(numbers, context.layers, () => numbers.size),
    ]);
    const { hosts } = memo(cases, key.join('\n'), (): Case => ({ contexts, hosts: new Map() }));
    memo(hosts, entry.hosts, () => []).push(entry);
  }
  return [...cases.values()];
}

export interface CaseViews extends Both<Side> {
  readonly pairs: readonly HostPair[];
}

/** The sides with only the hosts of a case, as it sees them. */
export function viewCase(sides: Both<PlaySide>, { contexts, hosts }: Case): CaseViews {
  return viewHosts(sides, [...hosts.keys()], (key) => {
    const { playbookDir, effective, links, layers } = contexts[key];
    return {
      playbookDir,
      addedGroups: () => effective,
      addedLinks: links,
      playLayers: () => layers,
    };
  });
}

/** The sides with only these hosts, each as its request shows them. */
export function viewHosts(
  sides: Both<PlaySide>,
  listed: readonly HostPair[],
  requestOf: (key: SideKey) => PlayRequest,
): CaseViews {
  const views = mapBoth(sides, ({ side, inventory }, key) => {
    const selected = { ...side.resolved, hosts: listed.map((pair) => pair[key]) };
    return { ...side, resolved: viewAsPlay(inventory, selected, requestOf(key)).value };
  });
  const pairs = listed.map((pair, index) =>
    mapBoth(views, ({ resolved }, key) => resolved.hosts[index] ?? pair[key]),
  );
  return { ...views, pairs };
}
