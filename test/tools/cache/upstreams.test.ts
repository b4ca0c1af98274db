/** When an inventory with upstreams may be cached. */
import { readdirSync, rmSync, writeFileSync } from 'node:fs';
import { expect } from 'chai';
import { answerAnsible } from '../../../src/cli/ansible/hot.js';
import { answerFromCache } from '../../../src/cli/ansible/stored.js';
import { runProgram } from '../../../src/cli/program.js';
import { nodeDisk } from '../../../src/tools/cache/disk.js';

import { filesOf, list, systemOf, createSandbox, type Sandbox } from '../../support/cached.js';

const web =
  'upstreams: {network: {source: network}}\nhosts: [{name: gena, vars: {a: "${network.id}"}}]\n';

/** Runs `--list`, and returns its output and whether it came from the cache. */
async function runList(
  sandbox: Sandbox,
): Promise<{ readonly from: string; readonly text: string; readonly stderr: string }> {
  const system = systemOf(sandbox);
  const stored = answerFromCache(system, list, sandbox.pathOf('script'), nodeDisk);
  const result = stored ?? (await answerAnsible(system, list, sandbox.pathOf('script'), nodeDisk));
  const text =
    typeof result.stdout === 'string'
      ? result.stdout
      : [...result.stdout]
          .map((each) => (typeof each === 'string' ? each : Buffer.from(each).toString()))
          .join('');
  result.onDelivered?.(true);
  return { from: stored === undefined ? 'computed' : 'cache', text, stderr: result.stderr };
}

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
    expect([(await runList(sandbox)).from, (await runList(sandbox)).from]).to.deep.equal([
      'computed',
      'cache',
    ]);
    await apply(sandbox, '--set', 'id=1');
    const applied = await runList(sandbox);
    expect([applied.from, (await runList(sandbox)).from]).to.deep.equal(['computed', 'cache']);
    expect(applied.text).to.include('"a": "1"');
    await apply(sandbox, '--set', 'id=2');
    expect((await runList(sandbox)).text).to.include('"a": "2"');
    rmSync(sandbox.pathOf('network/.inventory.state.json'));
    expect((await runList(sandbox)).text).to.include('undef');
    writeFileSync(
      sandbox.pathOf('network/inventory.yaml'),
      'exports: {id: {value: "3"}}\nhosts: []\n',
    );
    expect((await runList(sandbox)).text).to.include('"a": "3"');
  });

  it('never contains sensitive values, however it was enabled', async () => {
    const sandbox = createSandbox({
      'inventory.yaml': `${web}ansible: {cache: true}\n`,
      'network/inventory.yaml': 'exports: {id: {type: string, sensitive: true}}\nhosts: []\n',
    });
    await runList(sandbox);
    expect(filesOf(sandbox)).to.have.lengthOf(1);
    await apply(sandbox, '--set', 'id=hunter2', '--allow-sensitive');
    const computed = await runList(sandbox);
    expect(computed.text).to.include('hunter2');
    expect((await runList(sandbox)).from).to.equal('computed');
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
        const first = await runList(sandbox);
        expect(first.stderr).to.equal('');
        expect(requestCount).to.be.greaterThan(0);
        const before = requestCount;
        expect((await runList(sandbox)).from).to.equal(isCached ? 'cache' : 'computed');
        expect(requestCount > before).to.equal(!isCached);
      } finally {
        server.close();
      }
    });
  }
});
