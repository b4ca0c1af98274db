/** The work of `diff` follows the edit, and past its limit the review still shows what changed values do. */
import { expect } from 'chai';
import { runCommandLine } from '../../support/command-line.js';
import { diffFolders, systemWithSides } from '../../support/diff/diff-edits.js';

type Files = Record<string, string>;

const limit = 'too many tasks for a quick review';

describe('diff, after a task has put hosts into groups', () => {
  const reader = 'command: "serve {{ workers | default(0) }}"';
  const project = (task: string): Files => ({
    'inventory.yaml':
      'tags: {app: {}, db: {}}\nhosts: [{name: a, tags: [app]}, {name: b, tags: [db]}, {name: c}]\n',
    'site.yml': `- {hosts: all, tasks: [${task}]}\n- {hosts: all, tasks: [${reader}]}\n`,
    'group_vars/app.yml': 'workers: 2\n',
    'group_vars/os_Linux.yml': 'workers: 2\n',
    'group_vars/base.yml': 'workers: 2\n',
  });
  const rows = [
    ['a group that the key does not fit', '{key: "os_{{ ansible_system }}"}', 'app', 'a'],
    ['a group that the key fits', '{key: "os_{{ ansible_system }}"}', 'os_Linux', 'a,b,c'],
    ['a group that an open key names', "{key: \"{{ 'ap' ~ 'p' }}\"}", 'app', 'a,b,c'],
    ['a new parent', '{key: extra, parents: base}', 'base', 'a,b,c'],
  ] as const;
  for (const [title, args, group, expected] of rows)
    it(`skips no host that gets an edit of ${title}`, async () => {
      const files = project(`group_by: ${args}`);
      const system = systemWithSides(files, {
        ...files,
        [`group_vars/${group}.yml`]: 'workers: 8\n',
      });
      const diff = async (value: string): Promise<string> => {
        const env = { ...system.env, INVENTORY_SCRIPT_COMPARE_ALL: value };
        const words = ['diff', '/old', '/new', '--tasks', '--json'];
        return (await runCommandLine({ ...system, env }, words)).stdout;
      };
      const json = await diff('');
      const report = JSON.parse(json) as { tasks: { host_set: number }[]; host_sets: string[][] };
      const hosts = report.tasks.flatMap(({ host_set: set }) => report.host_sets[set] ?? []);
      expect([...new Set(hosts)].sort().join()).to.equal(expected);
      expect(json).to.equal(await diff('1'));
    });

  it('follows an edit into the parent of a group that a host joins', async () => {
    const files = {
      'inventory.yaml':
        'tags: {web: {}, base: {}, os_Linux: {includes: [base]}}\nhosts: [{name: a, tags: [web]}, {name: b, tags: [os_Linux]}]\n',
      'group_vars/base.yml': 'workers: 2\n',
      'site.yml': `- {hosts: web, tasks: [group_by: {key: os_Linux}, ${reader}]}\n`,
    };
    const edit = { 'group_vars/base.yml': 'workers: 8\n' };
    expect((await diffFolders(files, edit, ['--tasks'])).stdout).to.match(/serve 2.*→ serve 8/);
  });

  it('does not evaluate the hosts that cannot join the edited group', async () => {
    const files = {
      ...project('group_by: {key: "os_{{ ansible_system }}"}'),
      'inventory.yaml': 'tags: {app: {}}\nhosts: [{name: a, tags: [app]}, {name: "web[1:40]"}]\n',
      'group_vars/os_Linux.yml': 'other: 2\n',
      'roles/app/tasks/main.yml':
        '- {command: "{{ inventory_hostname }} {{ item }} {{ workers | default(0) }}", loop: "{{ range(300) | list }}"}\n',
      'site.yml':
        '- {hosts: all, tasks: [group_by: {key: "os_{{ ansible_system }}"}]}\n- {hosts: all, roles: [app]}\n',
    };
    const edit = {
      'group_vars/app.yml': 'workers: 8\n',
      // This has the tasks compared within the lower limit.
      'site.yml': `${files['site.yml']}- {hosts: a, tasks: [ping: ]}\n`,
    };
    const { stdout } = await diffFolders(files, edit, []);
    expect(stdout).to.include('ping').and.not.include(limit);
  });
});

