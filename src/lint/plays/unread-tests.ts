/** Whether anything may read a variable of the inventory: a file of the project, or a role that is not installed. */
import { meetsMissingCode } from '../../analysis/names/unseen-setters.js';
import { listMissing } from '../../analysis/search/project-gaps.js';
import { isUsed } from '../../analysis/search/uses.js';
import { listLoadedFiles } from '../../analysis/playbooks/loaded-files.js';
import type { Project } from '../../analysis/playbooks/model.js';
import { openPlays } from '../../analysis/traces/open-plays.js';
import { memo, once, oncePerObject } from '../../base/data/memo.js';
import type { LintedFiles, LintedHosts } from '../inputs.js';
import { holdsAnchor } from '../removal-edits.js';
import { type Variable, isOfInventory } from './inventory-variables.js';
import type { MapNode } from '../../formats/yaml/node.js';

type VariableTest = (variable: Pick<Variable, 'name' | 'entry'>) => boolean;

/** Returns a function that says whether no file of the project reads a variable. A missing role may. */
export const unreadTester = oncePerObject((files: LintedFiles): VariableTest => {
  const { project } = files.use;
  // A lookup makes a map of a file, and may use all its keys.
  const lookedUp = once(
    () =>
      new Set(
        listLoadedFiles(project).flatMap(({ how, paths }) => (how === 'lookup' ? paths : [])),
      ),
  );
  const verdicts = new Map<string, boolean>();
  const isUnread = (name: string): boolean =>
    !name.startsWith('ansible_') && !isUsed(project, name, files.sources);
  return ({ name, entry }) =>
    memo(verdicts, name, isUnread) &&
    !holdsAnchor(entry) &&
    !lookedUp().has(project.files.system.realPath(entry.source.path));
});

/** Returns a function that says whether a host with a variable may run a role or task file that could not be read. */
export function missingReaderTester(
  project: Project,
  hosts: LintedHosts | undefined,
): (variable: Pick<Variable, 'layer'>) => boolean {
  const reachesMissing = oncePerObject((vars: MapNode) =>
    hosts === undefined || hosts.findUnread('host_vars', 'any host') !== undefined
      ? listMissing(project).length > 0
      : hosts.views.all
          .flatMap((view) => view.listHosts())
          .some(
            ({ name, layers }) =>
              layers.some((layer) => layer.vars === vars) &&
              meetsMissingCode(openPlays(project, hosts.inventory, hosts.resolved), name),
          ),
  );
  return ({ layer }) =>
    isOfInventory(layer) ? reachesMissing(layer.vars) : listMissing(project).length > 0;
}

export function firstWord(name: string): string {
  return name.split('_', 1)[0] ?? '';
}
