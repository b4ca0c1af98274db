/**
 * Applies `examples/upstream` step by step, with a real Ansible. A play runs on the web
 * inventory before the network exists. A second play creates the network and records its values,
 * which the first play then receives. Each core works on its own copy, and no run prints anything
 * on stderr.
 */
import { expect } from 'chai';
import { cpSync, existsSync, readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { exampleVersions, projectRoot, quietly, temporaryFolder } from '../support/ansible.js';
import { runTool } from '../support/tool.js';

const versions = await exampleVersions();
const example = join(projectRoot, 'examples', 'upstream');
const servers = ['web1.example.org', 'web2.example.org'] as const;
const waiting = 'waits for network.db.host, network.db.port, network.vpc_id';

for (const ansible of versions) {
  describe(`examples/upstream with ${ansible.label}`, function () {
    const folder = join(temporaryFolder('example'), 'upstream');
    const state = join(folder, 'network', '.inventory.state.json');
    const play = (name: 'network' | 'web'): Promise<string> =>
      quietly(ansible, 'ansible-playbook', ['-i', `${name}/inventory.yaml`, `${name}.yml`], {
        cwd: folder,
      });
    const readOutput = (...path: readonly string[]): string =>
      readFileSync(join(folder, 'made', ...path), 'utf8');
    let vpc = '';
    let applied = '';

    before(() => {
      const sourceFiles = [
        'ansible.cfg',
        '.gitignore',
        'network.yml',
        'web.yml',
        'network/inventory.yaml',
        'web/inventory.yaml',
      ];
      for (const name of sourceFiles) cpSync(join(example, name), join(folder, name));
    });

    it('skips only the tasks that need the network before it is applied', async () => {
      const output = await play('web');
      expect(taskResults(output, 'Write the resolver configuration')).to.deep.equal([
        'changed',
        'changed',
      ]);
      expect(taskResults(output, 'Configure the shop')).to.deep.equal(['skipping', 'skipping']);
      for (const server of servers) {
        expect(output).to.include(`"msg": "${server} ${waiting}"`);
        expect(readdirSync(join(folder, 'made', server))).to.deep.equal(['resolv.conf']);
        expect(readOutput(server, 'resolv.conf')).to.equal('nameserver 192.0.2.53\n');
      }
      expect(recap(output)).to.deep.equal(
        servers.map((server) => `${server} ok=3 changed=2 failed=0 skipped=1`),
      );
      expect(existsSync(state)).to.equal(false);
    });

    it('records the values that are only known once the network exists', async () => {
      const output = await play('network');
      expect(recap(output)).to.deep.equal(['cloud ok=4 changed=2 failed=0 skipped=0']);
      vpc = readOutput('vpc_id');
      expect(vpc).to.match(/^vpc-[0-9a-f]{8}$/);
      applied = readFileSync(state, 'utf8');
      expect(JSON.parse(applied)).to.deep.include({ format: 2, serial: 1 });
      const { code, stdout, stderr } = await runTool(
        ['-i', 'network', 'exports', '--json'],
        folder,
      );
      expect({ code, stderr }).to.deep.equal({ code: 0, stderr: '' });
      expect(JSON.parse(stdout)).to.have.nested.property('vpc_id.value', vpc);
      expect(JSON.parse(stdout)).to.have.deep.nested.property('db.value', {
        host: `db.${vpc}.example.org`,
        port: 5432,
      });
    });

    it('runs the remaining tasks once the network exists', async () => {
      const output = await play('web');
      expect(taskResults(output, 'Configure the shop')).to.deep.equal(['changed', 'changed']);
      expect(taskResults(output, 'Report missing values')).to.deep.equal(['skipping', 'skipping']);
      for (const server of servers) {
        expect(readOutput(server, 'shop.conf')).to.equal(
          `listen = 0.0.0.0:8080\ndatabase = postgres://db.${vpc}.example.org:5432/shop\nnetwork = ${vpc} in eu-central-1\n`,
        );
      }
      expect(recap(output)).to.deep.equal(
        servers.map((server) => `${server} ok=3 changed=1 failed=0 skipped=1`),
      );
    });

    it('changes nothing when all of it runs again, and writes no new state', async () => {
      expect(recap(await play('network'))).to.deep.equal([
        'cloud ok=4 changed=0 failed=0 skipped=0',
      ]);
      expect(recap(await play('web'))).to.deep.equal(
        servers.map((server) => `${server} ok=3 changed=0 failed=0 skipped=1`),
      );
      expect(readFileSync(state, 'utf8')).to.equal(applied);
      expect(readdirSync(join(folder, 'network')).sort()).to.deep.equal([
        '.inventory.state.json',
        'inventory.yaml',
      ]);
    });
  });
}

it('there are ansible-cores for examples/upstream', () => {
  expect(versions.length).to.be.greaterThan(0);
});

/** Returns the status of a task on each host: `ok`, `changed`, `skipping` … */
function taskResults(output: string, task: string): string[] {
  const section = output.split(/^TASK |^PLAY /m).find((each) => each.startsWith(`[${task}]`)) ?? '';
  return [...section.matchAll(/^(\w+): \[/gm)].map((match) => match[1] ?? '');
}

/** The counts of the recap, a line for each host, sorted. */
function recap(output: string): string[] {
  const lines = output
    .slice(output.lastIndexOf('PLAY RECAP'))
    .matchAll(/^(\S+) +: (ok=\d+) +(changed=\d+) .*(failed=\d+) +(skipped=\d+)/gm);
  return [...lines].map((line) => line.slice(1).join(' ')).sort();
}
