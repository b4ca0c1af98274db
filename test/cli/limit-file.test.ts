/** The file of `--limit @FILE`. */
import { expect } from 'chai';
import { runCommandLine } from '../support/command-line.js';
import { memorySystem } from '../support/memory-system.js';

describe('a limit file', () => {
  for (const end of ['\n', '\r\n', '\r'])
    it(`can end its lines with ${JSON.stringify(end)}, as in Ansible`, async () => {
      const system = memorySystem(
        { '/w/inventory.yaml': 'hosts: [{name: "w[1:3]"}]\n', '/w/limit': `w1${end}w3${end}` },
        { cwd: '/w' },
      );
      const { stdout } = await runCommandLine(system, ['hosts', '--limit', '@limit']);
      expect(stdout).to.equal('w1\nw3\n');
    });
});
