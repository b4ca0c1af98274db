/** Runs a real NetBox on loopback, with its own PostgreSQL and Redis and the data of `netbox/seed.py`. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { chmod, chown, mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { findNetbox } from './netbox-tools.mjs';
import { run } from './pip-install.mjs';

/** The tokens that the seed creates. `deviceReader` has the old format, and may read only devices. */
export const netboxTokens = {
  admin: `nbt_dummydummy00.${'a'.repeat(40)}`,
  deviceReader: 'b'.repeat(40),
};

const seed = fileURLToPath(new URL('netbox/seed.py', import.meta.url));

/** PostgreSQL refuses to run as root. */
const databaseUser = process.getuid() === 0 ? { uid: 65534, gid: 65534 } : {};

/** Returns its `url`, `sql` to change its data, and `stop`. */
export async function startNetbox() {
  const { python, packages, servers } = await findNetbox();
  const folder = await mkdtemp(join(tmpdir(), 'netbox-'));
  const children = [];
  const stop = async () => {
    for (const child of children.toReversed())
      if (child.exitCode === null && child.kill('SIGINT')) await once(child, 'exit');
    await rm(folder, { recursive: true, force: true });
  };
  const start = ([program, ...args], ready, options) => {
    children.push(spawn(program, args, { cwd: folder, ...options }));
    return waitFor(children.at(-1), ready);
  };
  try {
    const ports = await startDatabases(folder, servers, start);
    await writeFile(join(folder, 'test_configuration.py'), writeConfiguration(ports));
    const env = {
      PYTHONPATH: [packages, folder].join(delimiter),
      DJANGO_SETTINGS_MODULE: 'netbox.settings',
      NETBOX_CONFIGURATION: 'test_configuration',
      NETBOX_ROOT: folder,
    };
    await start([python, seed], undefined, { env });
    const serve = '-m gunicorn --preload --timeout 600 --bind 127.0.0.1:0 netbox.wsgi'.split(' ');
    const [, url] = await start([python, ...serve], /Listening at: (\S+)/, {
      env: { ...env, HOME: folder },
    });
    const sql = async (statement) => {
      const address = `postgresql://postgres@127.0.0.1:${ports.postgres}`;
      const { code, stderr } = await run(join(servers, 'psql'), [address, '-c', statement]);
      if (code !== 0) throw new Error(`psql: ${stderr}`);
    };
    return { url, sql, stop };
  } catch (error) {
    await stop();
    throw error;
  }
}

async function startDatabases(folder, servers, start) {
  const data = join(folder, 'postgres');
  await chmod(folder, 0o755);
  await mkdir(data);
  if (databaseUser.uid !== undefined) await chown(data, databaseUser.uid, databaseUser.gid);
  const create = [join(servers, 'initdb'), data, '-U', 'postgres', '-E', 'UTF8', '--no-sync'];
  await start([...create, '--no-locale'], undefined, databaseUser);
  const postgres = await findFreePort();
  await start(
    [join(servers, 'postgres'), '-D', data, '-k', data, '-h', '127.0.0.1', '-p', postgres, '-F'],
    /ready to accept connections/,
    databaseUser,
  );
  const redis = await findFreePort();
  await start(
    [join(servers, 'redis-server'), '--bind', '127.0.0.1', '--port', redis, '--save', ''],
    /Ready to accept connections/,
  );
  return { postgres, redis };
}

/** Waits until a program prints `ready`; without that pattern, until it succeeds. */
function waitFor(child, ready) {
  return new Promise((resolve, reject) => {
    let log = '';
    for (const stream of [child.stdout, child.stderr])
      stream.on('data', (chunk) => {
        log = (log + chunk).slice(-4000);
        const match = ready?.exec(log);
        if (match) resolve(match);
      });
    child.on('error', reject);
    child.on('close', (code) => {
      if (code === 0 && ready === undefined) resolve();
      else reject(new Error(`${child.spawnargs.join(' ')} stopped: ${log}`));
    });
  });
}

async function findFreePort() {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address();
  await once(server.close(), 'close');
  return String(port);
}

function writeConfiguration({ postgres, redis }) {
  return `
ALLOWED_HOSTS = ['127.0.0.1']
DATABASES = {'default': dict(NAME='postgres', USER='postgres', HOST='127.0.0.1', PORT=${postgres})}
REDIS = {
    use: dict(HOST='127.0.0.1', PORT=${redis}, DATABASE=number)
    for number, use in enumerate(['tasks', 'caching'])
}
SECRET_KEY = 'x' * 50
API_TOKEN_PEPPERS = {1: 'y' * 50}
# Without these, NetBox would contact its makers.
ISOLATED_DEPLOYMENT = True
CENSUS_REPORTING_ENABLED = COPILOT_ENABLED = False
`;
}
