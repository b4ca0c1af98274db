/** Projects that are broken or hostile: the answer says what it does not know, and stays in the project. */
import { expect } from 'chai';
import { temporaryFolder } from '../../support/ansible.js';
import { runCommandLine } from '../../support/command-line.js';
import { systemWith } from '../../support/lint-findings.js';
import { writeFiles, type Files } from '../../support/repository.js';
import { vaultText } from '../../support/vault.js';

/** Returns a function that asks for `port`, which is 1 in the inventory. */
function project(files: Files, env: Record<string, string> = {}) {
  const inventory = 'hosts: [{name: web1, vars: {port: 1}}]\n';
  const system = systemWith({ 'inventory.yaml': inventory, ...files }, env);
  return (command = 'get', flags = ['--playbook', 'site.yml']) =>
    runCommandLine(system, [command, 'web1', 'port', '-v', ...flags]);
}

const site = (play: string): Files => ({ 'site.yml': `- {hosts: all, ${play}}\n` });

describe('outside the project,', () => {
  it('a folder cannot pass for a role or collection', async () => {
    const outside = temporaryFolder('outside');
    writeFiles(outside, { 'home/user/vars.yml': 'port: 4242\n' });
    const ways: readonly (readonly [string, Files])[] = [
      ['home', { 'ansible.cfg': `[defaults]\nroles_path = ${outside}\n` }],
      ['a.b.app', { 'collections/ansible_collections/a/b': { linkTo: outside } }],
      ['home.user.app', { 'collections/ansible_collections': { linkTo: outside } }],
    ];
    for (const [name, files] of ways) {
      const get = project({
        ...site(`roles: [${name}], vars_files: [${outside}/home/user/vars.yml]`),
        ...files,
      });
      const { stdout, stderr } = await get();
      expect(stdout, name).to.equal('1\n');
      expect(stderr, name).to.include('vars.yml` is outside the project');
    }
  });

  it('a file of an installed role is read whether or not a play has named the role before', async () => {
    const installed = temporaryFolder('roles');
    writeFiles(installed, { 'app/vars/main.yml': 'port: 4242\n' });
    const get = project(site(`vars_files: [${installed}/app/vars/main.yml]`), {
      ANSIBLE_ROLES_PATH: installed,
    });
    expect((await get()).stdout).to.equal('4242\n');
  });

  it('an installed collection is read, also if it is a link to a checkout', async () => {
    const installed = temporaryFolder('collections');
    writeFiles(installed, {
      'checkout/roles/app/vars/main.yml': 'port: 4242\n',
      'ansible_collections/a/b': { linkTo: '../../checkout' },
    });
    const get = project(site('roles: [a.b.app]'), { ANSIBLE_COLLECTIONS_PATH: installed });
    expect((await get()).stdout).to.equal('4242\n');
  });

  it('an installed role is read if it is a link to a checkout, but no other linked folder is', async () => {
    const installed = temporaryFolder('roles');
    writeFiles(installed, {
      'checkout/defaults/main.yml': 'other: 1\n',
      'checkout/port.yml': 'port: 4242\n',
      'private/port.yml': 'port: 5\n',
      'roles/app': { linkTo: '../checkout' },
      'roles/other': { linkTo: '../private' },
    });
    const get = project(
      site(`vars_files: [${installed}/checkout/port.yml, ${installed}/private/port.yml]`),
      { ANSIBLE_ROLES_PATH: `${installed}/roles` },
    );
    const { stdout, stderr } = await get();
    expect(stdout).to.equal('4242\n');
    expect(stderr).to.include('private/port.yml` is outside the project');
  });

  it('an installed role is read from any folder of roles, if it has the files of a role', async () => {
    const [empty, installed] = [temporaryFolder('roles'), temporaryFolder('roles')];
    writeFiles(installed, {
      'app/vars/main': 'port: 4242\n',
      'app/vars/README': '',
      'other/vars/domain': 'port: 5\n',
    });
    const get = project(
      site(`vars_files: [${installed}/app/vars/main, ${installed}/other/vars/domain]`),
      {
        ANSIBLE_ROLES_PATH: `${empty}:${installed}`,
      },
    );
    expect((await get()).stdout).to.equal('4242\n');
  });

  it('a named playbook brings the files beside it', async () => {
    const other = temporaryFolder('other');
    writeFiles(other, { ...site('vars_files: [port.yml]'), 'port.yml': 'port: 4242\n' });
    const { stdout } = await project({})('get', ['--playbook', `${other}/site.yml`]);
    expect(stdout).to.equal('4242\n');
  });

  for (const manifest of ['galaxy.yml', 'MANIFEST.json'])
    it(`a collection with ${manifest} is read through a link in the project`, async () => {
      const checkout = temporaryFolder('checkout');
      writeFiles(checkout, { [manifest]: '', 'roles/app/vars/main.yml': 'port: 4242\n' });
      const get = project({
        ...site('roles: [a.b.app]'),
        'collections/ansible_collections/a/b': { linkTo: checkout },
      });
      expect((await get()).stdout).to.equal('4242\n');
    });
});

