/** Groups the hosts and scopes that get the same layers on both sides, so that they are compared once. */
import { resolve } from 'node:path';
import { viewAsPlay, type PlayLayers } from '../../../ansible/layers/play-view.js';
import type { Play, TaskScope } from '../../../ansible/playbooks/model.js';
import { playOf, type Step } from '../../../ansible/plays/run.js';
import type { GroupLinks } from '../../../ansible/vars-files/precedence.js';
import { listParentFolders } from '../../../ansible/vars-files/play-settings.js';
import { openVarsFolders } from '../../../ansible/vars-files/vars-folder.js';
import { memo, oncePerObject } from '../../../base/data/memo.js';
import { relativePath } from '../../../base/source/relative-path.js';
import type { HostPair } from '../match-hosts.js';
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
  /** Set if the contexts have the layers of some variables only. */
  readonly listAllLayers?: (key: SideKey) => PlayLayers;
}

export interface Case {
  readonly contexts: Both<Context>;
  /** The entries that see each host in this way. */
  readonly hosts: Map<HostPair, Entry[]>;
}

/** Without `withLayers`, only the variables folders beside the playbooks count. */
export function listEntries(
  sides: Both<PlaySide>,
  scopes: readonly Both<TaskScope | undefined>[],
  pairs: readonly HostPair[],
  withLayers: boolean,
): readonly Entry[] {
  return scopes.flatMap((pair) => {
    const own = pair.new ?? pair.old;
    if (own === undefined) return [];
    const scope = pair.old?.use && !own.use ? { ...own, use: pair.old.use } : own;
    return pairs.flatMap((hosts) => {
      const contexts = findContexts(sides, pair, hosts, withLayers);
      return contexts ? { contexts, hosts, scope } : [];
    });
  });
}

/** For two steps of a play that applies to the host on both sides. */
export function createEntry(
  sides: Both<PlaySide>,
  steps: Both<Step>,
  hosts: HostPair,
  listLayers: (key: SideKey) => PlayLayers | undefined,
): Entry {
  const contexts = mapBoth(steps, (step, key): Context => ({
    play: step.play,
    playbookDir: step.play.folder.path,
    ...listJoined(sides[key], step, hosts[key]),
    layers: listLayers(key),
  }));
  const scope = steps.old.use && !steps.new.use ? { ...steps.new, use: steps.old.use } : steps.new;
  return { contexts, hosts, scope };
}

/** A side on which the play does not apply to the host has only the variables folders. */
function findContexts(
  sides: Both<PlaySide>,
  scopes: Both<TaskScope | undefined>,
  hosts: HostPair,
  withLayers: boolean,
): Both<Context> | undefined {
  const applied = mapBoth(scopes, (scope, key) =>
    scope && sides[key].plays().appliesTo(scope.play, hosts[key].host.name) !== 'no'
      ? scope
      : undefined,
  );
  if (applied.old === undefined && applied.new === undefined) return undefined;
  return mapBoth(applied, (scope, key): Context => {
    const [side, other] = [sides[key], key === 'old' ? 'new' : 'old'] as const;
    const isUsed = withLayers && scope !== undefined;
    return {
      play: scope?.play,
      playbookDir:
        scopes[key]?.play.folder.path ??
        resolve(side.root, relativePath(sides[other].root, scopes[other]?.play.folder.path ?? '')),
      ...(isUsed
        ? listJoined(side, scope.play, hosts[key])
        : { joined: [], effective: [], links: [] }),
      layers: isUsed ? side.plays().listLayers(scope, hosts[key]) : undefined,
    };
  });
}

/** A group that the inventory lacks matters only if it has a variables file or a parent, or ends `ungrouped`. */
function listJoined(
  side: PlaySide,
  scope: Play | Step,
  { host: { name } }: HostPair['new'],
): Pick<Context, 'joined' | 'effective' | 'links'> {
  const plays = side.plays();
  const run = plays.runOf(name);
  const list = (): ReturnType<typeof listJoined> => {
    const { groups: joined, links } = run.findJoined(scope);
    const { folder } = playOf(scope);
    const effective = joined.filter(
      (group) =>
        listInventoryGroups(side).has(group) ||
        plays.listGroups(name).includes('ungrouped') ||
        links.some(({ children }) => children.includes(group)) ||
        foldersOf(side)(folder).some((own) => own.findEntry(group) !== undefined),
    );
    return { joined, effective, links };
  };
  return run.keep(listJoined, scope, list, { joined: [], effective: [], links: [] });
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
  const listed = [...hosts.keys()];
  const views = mapBoth(sides, ({ side, inventory }, key) => {
    const { playbookDir, effective, links, layers } = contexts[key];
    const selected = { ...side.resolved, hosts: listed.map((pair) => pair[key]) };
    return {
      ...side,
      resolved: viewAsPlay(inventory, selected, {
        playbookDir,
        addedGroups: () => effective,
        addedLinks: links,
        playLayers: () => layers,
      }).value,
    };
  });
  const pairs = listed.map((pair, index) =>
    mapBoth(views, ({ resolved }, key) => resolved.hosts[index] ?? pair[key]),
  );
  return { ...views, pairs };
}
