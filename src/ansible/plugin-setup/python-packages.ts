/**
 * The folders of Python packages in which Ansible looks for collections after its collections
 * paths. They follow from where Ansible is installed, so no Python is started.
 */
import { basename, delimiter, dirname, join, resolve } from 'node:path';
import { expandPath } from '../../formats/ansible-config/expand-path.js';
import type { AnsibleConfig } from '../../formats/ansible-config/read-config.js';
import type { System } from '../../base/platform/system.js';
import { findProgram } from '../../base/platform/find-program.js';
import { findBesideWheel } from '../../base/platform/wheel.js';

const scanSetting = {
  type: 'boolean',
  env: ['ANSIBLE_COLLECTIONS_SCAN_SYS_PATH'],
  ini: ['defaults.collections_scan_sys_path'],
} as const;

export function listPackageFolders(system: System, config: AnsibleConfig): readonly string[] {
  return config.get(scanSetting)?.value === false ? [] : listInstallationFolders(system);
}

/** The folders in which the Python of the installed Ansible finds its packages, in its order. */
export function listInstallationFolders(system: System): readonly string[] {
  const named = (system.env.PYTHONPATH ?? '').split(delimiter).filter(Boolean);
  return [
    ...named.map((folder) => resolve(system.cwd, folder)),
    ...listPrefixes(system).flatMap((prefix) => listBelowPrefix(system, prefix)),
  ];
}

/** A virtual environment has only its own packages. Other Pythons also have those of the user. */
function listPrefixes(system: System): readonly string[] {
  const ansible =
    findBesideWheel(system, 'ansible-inventory') ?? findProgram(system, 'ansible-inventory');
  if (ansible === undefined) return [];
  const prefix = dirname(dirname(system.realPath(followShim(system, ansible))));
  if (system.kindOf(join(prefix, 'pyvenv.cfg')) === 'file') return [prefix];
  const local = prefix === '/usr' ? ['/usr/local'] : [];
  return [expandPath(system, system.cwd, '~/.local'), ...local, prefix];
}

/** The program behind a shim of pyenv, if only one of its Pythons has it. */
function followShim(system: System, path: string): string {
  if (basename(dirname(path)) !== 'shims') return path;
  const versions = join(dirname(dirname(path)), 'versions');
  const [only, ...others] = (system.listFolder(versions) ?? [])
    .map((version) => join(versions, version, 'bin', basename(path)))
    .filter((program) => system.kindOf(program) === 'file');
  return only === undefined || others.length > 0 ? path : only;
}

function listBelowPrefix(system: System, prefix: string): readonly string[] {
  return ['lib', 'lib64'].flatMap((lib) =>
    (system.listFolder(join(prefix, lib)) ?? [])
      .filter((name) => name.startsWith('python3'))
      .flatMap((name) =>
        ['site-packages', 'dist-packages'].map((last) => join(prefix, lib, name, last)),
      ),
  );
}

/** The command that pip installed together with the collection in this folder of packages. */
export function findProgramOfWheel(system: System, packages: string): string | undefined {
  const names = system.listFolder(packages) ?? [];
  if (!names.some((name) => /^inventory_script-.*\.dist-info$/.test(name))) return undefined;
  const prefix = ['.', '..', '../..', '../../..']
    .map((up) => join(packages, up))
    .find((folder) => system.kindOf(join(folder, 'libexec/inventory-script')) === 'folder');
  return prefix && join(prefix, 'bin/inventory-script');
}

/** The version of the installed ansible-core. Undefined without Ansible, or if its command is a wrapper. */
export function findCoreVersion(system: System): string | undefined {
  for (const folder of listInstallationFolders(system)) {
    const read = system.readFile(join(folder, 'ansible/release.py'));
    if ('bytes' in read)
      return /^__version__ = ['"]([\w.+]+)['"]/m.exec(Buffer.from(read.bytes).toString())?.[1];
  }
  return undefined;
}

/** Such as 18 for `2.18.6`. Any other form counts as newer than all that we know. */
export function minorOf(version: string): number {
  return Number(/^2\.(\d+)/.exec(version)?.[1] ?? Infinity);
}

/** Whether a version of ansible-core is older than 2.19. */
export function isOldCore(version: string): boolean {
  return /^2\.1[0-8]\./.test(version);
}
