/** The exit code 0 of the gate and of `lint` covers the whole project, and one old fault does not blank the answer. */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { overlay } from '../../../src/base/platform/system.js';
import { projectRoot } from '../../support/ansible.js';
import { runCommandLine } from '../../support/command-line.js';
import { importServers } from '../../support/import.js';
import { testRepository, type Files } from '../../support/repository.js';
import { below, setting } from '../../support/diff/review-project.js';
import { temporaryFolder } from '../../support/ansible.js';

const [server] = await importServers(1);

interface Row {
  readonly title: string;
  readonly files: Files;
  readonly edit?: Files;
  readonly line?: string;
  readonly exitCode: number;
  readonly says: readonly string[];
  readonly omits?: string;
}

const gate = 'diff --tasks --fail-on warning';

function check(rows: readonly Row[]): void {
  for (const { title, files, edit = {}, line = gate, exitCode, says, omits } of rows)
    it(title, async () => {
      const { root, write } = testRepository(files);
      write(edit);
      const system = server.systemIn(root);
      const env = { ...system.env, ANSIBLE_CONFIG: undefined };
      const run = await runCommandLine(overlay(system, { env }), line.split(' '));
      const output = run.stdout + run.stderr;
      for (const text of says) expect(output).to.include(text);
      if (omits !== undefined) expect(output).to.not.include(omits);
      expect(run.exitCode, output).to.equal(exitCode);
    });
}

const play = (task: string): string => `- hosts: web\n  tasks:\n    - ${task}\n`;
const site = (task: string): Files => ({ 'site.yml': play(task) });
const single = { ...setting('hosts'), hosts: '[web]\nweb1\n', ...site('command: uptime') };
const typed = { 'inventory.yaml': 'tags: {web: {}}\nhosts: [{name: web1, tags: [web]}]\n' };

describe('--run-sources without -i', () => {
  /** The script of `name` notes in the folder `$MARKS` that it has run. */
  const script = (name: string): string =>
    `#!/bin/sh\n# It answers --list.\ntouch "$MARKS/${name}.ran"\necho '{"web": ["${name}1"], "_meta": {"hostvars": {}}}'\n`;
  const variables = { 'group_vars/web.yml': 'app_port: 80\n' };
  const files = {
    ...setting('inventories/staging'),
    ...below('inventories/staging', { ...variables, 'fleet.sh': script('staging') }),
    ...below('inventories/cloud', { ...variables, 'fleet.sh': script('cloud') }),
    ...below('inventories/live', { ...variables, hosts: '[web]\nlive1\n' }),
    ...below('lab', {
      ...setting('../inventories/staging,fleet.sh'),
      'fleet.sh': script('lab'),
      ...site('command: date'),
    }),
    ...site('command: serve {{ app_port }}'),
  };
  const rows: readonly (readonly [line: string, edit: Files, exitCode: number, says: string])[] = [
    [gate, site('command: start {{ app_port }}'), 0, 'staging1'],
    [gate, { 'inventories/live/group_vars/web.yml': 'port: 80\n' }, 1, 'live1'],
    ['lint', {}, 0, 'inventories/live/hosts'],
    ['lint', { 'inventories/live/group_vars/web.yml': 'app_port: [80\n' }, 1, 'web.yml'],
  ];
  for (const [line, edit, exitCode, says] of rows)
    it(`covers all environments, and runs only the default: ${line} exits with ${exitCode}`, async () => {
      const { root, write } = testRepository(files);
      write(edit);
      const marks = temporaryFolder('marks');
      const system = server.systemIn(root);
      const env = { ...system.env, ANSIBLE_CONFIG: undefined, MARKS: marks };
      const run = await runCommandLine(overlay(system, { env }), [
        ...line.split(' '),
        '--run-sources',
      ]);
      const output = run.stdout + run.stderr;
      expect(output).to.include(says);
      expect(run.exitCode, output).to.equal(exitCode);
      expect(readdirSync(marks).filter((name) => name !== 'staging.ran')).to.deep.equal([]);
      if (exitCode === 0) expect(readdirSync(marks)).to.deep.equal(['staging.ran']);
    });

  const mixed = { ...setting('inventory.yaml,fleet.sh'), ...typed, 'fleet.sh': script('lab') };
  check([
    {
      title: 'is not advised for the script of another environment, which it does not run',
      files: { ...single, ...below('lab', mixed) },
      edit: { 'lab/inventory.yaml': typed['inventory.yaml'].replace('web1', 'web2') },
      line: 'diff --fail-on failure -v',
      exitCode: 0,
      says: ['pass `-i lab/inventory.yaml -i lab/fleet.sh --run-sources`'],
      omits: 'pass `--run-sources`',
    },
  ]);
});

