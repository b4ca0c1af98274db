/**
 * Two tests for the rules on unread variables: whether no file of the project reads a variable, and whether a role that
 * is not installed may read it.
 */
import { meetsMissingCode } from '../../analysis/names/unseen-on-hosts.js';
import { listMissing } from '../../analysis/search/project-gaps.js';
import { isUsed } from '../../analysis/search/uses.js';
import { listLoadedFiles } from '../../analysis/playbooks/loaded-files.js';
import { realFileOf, type Project } from '../../analysis/playbooks/model.js';
import { once, oncePerObject, oncePerKey } from '../../base/data/memo.js';
import type { LintedFiles, LintedHosts } from '../inputs.js';
import { holdsAnchor } from '../removal-edits.js';
import { type Variable, isOfInventory } from './inventory-variables.js';
import type { MapNode } from '../../formats/yaml/node.js';
import { playsOf } from './ask-project.js';

type VariableTest = (variable: Pick<Variable, 'name' | 'entry'>) => boolean;

/**
 * Returns a function that says whether no file of the project reads a variable. A value with a YAML anchor counts as
 * read, since an alias may use it.
 */
export const unreadTester = oncePerObject((files: LintedFiles): VariableTest => {
  const { project } = files;
  // A lookup of a variables file may use all its keys.
  const lookedUp = once(
    () =>
      new Set(
        listLoadedFiles(project).flatMap(({ how, paths }) => (how === 'lookup' ? paths : [])),
      ),
  );
  // Ansible itself may read any name that starts with `ansible_`.
  const isUnread = oncePerKey(
    (name) => !name.startsWith('ansible_') && !isUsed(project, name, files.sources),
  );
  return ({ name, entry }) =>
    isUnread(name) && !holdsAnchor(entry) && !lookedUp().has(realFileOf(project, entry));
});

/**
 * Returns a function that says whether a role or task file that could not be read may read a variable. For a variable
 * of the inventory, a host that gets its `layer`, the map that sets it, must be in a play with such a role or file.
 */
export function missingReaderTester(
  project: Project,
  hosts: LintedHosts | undefined,
): (variable: Pick<Variable, 'layer'>) => boolean {
  const isAnyMissing = (): boolean => listMissing(project).length > 0;
  // If the hosts are not all known, any missing role of the project counts. `findUnread` names a source of the
  // inventory that was not read and may define a host. Asking for the made-up name `any host` finds those that may
  // define any.
  if (hosts === undefined || hosts.findUnread('host_vars', 'any host') !== undefined)
    return isAnyMissing;
  const hasHostWithMissingCode = oncePerObject((vars: MapNode) =>
    hosts.views.all
      .flatMap((view) => view.listHosts())
      .some(
        ({ name, layers }) =>
          layers.some((layer) => layer.vars === vars) &&
          meetsMissingCode(playsOf(project, hosts), name),
      ),
  );
  return ({ layer }) =>
    isOfInventory(layer) ? hasHostWithMissingCode(layer.vars) : isAnyMissing();
}
