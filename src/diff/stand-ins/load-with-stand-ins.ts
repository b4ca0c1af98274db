/**
 * Loads both sides of an inventory that has sources which cannot be read, such as a script that may not run. Made-up
 * hosts, the *stand-ins*, take the place of their hosts. The sides are loaded twice: first without any stand-in, which
 * gives their plays and files, and then with the stand-ins that these call for.
 */
import { basename, dirname } from 'node:path';
import type { StandIn } from '../../ansible/ask/session.js';
import type { UnknownHosts } from '../../ansible/layers/unknown-hosts.js';
import type { System } from '../../base/platform/system.js';
import { displayName } from '../../base/source/display-name.js';
import { noInventory } from '../../base/text/stand-in-names.js';
import { mapBoth, type Both } from '../model/both.js';
import type { Doubt, UnreadSource } from '../model/comparison.js';
import type { SideName } from '../model/model.js';
import { openLoadedSides } from '../plays/open-sides.js';
import { findSourceSubmodule } from '../sides/absent-submodules.js';
import { loadSides } from '../sides/load-sides.js';
import type { LoadedSide, LoadOptions, SideOrigin } from '../sides/side.js';
import { planStandIns } from './plan-stand-ins.js';
import { findReplaceable, listNamedBySources, type Replaceable } from './replaceable-sources.js';
import { memo } from '../../base/data/memo.js';

export interface StandInSettings {
  /**
   * When made-up hosts may stand in for those of a source.
   * - `accepted`: the user has asked for them with `--without-hosts`, and no source runs.
   * - `offered`: they are used unasked where there would be no review otherwise.
   * - `none`: never, so a source that cannot be read is an error.
   */
  readonly standIns: 'accepted' | 'offered' | 'none';
}

interface SidesWithStandIns {
  readonly loaded: Both<LoadedSide>;
  readonly doubts: readonly Doubt[];
}

type Settings = LoadOptions &
  StandInSettings & { readonly play: { readonly playbooks: readonly string[] } };

/** Undefined if the sides need no stand-ins, or may not have any. `inGit` has the paths that Git shows as changed. */
export async function loadWithStandIns(
  system: System,
  origins: Both<SideOrigin>,
  settings: Settings,
  inGit: readonly string[],
): Promise<SidesWithStandIns | undefined> {
  if (settings.standIns === 'none') return undefined;
  const isAccepted = settings.standIns === 'accepted';
  const replaceable = findReplaceable(origins, {
    isAccepted,
    runsSources: settings.open.runsSources,
  });
  if (replaceable === undefined) return undefined;
  // A side that lacks the inventory gets the sources of the other side, so that both have the same stand-ins.
  const present = mapBoth(origins, (origin) => ({
    ...origin,
    environment: origin.environment ?? replaceable.environment,
  }));
  const load = (hosts: UnknownHosts): Promise<Both<LoadedSide>> =>
    loadSides(system, present, withHosts(settings, replaceable, hosts));
  // The first load. If it fails, its errors are the result.
  const bare = await load({ standIns: [], switches: [] });
  const sides = openLoadedSides(system, bare, present, { ...settings.play, inGit });
  if (sides === undefined || !bare.old.valid || !bare.new.valid)
    return { loaded: bare, doubts: [] };
  // `leftOut` names the groups and hosts that get no stand-in, because there are too many.
  const { leftOut, ...hosts } = planStandIns(sides, inGit);
  const paths = replaceable.sources.map(({ path }) => path);
  // The stand-ins replace the sources, and also the changed files that those sources may read.
  const replacedFiles = [...paths, ...listNamedBySources(origins, paths, inGit)];
  // The sources that the review names as unread, each with the cause.
  const sources = replaceable.sources.flatMap(({ path, cause }): UnreadSource | [] => {
    // A project without any inventory has a source that `diff` has made up. The review leaves that source out, unless
    // it lies in a submodule that a side cannot read. Its folder is then named instead.
    const isMadeUp = basename(path) === noInventory;
    const file = displayName(system, isMadeUp ? dirname(path) : path);
    if (cause !== 'private' && findSourceSubmodule(origins, path) !== undefined)
      return { file, cause: 'submodule' };
    return isMadeUp ? [] : { file, cause };
  });
  const withoutMadeUpName = (name: SideName): SideName =>
    basename(name.path) === noInventory ? { ...name, path: '', exists: false } : name;
  return {
    // The second load.
    loaded: mapBoth(await load(hosts), (side) => ({
      ...side,
      name: withoutMadeUpName(side.name),
      replacedFiles,
    })),
    doubts: [
      { kind: 'unknown-hosts', sources, isAccepted },
      ...leftOut.map((name): Doubt => ({ kind: 'left-out-guest', name })),
    ],
  };
}

/**
 * The options that load a side with these stand-ins. They are in a made-up first source, and the sources that they
 * replace are empty.
 */
function withHosts(
  options: LoadOptions,
  { sources, declaredGroups }: Replaceable,
  unknownHosts: UnknownHosts,
): LoadOptions {
  const members = new Map<string, string[]>();
  for (const { name, groups } of unknownHosts.standIns)
    for (const group of groups.length === 0 ? ['all'] : groups)
      memo(members, group, () => []).push(name);
  for (const group of declaredGroups) memo(members, group, () => []);
  const groups = [...members].map(([name, hosts]) => ({ name, hosts, children: [] }));
  const standIns = Object.fromEntries<StandIn>(sources.map(({ path }) => [path, { groups: [] }]));
  return { ...options, firstSource: { groups }, open: { ...options.open, standIns, unknownHosts } };
}
