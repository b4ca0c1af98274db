/** Runs with a limited address space: commands that need more report it, and the rest work. */
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { run, type RunResult } from '../../scripts/tools/ansible-core.mjs';
import { temporaryFolder, tool } from '../support/ansible.js';
import { temporaryHome } from '../support/isolate/home.js';

/** An object store that supports conditional writes and ignores signatures. */
function objectStore(): Server {
  const objects = new Map<string, { readonly text: string; readonly version: string }>();
  let writes = 0;
  return createServer((request, response) => {
    const { method = '', url = '', headers } = request;
    const object = objects.get(url);
    const chunks: Buffer[] = [];
    request.on('data', (chunk: Buffer) => chunks.push(chunk));
    request.on('end', () => {
      if (method === 'PUT') {
        const expected = headers['if-none-match'] === '*' ? undefined : headers['if-match'];
        if (object?.version !== expected) return response.writeHead(412).end();
        writes += 1;
        objects.set(url, { text: Buffer.concat(chunks).toString(), version: `"${writes}"` });
        return response.end();
      }
      if (object === undefined)
        return response.writeHead(404).end('<Error><Code>NoSuchKey</Code></Error>');
      if (method === 'DELETE') objects.delete(url);
      return response.setHeader('ETag', object.version).end(method === 'GET' ? object.text : '');
    });
  });
}

describe('with four gigabytes of address space', () => {
  const store = objectStore();
  const folder = temporaryFolder('fleet');
  before(async () => {
    await new Promise<void>((resolve) => {
      store.listen(0, '127.0.0.1', resolve);
    });
    const endpoint = `http://127.0.0.1:${(store.address() as AddressInfo).port}`;
    mkdirSync(join(folder, 'network'));
    writeFileSync(
      join(folder, 'network/inventory.yaml'),
      `hosts: []\nstate: {type: s3, bucket: states, key: net.json, region: eu-central-1, endpoint: "${endpoint}"}\nexports: {vpc: {type: string}}\n`,
    );
    writeFileSync(
      join(folder, 'inventory.yaml'),
      'upstreams: {network: {source: network}}\nhosts: [{name: gena, vars: {vpc: "${network.vpc}"}}]\n',
    );
  });
  after(() => {
    store.close();
  });

  function limited(...args: readonly string[]): Promise<RunResult> {
    return run('/bin/sh', ['-c', 'ulimit -v 4000000 && exec "$0" "$@"', tool, ...args], {
      cwd: folder,
      env: {
        PATH: process.env.PATH,
        HOME: temporaryHome(),
        AWS_ACCESS_KEY_ID: 'AKIDEXAMPLE',
        AWS_SECRET_ACCESS_KEY: 'secret',
      },
    });
  }

  it('a state in S3 is written and read', async () => {
    const applied = await limited('-i', 'network', 'apply', '--set', 'vpc=vpc-1');
    expect({ code: applied.code, stderr: applied.stderr }).to.deep.equal({ code: 0, stderr: '' });
    const listed = await limited('--list');
    expect({ code: listed.code, stderr: listed.stderr }).to.deep.equal({ code: 0, stderr: '' });
    expect(JSON.parse(listed.stdout)).to.have.nested.property('_meta.hostvars.gena.vpc', 'vpc-1');
    const result = await limited('-i', 'network', 'state', 'show');
    expect(result).to.include({ code: 0, stderr: '' });
  });

  it('a diagram is drawn, or the missing resource is reported', async () => {
    const { code, stdout, stderr } = await limited('graph', '--format', 'svg');
    if (code === 0) expect(stdout).to.match(/^<svg [^]*<\/svg>\n$/);
    else
      expect({ code, stdout, stderr }).to.deep.equal({
        code: 1,
        stdout: '',
        stderr:
          'inventory-script: not enough address space to draw the diagram; raise the limit (`ulimit -v`), or use --format dot and Graphviz\n',
      });
    expect((await limited('graph', '--format', 'dot')).code).to.equal(0);
  });

  for (const args of [
    ['show'],
    ['validate'],
    ['lint'],
    ['report', '-o', 'report.html'],
    ['doctor'],
    ['diff', '.', 'network'],
    ['completion', 'bash'],
  ])
    it(`${args[0] ?? ''} works`, async () => {
      const { code, stderr } = await limited(...args);
      expect(code, stderr).to.be.oneOf([0, 1]);
      expect(stderr).to.not.match(/bug in inventory-script|WebAssembly|node:internal/);
    });
});
