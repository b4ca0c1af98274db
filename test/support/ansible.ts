/**
 * The real ansible-cores that tests run against: the oldest supported and the newest available, each isolated from
 * the user's and the machine's settings, with `inventory-script` of this checkout on the PATH. Found or installed
 * once per process; unavailable versions are reported on stderr.
 */
import { existsSync, symlinkSync, writeFileSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import * as core from '../../scripts/tools/ansible-core.mjs';
import { findPythons, pythonsOf } from '../../scripts/tools/pythons.mjs';
import { runPreloaded } from './preloaded.js';
import { temporaryFolder } from './temporary-folder.js';

export { temporaryFolder };

export type RunResult = core.RunResult;

export interface AnsibleRun {
  /** The working directory. Only an `ansible.cfg` in this folder is read. */
  readonly cwd?: string;
  readonly env?: Readonly<Record<string, string>>;
  /** Standard input; none by default. */
  readonly input?: string;
}

export interface Ansible {
  readonly version: string;
  /** The versions of ansible-core and Python, for test titles. */
  readonly label: string;
  /** The Python that runs it. */
  readonly interpreter: string;
  /** The default environment of its programs. */
  readonly environment: Readonly<Record<string, string | undefined>>;
  /** A folder with its programs, for use in a PATH. */
  readonly programs: string;
  /** Runs one of its programs, such as `ansible-inventory`, or `python` with Ansible's modules. */
  run(program: string, args: readonly string[], options?: AnsibleRun): Promise<RunResult>;
}

/** The root of the checkout. */
export const projectRoot = dirname(dirname(dirname(fileURLToPath(import.meta.url))));

/** The executable under test. */
export const tool = join(projectRoot, 'bin', 'inventory-script');

/** The Python that runs modules. Every core supports 3.11, and Debian's build of it is optimised. */
const [modulePython] = pythonsOf(await findPythons(11), 11, 11);

const noConfig = '.ansible.cfg';

let programs: string | undefined;
let versions: Promise<Ansible[]> | undefined;

/** A PATH on which `inventory-script` is this checkout's, and `node` the one that runs the tests. */
export function toolPath(): string {
  if (programs === undefined) {
    programs = temporaryFolder('programs');
    symlinkSync(tool, join(programs, 'inventory-script'));
  }
  return [programs, process.env.PATH ?? ''].join(delimiter);
}

/** All versions to test with; empty if none is available, which a test must count as a failure. */
export function ansibleVersions(): Promise<Ansible[]> {
  versions ??= findVersions();
  return versions;
}

/** The available versions between the oldest and the newest, for behaviour that differs in them. */
export async function moreAnsibleVersions(requested: readonly string[]): Promise<Ansible[]> {
  const defaultVersions = new Set((await ansibleVersions()).map(({ version }) => version));
  const { cores, missing } = await core.findCores(requested);
  return isolated({ cores: cores.filter(({ version }) => !defaultVersions.has(version)), missing });
}

/**
 * The versions that run slow scenarios, such as the examples: the newest, or all with `ALL_CORES=1`.
 * `examples/scratch.slow.ansible.test.ts` always runs every example's playbook on the oldest.
 */
export async function exampleVersions(): Promise<Ansible[]> {
  return (await ansibleVersions()).slice(process.env.ALL_CORES === '1' ? 0 : -1);
}

/** Whether a version is `major.minor` or later. */
export function isAtLeast(ansible: Ansible, major: number, minor: number): boolean {
  const [ownMajor = 0, ownMinor = 0] = ansible.version.split('.').map(Number);
  return ownMajor > major || (ownMajor === major && ownMinor >= minor);
}

/** Runs a program that must succeed with nothing on stderr, and returns its standard output. */
export async function quietly(
  ansible: Ansible,
  program: string,
  args: readonly string[],
  options?: AnsibleRun,
): Promise<string> {
  const { code, stdout, stderr } = await ansible.run(program, args, options);
  if (code !== 0 || stderr !== '') {
    throw new Error(
      `${program} ${args.join(' ')} of ${ansible.label} ended with ${code}\n${stdout.slice(-3000)}\n${stderr}`,
    );
  }
  return stdout;
}

type FoundCores = Awaited<ReturnType<typeof core.findAnsibles>>;

/** `scripts/test.mjs` has found them already, unless mocha runs alone. */
async function findVersions(): Promise<Ansible[]> {
  const shared = process.env.FOUND_ANSIBLES;
  return isolated(
    shared === undefined ? await core.findAnsibles() : (JSON.parse(shared) as FoundCores),
  );
}

/** The cores, isolated from user and system settings; missing ones are reported on stderr. */
function isolated({ cores, missing }: FoundCores): Ansible[] {
  for (const line of missing) process.stderr.write(`ansible-core: not tested with ${line}\n`);
  const home = temporaryFolder('home');
  writeFileSync(join(home, noConfig), '');
  const sandbox = { home, path: toolPath() };
  return cores.map((ansible) => {
    process.stderr.write(`ansible-core: testing with ${ansible.label}\n`);
    return {
      version: ansible.version,
      label: `ansible-core ${ansible.version}`,
      interpreter: ansible.interpreter,
      programs: writePrograms(ansible),
      environment: core.isolatedEnv(ansible, home, {
        PATH: sandbox.path,
        ANSIBLE_CONFIG: join(home, noConfig),
        PYTHONPATH: pythonPath(ansible),
      }),
      run: (program, args, options = {}) =>
        runIsolated(ansible, [program, ...args], options, sandbox),
    };
  });
}

/** Writes wrapper scripts that start a core's programs by name. */
function writePrograms(ansible: core.Ansible): string {
  const folder = temporaryFolder('core');
  for (const program of [
    'ansible',
    'ansible-config',
    'ansible-galaxy',
    'ansible-inventory',
    'ansible-playbook',
    'ansible-vault',
  ]) {
    const { command, args } = core.commandOf(ansible, program);
    const script = `#!/bin/sh
export PYTHONPATH="\${PYTHONPATH:+$PYTHONPATH:}"'${pythonPath(ansible)}'
exec ${[command, ...args].map((word) => `'${word}'`).join(' ')} "$@"
`;
    writeFileSync(join(folder, program), script, { mode: 0o755 });
  }
  return folder;
}

/** Python loads `python/sitecustomize.py` from it, which makes each start cheaper. */
function pythonPath(ansible: core.Ansible): string {
  const modules = core.commandOf(ansible, 'ansible').env.PYTHONPATH ?? [];
  return [join(projectRoot, 'test', 'support', 'python'), modules].flat().join(delimiter);
}

/** Settings that make tasks cheaper: modules are piped to Python. */
function fasterTasks(ansible: core.Ansible): Record<string, string> {
  return {
    ANSIBLE_PIPELINING: 'true',
    ANSIBLE_PYTHON_INTERPRETER: modulePython?.path ?? ansible.interpreter,
    PYTHONPATH: pythonPath(ansible),
  };
}

async function runIsolated(
  ansible: core.Ansible,
  [program, ...args]: readonly [program: string, ...args: readonly string[]],
  options: AnsibleRun,
  sandbox: { readonly home: string; readonly path: string },
): Promise<RunResult> {
  const cwd = options.cwd ?? sandbox.home;
  const config = join(cwd, 'ansible.cfg');
  const env = core.isolatedEnv(ansible, sandbox.home, {
    PATH: sandbox.path,
    ...fasterTasks(ansible),
    ANSIBLE_CONFIG: existsSync(config) ? config : join(sandbox.home, noConfig),
    ...options.env,
  });
  const request = { cwd, env, input: options.input };
  if (program === 'python') return await core.run(ansible.interpreter, args, request);
  const line = core.commandOf(ansible, program);
  return await runPreloaded(line.command, [...line.args, ...args], request);
}
