/** NetBox behind a private certificate authority and a tunnelling proxy. `openssl` makes the certificate. */
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer as createProxy, type Server } from 'node:http';
import { createServer } from 'node:https';
import { connect, type AddressInfo } from 'node:net';
import { join } from 'node:path';
import { expect } from 'chai';
import { run } from '../../../scripts/tools/ansible-core.mjs';
import { temporaryFolder, tool, toolPath } from '../../support/ansible.js';
import { createFleet } from '../../support/live-fleet.js';

async function listen(server: Server): Promise<number> {
  await once(server.listen(0, '127.0.0.1').unref(), 'listening');
  return (server.address() as AddressInfo).port;
}

describe('NetBox over HTTPS', function () {
  this.timeout(120_000);

  it('is trusted and reached as the environment says', async () => {
    const cwd = temporaryFolder('authority');
    const request = 'req -x509 -newkey rsa:2048 -nodes -keyout key -out cert -subj /CN=test';
    execFileSync('openssl', [...request.split(' '), '-addext', 'subjectAltName=IP:127.0.0.1'], {
      cwd,
      stdio: 'pipe',
    });
    const authority = join(cwd, 'cert');
    const identity = { key: readFileSync(join(cwd, 'key')), cert: readFileSync(authority) };
    const netbox = createServer(identity, (_request, response) => {
      response.end('{"next": null, "results": [{"id": 1, "name": "box1"}]}');
    });
    const port = await listen(netbox);
    const tunnels: string[] = [];
    const proxy = createProxy().on('connect', ({ url = '', headers }, socket) => {
      tunnels.push(`${url} ${headers.authorization ?? 'without the token'}`);
      socket.write('HTTP/1.1 200 OK\r\n\r\n');
      const upstream = connect(port, '127.0.0.1');
      for (const end of [socket, upstream]) end.on('error', () => undefined);
      socket.pipe(upstream).pipe(socket);
    });
    const https_proxy = `127.0.0.1:${await listen(proxy)}`;
    const fleet = createFleet(`host_sources:
  boxes: {type: netbox, url: "https://127.0.0.1:${port}", max_age: 0s, fields: {name: hostname}}
hosts:
  - {each: boxes, name: "\${boxes.name}"}
`);
    for (const [settings, expected] of [
      [{}, 'set SSL_CERT_FILE'],
      [{ SSL_CERT_FILE: authority }, 'box1'],
      [{ REQUESTS_CA_BUNDLE: authority }, 'box1'],
      [{ NODE_EXTRA_CA_CERTS: authority }, 'box1'],
      [{ SSL_CERT_FILE: `${authority}.missing` }, '(SSL_CERT_FILE): no such file'],
      [{ https_proxy }, 'through the proxy'],
      [{ https_proxy, SSL_CERT_FILE: authority }, 'box1'],
    ] as const) {
      const env = { ...fleet.env, ...settings, PATH: toolPath(), NETBOX_TOKEN: 'secret' };
      const { stdout, stderr } = await run(tool, [fleet.folder, '--list'], { env });
      expect(stdout + stderr, JSON.stringify(settings)).to.include(expected);
    }
    expect(tunnels).to.deep.equal(Array(2).fill(`127.0.0.1:${port} without the token`));
    for (const server of [netbox, proxy]) server.close();
  });
});
