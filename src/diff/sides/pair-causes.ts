/**
 * Says which changed files matter to each inventory in a `diff` of several. A *pair* is the old and the new side of one
 * inventory, and an `Environment` is the list of sources that Ansible merges for a run.
 *
 * If `envs/test/hosts` and `README.md` change, the first is a *cause* of the pair for `envs/test`. Since it is a part
 * of that inventory only, the pair for `envs/prod` does not even list it as `changed`. `README.md` is a part of no
 * inventory, so both pairs list it.
 */
import type { Environment } from '../../ansible/environments/environment.js';
import type { System } from '../../base/platform/system.js';
import { displayName } from '../../base/source/display-name.js';
import {
  affectedEnvironments,
  type AffectingFile,
} from '../../analysis/discover/affected-environments.js';
import type { Both } from '../model/both.js';
import { isAbsent, type Origins } from './side-environments.js';
import { firstOfEach } from '../../base/data/distinct.js';
import { byText } from '../model/lists.js';

export interface PairCauses {
  /**
   * The changed files that affect the inventory; undefined if there are none. Always empty when
   * comparing folders, whose changed files are unknown.
   */
  readonly causes: readonly AffectingFile[] | undefined;
  /** True if no changed file is known to affect it, and none would if its missing sources existed. */
  readonly isUntouched?: boolean;
  /** The absolute paths that Git shows as changed, without the files that are parts of other inventories only. */
  readonly changed: readonly string[];
}

/**
 * Gives each pair its `causes`, the changed files that affect it. An inventory is *absent* if neither side has its
 * sources. Such an inventory gets no causes, but keeps in `changed` the files that it would read. `expected`
 * has the environments that a pair would have if its sources existed.
 */
export function addCauses<Pair extends Origins & { readonly expected: Both<Environment> }>(
  system: System,
  pairs: readonly Pair[],
  changed: readonly string[],
  playbooks: readonly string[],
): readonly (Pair & PairCauses)[] {
  const [first] = pairs;
  if (first === undefined) return [];
  // All pairs have the same files on their new side, so any of them serves.
  const findAffected = (environments: readonly Environment[]): AffectingFiles =>
    affectedEnvironments(
      first.new.analysis.files,
      environments,
      environments.length === 0 ? [] : changed,
      { playbooks, machine: system },
    );
  const filesByEnvironment = findAffected(pairs.flatMap(listEnvironments));
  // The files that would affect each absent inventory, if it had its sources.
  const filesOfAbsent = findAffected(pairs.filter(isAbsent).map(({ expected }) => expected.new));
  const isPartOfInventory = ({ role }: AffectingFile): boolean =>
    ['inventory', 'include', 'hosts', 'state', 'variables'].includes(role);
  // A file that is part of some inventory matters only to the inventories that it affects.
  const inventoryFiles = new Set(
    [...filesByEnvironment.values()]
      .flat()
      .filter(isPartOfInventory)
      .map(({ file }) => file),
  );
  return pairs.map((pair) => {
    const causes = listCausesOfPair(pair, filesByEnvironment);
    const causingFiles = new Set(
      (causes ?? filesOfAbsent.get(pair.expected.new))?.map(({ file }) => file),
    );
    const mayMatter = (file: string): boolean =>
      causingFiles.has(file) || !inventoryFiles.has(file);
    return {
      ...pair,
      causes,
      isUntouched: causingFiles.size === 0,
      changed: changed.filter((path) => mayMatter(displayName(system, path))),
    };
  });
}

/** The environments of both sides, or only one if they are equal. */
function listEnvironments(pair: Origins): readonly Environment[] {
  const [old, current] = [pair.old.environment, pair.new.environment];
  const areEqual = JSON.stringify(old) === JSON.stringify(current);
  return [current, areEqual ? undefined : old].filter((environment) => environment !== undefined);
}

type AffectingFiles = ReadonlyMap<Environment, readonly AffectingFile[]>;

/** The changed files that affect either side of a pair, sorted by name. Undefined if there are none. */
function listCausesOfPair(
  pair: Origins,
  filesByEnvironment: AffectingFiles,
): readonly AffectingFile[] | undefined {
  const environments = listEnvironments(pair);
  const causes = environments.flatMap((environment) => filesByEnvironment.get(environment) ?? []);
  const distinct = firstOfEach(causes, ({ file }) => file);
  return distinct.length === 0 ? undefined : distinct.toSorted(byText(({ file }) => file));
}
