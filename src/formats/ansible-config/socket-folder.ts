/**
 * The folder in which Ansible keeps the sockets of shared ssh connections on this machine.
 * Loads late: only inventories with jump hosts need it.
 */
import { maxLastingPath } from '../../base/platform/socket-limit.js';
import type { System } from '../../base/platform/system.js';
import { expandPath } from './expand-path.js';
import { readAnsibleConfig } from './read-config.js';
import { socketFolderSetting } from './settings.js';

export interface SocketFolder {
  /** The folder as it is written. */
  readonly path: string;
  /** The most bytes that the path of a socket can have below it. */
  readonly room: number;
}

/** A folder that was found, with the `variable` for which it was. */
export interface UsedSocketFolder extends SocketFolder {
  readonly variable: string | undefined;
}

/** `variable` is the value of a host's `ansible_control_path_dir`, which wins over Ansible's settings. */
export function findSocketFolder(
  system: System,
  variable: string | undefined,
  config = readAnsibleConfig(system),
): SocketFolder {
  const path = variable ?? config.get(socketFolderSetting)?.value ?? '~/.ansible/cp';
  const bytes = Buffer.byteLength(system.realPath(expandPath(system, config.start, path)));
  return { path, room: maxLastingPath - bytes - '/'.length };
}
