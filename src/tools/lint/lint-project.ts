/**
 * Lints a project whose inventory is in Ansible's own formats, or that has none.
 * Loads late: `lint` of a typed inventory does not need it.
 */
import type { Files } from '../../ansible/files/files.js';
import type { OpenInventory } from '../../ansible/layers/open-inventory.js';
import { runSteps } from '../../base/data/steps.js';
import { inFileOrder, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { ResolvedInventory } from '../../inventory/resolve/resolved-host.js';
import type { ProjectInputs } from './inputs.js';
import { openInputs, openInputsWithoutHosts, type LintedProject } from './open-inputs.js';
import { openLintedProject, type PlaybookChoice } from './plays/open-project.js';
import { runRules } from './run-rules.js';
import { readConfiguredLevels } from './settings.js';

/** `earlier` are the warnings from reading the inventory. The findings include its `unreadSources`. */
export function lintUnconverted(
  inventory: OpenInventory,
  resolved: ResolvedInventory,
  project: LintedProject,
  earlier: readonly Diagnostic[],
): readonly Diagnostic[] {
  const unread = new Set(inventory.unreadSources);
  const warnings = earlier.filter((diagnostic) => !unread.has(diagnostic));
  return run(inventory.files, openInputs(inventory, resolved, project), warnings);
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
