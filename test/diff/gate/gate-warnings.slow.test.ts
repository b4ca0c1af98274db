/** `diff --tasks --fail-on warning`: which findings of `lint` are new, and what a review shows of them. */
import { expect } from 'chai';
import { runCommandLine } from '../../support/command-line.js';
import { describeBothWays, diffFolders, diffWorkingTree } from '../../support/diff/diff-edits.js';
import { testRepository, type Files } from '../../support/repository.js';

interface Gated {
  readonly gate: string;
  readonly failures: readonly unknown[];
  readonly warnings?: readonly { code: string; place: string; subject?: string }[];
}

const flags = ['--tasks', '--fail-on', 'warning'];
const parse = ({ stdout }: { stdout: string }): Gated => JSON.parse(stdout) as Gated;

/** Each warning as its code, subject, file and line. */
const listWarnings = (run: { stdout: string }): readonly string[] | undefined =>
  parse(run).warnings?.map(({ code, subject = '-', place }) =>
    [code, subject, place.replace(/:\d+$/, '')].join(' '),
  );

const inventory = (rest = 'hosts: [{name: web1}]'): string => `plugin: inventory-script\n${rest}\n`;

/** The first task is in line 5. */
const site = (...tasks: string[]): string =>
  ['- hosts: all', '  handlers:', '    - {name: reload, command: reload}', '  tasks:']
    .concat(tasks.map((task) => (task.startsWith('#') ? `    ${task}` : `    - ${task}`)))
    .join('\n') + '\n';

const fine = '{file: {path: /one, state: absent}, notify: reload}';
const slip = '{file: {path: /two, state: absent}, notify: relaod}';
const badMode = (mode: number): string => `{file: {path: /a, mode: ${mode}}}`;
const levels = (level: string): string =>
  `[inventory_script_lint]\nlint/missing-handler = ${level}\n`;

const rows: readonly (readonly [title: string, old: Files, edit: Files, warnings: string[]])[] = [
  [
    'a new finding',
    { 'site.yml': site(fine) },
    { 'site.yml': site(fine, slip) },
    ['lint/missing-handler relaod site.yml:6'],
  ],
  [
    'a finding in an unchanged file',
    { 'site.yml': site('import_tasks: more.yml'), 'more.yml': `- ${fine}\n` },
    { 'site.yml': site('import_tasks: more.yml').replace('name: reload', 'name: restart') },
    ['lint/missing-handler reload more.yml:1'],
  ],
  [
    'a renamed group that a task still reads',
    {
      'inventory.yaml': inventory('tags: {cache: {}}\nhosts: [{name: web1, tags: [cache]}]'),
      'site.yml': site('{debug: {msg: "{{ groups.cache }}"}, when: ansible_os_family == "Debian"}'),
    },
    { 'inventory.yaml': inventory('tags: {redis: {}}\nhosts: [{name: web1, tags: [redis]}]') },
    ['lint/missing-group cache site.yml:5'],
  ],
  [
    'an old finding in another line',
    { 'site.yml': site(slip) },
    { 'site.yml': site(fine, slip) },
    [],
  ],
  [
    'an old finding in a renamed file',
    { 'site.yml': site(slip, badMode(644)) },
    { 'site.yml': undefined, 'web.yml': site(slip, badMode(755)) },
    [],
  ],
  [
    'an old finding in a task that moves to another file',
    { 'site.yml': site(slip) },
    { 'site.yml': site('import_tasks: more.yml'), 'more.yml': `- ${slip}\n` },
    [],
  ],
  [
    'an old finding with more hosts',
    { 'site.yml': site(slip) },
    { 'inventory.yaml': inventory('hosts: [{name: "web[1:3]"}]') },
    [],
  ],
  [
    'a second finding with the same subject, above the first',
    { 'site.yml': site(fine, slip) },
    { 'site.yml': site('{file: {path: /zero, state: absent}, notify: relaod}', fine, slip) },
    ['lint/missing-handler relaod site.yml:5'],
  ],
  [
    'a finding with another subject in place of an old one',
    { 'site.yml': site(slip) },
    { 'site.yml': site('{file: {path: /two, state: absent}, notify: restart}') },
    ['lint/missing-handler restart site.yml:5'],
  ],
  [
    'a finding in a file that the old side could not read',
    { 'site.yml': `${site(slip)}  - [\n` },
    { 'site.yml': site(slip) },
    [],
  ],
  [
    'a finding in a role that only a repaired playbook reaches',
    { 'site.yml': '- {hosts: all, roles: [app]\n', 'roles/app/tasks/main.yml': `- ${slip}\n` },
    { 'site.yml': '- {hosts: all, roles: [app]}\n' },
    [],
  ],
  [
    'a finding with a comment',
    { 'site.yml': site(fine) },
    { 'site.yml': site(fine, '# inventory-script: ignore lint/missing-handler', slip) },
    [],
  ],
  [
    'a finding whose level is a hint',
    { 'site.yml': site(fine), 'ansible.cfg': levels('hint') },
    { 'site.yml': site(fine, slip) },
    [],
  ],
  [
    'an old finding whose level is raised',
    { 'site.yml': site(slip), 'ansible.cfg': levels('off') },
    { 'site.yml': site(fine, slip), 'ansible.cfg': levels('error') },
    [],
  ],
  [
    'a task that is delegated to a host which the change disables',
    {
      'inventory.yaml': inventory('hosts: [{name: web1}, {name: db1}]'),
      'site.yml': site('{command: migrate, delegate_to: db1}'),
    },
    { 'inventory.yaml': inventory('hosts: [{name: web1}, {name: db1, disabled: new disk}]') },
    ['lint/disabled-host db1 site.yml:5'],
  ],
];

