/** A certain failure is an error of `lint`. What depends on the version of Ansible, or may be meant, is a warning. */
import { expect } from 'chai';
import { runCommandLine } from '../support/command-line.js';
import { listFindings, systemWith } from '../support/lint-findings.js';
import type { Files } from '../support/repository.js';
import { base, lines, main, play, site, tasks } from './task-rows.js';

type Row = readonly [title: string, files: Files, ...findings: string[]];

function checkRows(rows: readonly Row[]): void {
  for (const [title, files, ...expected] of rows)
    it(`${expected.join(', ') || 'nothing'}: ${title}`, async () => {
      const findings = await listFindings(systemWith({ ...base, ...files }), []);
      const shown = findings.filter(({ severity }) => severity !== 'hint');
      const words = shown.map(({ severity, code }) => `${severity} ${code.replace('lint/', '')}`);
      expect(words, JSON.stringify(shown)).to.deep.equal(expected);
    });
}

const slip = 'file: {path: a, onwer: b}';
const badTasks = '- ping:\n- debug: {\n';
const handler = { 'roles/app/handlers/main.yml': lines(`{name: Fix, listen: all, ${slip}}`) };
const template = (text: string): Files => ({
  ...tasks('template: {src: a.j2, dest: /a}'),
  'roles/app/templates/a.j2': text,
});
const service = (tags: string): Files => ({
  'inventory.yaml': `services: {app: {order: 1, configs: {a: {path: /a, template: {file: a.j2}}}}}\ntags: {app: {services: {app: {}}}}\nhosts: [{name: db1, tags: [${tags}]}]\n`,
});

describe('the severity of a failure', () => {
  checkRows([
    ['a task that runs', tasks(slip), 'error unknown-argument'],
    [
      'one with a condition',
      tasks(`{${slip}, when: ansible_os_family == 'a'}`),
      'error unknown-argument',
    ],
    ['one that is switched off', tasks(`{${slip}, when: false}`), 'warning unknown-argument'],
    [
      'one with `ignore_errors`',
      tasks(`{${slip}, ignore_errors: true}`),
      'warning unknown-argument',
    ],
    [
      'a play with `ignore_errors`',
      { ...tasks(slip), ...site(play('roles: [app], ignore_errors: true')) },
      'warning unknown-argument',
    ],
    [
      'one with a `rescue`',
      tasks(`{block: [${slip}], rescue: [ping: {}]}`),
      'warning unknown-argument',
    ],
    [
      'a file that nothing includes',
      { 'roles/app/tasks/old.yml': lines(slip) },
      'warning unknown-argument',
    ],
    [
      'a handler that is notified',
      { ...handler, ...tasks('{ping: {}, notify: Fix}') },
      'error unknown-argument',
    ],
    [
      'one that listens',
      { ...handler, ...tasks('{ping: {}, notify: all}') },
      'error unknown-argument',
    ],
    ['one that nothing notifies', handler, 'warning unknown-argument'],
    [
      'an argument of older versions',
      tasks('command: {cmd: a, warn: false}'),
      'warning unknown-argument',
    ],
    [
      'a module that does not exist',
      tasks('{lineinflie: {}, ignore_errors: true}'),
      'error unknown-module',
    ],
    ['a filter that does not exist', template('{{ 1 | defualt(2) }}'), 'error unknown-filter'],
    ['a test as a filter', template("{{ '1' | version_compare('2') }}"), 'warning unknown-filter'],
    ['a misspelled keyword', tasks('{ping: {}, wehn: true}'), 'error refused-file'],
    [
      'one in a role that no play uses',
      { 'roles/old/tasks/main.yml': lines('{ping: {}, wehn: true}') },
      'warning refused-file',
    ],
    [
      'a broken playbook among samples',
      { 'examples/a.yml': '- hosts: all\n  tasks: [\n' },
      'warning broken-playbook',
    ],
    [
      'a broken file that a fact chooses',
      {
        ...tasks('include_tasks: "{{ ansible_os_family }}.yml"'),
        'roles/app/tasks/Debian.yml': badTasks,
      },
      'error broken-file',
    ],
    [
      'a broken role that Ansible does not find',
      { ...site(play('roles: [app, old]')), 'roles/attic/old/tasks/main.yml': badTasks },
      'warning broken-file',
    ],
    [
      '`validate` without `%s`',
      tasks('copy: {content: a, dest: a, validate: cat}'),
      'error unusable-argument',
    ],
    ['a pipe, which the program may take', tasks('command: ls | wc'), 'warning unusable-argument'],
    [
      'a missing import with a condition',
      tasks('{import_tasks: a.yml, when: ansible_os_family == "a"}'),
      'error missing-file',
    ],
    [
      'a merge that breaks Jinja',
      template('<<<<<<< a\n{% if 1 %}\n=======\n{% if 2 %}\n>>>>>>> b\n{% endif %}'),
      'error damaged-template',
    ],
    [
      'a merge that Jinja renders',
      template('<<<<<<< a\n1\n=======\n2\n>>>>>>> b\n'),
      'warning damaged-template',
    ],
    ['the template of a service', service('app'), 'error missing-template'],
    ['one that no host gets', service(''), 'warning missing-template'],
    [
      'one that Git ignores',
      { ...service('app'), '.gitignore': 'a.j2\n' },
      'warning missing-template',
    ],
    ['a comment', { [main]: `- ${slip} # inventory-script: ignore lint/unknown-argument\n` }],
    [
      'a level',
      {
        ...tasks(slip),
        'ansible.cfg': '[inventory_script_lint]\nlint/unknown-argument = warning\n',
      },
      'warning unknown-argument',
    ],
  ]);

  it('decides the exit code', async () => {
    const exitCodeFor = async (path: string): Promise<number> =>
      (await runCommandLine(systemWith({ ...base, [path]: badTasks }), ['lint'])).exitCode;
    expect(await exitCodeFor(main)).to.equal(1);
    expect(await exitCodeFor('roles/old/tasks/main.yml')).to.equal(0);
  });
});

