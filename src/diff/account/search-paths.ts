/**
 * Finds the changes that take a role out of Ansible's reach, or bring it back:
 *
 *     old:  roles_path = shared/roles
 *     new:  roles_path = shared/rolse
 *
 * If Ansible would not find a role, the review *guesses*: it reads the folder of that name in the repository. The tasks
 * of both sides are then equal, although one side cannot run. So it counts as a difference if a playbook needs another
 * search path than before.
 */
import { listRoleUses } from '../../analysis/search/role-uses.js';
import { findRole } from '../../analysis/playbooks/locations.js';
import type { NeededSetting, Role } from '../../analysis/playbooks/model.js';
import { dismissGuesses } from '../../analysis/playbooks/needed-setting.js';
import { guessesOf, guessRole } from '../../analysis/playbooks/tracked-roles.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { memo } from '../../base/data/memo.js';
import { concatBoth, mapBoth, type Both } from '../model/both.js';
import type { Doubt } from '../model/comparison.js';
import type { PlaySide } from '../plays/play-side.js';

/** One role in one playbook. */
interface RoleUse {
  readonly name: string;
  /** The playbook and the role. */
  readonly key: string;
  /** The setting with which Ansible would find the role. Undefined if it finds it anyway. */
  readonly needs: NeededSetting | undefined;
  /** What `needs` adds to the search path, in words that both sides share. Empty if Ansible finds the role. */
  readonly addition: string;
}

/**
 * Returns a remark (a `Doubt`) for each role that Ansible would not find on one of the sides:
 * - `guessed-role`: the new side needs an addition to the search path, and the old side needed the same.
 * - `lost-role`: it needs one that it did not need before, as after a typo in `roles_path`.
 * - `regained-role`: only the old side needed one, as when that typo is corrected.
 */
export function compareSearchPaths(sides: Both<PlaySide>): readonly Doubt[] {
  const computed = [sides.old, sides.new].flatMap(listComputedNames);
  const uses = mapBoth(sides, (side) => listUses(side, computed));
  // A guess normally prints a notice. The doubts name the guesses, so those notices are withdrawn.
  dismissGuesses(sides.new.files.system, concatBoth(uses));
  const oldAdditions = new Set(uses.old.map(({ addition }) => addition));
  const usesByKey = mapBoth(uses, (ofSide) => groupedBy(ofSide, ({ key }) => key));
  // The old uses that the new side lacks, by the name of the role. Their playbook may have moved.
  const goneByName = groupedBy(
    uses.old.filter(({ key }) => !usesByKey.new.has(key)),
    ({ name }) => name,
  );
  // Whether the old side needed the same addition. The first of these that exists decides: the same use, the uses of
  // this role that are gone, or all old uses.
  const wasNeeded = ({ name, key, addition }: RoleUse): boolean =>
    usesByKey.old.get(key)?.some((old) => old.addition === addition) ??
    goneByName.get(name)?.every((old) => old.addition === addition) ??
    oldAdditions.has(addition);
  const doubts = new Map<string, Doubt>();
  /** Records one doubt for each kind, role and addition. A use that needs no addition gets none. */
  const addDoubt = (
    kind: `${'guessed' | 'lost' | 'regained'}-role`,
    { name, needs, addition }: RoleUse,
  ): void => {
    if (needs === undefined) return;
    // The absolute `folder` is left out of the review.
    const { folder: _folder, ...shown } = needs;
    memo(doubts, [kind, name, addition].join('\n'), () => ({ kind, name, needs: shown }));
  };
  for (const use of uses.new) {
    if (use.needs !== undefined) addDoubt(wasNeeded(use) ? 'guessed-role' : 'lost-role', use);
    // Ansible finds the role now, so its old uses are regained. That does not hold if the playbook has a second use of
    // the role, since uses with one key differ in their additions, and so the second still needs one.
    else if (usesByKey.new.get(use.key)?.length === 1)
      for (const old of usesByKey.old.get(use.key) ?? goneByName.get(use.name) ?? [])
        addDoubt('regained-role', old);
  }
  return [...doubts.values()];
}

/** A role whose name no playbook writes out, as with `include_role: {name: "{{ kind }}"}`. */
interface ComputedName {
  readonly name: string;
  /** Identifies the folder of its playbook. */
  readonly place: string;
  readonly collections: readonly string[];
}

/** The roles with a computed name that the comparison has guessed on this side. */
function listComputedNames(side: PlaySide): readonly ComputedName[] {
  const project = side.project();
  const written = new Set(listRoleUses(project).map(({ role }) => role));
  return [...guessesOf(project.files)].flatMap(([role, { name, search }]) =>
    written.has(role)
      ? []
      : { name, place: side.identify(search.folder.path), collections: search.collections },
  );
}

/**
 * The roles of one side, once for each playbook. `computed` has the computed names of both sides, since the comparison
 * may have evaluated such a name on only one of them.
 */
function listUses(side: PlaySide, computed: readonly ComputedName[]): readonly RoleUse[] {
  const project = side.project();
  const uses = new Map<string, RoleUse>();
  const add = (place: string, { name, needs }: Role): void => {
    const key = `${place}\n${name}`;
    const addition = needs ? `${needs.setting} ${side.identify(needs.folder)}` : '';
    uses.set(`${key}\n${addition}`, { name, key, needs, addition });
  };
  for (const { play, role } of listRoleUses(project))
    add(side.identify(play.node.source.path), role);
  const folders = new Map(project.plays.map(({ folder }) => [side.identify(folder.path), folder]));
  for (const { name, place, collections } of computed) {
    const folder = folders.get(place);
    const search = folder && { folder, collections, isIncluded: true };
    const role =
      search && (findRole(project.files, name, search) ?? guessRole(project.files, name, search));
    if (role !== undefined) add(place, role);
  }
  return [...uses.values()];
}
