/**
 * If the hosts of an inventory are not known, `diff` compares made-up hosts, the *stand-ins*. This decides which there
 * are. Both sides get the same:
 *
 * - one for each group that a play names, so that `hosts: web:db` gives a host of `web` and a host of `db`;
 * - one that is in none of these groups;
 * - the *guests*, for groups and hosts that no play names, but whose variables the change concerns.
 *
 * A *term* is one name or wildcard in the `hosts` pattern of a play, such as `web` in `web:!db`.
 * Loads late: only a project whose hosts are not known needs it.
 */
import type { PlayRun } from '../../analysis/traces/steps.js';
import type { StandInHost, UnknownHosts } from '../../ansible/layers/unknown-hosts.js';
import { compileGlob } from '../../inventory/patterns/glob.js';
import { patternOf } from '../../analysis/playbooks/model.js';
import { canCreate, listCreated } from '../../analysis/playbooks/run-time.js';
import { pushAll } from '../../base/data/arrays.js';
import { memo } from '../../base/data/memo.js';
import { controllerNames } from '../../base/text/ansible-names.js';
import { hostOfNoGroup, isStandInName, nameStandIn } from '../../base/text/stand-in-names.js';
import { mapBoth, otherOf, type Both, keepUnshared } from '../model/both.js';
import type { PlaySide } from '../plays/play-side.js';
import { readEditedText } from './edited-text.js';
import { inviteGuests } from './guests.js';
import { listOwners, type Owner } from './owners.js';
import { findSwitches } from './switches.js';
import { firstOfEach } from '../../base/data/distinct.js';
import { namesOf, splitBy } from '../model/lists.js';
import { indexByName } from '../inventory/pair-lists.js';

interface StandInPlan extends UnknownHosts {
  /** The groups and hosts that would be guests, if there were not too many. */
  readonly leftOut: readonly string[];
}

/** `sides` have only the hosts of the sources that can be read. `inGit` has the paths that Git shows as changed. */
export function planStandIns(sides: Both<PlaySide>, inGit: readonly string[]): StandInPlan {
  // The groups and hosts that have variables.
  const owners = listOwners(sides);
  const edited = readEditedText(sides, inGit, owners);
  // The plays of the playbooks. A play with a `service` is generated from a typed inventory, and is left out.
  const runs = mapBoth(sides, (side) =>
    side
      .plays()
      .takeVisible()
      .planned.flatMap((planned) => (planned.play.service ? [] : planned.open().run)),
  );
  const ofPlays = listForPlays(sides, runs, owners);
  const namesWithVariables = new Set(namesOf(owners));
  const hasReadableSource = sides.new.inventory.sourceFiles.length > 0;
  // A readable source of the inventory may give variables to any group.
  const mayHaveVariables = (group: string): boolean =>
    hasReadableSource || namesWithVariables.has(group);
  const { guests, leftOut } = inviteGuests(sides, { owners, edited, ofPlays });
  return {
    standIns: distinct([
      { name: hostOfNoGroup, groups: [] },
      ...joinAlike(distinct(ofPlays), runs, mayHaveVariables),
      ...listMovedChildren(sides),
      ...guests,
    ]),
    // The variables that the unseen inventory probably sets, such as `app_enabled: false`. Their values count as
    // unknown.
    switches: findSwitches(sides, edited, owners),
    leftOut,
  };
}

/** The stand-ins that the patterns of all plays call for. Those of the new side come first. */
function listForPlays(
  sides: Both<PlaySide>,
  runs: Both<readonly PlayRun[]>,
  owners: readonly Owner[],
): readonly StandInHost[] {
  const patterns = mapBoth(runs, (list) => new Set(list.map(({ play }) => patternOf(play))));
  const standInsByPattern = new Map<string, StandInHost[]>();
  for (const key of ['new', 'old'] as const) {
    const resolve = createTermResolver(sides[key], owners);
    for (const run of runs[key]) {
      const pattern = patternOf(run.play);
      const isEdited = !patterns[otherOf(key)].has(pattern);
      const ofPattern = memo(standInsByPattern, pattern, () => []);
      pushAll(ofPattern, listForPlay(run, resolve, isEdited));
    }
  }
  return [...standInsByPattern.values()].flatMap(distinct);
}

/** A stand-in for each group that is the child of another on only one side, since its hosts gain or lose plays. */
function listMovedChildren(sides: Both<PlaySide>): readonly StandInHost[] {
  const links = mapBoth(sides, ({ inventory }) =>
    inventory
      .listGroups()
      .flatMap(({ name, children }) =>
        name === 'all' ? [] : children.map((child) => ({ parent: name, child })),
      ),
  );
  const moved = keepUnshared(links, ({ parent, child }) => `${parent}\n${child}`);
  return [...moved.new, ...moved.old].flatMap(({ child }) => inGroups([child]));
}

