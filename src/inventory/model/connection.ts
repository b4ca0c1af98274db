/**
 * How Ansible connects to a host: which plugin it takes, and which variable gives each setting.
 * Nothing else knows that a setting has several names. A test compares the table with `ansible-doc`.
 */
import { oncePerObject } from '../../base/data/memo.js';
import { shortPluginName } from '../../base/text/ansible-names.js';

/** A setting of a connection plugin. */
export type Setting =
  | 'address'
  | 'port'
  | 'user'
  | 'password'
  | 'keyFile'
  | 'key'
  | 'hostKeyChecking'
  | 'timeout'
  | 'executable'
  | 'sshArgs'
  | 'commonArgs'
  | 'extraArgs'
  | 'controlPath'
  | 'controlPathDir';

/** The variables of each setting, in Ansible's order: the last one that is not null wins. */
export type PluginVariables = Readonly<Partial<Record<Setting, readonly string[]>>>;

const ssh = {
  address: ['ansible_host', 'ansible_ssh_host'],
  port: ['ansible_port', 'ansible_ssh_port'],
  user: ['ansible_user', 'ansible_ssh_user'],
  password: ['ansible_password', 'ansible_ssh_pass', 'ansible_ssh_password'],
  keyFile: ['ansible_private_key_file', 'ansible_ssh_private_key_file'],
  key: ['ansible_private_key', 'ansible_ssh_private_key'],
  hostKeyChecking: ['ansible_host_key_checking', 'ansible_ssh_host_key_checking'],
  timeout: ['ansible_ssh_timeout'],
  executable: ['ansible_ssh_executable'],
  sshArgs: ['ansible_ssh_args'],
  commonArgs: ['ansible_ssh_common_args'],
  extraArgs: ['ansible_ssh_extra_args'],
  controlPath: ['ansible_control_path'],
  controlPathDir: ['ansible_control_path_dir'],
} as const satisfies PluginVariables;

const windowsPassword = ['ansible_password', 'ansible_winrm_pass', 'ansible_winrm_password'];

/** The plugins of ansible-core. */
export const connectionPlugins = {
  ssh,
  paramiko_ssh: {
    address: [...ssh.address, 'ansible_paramiko_host'],
    port: [...ssh.port, 'ansible_paramiko_port'],
    user: [...ssh.user, 'ansible_paramiko_user'],
    password: [...ssh.password, 'ansible_paramiko_pass', 'ansible_paramiko_password'],
    keyFile: [...ssh.keyFile, 'ansible_paramiko_private_key_file'],
    hostKeyChecking: [...ssh.hostKeyChecking, 'ansible_paramiko_host_key_checking'],
    timeout: [...ssh.timeout, 'ansible_paramiko_timeout'],
    sshArgs: ssh.sshArgs,
    commonArgs: ssh.commonArgs,
    extraArgs: ssh.extraArgs,
  },
  winrm: {
    address: ['ansible_host', 'ansible_winrm_host'],
    port: ['ansible_port', 'ansible_winrm_port'],
    user: ['ansible_user', 'ansible_winrm_user'],
    password: windowsPassword,
  },
  psrp: {
    address: ['ansible_host', 'ansible_psrp_host'],
    port: ['ansible_port', 'ansible_psrp_port'],
    user: ['ansible_user', 'ansible_psrp_user'],
    password: windowsPassword,
  },
  // The plugin connects to nothing, but modules for devices still read the address.
  local: { address: ['ansible_host'] },
} as const satisfies Readonly<Record<string, PluginVariables>>;

/** What the plugins of collections have in common. */
const otherPlugin: PluginVariables = {
  address: ['ansible_host'],
  port: ['ansible_port'],
  user: ['ansible_user'],
};

/** `httpapi` never reads `ansible_port`. */
export const httpapiPort = 'ansible_httpapi_port';

const httpapi: PluginVariables = { ...otherPlugin, port: [httpapiPort] };

