/**
 * Decides where a converted inventory may be written if `group_vars` and `host_vars` stay in place. Ansible looks
 * for them beside each source, so the new file needs the same ones beside it: no fewer, and no more.
 */
import { basename, dirname, join } from 'node:path';
import type { System } from '../../base/platform/system.js';
import { displayName } from '../../base/source/display-name.js';
import { openVarsFolders } from '../../inventory/vars-files/vars-folder.js';

interface WrongFolder {
  /** A sentence that names a variables folder which Ansible would lose or gain. */
  readonly message: string;
  /** Says where to write instead. */
  readonly help: string;
}

/**
 * Returns undefined if Ansible loads the same variables folders for an inventory at `target` as for the old sources.
 * `sourceFolders` are the folders of those sources. All paths are absolute.
 */
export function checkKeptFolders(
  system: System,
  sourceFolders: readonly string[],
  target: string,
): WrongFolder | undefined {
  const before = listVarsFolders(system, sourceFolders);
  const findChange = (folder: string): string | undefined => {
    const after = listVarsFolders(system, [folder]);
    const [lost] = listMissing(before, after);
    if (lost !== undefined) return `would no longer load \`${displayName(system, lost)}\``;
    const [gained] = listMissing(after, before);
    return gained && `would also load \`${displayName(system, gained)}\``;
  };
  const change = findChange(dirname(target));
  if (change === undefined) return undefined;
  const fitting = sourceFolders.find((folder) => findChange(folder) === undefined);
  return {
    message: `Ansible ${change} with an inventory at \`${displayName(system, target)}\`, because it looks for variables beside the inventory`,
    help:
      fitting === undefined
        ? 'the sources have variables in several folders, so convert those of each folder on their own, and give Ansible all results'
        : `write it to \`${displayName(system, join(fitting, basename(target)))}\``,
  };
}

/** Maps each variables folder that is not empty to its path. The key is the same for a link and its target. */
function listVarsFolders(system: System, parents: readonly string[]): ReadonlyMap<string, string> {
  return new Map(
    openVarsFolders(system, parents, [])
      .filter(({ entries }) => entries.length > 0)
      .map(({ kind, path }) => [`${kind} ${system.realPath(path)}`, path]),
  );
}

function listMissing(
  expected: ReadonlyMap<string, string>,
  actual: ReadonlyMap<string, string>,
): readonly string[] {
  return [...expected].filter(([key]) => !actual.has(key)).map(([, path]) => path);
}
