/** A code can have several causes. The gate prints the one that is true for the finding, without values or hosts. */
import { expect } from 'chai';
import { importServers } from '../../support/import.js';
import type { Files } from '../../support/repository.js';
import { reviewWith, setting } from '../../support/diff/review-project.js';

const servers = await importServers();
const [oldest] = servers;
const { project } = reviewWith(oldest);
const onNewest = reviewWith(servers.at(-1) ?? oldest).project;

const hosts = '[web]\nweb1\n';
const tasks = (text: string): Files => ({ 'roles/app/tasks/main.yml': text });

const rows: readonly (readonly [code: string, cause: string, edit: Files, old?: Files])[] = [
  [
    'import/unused-vars-file',
    'Ansible skips this file, because it reads the folder of the same name in its place.',
    { 'host_vars/web1/more.yml': 'steam: 2\n' },
    { 'host_vars/web1.yml': 'size: 1\n' },
  ],
  [
    'import/unused-vars-file',
    'Ansible skips this file, because it reads another file of the same name in its place.',
    { 'host_vars/web1.yaml': 'steam: 2\n' },
    { 'host_vars/web1.yml': 'size: 1\n' },
  ],
  [
    'import/unused-vars-file',
    'Ansible skips this file, because it does not read `.ini` files.',
    { 'group_vars/web.ini': 'size=1\n' },
  ],
  [
    'import/unused-vars-file',
    'No host gets the values of this file, because no group has its name.',
    { 'group_vars/wbe.yml': 'size: 1\n' },
  ],
  [
    'import/ansible-warning',
    'The name of a group has characters that Ansible calls invalid.',
    { hosts: `${hosts}[web-east]\nweb1\n` },
  ],
  [
    'lint/lost-text',
    'In an INI inventory, `#` starts a comment, so it cuts the name of a host short.',
    { hosts: `${hosts}web#2\n` },
  ],
  [
    'lint/lost-text',
    'A value in an INI inventory loses each backslash that is not in quotes.',
    { hosts: '[web]\nweb1 share=C:\\data\n' },
  ],
  [
    'lint/ineffective-priority',
    'It has no effect on a host.',
    { hosts: '[web]\nweb1 ansible_group_priority=5\n' },
  ],
  [
    'lint/always-true-condition',
    'YAML reads a condition as a map, which is always true.',
    tasks('- command: a\n  when:\n    - state: done\n'),
  ],
  [
    'lint/broken-condition',
    'A condition has `{{ }}` inside its expression, which is an error since ansible-core 2.19.',
    tasks('- command: a\n  when: ansible_uptime_seconds > {{ 5 }}\n'),
  ],
  [
    'lint/never-set',
    'No task registers this result, because `register` stands among the arguments of a module.',
    tasks(
      '- community.general.ufw: {state: enabled, register: probe}\n- {command: a, when: [ansible_lsb.id == "x", probe.rc == 0]}\n',
    ),
  ],
  [
    'lint/unknown-filter',
    'A test is used as a filter.',
    tasks('- {command: a, when: [ansible_lsb.id == "x", "ansible_lsb.id | search(\'y\')"]}\n'),
  ],
  [
    'lint/unknown-filter',
    'The installed ansible-core does not yet have this filter.',
    tasks('- {command: "a {{ ansible_lsb.id | normpath }}", when: ansible_lsb.id == "x"}\n'),
  ],
];

describe('the cause that the gate gives', () => {
  for (const [code, cause, edit, old] of rows)
    it(`${code}: ${cause}`, async () => {
      // The gate passes a broken condition on the cores that still accept it.
      const create = code === 'lint/broken-condition' ? onNewest : project;
      const { diff } = create({ ...setting('hosts'), hosts, ...old }, edit);
      const { exitCode, stdout } = await diff('--fail-on warning --json');
      expect(exitCode, stdout).to.equal(1);
      const { warnings } = JSON.parse(stdout) as {
        warnings: readonly { code: string; description: string }[];
      };
      expect(warnings.map((warning) => [warning.code, warning.description])).to.deep.include([
        code,
        cause,
      ]);
    });

  it('is printed for each of two causes with the same code and subject', async () => {
    const { diff } = project(
      { ...setting('hosts'), hosts },
      {
        hosts: '[web]\nweb1 ansible_group_priority=5\n',
        'group_vars/web.yml': 'ansible_group_priority: 5\n',
      },
    );
    const { stdout } = await diff('--fail-on warning');
    expect(stdout)
      .to.include('no effect on a host')
      .and.to.include('no effect in a variables file');
  });
});
