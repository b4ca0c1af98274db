/**
 * Reads settings from the `[defaults]` section as Ansible does: from the environment, or else from
 * the first `ansible.cfg` that exists. Ansible itself need not be installed.
 */
import { dirname, join, resolve } from 'node:path';
import type { System } from '../platform/system.js';

export interface Setting {
  readonly value: string;
  /** The environment variable, or the absolute path of the file. */
  readonly origin: string;
  /** The base folder for relative paths, for settings that have Ansible's type `path`. */
  readonly folder: string;
}

/** Looks up settings by their key in `ansible.cfg`, such as `vault_identity`. An empty setting is undefined. */
export function ansibleConfig(system: System): (key: string) => Setting | undefined {
  const file = readConfigFile(system);
  return (key) => {
    const variable = `ANSIBLE_${key.toUpperCase()}`;
    const value = system.env[variable] ?? unquote(file?.values.get(key) ?? '');
    if (value === '') return undefined;
    return system.env[variable] !== undefined || file === undefined
      ? { value, origin: variable, folder: system.cwd }
      : { value, origin: file.path, folder: dirname(file.path) };
  };
}

/**
 * Resolves a path against `folder`, after expanding `~` and any environment variables that are set.
 */
export function expandPath({ env }: System, folder: string, path: string): string {
  const expanded = path
    .replace(/\$(?:\w+|\{\w+\})/g, (variable) => env[variable.replace(/\W/g, '')] ?? variable)
    .replace(/^~(?=\/|$)/, () => env.HOME ?? '~');
  return resolve(folder, expanded);
}

export function unquote(text: string): string {
  return /^(["']).*\1$/s.test(text) ? text.slice(1, -1) : text;
}

const writableByAll = 0o002;

function readConfigFile(
  system: System,
): { readonly path: string; readonly values: ReadonlyMap<string, string> } | undefined {
  const { cwd, env } = system;
  const named =
    env.ANSIBLE_CONFIG === undefined ? [] : [expandPath(system, cwd, env.ANSIBLE_CONFIG)];
  // In a world-writable folder, anyone could plant an `ansible.cfg` that runs a password script.
  const isUntrusted = ((system.machine().modeOf(cwd) ?? 0) & writableByAll) !== 0;
  const candidates = [
    ...named.map((path) => (system.kindOf(path) === 'folder' ? join(path, 'ansible.cfg') : path)),
    ...(isUntrusted ? [] : [join(cwd, 'ansible.cfg')]),
    expandPath(system, cwd, '~/.ansible.cfg'),
    '/etc/ansible/ansible.cfg',
  ];
  for (const path of candidates) {
    const read = system.readFile(path);
    if ('bytes' in read)
      return { path, values: parseDefaults(new TextDecoder().decode(read.bytes)) };
  }
  return undefined;
}

/** The dialect of Python's `configparser`: `=` or `:`, comments after ` ;`, and indented continuation lines. */
function parseDefaults(text: string): ReadonlyMap<string, string> {
  const values = new Map<string, string>();
  let section = '';
  let option: { readonly key: string; readonly indent: number } | undefined;
  for (const rawLine of text.split(/\r?\n/)) {
    const line = rawLine.replace(/\s;.*/, '').trim();
    if (/^(?:[#;]|$)/.test(line)) continue;
    const indent = rawLine.search(/\S/);
    let value: string;
    if (option !== undefined && indent > option.indent) {
      value = `${values.get(option.key) ?? ''}\n${line}`;
    } else if (line.startsWith('[')) {
      section = line.slice(1, line.lastIndexOf(']'));
      option = undefined;
      continue;
    } else {
      const [key = ''] = line.split(/[=:]/, 1);
      option = { key: key.trim().toLowerCase(), indent };
      value = line.slice(key.length + 1);
    }
    if (section === 'defaults') values.set(option.key, value.trim());
  }
  return values;
}