describe('diff, with names of templates that take long to evaluate', function () {
  const names = Array.from({ length: 400 }, (_, index) => `v${index}`);
  const project: Files = {
    'inventory.yaml': 'hosts: [{name: "web[1:3]"}]\n',
    'group_vars/all.yml': `port: 1\n${names.map((name) => `${name}: ""\n`).join('')}`,
    'roles/app/defaults/main.yml':
      'url: "http://app:{{ port }}"\nlogin: "me:{{ port }}:{{ word }}"\nhidden: "{{ port }}"\n',
    'roles/app/vars/main.yml': 'hidden: fixed\n',
    'roles/app/templates/page.j2': 'text\n',
    'roles/app/templates/netrc.j2': 'password = {{ login }}\n',
    'roles/app/files/motd': 'Hello\n',
    'roles/app/tasks/main.yml': `- copy: {src: motd, dest: /etc/motd}
- template: {src: "page{{ ${names.join(' ~ ')} }}{{ '' if item >= 0 else 'x' }}.j2", dest: /page}
  loop: "{{ range(500) | list }}"
- command: reload
`,
    'site.yml': '- {hosts: all, vars: {word: hunter2}, roles: [app]}\n',
    'other.yml': '- {hosts: all, tasks: [command: first]}\n',
  };
  const editOf = (file: string, from: string, to: string): Files => ({
    [file]: project[file]?.replace(from, to) ?? '',
  });

  it('counts that work, and past the limit still shows the changed variables', async () => {
    const edit = {
      ...editOf('group_vars/all.yml', 'port: 1', 'port: 2'),
      ...editOf('other.yml', 'first', 'second'),
    };
    const { stdout, exitCode } = await diffFolders(project, edit, []);
    expect(stdout).to.include(limit).and.include('~ variable port  1 → 2');
    expect(stdout).to.not.match(/hidden|hunter2/);
    expect(exitCode).to.equal(1);
  });

  const edits = [
    ['task', editOf('roles/app/tasks/main.yml', 'reload', 'restart'), 'reload → restart'],
    ['file', editOf('roles/app/files/motd', 'Hello', 'Welcome'), '~ /etc/motd'],
  ] as const;
  for (const [noun, edit, expected] of edits)
    it(`still shows an edited ${noun}`, async () => {
      const { stdout } = await diffFolders(project, edit, []);
      expect(stdout).to.include(limit).and.include(expected);
    });
});

describe('diff, with a playbook that takes long to follow', function () {
  it('counts the tasks that no edit reaches, and still shows the edited one', async () => {
    const site = (word: string): string =>
      `- {hosts: all, tasks: [command: ${word}${', import_tasks: many.yml'.repeat(200)}]}\n`;
    const files = {
      'inventory.yaml': 'hosts: [{name: a}]\n',
      'many.yml': '- command: date\n'.repeat(200),
      'site.yml': site('reload'),
    };
    const { stdout } = await diffFolders(files, { 'site.yml': site('restart') }, []);
    expect(stdout).to.include(limit).and.include('reload → restart');
  });
});

describe('a changed file reaches no task through a mere name that its folder has too', () => {
  const rows = [
    ['a role, a tag and a group', 'dns', '{role: dns, tags: [dns]}'],
    ['a value, if no path starts with that folder', 'scripts/dns', '{role: dns, kind: dns}'],
  ] as const;
  for (const [title, folder, entry] of rows)
    it(title, async () => {
      const path = `${folder}/check.txt`;
      const files = {
        'inventory.yaml': 'hosts: [{name: dns}]\n',
        'site.yml': `- {hosts: dns, roles: [${entry}]}\n- {hosts: all, tasks: [copy: src=${path} dest=/check]}\n`,
        'roles/dns/tasks/main.yml': Array.from(
          { length: 100 },
          (_, task) => `- {command: "add ${task} {{ item }}", loop: "{{ range(200) | list }}"}\n`,
        ).join(''),
        [path]: 'old\n',
      };
      const { stdout } = await diffFolders(files, { [path]: 'new\n' }, []);
      expect(stdout).to.include('+ new').and.not.include(limit);
    });
});
