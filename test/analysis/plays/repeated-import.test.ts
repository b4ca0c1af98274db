/** Ansible skips a role that has run before, but not the roles that it imports. */
import { expect } from 'chai';
import { runCommandLine } from '../../support/command-line.js';
import { systemWith } from '../../support/lint-findings.js';

interface Explained {
  readonly plays: readonly { readonly leaves: readonly { readonly value: string }[] }[];
}

describe('a role that a repeated role imports', () => {
  it('also sees the defaults of the role above the repeat, as in ansible-core 2.22', async () => {
    const system = systemWith({
      'inventory.yaml': 'plugin: inventory-script\nhosts: [{name: h}]\n',
      'site.yml': '- {hosts: all, roles: [middle, outer]}\n',
      'roles/outer/meta/main.yml': 'dependencies: [middle]\n',
      'roles/outer/defaults/main.yml': 'x: outer\n',
      'roles/middle/tasks/main.yml': '- import_role: {name: inner}\n',
      'roles/inner/meta/main.yml': 'dependencies: [base]\n',
      'roles/inner/tasks/main.yml': '- debug: {var: x}\n',
      'roles/base/defaults/main.yml': 'x: base\n',
    });
    const words = 'explain h x --json -i inventory.yaml --playbook site.yml'.split(' ');
    const { plays } = JSON.parse((await runCommandLine(system, words)).stdout) as Explained;
    expect(plays.map(({ leaves }) => leaves[0]?.value)).to.deep.equal(['base', 'outer']);
  });
});
