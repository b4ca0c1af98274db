/** Lists the variables in a `group_vars` or `host_vars` folder by group or host, with their positions. */
import { join } from 'node:path';
import { memo } from '../../base/data/memo.js';
import type { System } from '../../base/platform/system.js';
import { displayName } from '../../base/source/display-name.js';
import { positionAt } from '../../base/source/position.js';
import type { Node } from '../../formats/yaml/node.js';
import { readVarsFile } from '../../ansible/vars-files/read-vars-file.js';
import type { VarsFolder } from '../../ansible/vars-files/vars-folder.js';
import { readBytes } from '../../base/platform/read-bytes.js';

/** A variable in a file. */
export interface VarsEntry {
  readonly name: string;
  readonly value: Node;
  /** Absolute path of the file. */
  readonly file: string;
  /** The position for messages, as `file:line`. */
  readonly position: string;
}

export interface VarsEntries {
  /** The variables of each group or host, from the file or folder with its name. */
  readonly owners: ReadonlyMap<string, readonly VarsEntry[]>;
  /** One message for each file or folder that cannot be read. */
  readonly unreadable: readonly string[];
}

/** Encrypted and invalid files have no entries, and are left to Ansible. */
export function listVarsEntries(system: System, folder: VarsFolder | undefined): VarsEntries {
  const owners = new Map<string, readonly VarsEntry[]>();
  if (folder === undefined) return { owners, unreadable: [] };
  const unreadable: string[] = [];
  const listFile = (owner: string, path: string): readonly VarsEntry[] => {
    const { vars, unread } = readVarsFile(system, { kind: folder.kind, owner, path });
    const read = unread && readBytes(system, path);
    if (read?.ok === false)
      unreadable.push(`cannot read \`${vars.source.name}\`: ${read.error.detail}`);
    return vars.entries.map(({ key, value, source, start }) => ({
      name: key,
      value,
      file: path,
      position: `${source.name}:${positionAt(source, start).line}`,
    }));
  };
  for (const entry of folder.entries) {
    const owner = folder.findOwner(entry);
    // Files such as `README.md` are not meant for a group or host.
    const isOther =
      owner === entry &&
      /\.|~$/.test(entry) &&
      system.kindOf(join(folder.path, entry)) !== 'folder';
    if (!isOther)
      memo(owners, owner, () => folder.findFiles(owner).flatMap((path) => listFile(owner, path)));
  }
  const unlisted = folder.unlisted.map(
    (path) => `\`${displayName(system.cwd, path)}\` cannot be listed: permission denied`,
  );
  return { owners, unreadable: [...unlisted, ...unreadable] };
}