describeBothWays('diff --fail-on warning', (diff) => {
  for (const [title, old, edit, warnings] of rows)
    it(`${warnings.length > 0 ? 'stops' : 'passes'} ${title}`, async () => {
      const run = await diff({ 'inventory.yaml': inventory(), ...old }, edit, [...flags, '--json']);
      expect(listWarnings(run), run.stderr).to.deep.equal(warnings);
      expect([run.exitCode, parse(run).failures]).to.deep.equal([Math.min(warnings.length, 1), []]);
    });
});

describe('the warnings of a review', () => {
  const project = { 'inventory.yaml': inventory(), 'site.yml': site(fine) };
  const edit = {
    'site.yml': site(fine, slip, '{file: {path: /three, state: absent}, notify: relaod}'),
  };

  it('stand in the first line, and once for all places', async () => {
    const { stdout } = await diffFolders(project, edit, flags);
    expect(stdout).to.match(/^1 new warning stops the gate\. /);
    expect(stdout).to.include(
      [
        'Warnings',
        '? lint/missing-handler: relaod (did you mean reload?)  site.yml:6 and site.yml:7',
        '    A task notifies a handler that its play does not have.',
        '  to accept a warning, add `# inventory-script: ignore CODE`',
      ].join('\n'),
    );
  });

  it('are not looked for with `--fail-on failure`', async () => {
    const run = await diffFolders(project, edit, ['--tasks', '--fail-on', 'failure', '--json']);
    expect([run.exitCode, parse(run).warnings]).to.deep.equal([0, undefined]);
  });

  const failing: readonly (readonly [string, Files])[] = [
    ['a misspelled name', { 'site.yml': site('{command: "run {{ app_prot }}"}') }],
    ['a misspelled definition', { 'group_vars/all.yml': 'app_prot: 80\n' }],
    ['a broken template', { 'templates/a.j2': '{{ app_port }\n' }],
    ['a missing template', { 'site.yml': site('{template: {src: b.j2, dest: /a}}') }],
    ['a broken playbook', { 'site.yml': `${site(fine)}  - [\n` }],
  ];
  for (const [title, broken] of failing)
    it(`do not repeat the failure for ${title}`, async () => {
      const old = {
        ...project,
        'group_vars/all.yml': 'app_port: 80\n',
        'templates/a.j2': '{{ app_port }}\n',
        'site.yml': site('{template: {src: a.j2, dest: /a}}'),
      };
      const run = await diffWorkingTree(old, broken, [...flags, '--json']);
      expect([run.exitCode, listWarnings(run)]).to.deep.equal([1, []]);
    });

  it('are listed once for several inventories', async () => {
    const old = {
      'site.yml': site(fine),
      'prod/inventory.yaml': inventory(),
      'stage/inventory.yaml': inventory(),
    };
    const run = await diffWorkingTree(old, { 'site.yml': site(slip) }, ['-r', ...flags, '--json']);
    expect([run.exitCode, parse(run).gate, listWarnings(run)]).to.deep.equal([
      1,
      'fails',
      ['lint/missing-handler relaod site.yml:5'],
    ]);
  });

  it('leave out what a file refutes that Git ignores', async () => {
    const when = (name: string): string =>
      site(`{command: "run {{ ${name} }}", when: ansible_lsb}`);
    const old = {
      ...project,
      '.gitignore': 'local.*\n',
      'group_vars/all/main.yml': 'app_port: 80\n',
      'other.yml': site('{command: "run {{ app_port }}"}'),
    };
    const warn = async (ignored: Files): Promise<readonly string[] | undefined> => {
      const { write, system } = testRepository(old);
      write({
        'site.yml': `${when('app_prot')}    - template: {src: local.j2, dest: /a}\n`,
        ...ignored,
      });
      return listWarnings(await runCommandLine(system(), ['diff', ...flags, '--json']));
    };
    expect(await warn({})).to.deep.equal(['lint/never-set app_prot site.yml:5']);
    expect(await warn({ 'group_vars/all/local.yml': 'app_prot: 1\n' })).to.deep.equal([]);
  });

  for (const [title, task, template, expected] of [
    ['a template', 'template: {src: app.j2, dest: /a}', '{% end %}', 'lint/broken-jinja'],
    ['a type', 'command: "run {{ 1 + [] }}"', 'x', 'lint/conditional-failure'],
    ['a type, where errors are ignored', 'command: "run {{ 1 + [] }}", ignore_errors: true', 'x'],
    ['a type, with the tag `never`', 'command: "run {{ 1 + [] }}", tags: never', 'x'],
    ['a message of `fail`', 'fail: {msg: "{{ 1 + [] }}"}', 'x'],
    ['an assertion', 'assert: {that: 1 > 2}', 'x'],
  ] as const)
    it(`${expected ? 'have one' : 'have no'} entry for a mistake in ${title}, under a condition`, async () => {
      const { write, system } = testRepository({ ...project, 'app.j2': 'x' });
      write({
        'site.yml': site(`{${task}, when: ansible_facts.system == 'GNU'}`),
        'app.j2': template,
      });
      const listed = listWarnings(await runCommandLine(system(), ['diff', ...flags, '--json']));
      expect(listed?.map((line) => line.split(' ')[0])).to.deep.equal(expected ? [expected] : []);
    });

  it('leave out a name that only looks undefined because Ansible refuses its playbook', async () => {
    const play = (section: string): string =>
      `- hosts: all\n  ${section}:\n    - {ping: {}, register: probe}\n    - {ping: {}, when: probe.failed}\n`;
    const { write, system } = testRepository({ ...project, 'site.yml': play('post_tasks') });
    write({ 'site.yml': play('post_install') });
    const run = await runCommandLine(system(), ['diff', ...flags, '--json']);
    expect([run.exitCode, listWarnings(run)]).to.deep.equal([1, []]);
  });

  it('show no value, although the messages of `lint` would', async () => {
    const planted = {
      'inventory.yaml': inventory('hosts: [{name: web1, vars: {ansible_host: 192.0.2.777}}]'),
      'group_vars/all.yml': 'tokens:\n  zqk: 1\n  zqk: 2\ndb_password: "zqv{{"\n',
      'unused.yml': site(
        '{service: {name: a, state: zqv}, no_log: true}',
        '{command: "login --password zqv {{ a", no_log: true}',
      ).replace('all', 'none'),
    };
    const run = await diffFolders(project, planted, [...flags, '--json']);
    expect(run.exitCode, run.stderr).to.equal(1);
    expect(parse(run).warnings?.map(({ code }) => code)).to.include.members([
      'lint/duplicate-key',
      'lint/impossible-address',
      'lint/unknown-choice',
      'lint/broken-jinja',
    ]);
    expect(JSON.stringify(parse(run).warnings)).to.not.match(/zq|777/);
    for (const view of ['--verbose', '--markdown']) {
      const { stdout } = await diffFolders(project, planted, [...flags, view]);
      expect(/Warnings[^]*to accept a warning/.exec(stdout)?.[0]).to.match(
        /^(?![^]*(?:zq|777))Warnings/,
      );
    }
  });

  const tasks = [
    '{template: {src: app.j2, dest: /a.json}}',
    '{command: "run {{ depot }}", ignore_errors: true}',
  ];
  const conditional = `{command: "run {{ 1 + [] }}", when: ansible_facts.system == 'GNU'}`;
  for (const [line, change] of [
    ['lint/left-undefined: depot  site.yml:6', { 'group_vars/all.yml': '{}\n' }],
    ['lint/unparsable-output: /a.json  app.j2:1', { 'app.j2': '{"a": 1 "b": 2}' }],
    ['lint/conditional-failure  site.yml:7', { 'site.yml': site(...tasks, conditional) }],
    [
      'lint/uncommitted-role: ports  site.yml:7',
      { 'site.yml': `${site(...tasks)}- {hosts: all, roles: [ports]}\n` },
    ],
  ] as const)
    it(`have the line \`${line}\`, which \`lint\` cannot find`, async () => {
      const { write, system } = testRepository({
        ...project,
        'site.yml': site(...tasks),
        'group_vars/all.yml': 'depot: north\n',
        'app.j2': '{"a": 1, "b": 2}',
        'requirements.yml': 'roles: []\n',
        'ansible.cfg':
          '[inventory_script_lint]\nlint/never-set = off\nlint/undefined-variable = off\n',
      });
      write(change);
      const { stdout, exitCode } = await runCommandLine(system(), ['diff', ...flags]);
      expect(stdout).to.include(`Warnings\n? ${line}\n`);
      expect(exitCode).to.equal(1);
    });

  it('have comments that `lint` does not call unused', async () => {
    const codes = [
      'left-undefined',
      'conditional-failure',
      'unparsable-output',
      'uncommitted-role',
    ];
    const comment = `# inventory-script: ignore ${codes.map((code) => `lint/${code}`).join(', ')}`;
    const { system } = testRepository({ ...project, 'site.yml': site(comment, fine) });
    const { stdout, stderr, exitCode } = await runCommandLine(system(), ['lint', '--strict']);
    expect([exitCode, /unused-ignore|unknown-code/.test(stdout + stderr)]).to.deep.equal([
      0,
      false,
    ]);
  });
});
