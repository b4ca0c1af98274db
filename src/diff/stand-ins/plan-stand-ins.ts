/**
 * Decides which hosts stand in for the unknown ones. Both sides get the same: one for each group that a play names,
 * one that is in none of these, and the guests that the change calls for.
 * Loads late: only a project whose hosts are not known needs it.
 */
import type { PlayRun } from '../../analysis/traces/steps.js';
import type { StandInHost, UnknownHosts } from '../../ansible/layers/unknown-hosts.js';
import { addIfNew } from '../../base/data/arrays.js';
import { compileGlob } from '../../inventory/patterns/glob.js';
import { patternOf } from '../../analysis/playbooks/model.js';
import { canCreate, listCreated } from '../../analysis/playbooks/run-time.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { memo } from '../../base/data/memo.js';
import { controllerNames } from '../../base/text/ansible-names.js';
import { hostOfNoGroup, isStandInName, nameStandIn } from '../../base/text/stand-in-names.js';
import { mapBoth, otherOf, type Both } from '../model/both.js';
import type { PlaySide } from '../plays/play-side.js';
import { readEditedText } from './edited-text.js';
import { inviteGuests } from './guests.js';
import { listOwners, type Owner } from './owners.js';
import { findSwitches } from './switches.js';

interface StandInPlan extends UnknownHosts {
  /** The groups and hosts that would be guests, if there were not too many. */
  readonly leftOut: readonly string[];
}

/** `sides` have only the hosts of the sources that can be read. `inGit` has the paths that Git shows as changed. */
export function planStandIns(sides: Both<PlaySide>, inGit: readonly string[]): StandInPlan {
  const owners = listOwners(sides);
  const edited = readEditedText(sides, inGit, owners);
  const runs = mapBoth(sides, (side) =>
    side
      .plays()
      .takeVisible()
      .planned.flatMap((planned) => (planned.play.service ? [] : planned.open().run)),
  );
  const patterns = mapBoth(runs, (list) => new Set(list.map(({ play }) => patternOf(play))));
  const byPattern = new Map<string, readonly StandInHost[]>();
  const uses = new Map<string, Set<string>>();
  for (const key of ['new', 'old'] as const) {
    const resolve = createTermResolver(sides[key], owners);
    for (const run of runs[key]) {
      const pattern = patternOf(run.play);
      for (const [sign, terms] of Object.entries(run.listTerms()))
        for (const term of terms) memo(uses, term, () => new Set()).add(`${sign} ${pattern}`);
      const standIns = listForPlay(run, resolve, !patterns[otherOf(key)].has(pattern));
      byPattern.set(pattern, distinct([...(byPattern.get(pattern) ?? []), ...standIns]));
    }
  }
  const withVariables = new Set(owners.map(({ name }) => name));
  const hasStaticSource = sides.new.inventory.sourceFiles.length > 0;
  const keyOfPlays = (group: string): string | undefined =>
    hasStaticSource || withVariables.has(group)
      ? undefined
      : [...(uses.get(group) ?? [])].join('\n');
  const { guests, leftOut } = inviteGuests(sides, { owners, edited, byPattern });
  return {
    standIns: distinct([
      { name: hostOfNoGroup, groups: [] },
      ...joinAlike(distinct([...byPattern.values()].flat()), keyOfPlays),
      ...listMovedChildren(sides),
      ...guests,
    ]),
    switches: findSwitches(sides, edited, owners),
    leftOut,
  };
}

/** One for each group that a static source makes a child of another on only one side, since its hosts gain or lose plays. */
function listMovedChildren(sides: Both<PlaySide>): readonly StandInHost[] {
  const links = mapBoth(
    sides,
    ({ inventory }) =>
      new Map(
        inventory
          .listGroups()
          .flatMap(({ name, children }) =>
            name === 'all' ? [] : children.map((child) => [`${name}\n${child}`, child] as const),
          ),
      ),
  );
  return (['new', 'old'] as const).flatMap((key) =>
    [...links[key]].flatMap(([link, child]) =>
      links[otherOf(key)].has(link) ? [] : { name: nameStandIn([child]), groups: [child] },
    ),
  );
}

