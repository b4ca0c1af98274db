/** Past its limit on the work, `diff` names the hosts that it has left out. */
import { expect } from 'chai';
import { diffFolders } from '../../support/diff/diff-edits.js';

const inventory = (port: number) =>
  `hosts:\n  - {name: db1, vars: {port: ${port}}}\n  - {name: "web[1:210]"}\n`;
const files = {
  'inventory.yaml': inventory(1),
  'site.yml': `- hosts: web*
  tasks:
    - command: "open {{ inventory_hostname }} {{ item }} {{ hostvars.db1.port }}"
      loop: "{{ range(500) | list }}"
`,
};

describe('diff past its limit on the work', function () {
  it('names the hosts that it has not compared', async () => {
    const { stdout, exitCode } = await diffFolders(files, { 'inventory.yaml': inventory(2) }, [
      '--tasks',
    ]);
    expect(exitCode).to.equal(1);
    expect(stdout).to.match(/^Changes 1\d\d of /);
    expect(stdout).to.match(/too many tasks to compare.* on web\[1\d\d:210\]/);
  });

  it('counts what a few calls read, and lets the gate check the hosts that it does not show', async () => {
    const users = (first: number) =>
      `users: [${Array.from({ length: 10_000 }, (_, index) => first + index).join()}]`;
    const project = {
      'inventory.yaml': inventory(1),
      'users.yml': users(0),
      'site.yml':
        '- {hosts: all, vars_files: [users.yml], tasks: [command: "{{ inventory_hostname }} {{ users[ansible_user_uid] }}"]}\n' +
        '- {hosts: db1, vars_files: [users.yml], tasks: [command: "serve {{ users[9999] }}"]}',
    };
    const { stdout, exitCode } = await diffFolders(
      project,
      { 'users.yml': users(1).replace(',10000', '') },
      ['--tasks', '--fail-on', 'failure'],
    );
    expect(stdout)
      .to.match(/^Fails on 1 of 211 hosts/)
      .and.include('too many tasks to show');
    expect(exitCode).to.equal(1);
  });

  it('stops within one host, shows what it has found, and calls no later edit harmless', async () => {
    const values = (first: number) =>
      `users: [${Array.from({ length: 10_000 }, (_, index) => first + index).join()}]\nlate: ${first}\nearly: ${first}\n`;
    const tasks = Array.from(
      { length: 400 },
      (_, index) => `    - command: "add ${index} {{ users[ansible_user_uid] }}"\n`,
    );
    const project = {
      'inventory.yaml': 'hosts: [{name: db1}]\n',
      'users.yml': values(0),
      'site.yml': `- hosts: all
  vars_files: [users.yml]
  tasks:
    - command: first {{ early }}
${tasks.join('')}    - command: last {{ late }}
`,
    };
    const { stdout, exitCode } = await diffFolders(project, { 'users.yml': values(1) }, [
      '--tasks',
    ]);
    expect(stdout)
      .to.include('first 1')
      .and.match(/too many tasks to compare.* on db1/);
    expect(stdout).to.not.match(/last 1|change no task|changed, but/);
    expect(exitCode).to.equal(1);
  });
});
