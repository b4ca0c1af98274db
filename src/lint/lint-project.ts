/**
 * Lints a project whose inventory is ordinary, or that has none.
 * Loads late: `lint` of a typed inventory does not need it.
 */
import type { Files } from '../ansible/files/files.js';
import { sortDiagnostics, type OpenInventory } from '../ansible/layers/open-inventory.js';
import { runSteps } from '../base/data/steps.js';
import { inFileOrder, type Diagnostic } from '../base/diagnostics/diagnostic.js';
import type { ResolvedInventory } from '../inventory/resolve/resolved-host.js';
import type { ProjectInputs } from './inputs.js';
import { openInputs, openInputsWithoutHosts } from './open-inputs.js';
import { openLintedProject, type PlaybookChoice } from './plays/open-project.js';
import { recordOf } from './records/all-records.js';
import { runRules } from './run-rules.js';
import { readConfiguredLevels } from './settings.js';
import { addPlaysForRoles } from './plays/lone-roles.js';
import { asHint } from './seriousness.js';
import { runFolder } from '../base/source/display-name.js';

interface ReadInventory {
  readonly inventory: OpenInventory;
  readonly resolved: ResolvedInventory;
  /** Those of reading and resolving it, with its `unreadSources`. */
  readonly diagnostics: readonly Diagnostic[];
}

/** The findings about all hosts of `sources`, with the diagnostics of reading them, in reading order. */
export function lintOrdinary(
  { inventory, resolved, diagnostics }: ReadInventory,
  sources: readonly string[],
  choice: PlaybookChoice,
): readonly Diagnostic[] {
  if (!inventory.isSound) return sortDiagnostics(inventory, diagnostics);
  const { files } = inventory;
  const inputs = openInputs(inventory, resolved, openLintedProject(files, sources, choice));
  const unread = new Set(inventory.unreadSources);
  const warnings = diagnostics.filter((diagnostic) => !unread.has(diagnostic));
  return sortDiagnostics(inventory, run(files, inputs, warnings));
}

/** Runs the rules that need no hosts on the project in `folder`. Returns findings in file order. */
export function lintWithoutHosts(
  files: Files,
  folder: string,
  choice: PlaybookChoice,
): readonly Diagnostic[] {
  const project = openLintedProject(files, [folder], choice);
  return inFileOrder(run(files, openInputsWithoutHosts(files, folder, project), []));
}

/** The same for these roles, unless the plays of this project reach all of them. The findings may be about any file. */
export function lintLoneRoles(
  files: Files,
  roles: readonly string[],
  choice: PlaybookChoice,
): readonly Diagnostic[] {
  const [folder] = roles;
  if (folder === undefined) return [];
  const here = openLintedProject(files, [runFolder(files.system)], choice).use.project;
  if (addPlaysForRoles(here, roles) === here) return [];
  // The roles may belong to another project than the working directory.
  const linted = openLintedProject(files, [folder], choice);
  const project = addPlaysForRoles(linted.use.project, roles);
  const own = { ...linted, use: { ...linted.use, project }, named: project };
  return inFileOrder(run(files, openInputsWithoutHosts(files, folder, own), [])).map((finding) =>
    recordOf(finding.code).dependsOnCaller && finding.severity === 'warning'
      ? asHint(finding)
      : finding,
  );
}

function run(
  { system }: Files,
  inputs: ProjectInputs,
  earlier: readonly Diagnostic[],
): readonly Diagnostic[] {
  const settings = readConfiguredLevels(system);
  const realPath = (path: string): string => system.realPath(path);
  return runSteps(runRules(inputs, { settings, realPath, earlier })).map(
    ({ diagnostic }) => diagnostic,
  );
}
