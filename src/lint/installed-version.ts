/** The version of ansible-core by which the rules judge. */
import type { Project } from '../analysis/playbooks/model.js';
import { findCoreVersion } from '../analysis/templates/controller.js';
import type { LintedHosts } from './inputs.js';

/** The version that has read the inventory, or else the one on the PATH. Undefined if there is none. */
export function findInstalledVersion(
  project: Project,
  hosts: LintedHosts | undefined,
): string | undefined {
  return (
    hosts?.inventory.readSettings(undefined).coreVersion ??
    findCoreVersion(project.files.all.machine)
  );
}
