/**
 * Installs Python packages into separate folders in `.cache/`: with pip into a virtual environment, or into a plain folder if Python
 * cannot create one. Nothing outside `.cache/` is changed.
 */
import { spawn } from 'node:child_process';
import { existsSync } from 'node:fs';
import { mkdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { buildFolder, cacheRoot } from './cache-folder.mjs';
import { unpackDebian } from './debian-packages.mjs';

// Packages are installed without bytecode, so Python must save it for the few modules in use.
delete process.env.PYTHONDONTWRITEBYTECODE;

/**
 * Runs a program and waits for it. `input` is its standard input (default: empty); `inherit`
 * connects it to the terminal.
 */
export function run(command, args, { cwd, env, input, inherit } = {}) {
  return new Promise((resolve) => {
    const child = spawn(command, args, {
      cwd,
      env,
      stdio: inherit ? ['ignore', 'inherit', 'inherit'] : 'pipe',
    });
    const out = [];
    const err = [];
    child.on('error', (error) => resolve({ code: 127, stdout: '', stderr: error.message }));
    child.on('close', (code, signal) => {
      resolve({ code: code ?? `signal ${signal}`, stdout: textOf(out), stderr: textOf(err) });
    });
    if (inherit) return;
    child.stdout.on('data', (chunk) => out.push(chunk));
    child.stderr.on('data', (chunk) => err.push(chunk));
    child.stdin.on('error', () => undefined);
    child.stdin.end(input ?? '');
  });
}

/**
 * Installs packages into an empty folder. Returns how to run them: `venv`, or `target` with the
 * folder on PYTHONPATH.
 */
export async function installWithPip(folder, python, requirements) {
  const pipEnv = { ...process.env, ...(await pipEnvOf(python)) };
  const help = await run(python.path, ['-m', 'pip', '--help'], { env: pipEnv });
  // Since 22.3, pip can install into another environment, which saves copying pip there.
  if (
    help.stdout.includes('--python ') &&
    (await run(python.path, ['-m', 'venv', '--without-pip', folder])).code === 0
  ) {
    await pipInstall(python.path, [], requirements, { ...pipEnv, PIP_PYTHON: folder });
    return { kind: 'venv', python: python.path };
  }
  await rm(folder, { recursive: true, force: true });
  await mkdir(folder, { recursive: true });
  await installIntoFolder(folder, python, requirements);
  return { kind: 'target', python: python.path };
}

/** Installs packages directly into a folder, without a virtual environment. */
export async function installIntoFolder(folder, python, requirements) {
  await pipInstall(python.path, ['--target', folder], requirements, await pipEnvOf(python));
}

async function pipInstall(python, options, requirements, env) {
  const args = [
    '-m',
    'pip',
    'install',
    '--quiet',
    '--no-compile',
    '--disable-pip-version-check',
    '--retries',
    '2',
    ...options,
    ...requirements,
  ];
  const { code, stderr } = await run(python, args, { env: { ...process.env, ...env } });
  if (code !== 0) throw new Error(`pip: ${lastLine(stderr)}`);
}

/**
 * Returns the environment for running pip. Falls back to Debian's pip if the interpreter has none.
 */
async function pipEnvOf(python) {
  if ((await run(python.path, ['-m', 'pip', '--version'])).code === 0) return {};
  const folder = join(cacheRoot, 'ansible', 'debian-pip');
  const unpack = (staging) =>
    unpackDebian(staging, ['python3-pip', 'python3-setuptools', 'python3-wheel']);
  if (!existsSync(folder)) await buildFolder(folder, unpack, () => true);
  return { PYTHONPATH: join(folder, 'usr', 'lib', 'python3', 'dist-packages') };
}

function textOf(chunks) {
  return Buffer.concat(chunks).toString('utf8');
}

function lastLine(text) {
  return (
    text
      .trim()
      .split('\n')
      .filter((line) => !line.startsWith('WARNING'))
      .at(-1) ?? 'pip failed without a message'
  );
}
