/**
 * Says whether something that could not be read may set variables for a given host: an encrypted file, a missing role,
 * a vars plugin, or a source of the inventory. A rule then cannot be sure that the host lacks a variable.
 */
import { once, oncePerObject } from '../../base/data/memo.js';
import type { Layer } from '../../inventory/resolve/layer.js';
import type { VarsUse } from '../vars-use/vars-use.js';
import { listNamedFiles } from '../playbooks/loaded-files.js';
import type { Play, Project } from '../playbooks/model.js';
import { contentsOf } from '../playbooks/scopes.js';
import type { Definition } from '../search/definitions.js';
import type { Plays } from '../traces/open-plays.js';
import { listMissing } from '../search/project-gaps.js';
import type { UnreadSource } from './unseen-setters.js';
import { isPlainText } from '../playbooks/project-files.js';

/** The plays that use a role or a file of tasks which could not be read. */
const listIncompletePlays = oncePerObject((project: Project): readonly Play[] => {
  const missing = new Set(listMissing(project));
  // A gap is the record of something that a play needs, and that could not be read.
  return project.plays.filter((play) =>
    contentsOf(project, play).gaps.some((gap) => missing.has(gap)),
  );
});

/** Whether a play of a host has a role or a file of tasks that could not be read. */
export function meetsMissingCode(plays: Plays, host: string): boolean {
  return listIncompletePlays(plays.project).some((play) => plays.appliesTo(play, host) !== 'no');
}

/** A host with its layers, which are the maps of variables that it gets from the inventory. */
interface LayeredHost {
  readonly name: string;
  readonly layers: readonly Layer[];
}

/** Returns a function that says whether a plugin, file or role that was not read may set any name for a host. */
export function hiddenValueTester(use: VarsUse, plays: Plays): (host: LayeredHost) => boolean {
  const { project } = use;
  const isReadable = (path: string): boolean =>
    project.files.admits(path) && project.files.readIf(path, isPlainText) !== undefined;
  const mayHideForAllHosts = once(
    () =>
      use.hasVarsPlugins() ||
      // A playbook could not be read.
      project.gaps.length > 0 ||
      // A file of `vars_files` or `include_vars` is not found, or is not plain text.
      listNamedFiles(project).some(({ paths }) => paths.length === 0 || !paths.every(isReadable)),
  );
  return oncePerObject(
    ({ name, layers }: LayeredHost) =>
      layers.some(({ isUnread }) => isUnread) ||
      mayHideForAllHosts() ||
      meetsMissingCode(plays, name),
  );
}

/**
 * The first source of the inventory that was not read, and that may give one of the hosts a variable. The source may
 * define that host itself, or add it to a group that sets the variable. `definitions` are the places where the
 * inventory and its files set the variable.
 */
export function findSettingSource(
  sources: readonly UnreadSource[],
  hosts: readonly LayeredHost[],
  definitions: readonly Definition[],
): UnreadSource | undefined {
  return sources.find(
    (source) =>
      source.mayChangeKnownHosts &&
      (hosts.some(({ name }) => source.mayProvide('host_vars', name)) ||
        definitions.some(
          // A definition in the inventory file itself always counts. Any other counts if the source may fill its group.
          ({ kind, owner = '' }) => kind === 'inventory' || source.mayProvide('group_vars', owner),
        )),
  );
}