describe('a playbook with `host` that is alone in its folder', () => {
  checkRows([
    ['with tasks', { 'ops/a.yml': '- host: all\n  tasks: [ping: {}]\n' }, 'error refused-file'],
    [
      'with a role',
      { 'ops/a.yml': '- host: all\n  roles: [web]\n', 'ops/roles/web/tasks/main.yml': '' },
      'error refused-file',
    ],
    ['a table of machines', { 'data/a.yml': '- host: db1\n  roles: [primary]\n' }],
    [
      'a list with other keys',
      { 'data/a.yml': '- host: db1\n  owner: a\n  tasks: [{title: b}]\n' },
    ],
    ['a file to copy', { 'roles/app/files/a.yml': '- host: all\n  tasks: [ping: {}]\n' }],
  ]);
});

describe('a keyword among the arguments of a collection’s module', () => {
  const reload = { 'roles/app/handlers/main.yml': lines('{name: Reload, ping: {}}') };
  checkRows([
    [
      '`when`',
      tasks('community.general.ufw: {rule: allow, when: true}'),
      'warning unknown-argument',
    ],
    ['a short name', tasks('ufw: {rule: allow, become: true}'), 'warning unknown-argument'],
    [
      '`notify` with a handler',
      { ...reload, ...tasks('acme.web.site: {notify: Reload}') },
      'warning unknown-argument',
    ],
    ['`notify` with a flag', { ...reload, ...tasks('acme.web.site: {notify: true}') }],
    ['common arguments', tasks('acme.web.site: {name: a, tags: [b], timeout: 1, until: c}')],
    ['a module of the project', { ...tasks('ufw: {when: daily}'), 'library/ufw.py': '' }],
    ['a fact', tasks('ansible.builtin.set_fact: {run_once: true}')],
  ]);
});

describe('`is failed` after `failed_when: false`', () => {
  const probe = (more: string): string =>
    `{command: ls, register: probe, failed_when: false${more}}`;
  const reader = '{ping: {}, when: probe is failed}';
  checkRows([
    ['no limit', tasks(probe(', timeout: 0'), reader), 'warning misread-result'],
    ['`timeout`', tasks(probe(', timeout: 5'), reader)],
    ['that of a block', tasks(`{block: [${probe('')}], timeout: 5}`, reader)],
    [
      'that of the play',
      { ...tasks(probe(''), reader), ...site(play('roles: [app], timeout: 5')) },
    ],
    [
      'that of the settings',
      { ...tasks(probe(''), reader), 'ansible.cfg': '[defaults]\ntask_timeout = 5\n' },
    ],
    ['`until`', tasks(probe(', until: probe.rc == 0'), reader)],
    ['in its own `until`', tasks(probe(', until: probe is succeeded')), 'warning misread-result'],
  ]);
});

describe('a sign that delimits the script of a program', () => {
  checkRows([
    ['a replacement', tasks('command: sed -i s|a|b| /etc/a')],
    ['an empty one', tasks('command: sed -i s|a|| /etc/a')],
    ['a pipe after it', tasks('command: sed s|a|b| /etc/a | wc'), 'warning unusable-argument'],
  ]);
});

describe('a key that a group drops from a map', () => {
  const reading = (expression: string): Files => ({
    ...template(`{{ ${expression} }}`),
    'inventory.yaml': 'tags: {web: {}}\nhosts: [{name: web1, tags: [web]}, {name: db1}]\n',
    'group_vars/all.yml': 'app: {name: shop, port: 80}\n',
    'group_vars/web.yml': 'app: {name: front}\n',
  });
  checkRows([
    ...['app.port', '(app).port', "vars['app'].port"].map((text): Row => [
      text,
      reading(text),
      'warning import/replaced-map',
    ]),
    ...[
      '(app.port) | default(1)',
      'app.port | int | d(1)',
      "app.get('port')",
      "app.port if 'port' in app.keys()",
    ].map((text): Row => [text, reading(text)]),
  ]);
});
