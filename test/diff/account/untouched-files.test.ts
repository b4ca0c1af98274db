/** `diff` does not report a file that the change has not touched. */
import { expect } from 'chai';
import { runCommandLine } from '../../support/command-line.js';
import { memorySystem } from '../../support/memory-system.js';
import { testRepository } from '../../support/repository.js';

const vault = (digits: string): string => `$ANSIBLE_VAULT;1.1;AES256\n${digits}\n`;
const inventory = 'plugin: inventory-script\nhosts: [{name: web1}]\n';

describe('a vault that two inventories in different folders read', () => {
  const review = async (newVault: string): Promise<string> => {
    const files = {
      '/p/ansible.cfg': '[defaults]\n',
      '/p/inventory.yaml': inventory,
      '/p/fleet/inventory.yaml': inventory,
      '/p/group_vars/all.yml': vault('6162'),
      '/p/host_vars/web1.yml': vault('6364'),
      ...(newVault && { '/p/fleet/group_vars/all.yml': newVault }),
    };
    const operands = ['diff', 'inventory.yaml', 'fleet/inventory.yaml'];
    return (await runCommandLine(memorySystem(files, { cwd: '/p' }), operands)).stdout;
  };

  it('is no change', async () => {
    expect(await review(''))
      .to.include('Compared')
      .and.not.match(/^[-+~] file/m);
  });

  it('is told from another vault with the same path below its inventory', async () => {
    expect((await review(vault('6566'))).match(/^[-+~] file \S+/gm)).to.deep.equal([
      '+ file fleet/group_vars/all.yml',
    ]);
  });
});

describe('a link that leads nowhere, with Git', () => {
  const project = {
    'common/port.yml': 'port: 80\n',
    'notes.txt': 'Notes\n',
    'prod/inventory.yaml': inventory,
    'prod/group_vars/all/port.yml': { linkTo: '../../../common/port.yml' },
    'test/inventory.yaml': inventory,
    'test/host_vars': { linkTo: '../absent' },
  };
  const review = async (removed: string): Promise<string> => {
    const { commit, system } = testRepository(project);
    commit({ [removed]: undefined });
    return (await runCommandLine(system(), ['diff', '-r', 'HEAD~1', 'HEAD'])).stdout;
  };

  it('affects no inventory while the change leaves it and its target alone', async () => {
    expect(await review('notes.txt'))
      .to.include('no differences')
      .and.not.include('~ ');
  });

  it('affects its inventory if the change removes its target', async () => {
    expect(await review('common/port.yml'))
      .to.include('~ prod/inventory.yaml: 1 variable changes')
      .and.include('test/inventory.yaml: not affected');
  });
});
