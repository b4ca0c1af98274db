/** The text of `diff` claims no more than is known, and keeps its headings short. */
import { expect } from 'chai';
import { runCommandLine } from '../../support/command-line.js';
import { testRepository, type Files } from '../../support/repository.js';

const inventory = 'hosts: [{name: a}]\n';

async function printDiff(before: Files, after: Files, ...flags: string[]): Promise<string> {
  const { commit, system } = testRepository({ 'inventory.yaml': inventory, ...before });
  commit(after);
  const { stdout, stderr } = await runCommandLine(system(), ['diff', 'HEAD~1', 'HEAD', ...flags]);
  return stdout + stderr;
}

function encrypted(digits: string): string {
  return `$ANSIBLE_VAULT;1.1;AES256\n${digits}\n`;
}

describe('the text of diff', () => {
  it('shows a variable that is added while an encrypted file is edited', async () => {
    const text = await printDiff(
      { 'group_vars/all/vault.yml': encrypted('6162') },
      { 'group_vars/all/vault.yml': encrypted('6364'), 'host_vars/a.yml': 'tag: main\n' },
    );
    expect(text).to.include('"main"').and.not.include('hidden');
  });

  it('does not claim that a hidden result has changed if the new one is not known', async () => {
    const vars = (size: number): string => `size: ${size}\nsum: "{{ size + ansible_facts.n }}"\n`;
    const text = await printDiff(
      { 'group_vars/all.yml': vars(1) },
      { 'group_vars/all.yml': vars(2), 'host_vars/a.yml': encrypted('6162') },
    );
    expect(text).to.include('sum  may change (not known: ');
  });

  it('names one of many plays', async () => {
    const text = await printDiff(
      { 'ops/site.yml': '- {hosts: all}\n'.repeat(3), 'ops/group_vars/all.yml': 'size: 1\n' },
      { 'ops/group_vars/all.yml': 'size: 2\n' },
      '-v',
    );
    expect(text).to.include('group_vars of all, in the play at ops/site.yml:1 and 2 more');
  });
});
