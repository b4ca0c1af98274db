/** Finds the version of ansible-core, for the rules that depend on it, such as those about removed modules. */
import type { Project } from '../analysis/playbooks/model.js';
import { findCoreVersion } from '../analysis/templates/controller.js';
import type { LintedHosts } from './inputs.js';

/** The version that has read the inventory, or else the one on the PATH. Undefined if there is none. */
export function findInstalledVersion(
  project: Project,
  hosts: LintedHosts | undefined,
): string | undefined {
  // The version does not depend on the folder of a playbook, so none is given.
  return (
    hosts?.inventory.readSettings(undefined).coreVersion ??
    findCoreVersion(project.files.all.machine)
  );
}
