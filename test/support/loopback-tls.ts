/** A private certificate authority and a tunnelling proxy, for servers on this machine. `openssl` makes the certificate. */
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer, type Server } from 'node:http';
import { connect, type AddressInfo } from 'node:net';
import { join } from 'node:path';
import { temporaryFolder } from './ansible.js';

/** Returns the port. */
export async function listen(server: Server): Promise<number> {
  await once(server.listen(0, '127.0.0.1').unref(), 'listening');
  return (server.address() as AddressInfo).port;
}

/** The certificate is its own authority, whose file is `authority`. */
export function createCertificate(name = 'IP:127.0.0.1') {
  const cwd = temporaryFolder('authority');
  const request = 'req -x509 -newkey rsa:2048 -nodes -keyout key -out cert -subj /CN=test';
  execFileSync('openssl', [...request.split(' '), '-addext', `subjectAltName=${name}`], {
    cwd,
    stdio: 'pipe',
  });
  const authority = join(cwd, 'cert');
  const identity = { key: readFileSync(join(cwd, 'key')), cert: readFileSync(authority) };
  return { authority, identity };
}

/** Leads every tunnel to this port, and notes in `tunnels` what was asked for. */
export async function startProxy(port: number) {
  const tunnels: string[] = [];
  const proxy = createServer().on('connect', ({ url = '', headers }, socket) => {
    tunnels.push(`${url} ${headers.authorization ?? 'without the token'}`);
    socket.write('HTTP/1.1 200 OK\r\n\r\n');
    const upstream = connect(port, '127.0.0.1');
    for (const end of [socket, upstream]) end.on('error', () => undefined);
    socket.pipe(upstream).pipe(socket);
  });
  return { address: `127.0.0.1:${await listen(proxy)}`, tunnels, close: () => void proxy.close() };
}