describe('a project with several environments', () => {
  const environment = (name: string, hosts = `[web]\n${name}1\n`): Files =>
    below(`inventories/${name}`, { hosts, 'group_vars/web.yml': 'app_port: 80\n' });
  const files = {
    ...setting('inventories/staging'),
    ...environment('staging'),
    ...environment('live'),
    ...site('command: serve {{ app_port }}'),
  };
  const rename = {
    ...site('command: serve {{ http_port }}'),
    'inventories/staging/group_vars/web.yml': 'http_port: 80\n',
  };
  const sound = site('command: start {{ app_port }}');
  const broken = '[web]\nold1\n[web:children]\ngone\n';
  const invalid = { 'inventories/live/group_vars/web.yml': 'app_port: [80\n' };
  const unlisted = { ...below('lab', { ...setting('hosts'), ...site('command: date') }) };

  check([
    {
      title: 'stops the gate for one that is not the default',
      files,
      edit: rename,
      exitCode: 1,
      says: ['http_port', 'live1'],
    },
    {
      title: 'judges only the one of -i',
      files,
      edit: rename,
      line: `${gate} -i inventories/staging`,
      exitCode: 0,
      says: ['The gate passes'],
    },
    {
      title: 'names one that was broken before',
      files: { ...files, ...environment('old', broken) },
      edit: sound,
      exitCode: 0,
      says: ['inventories/old/hosts: not compared: it has errors before and after'],
    },
    {
      title: 'does not pass if the default was broken before',
      files: { ...files, ...environment('staging', broken) },
      edit: sound,
      exitCode: 2,
      says: ['has errors'],
    },
    {
      title: 'does not pass if the change breaks another',
      files,
      edit: environment('live', broken),
      exitCode: 2,
      says: ['has errors'],
    },
    {
      title: 'lints one that is not the default',
      files,
      edit: invalid,
      line: 'lint',
      exitCode: 1,
      says: ['live/group_vars/web.yml'],
    },
    {
      title: 'lints only the one of -i',
      files,
      edit: invalid,
      line: 'lint -i inventories/staging',
      exitCode: 0,
      says: [],
    },
    {
      title: 'lints one whose hosts are not in Git without failing',
      files: { ...files, ...unlisted },
      line: 'lint',
      exitCode: 0,
      says: ['lab/hosts'],
    },
    {
      title: 'gates one whose hosts are not in Git',
      files: { ...files, ...unlisted, '.gitignore': 'lab/hosts\n' },
      edit: below('lab', site('template: {src: gone.j2, dest: /a}')),
      exitCode: 1,
      says: ['gone.j2'],
    },
  ]);
});

describe('a subfolder with an ansible.cfg', () => {
  const nested = (settings: string): Files => ({
    'k3s/ansible.cfg': `[defaults]\nroles_path = parts\n${settings}`,
    'k3s/site.yml': '- {hosts: web, roles: [node]}\n',
    'k3s/parts/node/tasks/main.yml': '- command: join\n',
  });
  const task = (text: string): Files => ({ 'k3s/parts/node/tasks/main.yml': `- ${text}\n` });
  const layouts = {
    'that names the outer inventory': { ...single, ...nested('inventory = ../hosts\n') },
    'that names none': { ...single, ...nested('') },
    'below a typed inventory': { ...typed, ...site('command: uptime'), ...nested('') },
    'with its own hosts': { ...single, ...nested(''), 'k3s/hosts': '[web]\nnode1\n' },
    'beside another project': { ...below('shop', single), ...nested('') },
  };
  for (const [name, files] of Object.entries(layouts))
    check([
      {
        title: `${name} is gated with its settings`,
        files,
        edit: task('template: {src: gone.j2, dest: /a}'),
        line: `${gate} -r`,
        exitCode: 1,
        says: ['`gone.j2` does not exist'],
      },
      {
        title: `${name} is linted`,
        files,
        edit: task('{command: join, notify: Restart}'),
        line: 'lint -r --strict',
        exitCode: 1,
        says: ['lint/missing-handler'],
      },
    ]);
  check([
    {
      title: 'is no project if it is a role',
      files: {
        ...single,
        ...setting('hosts\nroles_path = vendor'),
        ...below('vendor', nested('')),
      },
      line: 'lint',
      exitCode: 0,
      says: ['hosts: '],
      omits: 'the project in',
    },
    {
      title: 'leaves the outer playbooks to the outer settings',
      files: {
        ...layouts['that names none'],
        ...setting('hosts\nroles_path = own'),
        'own/app/tasks/main.yml': '- command: a\n',
      },
      edit: { 'site.yml': '- {hosts: web, roles: [app]}\n' },
      exitCode: 0,
      says: ['The gate passes'],
      omits: 'Not known',
    },
  ]);
});

