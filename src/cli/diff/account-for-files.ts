/** Makes sure that every changed file is compared, listed as not compared, or counted. */
import { groupedBy } from '../../base/data/grouped-by.js';
import type { System } from '../../base/platform/system.js';
import { accountForRest, type Rest } from '../../tools/diff/account/other-files.js';
import { locateProject } from '../../tools/diff/account/reaches-environment.js';
import type { Claims } from '../../tools/diff/account/unclaimed-files.js';
import { mapBoth, type Both } from '../../tools/diff/both.js';
import type { SideOrigin } from '../../tools/diff/sides/side.js';
import type { Project } from '../../ansible/playbooks/model.js';
import { hasUnclaimedContent } from '../../tools/diff/output/account-lines.js';
import { listMissing } from '../../ansible/analysis/project-gaps.js';
import type { DiffPlayOptions } from '../../tools/diff/add-plays.js';

export interface Claimant {
  readonly origins: Both<SideOrigin>;
  readonly claims: Claims;
}

/** Returns what none of the inventories has claimed. They all have the same two sets of files. */
export function accountForFiles(
  system: System,
  claimants: readonly Claimant[],
  hosts: readonly string[] = [],
): Rest {
  const [first] = claimants;
  if (first === undefined) return { notCompared: [], otherFiles: [] };
  const claimed = new Set(claimants.flatMap(({ claims }) => [...claims.claimed]));
  const unclaimed = new Map(
    claimants
      .flatMap(({ claims }) => claims.unclaimed)
      .flatMap((file) => (claimed.has(file.new) ? [] : [[file.new, file] as const])),
  );
  return accountForRest([...unclaimed.values()], {
    files: mapBoth(first.origins, ({ analysis }) => analysis.files),
    hosts,
    openProjects: () => openProjects(system, claimants),
  });
}

/** With `--files` or `--tasks`, adds what the projects lack, since that may read a file which nothing else uses. */
export function accountForAll(
  system: System,
  claimants: readonly Claimant[],
  { comparesFiles, comparesTasks }: DiffPlayOptions,
): Rest {
  const rest = accountForFiles(system, claimants);
  if (!(comparesFiles || comparesTasks) || !hasUnclaimedContent(rest)) return rest;
  const missing = openProjects(system, claimants).flatMap(listMissing);
  return { ...rest, missingCode: missing.map(({ name }) => name) };
}

function openProjects(system: System, claimants: readonly Claimant[]): readonly Project[] {
  const places = claimants.flatMap(({ origins }) => {
    const { environment, analysis } = origins.new.environment ? origins.new : origins.old;
    return environment ? locateProject(system, analysis.files, environment) : [];
  });
  return [...groupedBy(places, ({ root }) => root).values()].map(([{ open }]) => open());
}
