/**
 * Runs `lint` on a project whose inventory is in Ansible's own formats, or that has no inventory.
 * Loads late: `lint` of a typed inventory does not need it.
 */
import type { Files } from '../ansible/files/files.js';
import { sortDiagnostics, type OpenInventory } from '../ansible/layers/open-inventory.js';
import { runSteps } from '../base/data/steps.js';
import { inFileOrder, type Diagnostic } from '../base/diagnostics/diagnostic.js';
import type { ResolvedInventory } from '../inventory/resolve/resolved-host.js';
import type { ProjectInputs } from './inputs.js';
import { openInputs, openInputsWithoutHosts, type LintedProject } from './open-inputs.js';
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
  /** The diagnostics from reading and resolving the inventory, including its `unreadSources`. */
  readonly diagnostics: readonly Diagnostic[];
}

/** The findings about all hosts of `sources`, with the diagnostics of reading them, in reading order. */
export function lintOrdinary(
  { inventory, resolved, diagnostics }: ReadInventory,
  sources: readonly string[],
  choice: PlaybookChoice,
): readonly Diagnostic[] {
  // After an error in loading the inventory, no rule runs.
  if (!inventory.isSound) return sortDiagnostics(inventory, diagnostics);
  const { files } = inventory;
  const inputs = openInputs(inventory, resolved, openLintedProject(files, sources, choice));
  // `runRules` reports the unread sources itself, some as hints, so their errors are not passed on.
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
  return runWithoutHosts(files, folder, openLintedProject(files, [folder], choice));
}

/**
 * Lints roles that no play may use, by adding a play for each. Finds nothing if the plays of the project in the working
 * directory reach all of them. The findings may be about any file of the project.
 */
export function lintLoneRoles(
  files: Files,
  roles: readonly string[],
  choice: PlaybookChoice,
): readonly Diagnostic[] {
  const [folder] = roles;
  if (folder === undefined) return [];
  const workingProject = openLintedProject(files, [runFolder(files.system)], choice).use.project;
  // `addPlaysForRoles` returns the same project if no play needs to be added.
  if (addPlaysForRoles(workingProject, roles) === workingProject) return [];
  // The roles may belong to another project than the working directory.
  const linted = openLintedProject(files, [folder], choice);
  const project = addPlaysForRoles(linted.use.project, roles);
  const withRolePlays = { ...linted, use: { ...linted.use, project }, named: project };
  // A warning becomes a hint if a real caller of the role may supply what is missing, such as a variable.
  return runWithoutHosts(files, folder, withRolePlays).map((finding) =>
    recordOf(finding.code).dependsOnCaller && finding.severity === 'warning'
      ? asHint(finding)
      : finding,
  );
}

function runWithoutHosts(files: Files, folder: string, project: LintedProject): Diagnostic[] {
  return inFileOrder(run(files, openInputsWithoutHosts(files, folder, project), []));
}

/** `earlier` are the warnings from reading the inventory. */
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
