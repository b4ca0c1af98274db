/**
 * An S3-compatible server for tests: moto, which supports conditional writes, missing buckets, signatures and policies. It is
 * installed with pip into `.cache/moto/` and listens on a free port.
 */
import { spawn } from 'node:child_process';
import { existsSync } from 'node:fs';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { buildFolder, cacheRoot } from './cache-folder.mjs';
import { installWithPip, run } from './pip-install.mjs';
import { findPythons } from './pythons.mjs';

/** The parts of moto that the server needs. Writes support `If-Match` since 5.1. */
const s3Requirements = ['moto[s3]>=5.1.5,<6', 'flask', 'flask-cors'];
const minMinor = 9;
const marker = 'complete.json';

/** S3 checks the condition of a write and writes in one step. moto takes two, so its writes must take turns. */
const serve = `
import threading
import moto.server
lock = threading.Lock()
class InTurn(moto.server.DomainDispatcherApplication):
    def __call__(self, environ, start_response):
        with lock if environ["REQUEST_METHOD"] in ("PUT", "DELETE") else threading.Lock():
            return super().__call__(environ, start_response)
moto.server.DomainDispatcherApplication = InTurn
moto.server.main()
`;

/** Starts a server. Returns its URL and a function that stops it. Rejects if no server is available. */
export async function startS3Server() {
  return startMoto(await findS3Server());
}

/** Starts the server of an installation from `findMoto`. */
export async function startMoto(install) {
  const { command, env } = commandOf(install);
  const child = spawn(command, ['-c', serve, '-H', '127.0.0.1', '-p', '0'], {
    env: { ...process.env, ...env, PYTHONUNBUFFERED: '1' },
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  const stop = () =>
    new Promise((resolve) => {
      if (child.exitCode !== null || child.signalCode !== null) return resolve();
      child.on('close', () => resolve());
      child.kill('SIGKILL');
    });
  const url = await new Promise((resolve, reject) => {
    let log = '';
    const listen = (chunk) => {
      log += chunk;
      const address = /Running on (http:\/\/127\.0\.0\.1:\d+)/.exec(log)?.[1];
      if (address !== undefined) resolve(address);
    };
    child.stdout.on('data', listen);
    child.stderr.on('data', listen);
    child.on('error', reject);
    child.on('close', () => reject(new Error(`the S3 server stopped: ${log.slice(-2000)}`)));
  });
  return { url, stop };
}

/** The server, which is installed if necessary. Rejects if none is available. */
export function findS3Server() {
  return findMoto('moto', s3Requirements);
}

/** Installs moto and other Python packages into `.cache/NAME/`, unless they are there. */
export async function findMoto(name, requirements) {
  const reasons = [];
  for (const python of (await findPythons(minMinor)).slice(0, 3)) {
    const folder = join(cacheRoot, name, `python3.${python.minor}`);
    try {
      const cached = await readInstall(folder);
      if (cached !== undefined) return cached;
      process.stderr.write(
        `${name}: installing moto for Python ${python.version} into .cache/${name}/python3.${python.minor} …\n`,
      );
      const build = async (staging) => {
        const installation = await installWithPip(staging, python, requirements);
        await writeFile(join(staging, marker), JSON.stringify(installation));
      };
      await buildFolder(folder, build, async () => (await readInstall(folder)) !== undefined);
      const installation = await readInstall(folder);
      if (installation !== undefined) return installation;
      reasons.push('the installed version does not run');
    } catch (error) {
      reasons.push(error.message);
    }
  }
  throw new Error(`moto is not available for the tests: ${reasons.join('; ') || 'no Python 3'}`);
}

async function readInstall(folder) {
  if (!existsSync(join(folder, marker))) return undefined;
  const install = { ...JSON.parse(await readFile(join(folder, marker), 'utf8')), folder };
  const { command, env } = commandOf(install);
  const { code } = await run(command, ['-c', 'import moto.server'], {
    env: { ...process.env, ...env },
  });
  return code === 0 ? install : undefined;
}

function commandOf({ kind, folder, python }) {
  return kind === 'venv'
    ? { command: join(folder, 'bin', 'python'), env: {} }
    : { command: python, env: { PYTHONPATH: folder } };
}
