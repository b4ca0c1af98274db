/** `explain -r` and `hosts -r` on ordinary inventories. */
import { expect } from 'chai';
import { runCommandLine } from '../../support/command-line.js';
import { importServers } from '../../support/import.js';
import { testRepository, type Files } from '../../support/repository.js';
import { vaultText } from '../../support/vault.js';

const [server] = await importServers();

function open(files: Files = {}): (line: string) => ReturnType<typeof runCommandLine> {
  const { root } = testRepository({
    'inventories/live/hosts': '[shop]\nlive[1:2]\n[db]\nlive2\n',
    'inventories/live/group_vars/all.yml': 'pool: 9\n',
    'inventories/trial/hosts': '[shop]\ntrial1 pool=2\n',
    'inventories/trial/group_vars/all.yml': 'pool: 1\n',
    ...files,
  });
  const system = server.systemIn(root);
  const env = { ...system.env, ANSIBLE_CONFIG: undefined };
  return (line) => runCommandLine({ ...system, env }, line.split(' '));
}

describe('the answers for several ordinary environments', function () {
  it('have the values, hosts and groups of each, also beside a typed one', async () => {
    const run = open({
      'new/inventory.yaml': 'plugin: inventory-script\nhosts: [{name: new1, vars: {pool: 9}}]\n',
    });
    expect(await run('explain -r pool')).to.include({
      exitCode: 0,
      stdout: `pool has 2 values in 3 environments
  inventories/live/hosts   9  on 2 hosts  inventories/live/group_vars/all.yml:1:7
  inventories/trial/hosts  2  on 1 host   inventories/trial/hosts:2:13
  new/inventory.yaml       9  on 1 host   new/inventory.yaml:2:35
`,
    });
    expect((await run('explain -r trial1 pool')).stdout).to.match(
      /^in inventories.trial.hosts:\npool = 2/,
    );
    expect((await run('explain -r --group db')).stdout).to.match(
      /^in inventories.live.hosts:\ndb: 1 host/,
    );
    for (const filter of ['db', '--tag db', '--host live2'])
      expect(await run(`hosts -r ${filter}`), filter).to.include({
        exitCode: 0,
        stdout: 'inventories/live/hosts  live2\n',
        stderr: '',
      });
  });

  it('leave several -i one environment', async () => {
    const { stdout } = await open()('hosts -i inventories/trial/hosts -i inventories/live/hosts');
    expect(stdout).to.equal('trial1\nlive1\nlive2\n');
  });

  it('count the variables files beside the ansible.cfg of an environment', async () => {
    const run = open({
      'other/ansible.cfg': '[defaults]\ninventory = inventory/hosts\n',
      'other/inventory/hosts': 'other1\n',
      'other/group_vars/all.yml': 'pool: 5\n',
    });
    expect((await run('explain -r pool')).stdout).to.match(/ 5 +on 1 host +other.group_vars/);
    expect((await run('hosts -r --where pool==5')).stdout).to.match(/^\S+ +other1\n$/);
  });

  const locked = { 'inventories/live/hosts': vaultText('live1\n', 'word') };
  const named = { 'ansible.cfg': '[defaults]\ninventory = inventories/trial/hosts\n' };
  for (const [kind, files, exitCode] of [
    ['an encrypted one', locked, 1],
    ['an encrypted one beside the one of ansible.cfg', { ...locked, ...named }, 0],
    ['a broken one', { 'inventories/live/hosts': '[shop]\nlive1\n[shop:nope]\na\n', ...named }, 1],
  ] as const)
    it(`name ${kind}, and exit as validate does`, async () => {
      const run = open(files);
      expect((await run('validate -r')).exitCode).to.equal(exitCode);
      for (const line of ['explain -r pool', 'explain -r trial1', 'hosts -r']) {
        const result = await run(line);
        expect(result.exitCode, line).to.equal(exitCode);
        expect(result.stdout).to.include('inventories/trial/hosts');
        expect(result.stderr).to.include('inventory-script: inventories/live/hosts: ');
      }
    });
});
