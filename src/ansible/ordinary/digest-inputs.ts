/** Digests of everything that decides what Ansible says about an ordinary inventory, if nothing of the project runs. */
import { basename, dirname, join } from 'node:path';
import { readBytes } from '../../base/platform/read-bytes.js';
import type { System } from '../../base/platform/system.js';
import { decodeLeniently } from '../../base/source/decode.js';
import { driverFiles } from '../ask/driver.generated.js';
import { findAnsible } from '../ask/start-driver.js';
import type { Files } from '../files/files.js';
import { listInstallationFolders } from '../plugin-setup/python-packages.js';
import { readSettings, type OrdinaryRequest } from './ask-ansible.js';
import { confineEnvironment, describeSettings } from './confine.js';
import { listReadable } from './copy-revision.js';
import { byCodePoint } from '../../base/data/order.js';
import { isWithin } from '../../base/source/relative-path.js';

export interface Inputs {
  /** Covers the files, the settings and the request, except its hosts and passwords. */
  readonly digest: string;
  /** The files whose content can reach the reply, with their links resolved. */
  readonly readFiles: readonly string[];
}

/** Undefined if an input cannot be read, or can be read only once, like a pipe. */
export function digestInputs(files: Files, request: OrdinaryRequest): Inputs | undefined {
  const { system, machine } = files;
  const play = readSettings(files, request);
  const paths = listReadable(system, { ...request, play });
  const entries = paths.map((path) => describeEntry(files, path));
  if (entries.includes(undefined)) return undefined;
  const config = files.config();
  const variables = Object.entries({
    ...confineEnvironment(machine, config, ''),
    ...describeSettings(config, play),
  })
    .filter(([name]) => /^(?:ANSIBLE_|PYTHON|PYENV_|LANG|LC_|HOME$|PATH$)/.test(name))
    .sort(([left], [right]) => byCodePoint(left, right));
  const { sources, standIns = {}, emptiedFiles } = request;
  const all = [
    sources,
    standIns,
    emptiedFiles,
    play.playbookFolder,
    machine.cwd,
    variables,
    entries,
  ];
  // In a folder, Ansible skips hidden files, such as those of an editor.
  const isSkipped = (path: string): boolean =>
    basename(path).startsWith('.') && !sources.includes(path);
  const readFiles = paths.filter((path) => system.kindOf(path) === 'file' && !isSkipped(path));
  return {
    digest: machine.machine().sha256(JSON.stringify(all)),
    readFiles: readFiles.map((path) => system.realPath(path)),
  };
}

/** A folder counts even if it is empty, because `group_vars/all/` hides `group_vars/all.yml`. */
function describeEntry({ system, machine, revision }: Files, path: string): unknown {
  const kind = system.kindOf(path);
  const target = system.realPath(path);
  if (kind !== 'file') {
    const isListed = kind === 'folder' && system.listFolder(path) !== undefined;
    return isListed || kind === undefined ? [path, kind, kind && target] : undefined;
  }
  const read = readBytes(system, path);
  if (!read.ok) return undefined;
  const bytes = Buffer.from(read.value);
  // The copy of a revision has no links, and is in UTF-8.
  const isCopiedAsIs = target === path && bytes.equals(Buffer.from(decodeLeniently(bytes)));
  return [
    path,
    isCopiedAsIs || [target, revision === undefined],
    bytes.toString('latin1', 0, 2) === '#!' && machine.machine().mayExecute(path),
    bytes.toString('latin1'),
  ];
}

/**
 * Tells installations of Ansible apart without starting Python: the names of the installed packages hold their versions.
 * Undefined if `ansible-inventory` is a wrapper, or its package is not where it is expected.
 */
export function digestInstallation(system: System): string | undefined {
  const program = findAnsible(system);
  const read = program === undefined ? undefined : readBytes(system, program);
  if (program === undefined || read?.ok !== true) return undefined;
  const start = decodeLeniently(read.value.subarray(0, 1024));
  const python = /^(?:#!|'''exec').*?(\S*python[\d.]*)/m.exec(start)?.[1];
  const isShim = basename(dirname(program)) === 'shims';
  if (python === undefined && !isShim) return undefined;
  const folders = listInstallationFolders(system);
  // Otherwise, the shim chooses among several versions of Python.
  const hasOwn = folders.some((folder) => isWithin(dirname(dirname(program)), folder));
  if (isShim && !hasOwn) return undefined;
  const stamps = folders.map((folder) => system.stampOf(join(folder, 'ansible/release.py')));
  if (!stamps.some((stamp) => 'id' in stamp)) return undefined;
  const programs = [program, python ?? program].map((path) => system.stampOf(path));
  const packages = folders.map((folder) => system.listFolder(folder));
  return system.machine().sha256(JSON.stringify([programs, stamps, packages, driverFiles]));
}
