/** A signal while files are replaced: all of them are written or none, and no copy is left. */
import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { expect } from 'chai';
import { holdSignals } from '../../../src/base/platform/signals.js';
import { temporaryFolder } from '../../support/ansible.js';

const program = fileURLToPath(new URL('../../../bin/inventory-script', import.meta.url));
const files = {
  'inventory.yaml': 'include: [b.yaml]\ntags: {web: {}}\nhosts: [{name: a, tags: [wbe]}]\n',
  'b.yaml': 'hosts: [{name: b, tags: [wbe]}]\n',
};

describe('`validate --fix` that receives a signal', () => {
  const folder = temporaryFolder('signals');
  const scripts = temporaryFolder('signal-scripts');

  /** Runs the command, which sends itself `signal` after its first call of `fs[call]`. */
  function fix(call: string, signal: string): object {
    for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
    const preload = join(scripts, 'preload.cjs');
    writeFileSync(
      preload,
      `const fs = require('node:fs'), real = fs.${call};
      fs.${call} = (...args) => { real(...args); process.kill(process.pid, '${signal}'); };`,
    );
    const args = ['--require', preload, program, 'validate', '--fix'];
    const run = spawnSync(process.execPath, args, { cwd: folder });
    const names = readdirSync(folder);
    const unfixed = names.filter((name) =>
      readFileSync(join(folder, name), 'utf8').includes('wbe'),
    );
    return { signal: run.signal, files: names.length, unfixed: unfixed.length };
  }

  it('finishes the renames, and then ends by that signal', () => {
    expect(fix('renameSync', 'SIGTERM')).to.deep.equal({ signal: 'SIGTERM', files: 2, unfixed: 0 });
  });

  it('changes nothing while the copies are still being written', () => {
    expect(fix('fsyncSync', 'SIGINT')).to.deep.equal({ signal: 'SIGINT', files: 2, unfixed: 2 });
  });

  it('removes the copies of a killed run the next time', () => {
    expect(fix('fsyncSync', 'SIGKILL')).to.include({ files: 3 });
    expect(fix('linkSync', 'SIGKILL')).to.deep.equal({ signal: null, files: 2, unfixed: 0 });
  });
});

describe('a hold with a limit', () => {
  it('lets the signal through although the work goes on', async () => {
    // This listener keeps the signal from ending the tests.
    const survive = (): void => undefined;
    process.on('SIGHUP', survive);
    const before = process.listenerCount('SIGHUP');
    const hold = holdSignals(1);
    try {
      await setTimeout(5);
      expect(process.listenerCount('SIGHUP')).to.equal(before + 1);
      process.listeners('SIGHUP').at(-1)?.('SIGHUP');
      await setTimeout(5);
      expect([hold.hasSignal(), process.listenerCount('SIGHUP')]).to.deep.equal([true, before]);
    } finally {
      await hold.release();
      process.off('SIGHUP', survive);
    }
  });
});
