/** Ansible's own formats allow any name, and no output may read one as syntax. */
import { expect } from 'chai';
import { temporaryFolder } from '../../support/ansible.js';
import { runCommandLine } from '../../support/command-line.js';
import { importServers } from '../../support/import.js';
import { writeFiles } from '../../support/repository.js';

const [oldest] = await importServers(1);

const odd = ['db1 copy', '*', 'a,db1', '!db1', 'a#b', 'a"\\\nHost db1'];
const group = 'g",\nx';
const hosts = {
  ...Object.fromEntries(odd.map((name) => [name, { ansible_host: '192.0.2.99' }])),
  'no address': {},
  db1: { ansible_host: '192.0.2.1', ansible_user: '', ansible_ssh_extra_args: `-o "SetEnv=A='"` },
};

describe('names that look like syntax', () => {
  const folder = temporaryFolder('names');
  writeFiles(folder, { 'hosts.json': JSON.stringify({ [group]: { hosts } }) });
  const run = (...args: string[]) =>
    runCommandLine(oldest.systemIn(folder), ['-i', 'hosts.json', ...args]);

  it('are omitted from an SSH configuration', async () => {
    const { stdout, stderr } = await run('hosts', '--format', 'ssh-config');
    expect(stdout.replace(/^#.*\n/, '')).to.equal('\nHost db1\n    HostName 192.0.2.1\n');
    expect(stderr).to.include('`db1 copy`').and.include('SetEnv');
  });

  it('are omitted from a hosts file', async () => {
    const { stdout } = await run('hosts', '--format', 'hosts-file');
    const names = stdout
      .trimEnd()
      .split('\n')
      .map((line) => line.split(/\s+/).slice(1));
    expect(names).to.deep.equal([['*'], ['a,db1'], ['!db1'], ['db1']]);
  });

  it('stay whole in JSON', async () => {
    const listed = JSON.parse((await run('hosts', '--json')).stdout) as {
      hosts: { name: string; groups: string[] }[];
    };
    expect(listed.hosts.map(({ name, groups }) => [name, groups])).to.deep.equal(
      Object.keys(hosts).map((name) => [name, [group]]),
    );
  });

  it('become neither targets nor tags of Prometheus', async () => {
    const { stdout } = await run('hosts', '--format', 'prometheus');
    expect(stdout)
      .to.include('"tags": ""')
      .and.not.match(/no address|"tags": ",/);
  });

  it('stay on their line in a list and in an explanation', async () => {
    expect((await run('hosts')).stdout)
      .to.include('Host db1')
      .and.not.match(/^Host/m);
    expect((await run('explain', 'ansible_host', '--all')).stdout)
      .to.include('192.0.2.99')
      .and.not.match(/^Host/m);
  });
});
