/** Small projects for the rule of `lint` on missing files, each with its look-alikes. */
import type { LintRow } from '../support/lint-findings.js';
import type { Files } from '../support/repository.js';
import { installed, lines, main, play, site, tasks } from './task-rows.js';

const motd = (more = ''): string => `{template: {src: motd.j2, dest: /etc/motd}${more}}`;
const template = (name: string): Files => tasks(`template: {src: "${name}", dest: /etc/motd}`);
const lacks = (text: string, severity = 'error'): string =>
  `${main}:1 ${severity} lint/missing-file: ${text}`;
const noMotd = lacks('the template `motd.j2` does not exist');
const mayLackMotd = lacks('the template `motd.j2` does not exist', 'warning');
const otherMotd = { ...tasks(motd()), 'roles/other/templates/motd.j2': '' };
const callsApp = lines('include_role: {name: app}');

export const missingFiles: readonly LintRow[] = [
  ['a template', tasks(motd()), [noMotd]],
  ['arguments in one line', tasks('template: src=motd.j2 dest=/etc/motd'), [noMotd]],
  [
    'a similar template',
    { ...tasks(motd()), 'roles/app/templates/mtod.j2': '' },
    [lacks('did you mean `mtod.j2`?')],
  ],
  ['a file of tasks', tasks('import_tasks: setup.yml'), [lacks('the task file `setup.yml`')]],
  [
    'the same in `file`',
    tasks('include_tasks: {file: setup.yml}'),
    [lacks('the task file `setup.yml`')],
  ],
  ['variables', tasks('include_vars: os.yml'), [lacks('the variables file `os.yml`')]],
  [
    'the source of `copy`',
    tasks('copy: {src: key.pub, dest: /key}'),
    [lacks('the file `key.pub`', 'hint')],
  ],
  [
    'a playbook',
    site('import_playbook: web.yml', play('roles: [app]')),
    ['site.yml:1 error lint/missing-file: the playbook `web.yml`'],
  ],
  ['a playbook of a collection', site('import_playbook: acme.web.site', play('roles: [app]')), []],
  ['a role without a play', { ...tasks(motd()), ...site(play('tasks: []')) }, [mayLackMotd]],
  [
    'a task that writes the same name',
    tasks('template: {src: motd.j2, dest: /etc/motd.j2}'),
    [noMotd],
  ],
  [
    'the same name in another folder',
    { ...template('etc/motd.j2'), 'motd.j2': '' },
    [lacks('`etc/motd.j2`')],
  ],
  ['`ignore_errors: false`', tasks(motd(', ignore_errors: false')), [noMotd]],
  ['a condition', tasks(motd(', when: greets')), [mayLackMotd]],
  ['a template of the role', { ...tasks(motd()), 'roles/app/templates/motd.j2': '' }, []],
  ['a namesake in another role', otherMotd, [noMotd]],
  [
    'one in another role of the play',
    { ...otherMotd, ...site(play('roles: [other, app]')) },
    [noMotd],
  ],
  [
    'one in a role that depends on this one',
    {
      ...otherMotd,
      'roles/other/meta/main.yml': 'dependencies: [app]\n',
      ...site(play('roles: [other]')),
    },
    [],
  ],
  [
    'one in a caller that no play uses',
    { ...otherMotd, 'roles/other/tasks/main.yml': callsApp },
    [],
  ],
  [
    'one in a role that includes the file',
    {
      ...otherMotd,
      'roles/other/tasks/main.yml': lines('include_tasks: ../../app/tasks/main.yml'),
      ...site(play('roles: [other]')),
    },
    [],
  ],
  ['one outside roles', { ...tasks(motd()), 'shared/templates/motd.j2': '' }, []],
  ['a hidden one beside the playbook', { ...template('.env.j2'), 'templates/.env.j2': '' }, []],
  ['a path that starts above', { ...template('../shared/motd.j2'), 'a/shared/motd.j2': '' }, []],
  [
    'a folder of a calling role',
    {
      ...tasks('copy: {src: keys/, dest: /keys}'),
      'roles/caller/files/keys/a.png': '',
      'roles/caller/tasks/main.yml': callsApp,
    },
    [],
  ],
  ['a templated name', template('{{ kind }}.j2'), []],
  ['a path in the home folder', template('~/motd.j2'), []],
  ['a variable of the environment', template('$HOME/motd.j2'), []],
  ['a path outside the project', template('../../../../motd.j2'), []],
  [
    'a file of a missing role',
    { ...template('roles/absent/templates/motd.j2'), ...site(play('roles: [app, absent]')) },
    [],
  ],
  ['a file that Git ignores', { ...tasks(motd()), '.gitignore': 'motd.j2\n' }, []],
  [
    'a sample to copy',
    { ...tasks('include_vars: os.yml'), 'roles/app/vars/os.yml.sample': '' },
    [],
  ],
  ['a file that a later task writes', tasks(motd(), 'get_url: {url: a, dest: motd.j2}'), []],
  ['a file that an earlier task writes', tasks('command: touch motd.j2', motd()), []],
  [
    'a file that another file writes',
    { ...tasks(motd()), 'get.yml': '- command: touch motd.j2\n' },
    [],
  ],
  ['a file on the host', tasks('copy: {src: key.pub, dest: /key, remote_src: true}'), []],
  [
    'a file that may be on the host',
    tasks('copy: {src: key.pub, dest: /key, remote_src: "{{ far }}"}'),
    [],
  ],
  ['`ignore_errors` of a block', tasks(`{block: [${motd()}], ignore_errors: true}`), []],
  ['`failed_when: false`', tasks(motd(', failed_when: false')), []],
  ['a test whether it exists', tasks(motd(', when: path is exists')), []],
  [
    'another module',
    tasks('fetch: {src: motd, dest: here}', 'include_role: {name: app, file: a}'),
    [],
  ],
  ['a test of the role', { 'roles/app/tests/test.yml': lines(play(`tasks: [${motd()}]`)) }, []],
  ['an installed role', { ...tasks(motd()), ...installed }, []],
  ['a missing role whose name looks like a file', site(play('roles: [app, absent.yml]')), []],
  ['a word in place of the arguments', tasks('template: motd.j2'), []],
  [
    'a link beside the playbook',
    { ...template('etc/motd.j2'), 'shared/motd.j2': '', 'templates/etc': { linkTo: '../shared' } },
    [],
  ],
  [
    'a missing file of `vars_files`',
    site(play('vars_files: [os.yml], tasks: [include_tasks: "{{ it }}.yml"]')),
    [],
  ],
  [
    'a file beside a playbook that Git ignores',
    {
      ...tasks('include_vars: local.yml'),
      'deploy/site.yml': lines(play('roles: [../roles/app]')),
      '.gitignore': '/deploy/local.yml\n',
    },
    [],
  ],
];
