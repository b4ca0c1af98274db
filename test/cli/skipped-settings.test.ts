/** A command that skips an `ansible.cfg`, as Ansible would, says so. */
import { chmodSync } from 'node:fs';
import { expect } from 'chai';
import { runCommandLine } from '../support/command-line.js';
import { testRepository } from '../support/repository.js';

describe('an ansible.cfg in a world-writable folder', () => {
  const project = {
    'ansible.cfg': '[defaults]\nroles_path = shared\n',
    'inventory.yaml': 'plugin: inventory-script\nhosts: [{name: web1}]\n',
    'site.yml': '- {hosts: all, tasks: [ping: ]}\n',
    'vars/none.yml': '',
  };
  async function countNotices(line: string, folder = '', env = {}): Promise<number> {
    const repository = testRepository(project);
    chmodSync(repository.root, 0o777);
    const system = repository.system(folder);
    const { stdout, stderr } = await runCommandLine(
      { ...system, env: { ...system.env, ...env } },
      line.split(' '),
    );
    return (stdout + stderr).split('world-writable').length - 1;
  }

  for (const line of [
    'lint',
    'validate',
    'diff --tasks',
    'diff -r',
    'tasks web1',
    'explain web1',
    'hosts',
    'render web1',
  ])
    it(`is mentioned once by ${line}`, async () => {
      expect(await countNotices(line)).to.equal(1);
    });

  it('is mentioned in a subfolder', async () => {
    expect(await countNotices('lint', 'vars')).to.equal(1);
  });

  it('is not mentioned if ANSIBLE_CONFIG names it', async () => {
    expect(await countNotices('lint', '', { ANSIBLE_CONFIG: 'ansible.cfg' })).to.equal(0);
  });
});
