/** What `ansible.cfg` and the environment say about ssh: its arguments, and where the sockets of shared connections lie. */
import { maxLastingPath } from '../../base/platform/socket-limit.js';
import type { System } from '../../base/platform/system.js';
import { expandPath } from './expand-path.js';
import { readAnsibleConfig } from './read-config.js';
import type { SettingDefinition } from './settings.js';

/** The values that apply to a host without a variable for them. */
export interface SshSettings {
  readonly sshArgs?: string | undefined;
  readonly commonArgs?: string | undefined;
  readonly extraArgs?: string | undefined;
  readonly controlPath?: string | undefined;
}

function settingOf(key: string, env: string): SettingDefinition<'string'> {
  return { type: 'string', env: [env], ini: [`ssh_connection.${key}`] };
}

export function readSshSettings(system: System, config = readAnsibleConfig(system)): SshSettings {
  return {
    sshArgs: config.get(settingOf('ssh_args', 'ANSIBLE_SSH_ARGS'))?.value,
    commonArgs: config.get(settingOf('ssh_common_args', 'ANSIBLE_SSH_COMMON_ARGS'))?.value,
    extraArgs: config.get(settingOf('ssh_extra_args', 'ANSIBLE_SSH_EXTRA_ARGS'))?.value,
    controlPath: config.get(settingOf('control_path', 'ANSIBLE_SSH_CONTROL_PATH'))?.value,
  };
}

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
  const setting = settingOf('control_path_dir', 'ANSIBLE_SSH_CONTROL_PATH_DIR');
  const path = variable ?? config.get(setting)?.value ?? '~/.ansible/cp';
  const bytes = Buffer.byteLength(system.realPath(expandPath(system, config.start, path)));
  return { path, room: maxLastingPath - bytes - '/'.length };
}
