/** Real ssh servers on loopback, each with its own user, host key and authorized key. */
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import * as fs from 'node:fs';
import { createServer, type AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { findOpenSsh } from '../../../scripts/tools/openssh.mjs';

export interface SshServer {
  readonly port: number;
  /** The private key that its user logs in with. */
  readonly key: string;
  /** How often its user has logged in. */
  logins(): number;
}

/** As root, sshd needs a system user and a folder below `/run`, so it runs as `nobody` instead. */
const owner = process.getuid?.() === 0 ? { uid: 65534, gid: 65534 } : undefined;

/** The login that leads to another machine behind each jump host. */
export const privateLogin = { host: 'app.internal', user: 'deploy' };

/** Another name of `privateLogin.host`. */
export const longPrivateName = 'app-01.rack-12.datacenter-north.internal';

interface Placement {
  readonly user: string;
  readonly address: string;
  readonly port: number;
  /** The address that `privateLogin.host` has for this server. */
  readonly forwardsTo: string | undefined;
}

/**
 * Starts a server for each name, which is also its user, the alias of its host key and `$MACHINE` in its
 * sessions. `behind` maps jump hosts to servers, which all have `privateLogin` and one port instead.
 */
export async function startSshServers<Name extends string>(
  names: readonly Name[],
  behind: Partial<Record<Name, Name>> = {},
) {
  const folder = fs.mkdtempSync(join(tmpdir(), 'sshd-'));
  const programs = join(folder, 'openssh');
  execFileSync('cp', ['-R', await findOpenSsh(), programs]);
  const { uid, gid } = owner ?? { uid: process.getuid?.(), gid: process.getgid?.() };
  const users = [...names, privateLogin.user].map(
    (name) => `${name}:x:${uid}:${gid}::${folder}:/bin/sh\n`,
  );
  fs.writeFileSync(join(folder, 'passwd'), users.join(''));
  fs.writeFileSync(join(folder, 'group'), `users:x:${gid}:\n`);
  const knownHosts = join(folder, 'known_hosts');
  for (const name of names) {
    for (const key of [name, `${name}.host`]) {
      const options = ['-q', '-t', 'ed25519', '-N', '', '-f', join(folder, key)];
      execFileSync(join(programs, 'usr/bin/ssh-keygen'), options);
    }
    const hostKey = fs.readFileSync(join(folder, `${name}.host.pub`), 'utf8');
    fs.appendFileSync(knownHosts, `${name} ${hostKey}`);
  }
  if (owner !== undefined) execFileSync('chown', ['-R', `${uid}:${gid}`, folder]);
  const privatePort = await freePort();
  const addressOf = (name: Name) => `127.0.0.${names.indexOf(name) + 2}`;
  const place = async (name: Name): Promise<Placement> => {
    const target = behind[name];
    const forwardsTo = target && addressOf(target);
    return Object.values(behind).includes(name)
      ? { user: privateLogin.user, address: addressOf(name), port: privatePort, forwardsTo }
      : { user: name, address: '127.0.0.1', port: await freePort(), forwardsTo };
  };
  const started = await Promise.all(
    names.map(async (name) => startServer(name, await place(name), folder, programs)),
  );
  return {
    servers: Object.fromEntries(started.map(({ name, server }) => [name, server])) as Record<
      Name,
      SshServer
    >,
    /** A folder with a short path, as sockets need. */
    folder,
    knownHosts,
    /** The folder of `ssh`. */
    clients: join(programs, 'usr/bin'),
    stop() {
      for (const { child } of started) child.kill();
      fs.rmSync(folder, { recursive: true, force: true });
    },
  };
}

async function startServer(name: string, placement: Placement, folder: string, programs: string) {
  const { user, address, port, forwardsTo } = placement;
  const files = fs.readdirSync(programs, { recursive: true, encoding: 'utf8' });
  const find = (file: string) =>
    files.filter((path) => path.endsWith(`/${file}`)).map((path) => join(programs, path));
  const libraries = files.filter((path) => /\.so\b/.test(path));
  const hosts = join(folder, `${name}.hosts`);
  if (forwardsTo !== undefined)
    fs.writeFileSync(hosts, `${forwardsTo} ${privateLogin.host} ${longPrivateName}\n`);
  const options = [
    `ListenAddress=${address}:${port}`,
    `HostKey=${join(folder, `${name}.host`)}`,
    `AuthorizedKeysFile=${join(folder, `${name}.pub`)}`,
    `AllowUsers=${user}`,
    `SetEnv=MACHINE=${name}`,
    ...['PidFile=none', 'StrictModes=no', 'PasswordAuthentication=no'],
    ...find('sshd-session').map((path) => `SshdSessionPath=${path}`),
    ...find('sshd-auth').map((path) => `SshdAuthPath=${path}`),
  ];
  const child = spawn(
    join(programs, 'usr/sbin/sshd'),
    ['-D', '-e', '-f', '/dev/null', ...options.flatMap((option) => ['-o', option])],
    {
      ...owner,
      cwd: folder,
      env: {
        LD_PRELOAD: find('libnss_wrapper.so').join(':'),
        LD_LIBRARY_PATH: [...new Set(libraries.map((path) => join(programs, dirname(path))))].join(
          ':',
        ),
        NSS_WRAPPER_PASSWD: join(folder, 'passwd'),
        NSS_WRAPPER_GROUP: join(folder, 'group'),
        ...(forwardsTo && { NSS_WRAPPER_HOSTS: hosts }),
      },
    },
  );
  let log = '';
  await new Promise<void>((resolve, reject) => {
    child.on('error', reject).on('close', () => {
      reject(new Error(`sshd ended: ${log}`));
    });
    child.stderr.on('data', (chunk) => {
      log += String(chunk);
      if (log.includes('Server listening')) resolve();
    });
  });
  const logins = () => log.split(`Accepted publickey for ${user} `).length - 1;
  return { name, child, server: { port, key: join(folder, name), logins } };
}

async function freePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  await once(server.close(), 'close');
  return port;
}
