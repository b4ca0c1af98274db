/**
 * Handles a change that repairs a broken inventory, if `diff` runs as a *gate*, which is a check with `--fail-on`. The
 * old side has errors, so nothing can be compared. The new side is linted instead, and only its errors in the edited
 * files count. Without this, no repair of a broken branch could pass the gate.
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
import { filesOfOrigins } from '../sides/side-environments.js';

/** The two sides of an inventory, after they have been loaded. */
export interface LoadedChange {
  /** Where each side comes from: its revision or folder, and the sources of its inventory. */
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

/**
 * Returns a result in the shape of an ordinary comparison, so that the review can print it. It has no changes, says
 * that the tasks were not compared, and lists the errors of `lint` as its `loadFailures`.
 *
 * Undefined unless there is a gate, the old side has mistakes in its files, and the new side loads.
 */
export async function judgeRepair(
  system: System,
  change: LoadedChange,
  { openLinter, play }: GateSettings,
): Promise<
  | (FileCoverage & { readonly comparison: Comparison; readonly hosts: readonly string[] })
  | undefined
> {
  const { origins, loaded, inGit } = change;
  const { side: newSide, inventory, valid: isNewValid } = loaded.new;
  const oldErrors = listStoppingErrors(loaded.old);
  if (!openLinter || !isNewValid || oldErrors.length === 0) return undefined;
  // The review names the file of the first error that has one, or else the old inventory.
  const path = oldErrors.map(({ span }) => span.source.path).find(Boolean) ?? origins.old.target;
  const brokenFile = { path, name: displayName(system, path) };
  const names = mapBoth(loaded, ({ name }) => name);
  return {
    origins,
    hosts: [],
    comparison: {
      // The new side is compared with itself, which gives a comparison without changes.
      ...toComparison(compareInventories(newSide, newSide), names),
      // A gate always asks for the tasks. `uncomparedTasks` says why there are none to show.
      comparesTasks: true,
      uncomparedTasks: {
        cause: 'broken old side',
        file: brokenFile,
        hosts: inventory?.listHosts() ?? [],
      },
      loadFailures: await listEditedErrors(system, change, play.playbooks, openLinter),
    },
    // This result *claims* every changed file, which means that it answers for it. The review then does not list any of
    // them as a file that nothing is known to use.
    claims: claimOnly(inGit, inGit),
  };
}

/** The errors of `lint` in the edited files of the new side. A file that cannot be parsed counts at any severity. */
async function listEditedErrors(
  system: System,
  { origins, loaded }: LoadedChange,
  playbooks: readonly string[],
  openLinter: OpenLinter,
): Promise<readonly LoadFailure[]> {
  // The projects and the linter are always opened for two sides, so the new side is passed as both.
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
    // There is no comparison that could add warnings of its own.
    others: [],
  });
  const files = filesOfOrigins(origins);
  const isEdited = (path: string): boolean => differs(files, onBothSides(path));
  return linter.current.findings
    .filter(({ code, isError }) => isError || linter.isAboutUnreadableFile(code))
    .filter(({ span }) => isEdited(span.source.path))
    .map(toLoadFailure);
}