/** The name of a plugin without the collection that Ansible finds by itself: `winrm`, `network_cli`. */
export function shortConnectionName(connection: string): string {
  return shortPluginName(connection).replace(
    /^ansible\.netcommon\.(?=(?:httpapi|napalm|netconf|network_cli|persistent)$)/,
    '',
  );
}

export function isHttpapi(connection: string | undefined): boolean {
  return connection !== undefined && shortConnectionName(connection) === 'httpapi';
}

function variablesOfOther(connection: string | undefined): PluginVariables {
  return isHttpapi(connection) ? httpapi : otherPlugin;
}

/** A plugin of ansible-core, or `other` for one of a collection. */
export type PluginName = keyof typeof connectionPlugins | 'other';

/** Identifies the plugin that a value of `ansible_connection` names. */
export function identifyPlugin(connection: string): PluginName {
  const name = shortPluginName(connection);
  if (name === 'paramiko') return 'paramiko_ssh';
  if (Object.hasOwn(connectionPlugins, name)) return name as PluginName;
  // Plugins such as `mitogen_ssh` stand in for `ssh`, and read its variables.
  return name === 'smart' || /[._]ssh$/.test(name) ? 'ssh' : 'other';
}

/** Whether a plugin logs in to an ssh server. */
export function usesSsh(plugin: PluginName): boolean {
  return plugin === 'ssh' || plugin === 'paramiko_ssh';
}

const connectionVariables: ReadonlySet<string> = new Set([
  'ansible_connection',
  ...Object.values<PluginVariables>(connectionPlugins).flatMap((plugin) =>
    Object.values(plugin).flat(),
  ),
]);

/** Whether any plugin of ansible-core takes a setting from this variable. */
export function isConnectionVariable(name: string): boolean {
  return connectionVariables.has(name);
}

/** The other names of a variable's setting, each list from the weakest to the strongest. */
interface Aliases {
  readonly weaker: readonly string[];
  readonly stronger: readonly string[];
}

const aliasIndex = oncePerObject(
  (plugin: PluginVariables): ReadonlyMap<string, Aliases> =>
    new Map(
      Object.values(plugin).flatMap((names) =>
        names.map((name, index) => [
          name,
          { weaker: names.slice(0, index), stronger: names.slice(index + 1) },
        ]),
      ),
    ),
);

const noAliases: Aliases = { weaker: [], stronger: [] };

/** Finds the variables that mean the same to a plugin as `name`. */
export function findAliases(plugin: PluginVariables, name: string): Aliases {
  return aliasIndex(plugin).get(name) ?? noAliases;
}

/** The connection to one host. */
export interface Connection<Value> {
  readonly plugin: PluginName;
  /** The value of `ansible_connection`, if it is set. */
  readonly chosenBy: Value | undefined;
  readonly variables: PluginVariables;
  /** The value that the plugin takes. */
  readonly get: (setting: Setting) => Value | undefined;
}

/**
 * Says how Ansible connects to a host. `read` gives undefined for a variable that is missing or
 * null. If the name of the plugin is not set or has no `text`, it is Ansible's default, `ssh`.
 */
export function findConnection<Value>(
  read: (variable: string) => Value | undefined,
  text: (value: Value) => string | undefined,
): Connection<Value> {
  const chosenBy = read('ansible_connection');
  const name = chosenBy === undefined ? undefined : text(chosenBy);
  const plugin = name === undefined || name === 'ssh' ? 'ssh' : identifyPlugin(name);
  const variables: PluginVariables =
    plugin === 'other' ? variablesOfOther(name) : connectionPlugins[plugin];
  return {
    plugin,
    chosenBy,
    variables,
    get(setting) {
      let value: Value | undefined;
      for (const variable of variables[setting] ?? []) value = read(variable) ?? value;
      return value;
    },
  };
}

/** Whether Ansible reads a text as the boolean false. */
export function isFalseText(text: string): boolean {
  return /^(?:false|no|off|n|f|0)$/i.test(text);
}