describe('get warns of', () => {
  const setsPort = '- set_fact: port=hunter2\n';
  const role = (file: string, content: Files[string]): Files => ({
    ...site('roles: [app]'),
    [`roles/app/${file}`]: content,
  });
  const chain = (link: (at: number) => readonly [string, string]): Files =>
    Object.fromEntries(Array.from({ length: 66 }, (_, at) => link(at)));
  const cases: readonly (readonly [string, (outside: string) => Files, string])[] = [
    [
      'encrypted tasks of a role',
      () => role('tasks/main.yml', vaultText(setsPort, 'pw')),
      'is encrypted',
    ],
    [
      'tasks of a role with an error',
      () => role('tasks/main.yml', `${setsPort}- [\n`),
      'has an error',
    ],
    [
      'included tasks with an error',
      () => ({ ...site('tasks: [{include_tasks: a.yml}]'), 'a.yml': '- include_vars: [\n' }),
      '`a.yml` has an error',
    ],
    [
      'tasks of a role that link outside',
      (outside) => role('tasks', { linkTo: outside }),
      'is outside the project',
    ],
    [
      'variables of a role that link outside',
      (outside) => role('vars/main', { linkTo: outside }),
      '`roles/app/vars/main`',
    ],
    [
      'variables that are a text',
      () => role('vars/main.yml', 'port=2\n'),
      'is not a map of variables',
    ],
    [
      'an imported playbook outside',
      (outside) => ({ 'site.yml': `- import_playbook: ${outside}/main.yml\n` }),
      'is outside the project',
    ],
    [
      'included tasks outside',
      (outside) => site(`tasks: [{include_tasks: ${outside}/main.yml}]`),
      'is outside the project',
    ],
    [
      'included variables outside',
      (outside) => site(`tasks: [{include_vars: ${outside}/main.yml}]`),
      'is outside the project',
    ],
    [
      'a first file that is outside',
      (outside) =>
        site(`tasks: [{include_vars: "{{ item }}", with_first_found: [${outside}/main.yml]}]`),
      'is outside the project',
    ],
    [
      'encrypted handlers of a role',
      () => role('handlers/main.yaml', vaultText(setsPort, 'pw')),
      'is encrypted',
    ],
    [
      'a role that depends on itself',
      () => role('meta/main.yml', 'dependencies: [app]\n'),
      'depends on itself',
    ],
    [
      'files that import each other',
      () => ({
        ...site('tasks: [{include_tasks: a.yml}]'),
        'a.yml': '- import_tasks: b.yml\n',
        'b.yml': '- import_tasks: a.yml\n',
      }),
      '`a.yml` imports itself',
    ],
    [
      'task files that are nested too deeply',
      () => ({
        ...site('tasks: [{include_tasks: 0.yml}]'),
        ...chain((at) => [`${at}.yml`, `- include_tasks: ${at + 1}.yml\n`]),
      }),
      'task files are nested too deeply',
    ],
    [
      'roles that are nested too deeply',
      () => ({
        ...site('roles: [r0]'),
        ...chain((at) => [`roles/r${at}/meta/main.yml`, `dependencies: [r${at + 1}]\n`]),
      }),
      'roles are nested too deeply',
    ],
    [
      'a play with too many tasks',
      () => ({
        ...site(`tasks: [{include_tasks: a.yml, loop: [${'1,'.repeat(99)}]}]`),
        'a.yml': '- include_tasks: b.yml\n'.repeat(510),
        'b.yml': setsPort,
      }),
      'too many tasks to follow',
    ],
    [
      'a playbook that is a map',
      () => ({ 'site.yml': 'hosts: all\n' }),
      '`site.yml` is not a list of plays',
    ],
  ];
  for (const [title, files, message] of cases)
    it(title, async () => {
      const outside = temporaryFolder('outside');
      writeFiles(outside, { 'main.yml': setsPort });
      expect((await project(files(outside))()).stderr).to.include(message);
    });

  it('encrypted tasks also with their password, and explain shows nothing of them', async () => {
    const ask = project({ ...role('tasks/main.yml', vaultText(setsPort, 'pw')), pw: 'pw' });
    const flags = ['--playbook', 'site.yml', '--vault-password-file', 'pw'];
    expect((await ask('get', flags)).stderr).to.include('is encrypted');
    expect((await ask('explain', flags)).stdout).to.not.include('hunter2');
  });
});

it('get says why a file cannot be decrypted', async () => {
  const ask = project({
    ...site('vars_files: [a.yml]'),
    'a.yml': vaultText('port: 2\n', 'pw'),
    pw: 'other',
  });
  const { stderr } = await ask('get', ['--playbook', 'site.yml', '--vault-password-file', 'pw']);
  expect(stderr).to.include('`a.yml` cannot be decrypted');
});