/** The stand-in for a host that is in all these groups; nothing without a group. */
function inGroups(groups: readonly string[]): readonly StandInHost[] {
  return groups.length === 0 ? [] : [{ name: nameStandIn(groups), groups }];
}

/**
 * Lets one stand-in serve the groups that have no variables, and that the plays use in the same way. With the plays
 * `a:b` and `c:!db`, both `a` and `b` have only the use `added a:b`, and are joined. `db` has the use `excluded c:!db`.
 */
function joinAlike(
  standIns: readonly StandInHost[],
  runs: Both<readonly PlayRun[]>,
  mayHaveVariables: (group: string) => boolean,
): readonly StandInHost[] {
  const usesByTerm = new Map<string, Set<string>>();
  for (const run of [...runs.new, ...runs.old])
    for (const [usage, terms] of Object.entries(run.listTerms()))
      for (const term of terms)
        memo(usesByTerm, term, () => new Set()).add(`${usage} ${patternOf(run.play)}`);
  const alike = splitBy(standIns, (standIn) => {
    const [group = '', otherGroup] = standIn.groups;
    const isOfOneGroup = isStandInName(standIn.name) && otherGroup === undefined;
    // A stand-in that is its own key stays alone.
    if (!isOfOneGroup || mayHaveVariables(group)) return standIn;
    return [...(usesByTerm.get(group) ?? [])].join('\n');
  });
  return alike.map(([first, ...absorbed]) => ({
    ...first,
    groups: [first, ...absorbed].flatMap(({ groups }) => groups),
    absorbed: namesOf(absorbed),
  }));
}

/** A group (`group_vars`) or a host (`host_vars`) that a term of a pattern stands for. */
type Target = Pick<Owner, 'kind' | 'name'>;

/**
 * Lists the stand-ins that the pattern of one play calls for. `isEdited` says that only one side has this pattern. What
 * it excludes then gets a stand-in too, since that may be just what the change is about. A group that is excluded from
 * all hosts always gets one, or the play would seem to be for any host.
 *
 *     web:&prod:!db    a host in `web` and `prod`; if edited, also one in `web`, `prod` and `db`
 *     all:!db          a host in `db`
 */
function listForPlay(
  run: PlayRun,
  resolve: (term: string) => readonly Target[],
  isEdited: boolean,
): readonly StandInHost[] {
  // In the first example, `web` is added, `prod` is required and `db` is excluded.
  const { added, required, excluded } = run.listTerms();
  /** One group for each term that stands for groups. */
  const listGroups = (terms: readonly string[]): readonly string[] =>
    terms.flatMap((term) => {
      const [target] = resolve(term);
      return target?.kind === 'group_vars' ? target.name : [];
    });
  const requiredGroups = listGroups(required);
  // The stand-in for an excluded term must be one that the rest of the pattern selects, so it joins the first added
  // group.
  const firstGroup = listGroups(added.slice(0, 1));
  const targets = added.flatMap(resolve);
  const selectsAll = targets.length + requiredGroups.length === 0;
  const excludedGroups = isEdited || selectsAll ? listGroups(excluded) : [];
  const excludedHosts = isEdited
    ? excluded.flatMap(resolve).filter(({ kind }) => kind === 'host_vars')
    : [];
  return [
    // One stand-in for each added group or host, or else one for the required groups alone.
    ...targets.flatMap(({ kind, name }) =>
      kind === 'host_vars' ? { name, groups: requiredGroups } : inGroups([name, ...requiredGroups]),
    ),
    ...(targets.length === 0 ? inGroups(requiredGroups) : []),
    ...excludedGroups.flatMap((group) => inGroups([...firstGroup, ...requiredGroups, group])),
    ...excludedHosts.map(({ name }) => ({ name, groups: firstGroup })),
  ];
}

/**
 * Returns a function that gives the groups and hosts of a term. A name is that of a host if it has `host_vars` or a
 * dot. A wildcard such as `web*` stands for the groups and hosts that fit it and have variables (`owners`), or else for
 * a group with that very name.
 */
function createTermResolver(
  side: PlaySide,
  owners: readonly Owner[],
): (term: string) => readonly Target[] {
  const realHosts = new Set(side.inventory.listHosts());
  const byName = indexByName(owners);
  const addedByTasks = listCreated(side.project()).filter(({ how }) => how === 'add_host');
  return (term) => {
    // No stand-in is needed for all hosts, a regular expression (`~…`), or a host that exists without one.
    const needsNone =
      /^(?:all|ungrouped|\*+|~.*|)$/.test(term) ||
      controllerNames.has(term) ||
      realHosts.has(term) ||
      addedByTasks.some((created) => canCreate(created, term));
    if (needsNone) return [];
    // A plain name, without a wildcard.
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

/** Keeps the first stand-in of each name. */
function distinct(standIns: readonly StandInHost[]): readonly StandInHost[] {
  return firstOfEach(standIns, ({ name }) => name);
}
