/**
 * Finds an ansible-core on this machine, or installs one into the project's ignored folder `.cache/ansible/`.
 * The tests need two: the oldest supported version (2.14, Debian 12) and the newest that runs on the machine's Python. Each comes
 * from the cache, pip, or the Debian package, which is unpacked but not installed. They never use the machine's own, which
 * sees that machine's collections and Python packages. Nothing outside `.cache/` is changed.
 */
import { existsSync } from 'node:fs';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { buildFolder, cacheRoot } from './cache-folder.mjs';
import { debianPackages, unpackDebian } from './debian-packages.mjs';
import { foldersOnPath } from './on-path.mjs';
import { installWithPip, run } from './pip-install.mjs';
import { findPythons, pythonsOf } from './pythons.mjs';

export { run };

const cacheFolder = join(cacheRoot, 'ansible');
const marker = 'complete.json';
const noSettings = fileURLToPath(new URL('no-settings.cfg', import.meta.url));

/** The oldest supported ansible-core, followed by fallbacks in case the machine's Python is too new for it. */
const oldest = [
  { version: '2.14.18', minors: [9, 11] },
  { version: '2.16.14', minors: [12, 12] },
  { version: '2.18.6', minors: [13, 13] },
];
/** Intermediate ansible-core versions, each with the range of Python 3 minor versions it supports. */
const between = [
  { version: '2.16.14', minors: [10, 12] },
  { version: '2.18.6', minors: [11, 13] },
];
const oldestMinor = 9;

/** The oldest and the newest available ansible-core, and the reasons why others are missing. Never rejects. */
export async function findAnsibles(log = logToStderr) {
  const [old, recent] = await Promise.all([findOldest(log), findNewest(log)]);
  const cores = [];
  const missing = [...old.missing, ...recent.missing];
  for (const ansible of [old.ansible, recent.ansible]) {
    if (ansible === undefined) continue;
    if (cores.some((other) => other.version === ansible.version))
      missing.push(`one newer than ${ansible.version}`);
    else cores.push(ansible);
  }
  return { cores, missing };
}

/** Finds ansible-core in each minor version, such as `2.16`, or the reason why it is missing. Never rejects. */
export async function findCores(minors, log = logToStderr) {
  const cores = [];
  const missing = [];
  const pythons = await findPythons(oldestMinor);
  for (const { version, minors: fitting } of between) {
    if (!minors.some((minor) => version.startsWith(`${minor}.`))) continue;
    const reasons = [];
    let ansible;
    for (const python of pythonsOf(pythons, ...fitting).slice(0, 2))
      ansible ??= await fromCacheOrPip(
        { spec: `==${version}`, name: version, python },
        log,
        reasons,
      );
    if (ansible === undefined) missing.push(missingLine(version, reasons));
    else cores.push(ansible);
  }
  return { cores, missing };
}

/** Any ansible-core: the machine's own, else one from the cache, else a new install. Undefined if none is available. */
export async function findAnyAnsible(log = logToStderr) {
  const installed = await findOnMachine();
  if (installed !== undefined) return installed;
  return (await findNewest(log)).ansible ?? (await findOldest(log)).ansible;
}

/** The command line of one of Ansible's programs, such as `ansible-playbook`: command, first arguments, environment. */
export function commandOf(ansible, program) {
  const { kind, folder, python } = ansible;
  switch (kind) {
    case 'venv':
      return {
        command: join(folder, 'bin', 'python'),
        args: [join(folder, 'bin', program)],
        env: {},
      };
    case 'target':
      return { command: python, args: [join(folder, 'bin', program)], env: { PYTHONPATH: folder } };
    case 'debian': {
      const modules = join(folder, 'usr', 'lib', 'python3', 'dist-packages');
      return {
        command: python,
        args: [join(folder, 'usr', 'bin', program)],
        env: { PYTHONPATH: modules },
      };
    }
    default:
      return { command: join(folder, program), args: [], env: {} };
  }
}

/**
 * An isolated environment for Ansible: without settings of the user or the machine, without colour, and without Python's
 * warnings about packages that Ansible imports.
 */
export function isolatedEnv(ansible, home, more = {}) {
  return {
    ...withoutSettings(),
    HOME: home,
    LC_ALL: 'C.UTF-8',
    PYTHONWARNINGS: 'ignore',
    ANSIBLE_NOCOLOR: '1',
    ANSIBLE_LOCALHOST_WARNING: 'false',
    ANSIBLE_REMOTE_TEMP: `${home}/.ansible/tmp`,
    ANSIBLE_PYTHON_INTERPRETER: ansible.interpreter,
    ...commandOf(ansible, 'ansible').env,
    ...more,
  };
}

