/**
 * The gate (`--fail-on`) for a change that repairs an inventory. The old side has errors, so nothing can be compared.
 * The new side is linted instead, and only its errors in the edited files count. Without this, no repair of a broken
 * branch could pass the gate.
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
import { claimOnly } from '../account/unclaimed-files.js';

/** The two sides of an inventory, after they have been loaded. */
export interface LoadedChange {
  readonly origins: Both<SideOrigin>;
  readonly loaded: Both<LoadedSide>;
  /** The paths that Git shows as changed. */
  readonly inGit: readonly string[];
}

interface GateSettings {
  /** Undefined without a gate. */
  readonly openLinter?: OpenLinter | undefined;
  readonly play: { readonly playbooks: readonly string[] };
}

/** Undefined unless there is a gate, the old side has mistakes in its files, and the new side loads. */
export async function judgeRepair(
  system: System,
  change: LoadedChange,
  { openLinter, play }: GateSettings,
): Promise<
  | (FileCoverage & { readonly comparison: Comparison; readonly hosts: readonly string[] })
  | undefined
> {
  const { origins, loaded, inGit } = change;
  const { side, inventory, valid } = loaded.new;
  const oldErrors = listStoppingErrors(loaded.old);
  if (!openLinter || !valid || oldErrors.length === 0) return undefined;
  const path = oldErrors.map(({ span }) => span.source.path).find(Boolean) ?? origins.old.target;
  const file = { path, name: displayName(system, path) };
  const names = mapBoth(loaded, ({ name }) => name);
  return {
    origins,
    hosts: [],
    comparison: {
      // The new side is compared with itself, which gives a comparison without changes.
      ...toComparison(compareInventories(side, side), names),
      comparesTasks: true,
      uncomparedTasks: { cause: 'broken old side', file, hosts: inventory?.listHosts() ?? [] },
      loadFailures: await listEditedErrors(system, change, play.playbooks, openLinter),
    },
    claims: claimOnly(inGit, inGit),
  };
}

/** The errors of `lint` in the edited files. The linter expects two sides, so it gets the new one twice. */
async function listEditedErrors(
  system: System,
  { origins, loaded }: LoadedChange,
  playbooks: readonly string[],
  openLinter: OpenLinter,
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
