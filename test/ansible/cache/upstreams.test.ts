/** When an inventory with upstreams may be cached. */
import { readdirSync, rmSync, writeFileSync } from 'node:fs';
import { expect } from 'chai';
import { runProgram } from '../../../src/cli/program.js';

import { filesOf, run, systemOf, createSandbox, type Sandbox } from '../../support/cache/cached.js';

const web =
  'upstreams: {network: {source: network}}\nhosts: [{name: gena, vars: {a: "${network.id}"}}]\n';

async function apply(sandbox: Sandbox, ...args: string[]): Promise<void> {
  const { exitCode, stderr } = await runProgram(
    systemOf(sandbox),
    ['apply', '-i', 'network', ...args],
    sandbox.pathOf('script'),
  );
  if (exitCode !== 0) throw new Error(stderr);
}

describe('the cache of an inventory with upstreams', () => {
  it('is used until a state or the file of an upstream changes', async () => {
    const sandbox = createSandbox({
      'inventory.yaml': web,
      'network/inventory.yaml': 'exports: {id: {type: string}}\nhosts: []\n',
    });
    expect([(await run(sandbox)).from, (await run(sandbox)).from]).to.deep.equal([
      'computed',
      'cache',
    ]);
    await apply(sandbox, '--set', 'id=1');
    const applied = await run(sandbox);
    expect([applied.from, (await run(sandbox)).from]).to.deep.equal(['computed', 'cache']);
    expect(applied.text).to.include('"a": "1"');
    await apply(sandbox, '--set', 'id=2');
    expect((await run(sandbox)).text).to.include('"a": "2"');
    rmSync(sandbox.pathOf('network/.inventory.state.json'));
    expect((await run(sandbox)).text).to.include('undef');
    writeFileSync(
      sandbox.pathOf('network/inventory.yaml'),
      'exports: {id: {value: "3"}}\nhosts: []\n',
    );
    expect((await run(sandbox)).text).to.include('"a": "3"');
  });

  it('never contains sensitive values, however it was enabled', async () => {
    const sandbox = createSandbox({
      'inventory.yaml': `${web}ansible: {cache: true}\n`,
      'network/inventory.yaml': 'exports: {id: {type: string, sensitive: true}}\nhosts: []\n',
    });
    await run(sandbox);
    expect(filesOf(sandbox)).to.have.lengthOf(1);
    await apply(sandbox, '--set', 'id=hunter2', '--allow-sensitive');
    const computed = await run(sandbox);
    expect(computed.text).to.include('hunter2');
    expect((await run(sandbox)).from).to.equal('computed');
    expect(readdirSync(sandbox.cache).length).to.equal(1);
  });

  for (const [cache, isCached] of [
    ['true', false],
    ['{timeout: 60}', true],
  ] as const) {
    it(`${isCached ? 'contains' : 'does not contain'} remote states with cache: ${cache}`, async () => {
      const { createServer } = process.getBuiltinModule('node:http');
      let requestCount = 0;
      const server = createServer((_request, response) => {
        requestCount++;
        response
          .writeHead(404, { 'content-type': 'application/xml' })
          .end('<Error><Code>NoSuchKey</Code></Error>');
      });
      await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
      try {
        const address = server.address();
        const port = typeof address === 'object' && address !== null ? address.port : 0;
        const state = `state: {type: s3, bucket: bucket, key: key, region: r, endpoint: "http://127.0.0.1:${port}", path_style: true}\n`;
        const sandbox = createSandbox({
          'inventory.yaml': `${web}ansible: {cache: ${cache}}\n`,
          'network/inventory.yaml': `${state}exports: {id: {type: string}}\nhosts: []\n`,
        });
        Object.assign(sandbox.env, { AWS_ACCESS_KEY_ID: 'a', AWS_SECRET_ACCESS_KEY: 's' });
        const first = await run(sandbox);
        expect(first.stderr).to.equal('');
        expect(requestCount).to.be.greaterThan(0);
        const before = requestCount;
        expect((await run(sandbox)).from).to.equal(isCached ? 'cache' : 'computed');
        expect(requestCount > before).to.equal(!isCached);
      } finally {
        server.close();
      }
    });
  }
});