/** The first of each name. */
function distinct(standIns: readonly StandInHost[]): readonly StandInHost[] {
  const names = new Set<string>();
  return standIns.filter(({ name }) => addIfNew(names, name));
}

/**
 * One stand-in serves the groups that have no variables and are in the same plays, as `a` and `b` may be with
 * `hosts: a:b`. `keyOfPlays` is equal for such groups, and undefined for one that has or may have variables.
 */
function joinAlike(
  standIns: readonly StandInHost[],
  keyOfPlays: (group: string) => string | undefined,
): readonly StandInHost[] {
  const alike = groupedBy(standIns, (standIn) => {
    const [group = '', otherGroup] = standIn.groups;
    const isPlain = isStandInName(standIn.name) && otherGroup === undefined;
    return (isPlain ? keyOfPlays(group) : undefined) ?? standIn;
  });
  return Array.from(alike.values(), ([first, ...absorbed]) => ({
    ...first,
    groups: [first, ...absorbed].flatMap(({ groups }) => groups),
    absorbed: absorbed.map(({ name }) => name),
  }));
}

/** What a term of a pattern stands for. */
type Target = Pick<Owner, 'kind' | 'name'>;

/**
 * Lists the stand-ins that the pattern of one play calls for. `isEdited` says that only one side has this pattern. What
 * it excludes then gets a stand-in too, since that may be just what the change is about. A group that is excluded from
 * all hosts always gets one, or the play would seem to be for any host.
 */
function listForPlay(
  run: PlayRun,
  resolve: (term: string) => readonly Target[],
  isEdited: boolean,
): readonly StandInHost[] {
  const { added, required, excluded } = run.listTerms();
  const listGroups = (terms: readonly string[]): readonly string[] =>
    terms.flatMap((term) =>
      resolve(term)
        .slice(0, 1)
        .flatMap(({ kind, name }) => (kind === 'group_vars' ? name : [])),
    );
  const others = listGroups(required);
  const inGroups = (groups: readonly string[]): readonly StandInHost[] =>
    groups.length === 0 ? [] : [{ name: nameStandIn(groups), groups }];
  const targets = added.flatMap(resolve);
  return [
    ...targets.flatMap(({ kind, name }) =>
      kind === 'host_vars' ? { name, groups: others } : inGroups([name, ...others]),
    ),
    ...(targets.length === 0 ? inGroups(others) : []),
    ...listGroups(isEdited || targets.length + others.length === 0 ? excluded : []).flatMap(
      (group) => inGroups([...listGroups(added.slice(0, 1)), ...others, group]),
    ),
    ...excluded
      .flatMap(resolve)
      .flatMap(({ kind, name }) =>
        isEdited && kind === 'host_vars' ? { name, groups: listGroups(added.slice(0, 1)) } : [],
      ),
  ];
}

/**
 * Returns a function that gives the groups and hosts of a term. A name is that of a host if it has `host_vars` or a
 * dot. A wildcard stands for those with variables that fit it, or else for a group with that very name.
 */
function createTermResolver(
  side: PlaySide,
  owners: readonly Owner[],
): (term: string) => readonly Target[] {
  const realHosts = new Set(side.inventory.listHosts());
  const byName = new Map(owners.map((owner) => [owner.name, owner]));
  const added = listCreated(side.plays().project).filter(({ how }) => how === 'add_host');
  return (term) => {
    const needsNone =
      /^(?:all|ungrouped|\*+|~.*|)$/.test(term) ||
      controllerNames.has(term) ||
      realHosts.has(term) ||
      added.some((created) => canCreate(created, term));
    if (needsNone) return [];
    if (!/[*?[]/.test(term))
      return [
        byName.get(term) ?? { kind: term.includes('.') ? 'host_vars' : 'group_vars', name: term },
      ];
    const fits = compileGlob(term);
    const fitting = owners.filter(
      ({ name }) => name !== 'all' && !realHosts.has(name) && fits(name),
    );
    return fitting.length > 0 ? fitting : [{ kind: 'group_vars', name: term }];
  };
}
