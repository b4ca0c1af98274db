/**
 * Finds hosts behind a jump whose ssh control socket has too long a path for this machine, which makes
 * them unreachable. It does not know `-u`, the `remote_user` of a play, or ssh's own configuration.
 */
import type { Files } from '../../ansible/files/files.js';
import { memo } from '../../base/data/memo.js';
import { maxSocketPath } from '../../base/platform/socket-limit.js';
import { expandPath } from '../../formats/ansible-config/expand-path.js';
import { settings } from '../../formats/ansible-config/settings.js';
import type { Node } from '../../formats/yaml/node.js';
import { connectionIn, publicText } from '../../inventory/resolve/connection-settings.js';
import { isDerivedPath, measureSocketName } from '../../inventory/resolve/control-path.js';
import { hostDescriber } from '../../inventory/resolve/host-list.js';
import { valuesByAnsibleName } from '../../inventory/resolve/received-values.js';
import type { ResolvedInventory } from '../../inventory/resolve/resolved-host.js';
import type { CheckResult } from './finding.js';

/** The bytes that ssh adds to the name while it creates the socket: a dot and 16 random characters. */
const temporaryEnding = 17;

const folderVariable = 'ansible_control_path_dir';

const folderSetting = {
  type: 'string',
  env: ['ANSIBLE_SSH_CONTROL_PATH_DIR'],
  ini: ['ssh_connection.control_path_dir'],
} as const;

const argumentsSetting = {
  type: 'string',
  env: ['ANSIBLE_SSH_ARGS'],
  ini: ['ssh_connection.ssh_args'],
} as const;

/** What a host gets if its variables do not say otherwise. */
interface Defaults {
  readonly folder: string;
  readonly sshArgs: string;
  readonly port: string;
  readonly user: string;
}

interface Socket {
  readonly host: string;
  /** The folder as it is written. */
  readonly folder: string;
  readonly isFolderFromVariable: boolean;
  readonly nameBytes: number;
}

/**
 * Gives one warning for all hosts whose path is too long. It takes the hosts as a play sees them, with the values of
 * `group_vars` and `host_vars`.
 */
export function inspectSocketPaths(
  files: Files,
  { hosts, inventory }: ResolvedInventory,
): readonly CheckResult[] {
  const { system } = files;
  const defaults = readDefaults(files);
  const folderBytes = new Map<string, number>();
  const measureFolder = (folder: string): number =>
    Buffer.byteLength(system.realPath(expandPath(system, files.config().start, folder)));
  const measure = ({ folder, nameBytes }: Socket): number =>
    memo(folderBytes, folder, measureFolder) + '/'.length + nameBytes + temporaryEnding;
  const tooLong = hosts
    .flatMap((host) => {
      const values = valuesByAnsibleName(host, inventory.ansible);
      return findSocket(host.host.name, values, defaults) ?? [];
    })
    .filter((socket) => measure(socket) > maxSocketPath);
  const [longest] = tooLong.toSorted((a, b) => b.nameBytes - a.nameBytes);
  if (longest === undefined) return [];
  const names = hostDescriber(inventory.hosts)(tooLong.map(({ host }) => host));
  const room = maxSocketPath - temporaryEnding - longest.nameBytes - '/'.length;
  return [
    {
      subject: 'ansible-settings',
      level: 'warning',
      message: `ssh cannot reach ${names} behind a jump: the path of the control socket needs ${measure(longest)} bytes, but this machine allows ${maxSocketPath}`,
      remedy: `set ${nameFolderSetting(files, longest)} to a private folder whose whole path has at most ${room} characters`,
    },
  ];
}

function readDefaults(files: Files): Defaults {
  const config = files.config();
  return {
    folder: config.get(folderSetting)?.value ?? '~/.ansible/cp',
    sshArgs: config.get(argumentsSetting)?.value ?? '-o ControlPersist=60s',
    port: String(config.get(settings.DEFAULT_REMOTE_PORT)?.value ?? 22),
    user: config.get(settings.DEFAULT_REMOTE_USER)?.value ?? files.system.machine().user,
  };
}

/**
 * The control socket of a host. Undefined if the host does not use the socket of a jump. A value that only a play can
 * tell counts as empty.
 */
function findSocket(
  host: string,
  values: ReadonlyMap<string, Node>,
  defaults: Defaults,
): Socket | undefined {
  const { get } = connectionIn(values);
  const path = get('controlPath');
  if (!isDerivedPath(path)) return undefined;
  const read = (value: Node | undefined, fallback: string): string =>
    value === undefined ? fallback : (publicText(value) ?? '');
  const args = [
    read(get('sshArgs'), defaults.sshArgs),
    read(get('commonArgs'), ''),
    read(get('extraArgs'), ''),
  ].join(' ');
  const folder = read(values.get(folderVariable), defaults.folder);
  // Ansible passes its path only with `ControlPersist`, and only if the arguments have none.
  if (folder === '' || !/ControlPersist/i.test(args) || /ControlPath/i.test(args)) return undefined;
  const nameBytes = measureSocketName(path.value, {
    address: read(get('address'), host),
    port: read(get('port'), defaults.port),
    user: read(get('user'), defaults.user),
  });
  return { host, folder, isFolderFromVariable: values.has(folderVariable), nameBytes };
}

/** Names the strongest place that sets the folder, since a weaker one would change nothing. */
function nameFolderSetting({ system }: Files, { isFolderFromVariable }: Socket): string {
  if (isFolderFromVariable) return `the variable \`${folderVariable}\``;
  const [variable] = folderSetting.env;
  return system.env[variable] === undefined
    ? '`control_path_dir` in the section `[ssh_connection]` of ansible.cfg'
    : variable;
}
