/** How the flag, the environment and the inventory enable or disable the cache. */
import { rmSync, writeFileSync } from 'node:fs';
import { expect } from 'chai';
import { cacheFolder, planCache, type CacheFlag } from '../../../src/ansible/cache/cache.js';
import {
  entryOf,
  filesOf,
  host,
  list,
  run,
  createSandbox,
  type Sandbox,
} from '../../support/cache/cached.js';
import { memorySystem } from '../../support/memory-system.js';

/** Creates a sandbox whose list is cached because the environment enables the cache. */
async function enabledByEnvironment(): Promise<Sandbox> {
  const sandbox = createSandbox({ 'inventory.yaml': 'hosts: [{name: gena}]\n' });
  await run(sandbox);
  return sandbox;
}

/**
 * Creates a sandbox with this `ansible` section, whose environment neither enables nor disables the
 * cache.
 */
function configuredByInventory(ansible: string): Sandbox {
  const sandbox = createSandbox({
    'inventory.yaml': `hosts: [{name: gena}]\nansible: ${ansible}\n`,
  });
  delete sandbox.env.INVENTORY_SCRIPT_CACHE;
  return sandbox;
}

describe('the cache', () => {
  const allVariables = { HOME: '/h', XDG_CACHE_HOME: '/x', INVENTORY_SCRIPT_CACHE_DIR: 'c' };
  const folders: [env: Record<string, string>, folder: string | undefined][] = [
    [allVariables, '/w/c'],
    [{ ...allVariables, INVENTORY_SCRIPT_CACHE_DIR: '' }, '/x/inventory-script'],
    [{ HOME: '/h', XDG_CACHE_HOME: 'relative' }, '/h/.cache/inventory-script'],
    [{ HOME: '/h', XDG_CACHE_HOME: '' }, '/h/.cache/inventory-script'],
    [{ HOME: '' }, undefined],
    [{}, undefined],
  ];
  for (const [env, folder] of folders) {
    it(`uses ${folder ?? 'no folder'} for ${JSON.stringify(env)}`, () => {
      expect(cacheFolder(memorySystem({}, { env, cwd: '/w' }))).to.equal(folder);
    });
  }

  const plans: [flag: CacheFlag, variable: string | undefined, plan: object | undefined][] = [
    ['avoid', '1', undefined],
    ['avoid', undefined, undefined],
    ['refresh', '0', { reads: false, isEnabledByUser: true }],
    ['refresh', undefined, { reads: false, isEnabledByUser: true }],
    [undefined, '1', { reads: true, isEnabledByUser: true }],
    [undefined, 'true', { reads: true, isEnabledByUser: true }],
    [undefined, '0', undefined],
    [undefined, 'no', undefined],
    [undefined, '', { reads: true, isEnabledByUser: false }],
    [undefined, undefined, { reads: true, isEnabledByUser: false }],
  ];
  for (const [flag, variable, plan] of plans) {
    it(`depends on the option, then on the environment: ${flag ?? 'none'}, ${variable ?? 'unset'}`, () => {
      const system = memorySystem({}, { env: { INVENTORY_SCRIPT_CACHE: variable, HOME: '/h' } });
      expect(planCache(system, flag)).to.deep.equal(
        plan && { ...plan, folder: '/h/.cache/inventory-script' },
      );
    });
  }

  it('creates nothing unless it is enabled', async () => {
    for (const ansible of ['{}', '{cache: false}']) {
      const sandbox = configuredByInventory(ansible);
      expect([(await run(sandbox)).from, (await run(sandbox)).from]).to.deep.equal([
        'computed',
        'computed',
      ]);
      await run(sandbox, host('gena'));
      expect(filesOf(sandbox)).to.deep.equal([]);
    }
    const forbidden = await enabledByEnvironment();
    rmSync(forbidden.cache, { recursive: true });
    await run(forbidden, { ...list, cache: 'avoid' });
    await run({ ...forbidden, env: { ...forbidden.env, INVENTORY_SCRIPT_CACHE: '0' } });
    expect(filesOf(forbidden)).to.deep.equal([]);
  });

  it('is used if the inventory enables it, unless the user disables it', async () => {
    const sandbox = configuredByInventory('{cache: true}');
    await run(sandbox);
    expect((await run(sandbox)).from).to.equal('cache');
    expect((await run(sandbox, host('gena'))).from).to.equal('cache');
    expect((await run(sandbox, { ...list, cache: 'avoid' })).from).to.equal('computed');
    sandbox.env.INVENTORY_SCRIPT_CACHE = '0';
    expect((await run(sandbox)).from).to.equal('computed');
  });

  it('is no longer used once the environment stops enabling it', async () => {
    const sandbox = configuredByInventory('{}');
    sandbox.env.INVENTORY_SCRIPT_CACHE = '1';
    await run(sandbox);
    expect((await run(sandbox)).from).to.equal('cache');
    delete sandbox.env.INVENTORY_SCRIPT_CACHE;
    expect((await run(sandbox)).from).to.equal('computed');
    expect((await run(sandbox, host('gena'))).from).to.equal('computed');
    sandbox.env.INVENTORY_SCRIPT_CACHE = '1';
    expect((await run(sandbox)).from).to.equal('cache');
  });

  it('is skipped by --refresh-cache, which writes a new entry regardless of the environment', async () => {
    const sandbox = await enabledByEnvironment();
    const before = entryOf(sandbox);
    writeFileSync(before, 'damaged');
    sandbox.env.INVENTORY_SCRIPT_CACHE = '0';
    expect((await run(sandbox, { ...list, cache: 'refresh' })).from).to.equal('computed');
    sandbox.env.INVENTORY_SCRIPT_CACHE = '1';
    expect((await run(sandbox)).from).to.equal('cache');
  });

  it('expires after the timeout', async () => {
    const sandbox = configuredByInventory('{cache: {timeout: 300}}');
    await run(sandbox);
    expect((await run(sandbox, list, { later: 299_000 })).from).to.equal('cache');
    expect((await run(sandbox, host('gena'), { later: 302_000 })).from).to.equal('computed');
    expect((await run(sandbox, list, { later: -60_000 })).from).to.equal('computed');
    expect((await run(sandbox, list, { later: 302_000 })).from).to.equal('computed');
  });

  it('returns the whole list with `variables: groups`, and never a host without the values of its groups', async () => {
    const sandbox = createSandbox({
      'inventory.yaml':
        'tags: {web: {vars: {a: {b: 1}}}}\nhosts: [{name: x, tags: [web]}, {name: y, tags: [web]}]\nansible: {variables: groups}\n',
    });
    const computed = await run(sandbox);
    expect(await run(sandbox)).to.deep.equal({ ...computed, from: 'cache' });
    expect(computed.text).to.include('inventory_values_');
    expect(JSON.parse((await run(sandbox, host('x'))).text)).to.have.property('a');
  });
});
