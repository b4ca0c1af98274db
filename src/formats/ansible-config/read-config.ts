/**
 * Reads Ansible's settings as Ansible does: from the environment, or else from the first
 * `ansible.cfg` that can be read. Ansible itself need not be installed. Does not know the defaults.
 */
import { basename, dirname, join } from 'node:path';
import { once } from '../../base/data/memo.js';
import { overlay, type System } from '../../base/platform/system.js';
import { expandPath } from './expand-path.js';
import { parseConfig, type ParsedConfig } from './parse-config.js';
import type { SettingDefinition, SettingType, SettingValues } from './settings.js';
import { notify } from '../../base/platform/notices.js';
import { displayName, runFolder } from '../../base/source/display-name.js';
import { fileWord } from '../../base/text/shell-word.js';
import { escapeControls } from '../../base/text/terminal.js';

export interface Setting<Value> {
  readonly value: Value;
  /** The environment variable, or the absolute path of the file. */
  readonly origin: string;
}

export interface ConfigFile extends ParsedConfig {
  readonly path: string;
}

export interface AnsibleConfig {
  readonly file: ConfigFile | undefined;
  /** The folder in which Ansible starts: that of its `ansible.cfg`, unless the user names the file with ANSIBLE_CONFIG. */
  readonly start: string;
  /** Undefined if the setting is not set, or is an empty string or path, or an invalid integer. */
  get<Type extends SettingType>(
    definition: SettingDefinition<Type>,
  ): Setting<SettingValues[Type]> | undefined;
}

export function readAnsibleConfig(system: System): AnsibleConfig {
  for (const path of listCandidates(system)) {
    const file = readConfigFile(system, path);
    if (file !== undefined) return configure(system, file, system.env);
  }
  return configure(system, undefined, system.env);
}

/** The settings of one file, regardless of the variables that override it. */
export function readSettingsFile(system: System, path: string): AnsibleConfig {
  return configure(system, readConfigFile(system, path), {});
}

/** The system of an Ansible that finds the `ansible.cfg` at `path` by starting in its folder, unless the user has named it. */
export function startWithConfig(system: System, path: string): System {
  if (path === findNamed(system)) return system;
  const folder = dirname(path);
  if (isWorldWritable(system, folder)) {
    const name = escapeControls(displayName(system, path));
    notify(
      system,
      `reading \`${name}\`, which Ansible ignores because its folder is world-writable: run \`chmod o-w\` on the folder, or name the file in ANSIBLE_CONFIG`,
    );
  }
  return overlay(system, { env: { ...system.env, ANSIBLE_CONFIG: path, PWD: folder } });
}

/** The folder of `ansible.cfg`, unless those are the settings of a user or of the machine. */
export function findHome({ file }: Pick<AnsibleConfig, 'file'>): string | undefined {
  const isGeneral =
    file === undefined ||
    basename(file.path) === '.ansible.cfg' ||
    file.path === '/etc/ansible/ansible.cfg';
  return isGeneral ? undefined : dirname(file.path);
}

function findStart(system: System, file: ConfigFile | undefined): string {
  const home = findHome({ file });
  // `startWithConfig` names the file too, and leaves its folder in PWD.
  const isElsewhere = file?.path === findNamed(system) && system.env.PWD !== home;
  return home === undefined || isElsewhere ? runFolder(system) : home;
}

/** Ansible skips such a folder, where anyone could plant settings that run a password script. */
export function isWorldWritable(system: System, folder: string): boolean {
  return ((system.modeOf(folder) ?? 0) & 0o002) !== 0;
}

/** Whether the folder is skipped for that reason. If it has an `ansible.cfg`, the command says so. */
export function skipsConfigIn(system: System, folder: string): boolean {
  const path = join(folder, 'ansible.cfg');
  if (!isWorldWritable(system, folder)) return false;
  if (system.kindOf(path) === 'file') notify(system, describeSkippedConfig(system, path));
  return true;
}

