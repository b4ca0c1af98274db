/** NetBox behind a private certificate authority and a tunnelling proxy. */
import { createServer } from 'node:https';
import { expect } from 'chai';
import { run } from '../../../scripts/tools/ansible-core.mjs';
import { tool, toolPath } from '../../support/ansible.js';
import { createFleet } from '../../support/inventory/live-fleet.js';
import { createCertificate, listen, startProxy } from '../../support/loopback-tls.js';

describe('NetBox over HTTPS', function () {
  it('is trusted and reached as the environment says', async () => {
    const { authority, identity } = createCertificate();
    const netbox = createServer(identity, (_request, response) => {
      response.end('{"next": null, "results": [{"id": 1, "name": "box1"}]}');
    });
    const port = await listen(netbox);
    const proxy = await startProxy(port);
    const https_proxy = proxy.address;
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
    expect(proxy.tunnels).to.deep.equal(Array(2).fill(`127.0.0.1:${port} without the token`));
    for (const server of [netbox, proxy]) server.close();
  });
});
