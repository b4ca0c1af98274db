/** The files in `group_vars` and `host_vars` that stay where they are with `--keep-files`, and that plays may load. */
import { fileStart } from '../../ansible/ask/log-diagnostics.js';
import type { AnsibleSession } from '../../ansible/ask/session.js';
import type { Files } from '../../ansible/files/files.js';
import type { OpenInventory } from '../../ansible/layers/open-inventory.js';
import { adviseToOpen } from '../../inventory/vars-files/read-vars-file.js';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { agreeing, someNames } from '../../base/text/some-names.js';
import { ownVariable } from '../import/compare.js';
import { isLocked, readKeptFiles } from '../import/kept/kept-files.js';
import type { Placement, PlacementInput } from './place-values.js';
import { listJoinableGroups } from './project-reads.js';
import type { TypedHost } from './typed-values.js';

/** The absolute paths of the folders whose `group_vars` and `host_vars` Ansible loads. */
export interface KeptFolders {
  readonly sourceFolders: readonly string[];
  readonly playbookFolders: readonly string[];
}

export interface KeptFile {
  readonly path: string;
  /** The group whose hosts load it: `all` if `group_by` can put any host into its group, and undefined in `host_vars`. */
  readonly group: string | undefined;
  /** The names of the variables that it sets. Empty if it is locked. */
  readonly names: readonly string[];
  /** True if it is encrypted as a whole, and no password opens it. */
  readonly isLocked: boolean;
}

/** Lists the files of the inventory's groups and hosts, and of the groups that `group_by` can fill. */
export async function listKeptFiles(
  session: AnsibleSession,
  inventory: OpenInventory,
  folders: KeptFolders,
): Promise<readonly KeptFile[]> {
  const { byPath } = await readKeptFiles(
    inventory.files,
    session,
    folders,
    folders.playbookFolders,
  );
  const joinable = listJoinableGroups(inventory);
  const groups = inventory.listGroups().map(({ name }) => name);
  const owners = {
    group_vars: new Set(['all', 'ungrouped', ...groups, ...joinable]),
    host_vars: new Set(inventory.listHosts()),
  };
  return [...byPath]
    .filter(([, { kind, owner }]) => owners[kind].has(owner))
    .map(([path, file]) => {
      const group = joinable.has(file.owner) ? 'all' : file.owner;
      return {
        path,
        group: file.kind === 'group_vars' ? group : undefined,
        names: file.vars.entries.map(({ key }) => key),
        isLocked: isLocked(file),
      };
    });
}

/** Reports each locked file of `group_vars` that might override a value which one of its hosts gets from a group. */
export function checkLockedFiles(
  files: Files,
  kept: readonly KeptFile[],
  { typed, groupsOf, yieldsToFiles }: Pick<PlacementInput, 'typed' | 'groupsOf' | 'yieldsToFiles'>,
  placement: Placement,
): Diagnostic[] {
  const locked = kept.filter((file) => file.isLocked);
  if (locked.length === 0) return [];
  const listExposed = ({ host: { name: host }, values }: TypedHost): readonly string[] =>
    [...values.keys()].filter(
      (name) =>
        placement.hosts.get(host)?.has(name) !== true &&
        !ownVariable.test(name) &&
        !yieldsToFiles(host, name),
    );
  // Each group maps to the values of its first host that has any.
  const exposed = new Map<string, readonly string[]>();
  for (const typedHost of typed.hosts) {
    const names = listExposed(typedHost);
    for (const group of names.length === 0 ? [] : groupsOf(typedHost.host.name))
      if (!exposed.has(group)) exposed.set(group, names);
  }
  return locked.flatMap(({ path, group }) => {
    const names = group === undefined ? undefined : exposed.get(group);
    const read = files.read(path);
    if (names === undefined || !read.ok) return [];
    const span = fileStart(files.system, path);
    const message = `\`${span.source.name}\` cannot be decrypted, and might override ${someNames(names)} once ${agreeing(names, 'it stands', 'they stand')} on a group`;
    return diagnostic('import/encrypted-file', span, message, { help: adviseToOpen(read.value) });
  });
}