function withoutSettings() {
  return Object.fromEntries(
    Object.entries(process.env).filter(
      ([name]) => !/^(ANSIBLE_|INVENTORY_SCRIPT_|NODE_EXTRA_CA_CERTS|PYTHON|LC_|LANG)/.test(name),
    ),
  );
}

async function findOldest(log) {
  const reasons = [];
  const wanted = oldest[0].version;
  const pythons = await findPythons(oldestMinor);
  for (const { version, minors } of oldest) {
    for (const python of pythonsOf(pythons, ...minors).slice(0, 2)) {
      const ansible = await fromCacheOrPip(
        { spec: `==${version}`, name: version, python },
        log,
        reasons,
      );
      if (ansible !== undefined)
        return { ansible, missing: version === wanted ? [] : [missingLine(wanted, reasons)] };
    }
    if (version !== wanted) continue;
    const ansible = await fromCacheOrDebian(log, reasons);
    if (ansible !== undefined) {
      return {
        ansible,
        missing: ansible.version.startsWith('2.14.') ? [] : [missingLine(wanted, reasons)],
      };
    }
  }
  return { missing: [missingLine(wanted, reasons)] };
}

async function findNewest(log) {
  const reasons = [];
  const pythons = await findPythons(oldestMinor);
  for (const python of pythons.slice(0, 3)) {
    const ansible = await fromCacheOrPip(
      { spec: '', name: `newest-python3.${python.minor}`, python },
      log,
      reasons,
    );
    if (ansible !== undefined) return { ansible, missing: [] };
  }
  return { missing: [missingLine('the newest', reasons)] };
}

function missingLine(version, reasons) {
  return reasons.length === 0
    ? `${version}: no suitable Python found`
    : `${version}: ${[...new Set(reasons)].join('; ')}`;
}

/** The ansible-core on the PATH. */
async function findOnMachine() {
  for (const folder of foldersOnPath()) {
    if (!existsSync(join(folder, 'ansible-inventory'))) continue;
    const ansible = await verified({ kind: 'machine', folder, python: '' });
    if (ansible !== undefined) return ansible;
  }
  return undefined;
}

/** Finds or installs release `spec` for `python` in the cache folder `name`. An empty `spec` means the newest. */
async function fromCacheOrPip({ spec, name, python }, log, reasons) {
  return await fromCacheOr(name, reasons, async (folder) => {
    log(
      `ansible-core: installing ${spec === '' ? 'the newest' : spec.slice(2)} for Python ${python.version} into .cache/ansible/${name} …`,
    );
    return await installWithPip(folder, python, [`ansible-core${spec}`]);
  });
}

async function fromCacheOrDebian(log, reasons) {
  return await fromCacheOr('debian', reasons, async (folder) => {
    const packages = await debianPackages('ansible-core');
    log('ansible-core: unpacking Debian’s package into .cache/ansible/debian …');
    await unpackDebian(folder, packages);
    return { kind: 'debian', python: '/usr/bin/python3' };
  });
}

async function fromCacheOr(name, reasons, install) {
  const folder = join(cacheFolder, name);
  try {
    const cached = await readInstall(folder);
    if (cached !== undefined) return cached;
    const build = async (staging) => {
      const installation = await install(staging);
      if ((await verified({ ...installation, folder: staging })) === undefined)
        throw new Error('the installed version does not run');
      await writeFile(join(staging, marker), JSON.stringify(installation));
    };
    await buildFolder(folder, build, async () => (await readInstall(folder)) !== undefined);
    return await readInstall(folder);
  } catch (error) {
    reasons.push(error.message);
    return undefined;
  }
}

async function readInstall(folder) {
  if (!existsSync(join(folder, marker))) return undefined;
  return await verified({ ...JSON.parse(await readFile(join(folder, marker), 'utf8')), folder });
}

/** Returns an installation with its version and interpreter added; undefined if it does not run. */
async function verified(install) {
  const { command, args, env } = commandOf(install, 'ansible-inventory');
  const { code, stdout } = await run(command, [...args, '--version'], {
    // With a broken setting of the user, an intact installation would not run.
    env: { ...withoutSettings(), LC_ALL: 'C.UTF-8', ANSIBLE_CONFIG: noSettings, ...env },
  });
  const version = /\[core (\d+\.\d+\.[^\]\s]+)\]/.exec(stdout)?.[1];
  if (code !== 0 || version === undefined) return undefined;
  const python = /python version = (\S+).*\(([^()]+)\)\s*$/m.exec(stdout);
  const interpreter =
    install.kind === 'venv'
      ? join(install.folder, 'bin', 'python')
      : (python?.[2] ?? install.python);
  return {
    ...install,
    version,
    label: `${version}, Python ${python?.[1] ?? 'unknown'}`,
    interpreter,
  };
}

function logToStderr(line) {
  process.stderr.write(`${line}\n`);
}