describe('a project with an old fault', () => {
  const conflict = { ...single, hosts: '[web\nweb1\n', 'rotate.yml': play('a: b\n   c: d') };
  const repair = { hosts: single.hosts };
  const damaged = { ...single, 'group_vars/web/vault.yml': ' $ANSIBLE_VAULT;1.1;AES256\n 3131\n' };
  const failing = { ...single, ...site('command: serve {{ nope }}') };
  const refused = { ...single, ...site('{command: a, shell: b}') };

  check([
    {
      title: 'lets the repair pass',
      files: conflict,
      edit: repair,
      exitCode: 0,
      says: ['The gate passes', 'the old side has an error in `hosts`'],
    },
    {
      title: 'stops a repair that breaks another file',
      files: conflict,
      edit: { ...repair, ...site('a: b\n   c: d') },
      line: 'diff --tasks --fail-on failure',
      exitCode: 1,
      says: ['`site.yml` has an error in line'],
      omits: 'rotate.yml',
    },
    {
      title: 'gives no review of a repair without the gate',
      files: conflict,
      edit: repair,
      line: 'diff',
      exitCode: 2,
      says: ['has errors'],
    },
    {
      title: 'compares all else beside a damaged vault',
      files: damaged,
      edit: site('command: date'),
      line: 'diff --tasks',
      exitCode: 1,
      says: ['uptime → date', 'group_vars/web/vault.yml'],
      omits: '\nx ',
    },
    {
      title: 'passes the gate beside a damaged vault',
      files: damaged,
      edit: site('command: date'),
      exitCode: 0,
      says: ['uptime → date'],
    },
    {
      title: 'does not list an old failure for a new host',
      files: failing,
      edit: { hosts: '[web]\nweb1\nweb2\n' },
      exitCode: 0,
      says: ['The gate passes'],
      omits: '\nx ',
    },
    {
      title: 'does not list a playbook that Ansible refused before',
      files: refused,
      edit: site('{command: c, shell: b}'),
      exitCode: 0,
      says: ['The gate passes'],
      omits: '\nx ',
    },
  ]);
});

describe('a source that Git ignores', () => {
  const files = { ...single, '.gitignore': '*.key\n/inventory-script\nlocal.yml\n' };
  const copies = site('copy: {src: app.key, dest: /etc/app}');
  const linked = { ...files, ...typed, hosts: undefined, ...setting('inventory.yaml') };
  const link = { 'inventory-script': { linkTo: join(projectRoot, 'bin/inventory-script') } };
  const failure = 'diff --tasks --fail-on failure';

  check([
    {
      title: 'is no missing file',
      files: { ...files, ...site('copy: {content: a, dest: /etc/app}') },
      edit: { ...copies, 'files/app.key': 'Kp3private\n' },
      line: failure,
      exitCode: 0,
      says: ['/etc/app'],
      omits: 'Kp3private',
    },
    {
      title: 'is no missing template',
      files,
      edit: site('template: {src: app.key, dest: /etc/app}'),
      line: failure,
      exitCode: 0,
      says: ['/etc/app'],
      omits: 'does not exist',
    },
    {
      title: 'is no missing file of tasks',
      files,
      edit: site('include_tasks: local.yml'),
      line: failure,
      exitCode: 0,
      says: ['The gate passes'],
    },
    ...['diff', 'diff -r', 'diff --markdown'].flatMap((line) =>
      [link, {}].map((onDisk) => ({
        title: `removes no host in ${line} if it is the link to the program, which ${onDisk === link ? 'exists' : 'is absent'}`,
        files: linked,
        edit: { ...onDisk, ...setting('inventory-script') },
        line,
        exitCode: 0,
        says: ['no differences'],
        omits: 'removed',
      })),
    ),
  ]);
});