describe('explain finds', () => {
  const setsPort = 'vars: {port: 5}';
  const reads = 'tasks: [{debug: {var: port}}]';
  const cases: readonly (readonly [string, Files, string])[] = [
    [
      'a play whose regular expression it cannot decide',
      { 'site.yml': `- {hosts: "~(?i:WEB)1++", ${setsPort}, ${reads}}\n` },
      'sees 5, if it runs on web1',
    ],
    [
      'a playbook that is indented',
      { 'site.yml': `---\n    - name: A\n      hosts: all\n      ${setsPort}\n      ${reads}\n` },
      'sees 5',
    ],
    [
      'a playbook with wide gaps after its dashes',
      { 'site.yml': `-     name: A\n      hosts: all\n      ${setsPort}\n      ${reads}\n` },
      'sees 5',
    ],
    [
      'the vars of a task in JSON',
      site('tasks: [{"debug": {"var": "port"}, "vars": {"port": 5}}]'),
      'sees 5',
    ],
    [
      'the tasks of a file that includes itself through links',
      {
        ...site('tasks: [{include_tasks: t.yml}, {debug: {var: port}}]'),
        't.yml': '- include_tasks: a/t.yml\n- include_tasks: b/t.yml\n- set_fact: {port: 5}\n',
        a: { linkTo: '.' },
        b: { linkTo: '.' },
      },
      'wins       5  t.yml:3',
    ],
    [
      'a play with thousands of open brackets in its patterns',
      site(
        `${setsPort}, ${reads}}\n- {hosts: ["${'[1'.repeat(50_000)}", "x,${'[1'.repeat(50_000)}"]`,
      ),
      'sees 5',
    ],
    [
      'the candidates for a name in vars_files that is too costly to evaluate',
      {
        ...site(`vars_files: ["v{{ 'a' * 10**10 }}.yml"], ${reads}`),
        'v1.yml': 'port: 5\n',
      },
      'may apply  5',
    ],
  ];
  for (const [title, files, text] of cases)
    it(title, async () => {
      expect((await project(files)('explain', [])).stdout).to.include(text);
    });
});

describe('the warning about a missing file', () => {
  for (const [vars, name] of [
    ['{db_password: hunter2}', 'db_password'],
    ['{db: {password: hunter2}}', 'db.password'],
  ])
    it(`does not show the unencrypted \`${name}\``, async () => {
      const { stderr } = await project(
        site(`vars: ${vars}, vars_files: ["x/{{ ${name} }}.yml"]`),
      )();
      expect(stderr).to.include('only a run decides').and.not.include('hunter2');
    });

  it('shortens a huge name', async () => {
    const { stderr } = await project(site(`vars_files: [${'a/'.repeat(5000)}b.yml]`))();
    expect(stderr).to.include('…` does not exist').and.have.length.below(500);
  });
});

describe('explain', () => {
  it('names a playbook that is too large', async () => {
    const explain = project({ 'site.yml': `- hosts: all\n${'# filler\n'.repeat(500_000)}` });
    expect((await explain('explain', [])).stdout).to.include('`site.yml` is larger than 4 MiB');
  });

  it('with --all hides the values of encrypted files, also with their password', async () => {
    const system = systemWith({
      'inventory.yaml': 'hosts: [{name: web1}]\n',
      ...site('vars_files: [secret.yml]'),
      'secret.yml': vaultText('db: {token: hunter2}\n', 'open'),
      password: 'open\n',
    });
    const explain = (...words: string[]) =>
      runCommandLine(system, ['explain', '--all', '-v', ...words]);
    expect((await explain('db')).stderr).to.include('`secret.yml` is encrypted');
    for (const format of ['text', 'json']) {
      const flags = ['--format', format, '--vault-password-file', 'password'];
      const { exitCode, stdout } = await explain('db', ...flags);
      expect(exitCode).to.equal(0);
      expect(stdout)
        .to.include('<redacted>')
        .and.not.match(/hunter2|token/);
      const [present, absent] = [
        await explain('db.token', ...flags),
        await explain('db.other', ...flags),
      ];
      expect(present.stdout.replaceAll('db.token', 'db.other')).to.equal(absent.stdout);
      expect(present.exitCode).to.equal(absent.exitCode);
    }
  });

  it('notes what a play sets, however many variables were evaluated before', async () => {
    const names = Array.from({ length: 50 }, (_, index) => `v${index + 10}`);
    const vars = names.map((name) => `${name}: 1, ${name}_copy: "{{ ${name} }}"`).join(', ');
    const system = systemWith({
      'inventory.yaml': `hosts: [{name: web1, vars: {${vars}}}]\n`,
      ...site('vars: {v57: 2}, roles: [app]'),
      'roles/app/tasks/main.yml': '- set_fact: {v58: 2}\n- set_fact: {"{{ a }}59": 2}\n',
    });
    const { stderr } = await runCommandLine(system, ['hosts', '--evaluate', '--vars', '--json']);
    expect(stderr.match(/(?<=a play may set `)\w+/g)).to.deep.equal(['v57', 'v58', 'v59']);
  });
});
