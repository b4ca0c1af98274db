/** A value is explained alike in every notation, also if the play on its host does not read it. */
import { expect } from 'chai';
import { runCommandLine } from '../support/command-line.js';
import { memorySystem } from '../support/memory-system.js';

describe('beside a play that does not read it, explain shows a list', () => {
  for (const [notation, text] of [
    ['of words', 'packages: [nginx, curl]\n'],
    ['of quoted words', 'packages: ["nginx", \'curl\']\n'],
    ['in a block', 'packages:\n  - nginx\n  - curl\n'],
    ['behind an alias', 'base: &base [nginx, curl]\npackages: *base\n'],
  ] as const)
    it(notation, async () => {
      const files = {
        '/p/inventory.yaml': 'hosts: [{name: web1}]\n',
        '/p/group_vars/all.yml': text,
        '/p/site.yml': '- hosts: all\n  tasks:\n    - debug: {msg: hello}\n',
      };
      const system = memorySystem(files, { cwd: '/p' });
      const { exitCode, stdout } = await runCommandLine(system, ['explain', 'web1', 'packages']);
      expect(exitCode).to.equal(0);
      expect(stdout).to.match(/^packages = \["nginx", "curl"\]\n/);
    });
});
