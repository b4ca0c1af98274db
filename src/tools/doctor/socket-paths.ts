/**
 * Finds hosts behind a jump whose ssh control socket has too long a path for this machine. They are unreachable,
 * or share no connection. It does not know `-u`, the `remote_user` of a play, or ssh's own configuration.
 */
import type { Files } from '../../ansible/files/files.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { memo } from '../../base/data/memo.js';
import { maxLastingPath, maxSocketPath } from '../../base/platform/socket-limit.js';
import { settings } from '../../formats/ansible-config/settings.js';
import { findSocketFolder, readSshSettings } from '../../formats/ansible-config/ssh-settings.js';
import type { Host } from '../../inventory/model/inventory.js';
import { textOf } from '../../inventory/model/read.js';
import type { Node } from '../../formats/yaml/node.js';
import { connectionIn, publicText } from '../../inventory/resolve/connection-settings.js';
import {
  controlPathVariable,
  derivedSocketValue,
  folderVariable,
  isDerivedPath,
  measureSocketName,
  roomForFolder,
  unsharedPath,
} from '../../inventory/resolve/control-path.js';
import { hostDescriber } from '../../inventory/resolve/host-list.js';
import { valuesByAnsibleName } from '../../inventory/resolve/received-values.js';
import type { ResolvedInventory } from '../../inventory/resolve/resolved-host.js';
import type { CheckResult } from './finding.js';

/** What a host gets if its variables do not say otherwise. */
interface Defaults {
  readonly sshArgs: string;
  readonly port: string;
  readonly user: string;
}

interface Socket {
  readonly host: string;
  /** The folder that a variable of the user names. */
  readonly folder: string | undefined;
  /** The bytes of the path below the folder. */
  readonly nameBytes: number;
  /** False if sharing is turned off, because the path does not fit. */
  readonly isShared: boolean;
}

/**
 * Gives one warning for each effect of too long a path. It takes the hosts as a play sees them, with the values of
 * `group_vars` and `host_vars`.
 */
export function inspectSocketPaths(
  files: Files,
  { hosts, inventory }: ResolvedInventory,
): readonly CheckResult[] {
  const defaults = readDefaults(files);
  const rooms = new Map<string | undefined, number>();
  const measureExcess = ({ folder, nameBytes }: Socket): number =>
    nameBytes -
    memo(rooms, folder, () => findSocketFolder(files.system, folder, files.config()).room);
  const tooLong = hosts
    .flatMap((host) => {
      const values = valuesByAnsibleName(host, inventory.ansible);
      return findSocket(host.host, values, defaults) ?? [];
    })
    .filter((socket) => measureExcess(socket) > 0);
  return [...groupedBy(tooLong, ({ isShared }) => isShared).values()].map((sockets) => {
    const longest = sockets.reduce((a, b) => (b.nameBytes > a.nameBytes ? b : a));
    const names = hostDescriber(inventory.hosts)(sockets.map(({ host }) => host));
    const effect = longest.isShared ? 'cannot reach' : 'connects anew for each task on';
    return {
      subject: 'ansible-settings',
      level: 'warning',
      message: `ssh ${effect} ${names} behind a jump: the path of the control socket needs ${maxSocketPath + measureExcess(longest)} bytes, but this machine allows ${maxSocketPath}`,
      remedy: `set ${nameFolderSetting(files, longest)} to a private folder whose whole path has at most ${maxLastingPath - longest.nameBytes - '/'.length} characters`,
    };
  });
}

function readDefaults(files: Files): Defaults {
  const config = files.config();
  return {
    sshArgs: readSshSettings(files.system, config).sshArgs ?? '-o ControlPersist=60s',
    port: String(config.get(settings.DEFAULT_REMOTE_PORT)?.value ?? 22),
    user: config.get(settings.DEFAULT_REMOTE_USER)?.value ?? files.system.machine().user,
  };
}

/**
 * The control socket of a host. Undefined if the host does not use the socket of a jump. A value that only a play can
 * tell counts as empty.
 */
function findSocket(
  host: Host,
  values: ReadonlyMap<string, Node>,
  defaults: Defaults,
): Socket | undefined {
  const { get } = connectionIn(values);
  const path = get('controlPath');
  const isShared =
    path !== derivedSocketValue(host, controlPathVariable) || textOf(path) !== unsharedPath;
  const written = get('controlPathDir');
  const isRouteFolder =
    written !== undefined && written === derivedSocketValue(host, folderVariable);
  // The folder of a route was measured for Ansible's own name, but not for a path in `host_vars`.
  const isInRouteFolder = isRouteFolder && publicText(path)?.startsWith('%(directory)s/') === true;
  if (isShared && !isDerivedPath(path) && !isInRouteFolder) return undefined;
  const read = (value: Node | undefined, fallback: string): string =>
    value === undefined ? fallback : (publicText(value) ?? '');
  const args = [
    read(get('sshArgs'), defaults.sshArgs),
    read(get('commonArgs'), ''),
    read(get('extraArgs'), ''),
  ].join(' ');
  const folder = written && (publicText(written) ?? '');
  // Ansible passes its path only with `ControlPersist`, and only if the arguments have none.
  if (folder === '' || !/ControlPersist/i.test(args) || /ControlPath/i.test(args)) return undefined;
  const nameBytes = measureSocketName(textOf(path) ?? '', {
    address: read(get('address'), host.name),
    port: read(get('port'), defaults.port),
    user: read(get('user'), defaults.user),
  });
  return { host: host.name, folder, nameBytes: isShared ? nameBytes : roomForFolder, isShared };
}

/** Names the strongest place that sets the folder, since a weaker one would change nothing. */
function nameFolderSetting({ system }: Files, { folder }: Socket): string {
  if (folder !== undefined) return `the variable \`${folderVariable}\``;
  const variable = 'ANSIBLE_SSH_CONTROL_PATH_DIR';
  return system.env[variable] === undefined
    ? '`control_path_dir` in the section `[ssh_connection]` of ansible.cfg'
    : variable;
}
