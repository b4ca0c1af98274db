/** How the output cache serves the inventory plugin. */
import { writeFileSync } from 'node:fs';
import { expect } from 'chai';
import type { ListRequest } from '../../../src/cli/ansible/hot-arguments.js';
import { createSandbox, filesOf, list, run, type Sandbox } from '../../support/cache/cached.js';

function sandboxWith(settings = ''): Sandbox {
  const sandbox = createSandbox({ 'inventory.yaml': `${settings}hosts: [{name: gena}]\n` });
  delete sandbox.env.INVENTORY_SCRIPT_CACHE;
  return sandbox;
}

function ask(cache?: 'renew'): ListRequest {
  return { ...list, cache, plugin: true };
}

const forOneMinute = 'ansible: {cache: {timeout: 60}}\n';

describe('the output for the plugin', () => {
  it('is not cached unless a setting asks for it, even if it is renewed', async () => {
    const sandbox = sandboxWith();
    for (const request of [ask(), ask('renew')]) await run(sandbox, request);
    expect(filesOf(sandbox)).to.deep.equal([]);
  });

  it('is cached apart from that of the script', async () => {
    const sandbox = sandboxWith('ansible: {cache: true}\n');
    const first = [await run(sandbox, list), await run(sandbox, ask())];
    expect(first[1]?.text).to.match(/^\{"format": 2\}\n/);
    expect([await run(sandbox, list), await run(sandbox, ask())]).to.deep.equal(
      first.map((answer) => ({ ...answer, from: 'cache' })),
    );
  });

  it('lasts as long as the inventory says', async () => {
    const sandbox = sandboxWith(forOneMinute);
    const sources = [];
    for (const seconds of [0, 40, 61])
      sources.push((await run(sandbox, ask(), { later: seconds * 1000 })).from);
    expect(sources).to.deep.equal(['computed', 'cache', 'computed']);
  });

  it('starts a new lifetime when it is renewed, and follows an edit at once', async () => {
    const sandbox = sandboxWith(forOneMinute);
    await run(sandbox, ask());
    expect((await run(sandbox, ask('renew'), { later: 50_000 })).from).to.equal('computed');
    expect((await run(sandbox, ask(), { later: 90_000 })).from).to.equal('cache');
    writeFileSync(sandbox.pathOf('inventory.yaml'), 'hosts: [{name: lanst}]\n');
    expect((await run(sandbox, ask(), { later: 90_000 })).text).to.include('lanst');
  });

  it('is not cached if the environment turns the cache off', async () => {
    const sandbox = sandboxWith(forOneMinute);
    sandbox.env.INVENTORY_SCRIPT_CACHE = '0';
    for (const request of [ask(), ask('renew')]) await run(sandbox, request);
    expect(filesOf(sandbox)).to.deep.equal([]);
  });
});
