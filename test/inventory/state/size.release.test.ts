/** A state that is too large to be read is never written. */
import { expect } from 'chai';
import { maxStateBytes } from '../../../src/inventory/state/decode-state.js';
import { runCommandLine } from '../../support/command-line.js';
import { memorySystem } from '../../support/memory-system.js';

describe('apply', () => {
  it('refuses a state beyond the limit, and keeps the old one', async () => {
    const inventory = 'hosts: []\nexports: {text: {type: string}}\n';
    const system = memorySystem({ '/w/inventory.yaml': inventory }, { cwd: '/w' });
    const run = (...args: readonly string[]) => runCommandLine(system, args);
    await run('apply', '--set', 'text=old');
    // JSON writes this character as six bytes.
    const large = '\u0001'.repeat(maxStateBytes / 6 + 1);
    const { exitCode, stderr } = await run('apply', '--set', `text=${large}`);
    expect(exitCode).to.equal(1);
    expect(stderr).to.include(`but the limit is ${maxStateBytes}; the state is unchanged`);
    expect((await run('exports', 'text', '--raw')).stdout).to.match(/^old/);
  });
});
