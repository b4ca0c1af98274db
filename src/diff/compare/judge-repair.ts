/**
 * The gate for a change whose old side has errors. Nothing can be compared then, so the new side is linted, and only the
 * errors in the edited files count. Otherwise nobody could repair a broken branch.
 */
import { displayName } from '../../base/source/display-name.js';
import type { System } from '../../base/platform/system.js';
import type { FileCoverage } from './account-for-change.js';
import { mapBoth, type Both } from '../model/both.js';
import { compareInventories } from './compare.js';
import { toComparison, type Comparison, type LoadFailure } from '../model/comparison.js';
import { toLoadFailure } from '../failures/new-mistakes.js';
import { differs, onBothSides } from '../plays/changed-files.js';
import { openLoadedSides } from '../plays/open-sides.js';
import type { OpenLinter } from '../lint/side-linter.js';
import { listStoppingErrors } from '../sides/load-sides.js';
import type { LoadedSide, SideOrigin } from '../sides/side.js';

interface Repair {
  readonly origins: Both<SideOrigin>;
  readonly loaded: Both<LoadedSide>;
  /** The paths that Git shows as changed. */
  readonly inGit: readonly string[];
  readonly playbooks: readonly string[];
  readonly openLinter: OpenLinter;
}

export function isRepair({ old, new: current }: Both<LoadedSide>): boolean {
  return current.valid && listStoppingErrors(old).length > 0;
}

export async function judgeRepair(
  system: System,
  repair: Repair,
): Promise<FileCoverage & { readonly comparison: Comparison }> {
  const { origins, loaded, inGit } = repair;
  const { side, inventory } = loaded.new;
  const path =
    listStoppingErrors(loaded.old)
      .map(({ span }) => span.source.path)
      .find(Boolean) ?? origins.old.target;
  const file = { path, name: displayName(system, path) };
  const all = inGit.map(onBothSides);
  const names = mapBoth(loaded, (each) => each.name);
  return {
    origins,
    comparison: {
      ...toComparison(compareInventories(side, side, undefined), names),
      comparesTasks: true,
      uncomparedTasks: { cause: 'broken old side', file, hosts: inventory?.listHosts() ?? [] },
      loadFailures: await listEditedErrors(system, repair),
    },
    claims: { all, claimed: new Set(inGit), unclaimed: all },
    evidence: undefined,
  };
}

async function listEditedErrors(
  system: System,
  { origins, loaded, playbooks, openLinter }: Repair,
): Promise<readonly LoadFailure[]> {
  const onlyNew = <Side>(sides: Both<Side>): Both<Side> => mapBoth(sides, () => sides.new);
  const sides = openLoadedSides(system, onlyNew(loaded), onlyNew(origins), {
    playbooks,
    inGit: [],
  });
  if (sides === undefined) return [];
  const { environment } = origins.new;
  const { diagnostics } = loaded.new;
  const linter = await openLinter({
    sides: mapBoth(sides, (side) => ({ ...side, environment, diagnostics })),
    others: [],
  });
  const files = mapBoth(origins, ({ analysis }) => analysis.files);
  return linter.current.findings
    .filter(({ code, isError }) => isError || linter.isAboutUnreadableFile(code))
    .filter(({ span }) => differs(files, onBothSides(span.source.path)))
    .map(toLoadFailure);
}