function describeSkippedConfig(system: System, path: string): string {
  const word = dirname(path) === system.cwd ? '.' : fileWord(displayName(system, dirname(path)));
  return escapeControls(
    `\`${displayName(system, path)}\` is ignored, as it is by Ansible, because its folder is world-writable; run \`chmod o-w ${word}\``,
  );
}

function findNamed(system: System): string | undefined {
  const { cwd, env } = system;
  if (env.ANSIBLE_CONFIG === undefined) return undefined;
  const path = expandPath(system, cwd, env.ANSIBLE_CONFIG);
  return system.kindOf(path) === 'folder' ? join(path, 'ansible.cfg') : path;
}

/** A later one is looked at only if the earlier ones cannot be read. */
function* listCandidates(system: System): Iterable<string> {
  const folder = runFolder(system);
  const named = findNamed(system);
  if (named !== undefined) yield named;
  if (!skipsConfigIn(system, folder)) yield join(folder, 'ansible.cfg');
  yield expandPath(system, system.cwd, '~/.ansible.cfg');
  yield '/etc/ansible/ansible.cfg';
}

function readConfigFile(system: System, path: string): ConfigFile | undefined {
  const read = system.readFile(path);
  if (!('bytes' in read))
    return read.failure === 'too-large'
      ? { ...parseConfig(''), path, rejection: read.detail }
      : undefined;
  // Like Ansible, this keeps a byte-order mark and tolerates bytes that are not UTF-8.
  const text = Buffer.from(read.bytes).toString();
  const parsed = parseConfig(text);
  if (!/\.(?:cfg|ini)$/.test(path))
    return { ...parsed, path, rejection: 'its name does not end in `.cfg` or `.ini`' };
  return text.includes('\0')
    ? { ...parsed, path, rejection: 'it is in UTF-16, not UTF-8' }
    : { ...parsed, path };
}

function configure(
  system: System,
  file: ConfigFile | undefined,
  variables: System['env'],
): AnsibleConfig {
  const start = findStart(system, file);
  const started = once(() => overlay(system, { env: { ...system.env, PWD: start } }));
  return {
    file,
    start,
    get({ type, env, ini }) {
      const read = (text: string, origin: string, folder: string) => {
        const value = converters[type](text, (path) =>
          expandPath(
            path.includes('PWD') ? started() : system,
            folder,
            path.split('{{CWD}}').join(start),
          ),
        );
        return value === undefined ? undefined : { value, origin };
      };
      const variable = env.findLast((name) => variables[name] !== undefined);
      if (variable !== undefined) return read(variables[variable] ?? '', variable, system.cwd);
      const text = ini
        .map((name) => file?.lookUp(name.replace(/\.[^.]*$/, ''), name.replace(/^.*\./, '')))
        .findLast((written) => written !== undefined);
      if (file === undefined || text === undefined) return undefined;
      return read(type === 'string' ? unquote(text) : text, file.path, dirname(file.path));
    },
  };
}

const converters: {
  readonly [Type in SettingType]: (
    text: string,
    resolvePath: (path: string) => string,
  ) => SettingValues[Type] | undefined;
} = {
  string: (text) => (text === '' ? undefined : text),
  boolean: (text) => /^(?:y|yes|on|1|t|true)$/i.test(text.trim()),
  integer: (text) => (/^[-+]?\d+$/.test(text.trim()) ? Number(text) : undefined),
  list: (text) => text.split(',').map((item) => unquote(item.trim())),
  path: (text, resolvePath) => (text === '' ? undefined : resolvePath(text)),
  pathlist: (text, resolvePath) => text.split(',').map((path) => resolvePath(path.trim())),
  pathspec: (text, resolvePath) => text.split(':').map((path) => resolvePath(path)),
};

function unquote(text: string): string {
  return /^(["']).*(?<!\\)\1$/s.test(text) ? text.slice(1, -1) : text;
}
