/** Finds the values in the `group_vars` and `host_vars` beside playbooks that do not fit the declared types of a typed inventory. */
import { findWrongTypes } from '../ansible/layers/check-types.js';
import { identify } from '../base/diagnostics/folding.js';
import type { RuleFinding } from './finding.js';
import type { LintedFiles, LintedHosts } from './inputs.js';
import type { Linted } from './linted.js';
import { firstOfEach } from '../base/data/distinct.js';

/** Each finding is an error, as it would be for a file beside the inventory. */
export function findWrongTypesInFiles(
  { resolution }: Linted,
  { inventory, views }: LintedHosts,
  { playbookDir }: LintedFiles,
): readonly RuleFinding[] {
  // The folder that `validate` reads counts even if it has no playbook.
  const folders = new Set([playbookDir, ...views.all.map(({ folder }) => folder)]);
  const violations = [...folders].flatMap(
    (folder) => findWrongTypes(inventory, resolution, folder).violations,
  );
  return firstOfEach(violations, identify).map((diagnostic) => ({
    diagnostic,
    isCertainFailure: true,
  }));
}
