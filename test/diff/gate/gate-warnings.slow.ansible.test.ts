/** `diff --fail-on warning` with inventories that Ansible reads: with hosts, without them, and with private ones. */
import { expect } from 'chai';
import { importServers } from '../../support/import.js';
import { reviewWith, setting } from '../../support/diff/review-project.js';

const [oldest, ...newer] = await importServers();
const { project } = reviewWith(oldest);

const gate = '--fail-on warning';
const notifying = (name: string) => ({
  'roles/app/tasks/main.yml': `- {file: {path: /enrol, state: absent}, notify: ${name}}\n`,
  'roles/app/handlers/main.yml': '- {name: reload, command: reload}\n',
});

describe('diff --fail-on warning, for an ordinary inventory', () => {
  it('stops a new finding in the inventory, and passes an old one', async () => {
    const hosts = '[web]\nweb1 ansible_usre=anna\n';
    const { diff } = project(
      { ...setting('hosts'), hosts },
      { hosts: `${hosts}web2 ansible_hots=192.0.2.2\n` },
    );
    const { exitCode, stdout } = await diff(gate);
    expect(exitCode).to.equal(1);
    expect(stdout.match(/^\? lint.*/gm)).to.deep.equal([
      '? lint/misspelled-setting: ansible_hots (did you mean ansible_host?)  hosts:3',
    ]);
  });

  for (const [flags, exitCode] of [
    ['--without-hosts', 1],
    ['-r --without-hosts', 1],
    ['', 2],
  ] as const)
    it(`gives ${exitCode} for a warning if the hosts are missing, with \`${flags}\``, async () => {
      const { diff } = project(
        { ...setting('hosts'), ...notifying('reload') },
        notifying('relaod'),
      );
      const run = await diff(`${gate} ${flags}`);
      expect(run.exitCode, run.stderr).to.equal(exitCode);
      expect(run.stdout).to.include('lint/missing-handler: relaod');
    });

  it('has no finding in a private source, and suggests none of its names', async () => {
    const { diff, write } = project(
      { ...setting('private/hosts'), '.gitignore': 'private/\n', 'other.yml': '- hosts: all\n' },
      {
        'other.yml':
          '- {hosts: "all:plantedgruop", vars: {port: 1}, tasks: [{command: "a {{ port }}"}]}\n',
      },
    );
    write({ 'private/hosts': '[plantedgroup]\nplanted1 port=2\n' });
    const { stdout } = await diff(`${gate} --json`);
    const { warnings } = JSON.parse(stdout) as { warnings: readonly { subject?: string }[] };
    expect(warnings.map(({ subject }) => subject)).to.deep.equal(['plantedgruop']);
    expect(JSON.stringify(warnings)).to.not.match(/plantedgroup|planted1|private/);
  });

  for (const server of [oldest, ...newer.slice(-1)])
    it(`${server === oldest ? 'passes' : 'stops'} a condition that only newer cores refuse, on the ${server === oldest ? 'oldest' : 'newest'}`, async () => {
      const { diff } = reviewWith(server).project(
        { ...setting('hosts'), hosts: '[web]\nweb1\n' },
        { 'roles/app/tasks/main.yml': '- {command: a, when: "ansible_mounts | length"}\n' },
      );
      const { exitCode, stdout } = await diff(gate);
      expect(exitCode, stdout).to.equal(server === oldest ? 0 : 1);
    });
});
