/** What both levels of the gate and `lint` say about a name that nothing visible sets. */
import { expect } from 'chai';
import { runCommandLine } from '../../support/command-line.js';
import { listFindings, systemWith } from '../../support/lint-findings.js';
import { testRepository } from '../../support/repository.js';
import { filesOf, play } from '../gate/gate-projects.js';

type Files = Readonly<Record<string, string>>;

interface Review {
  readonly gate: string;
  readonly failures: readonly { readonly variable?: string }[];
  readonly warnings: readonly {
    readonly subject: string;
    readonly suggestion?: string | null;
    readonly remark?: string | null;
  }[];
}

const sideOf = (files: Files, side: 'old' | 'new'): Record<string, string> =>
  filesOf({ title: '', files, gate: 'passes' }, side);

async function review(files: Files, level = 'warning'): Promise<Review> {
  const { commit, system } = testRepository(sideOf(files, 'old'));
  commit(sideOf(files, 'new'));
  const flags = ['--tasks', '--fail-on', level, '--json'];
  const { stdout } = await runCommandLine(system(), ['diff', 'HEAD~1', 'HEAD', ...flags]);
  return JSON.parse(stdout) as Review;
}

/** Each expected entry is a name that stops the gate, and any suggestion. */
function checkRows(rows: readonly (readonly [string, Files, readonly string[]])[]): void {
  for (const [title, files, expected] of rows)
    it(`${expected.length > 0 ? 'stops' : 'passes'} ${title}`, async () => {
      const { gate, failures, warnings } = await review(files);
      expect([
        ...failures.map(({ variable }) => variable),
        ...warnings.map(({ subject, suggestion }) => [subject, suggestion ?? []].flat().join(' ')),
      ]).to.deep.equal(expected);
      expect(gate).to.equal(expected.length > 0 ? 'fails' : 'passes');
    });
}

const vault = '$ANSIBLE_VAULT;1.1;AES256\n3031';
const says = (code: string): string => `{debug: {msg: "{{ ${code} }}"}}`;
const besideMissingRole = (tasks: string): Files => ({
  'site.yml': play(tasks, 'roles: [acme.cache],'),
});
const newlyReads = (code: string): Files => besideMissingRole(says(`«1→${code}»`));

describe('a name that the play asks for', () => {
  const asks = [
    says('release.tag | mandatory'),
    says("release['tag'] | mandatory"),
    says('(release.tag) | ansible.builtin.mandatory'),
    `{assert: {that: "release['tag'] is defined"}}`,
  ];
  const deleted = { 'group_vars/all.yml': 'other: 1\n«release: {tag: a}→»' };

  for (const task of asks)
    it(`passes both levels if neither side defines it: ${task}`, async () => {
      for (const level of ['failure', 'warning'])
        expect((await review({ 'site.yml': play(`«→${task}»`) }, level)).gate).to.equal('passes');
    });

  checkRows([
    ...asks.flatMap((task) => [
      [`its deletion: ${task}`, { ...deleted, 'site.yml': play(task) }, ['release']] as const,
      [
        `its deletion beside a missing role: ${task}`,
        { ...deleted, ...besideMissingRole(task) },
        ['release'],
      ] as const,
    ]),
    [
      'a default that gives way to `mandatory`, beside a missing role',
      { ...deleted, ...besideMissingRole(says('release«→ | mandatory»')) },
      [],
    ],
    [
      'a slip that an assertion takes for granted',
      {
        'group_vars/all.yml': 'workers: 1',
        'site.yml': play(`${says('workers')}, «→{assert: {that: wrokers > 0}}»`),
      },
      ['wrokers workers'],
    ],
  ]);
});

describe('a default that only some hosts override', () => {
  const project = (task: string): Files => ({
    'inventory.yaml': 'plugin: inventory-script\nhosts: [{name: web1}, {name: web2}]',
    'site.yml': play('', 'roles: [acme.cache, app],'),
    'host_vars/web1.yml': 'app_timer: true',
    'roles/app/defaults/main.yml': 'app_user: a\n«app_timer: false→»',
    'roles/app/tasks/main.yml': `- ${task}`,
    'roles/app/templates/app.j2': '{{ app_user }} {{ app_timer }}',
  });
  const reads = says('app_timer');

  checkRows([
    [
      'its deletion, if a condition reads it',
      project('{ping: {}, when: app_timer}'),
      ['app_timer'],
    ],
    ['its deletion, if an argument reads it', project(reads), ['app_timer']],
    [
      'its deletion, if a template reads it',
      project('template: {src: app.j2, dest: /app}'),
      ['app_timer'],
    ],
    ['its deletion, if the read has a guard', project(says('app_timer | default(false)')), []],
    [
      'its deletion, if the other hosts skip the task',
      project(`{debug: {msg: "{{ app_timer }}"}, when: inventory_hostname == 'web1'}`),
      [],
    ],
    [
      'its deletion, if a fact may skip the task',
      project(`{debug: {msg: "{{ app_timer }}"}, when: ansible_os_family == 'Suse'}`),
      [],
    ],
    [
      'its deletion, if all hosts override it',
      { ...project(reads), 'host_vars/web2.yml': 'app_timer: false' },
      [],
    ],
    [
      'its deletion, if the other host has a vault',
      { ...project(reads), 'host_vars/web2.yml': vault },
      [],
    ],
    ['its move into a vault', { ...project(reads), 'group_vars/all.yml': `${vault}«→32»` }, []],
  ]);
});

describe('a new name that starts with `ansible_`', () => {
  const family = { 'group_vars/all.yml': 'ansible_nas_user: a\nansible_nas_domain: b' };
  checkRows([
    ['a slip in a fact', newlyReads('ansible_hostnme'), ['ansible_hostnme ansible_hostname']],
    [
      'a slip in a magic variable',
      newlyReads('ansible_play_host'),
      ['ansible_play_host ansible_play_hosts'],
    ],
    [
      'a slip in a setting',
      newlyReads('ansible_become_usr'),
      ['ansible_become_usr ansible_become_user'],
    ],
    [
      'one of a family of the project',
      { ...family, ...newlyReads('ansible_nas_email') },
      ['ansible_nas_email'],
    ],
    ['one of that family that is set', { ...family, ...newlyReads('ansible_nas_user') }, []],
    [
      'facts and settings, known or not',
      {
        'group_vars/all.yml': 'ansible_ssh_user: a\nansible_ssh_port: 2',
        ...newlyReads(
          '[ansible_user_uid, ansible_eth1, ansible_lan, ansible_net_model, ansible_ssh_timeout, ansible_loop_var]',
        ),
      },
      [],
    ],
  ]);
});

describe('a new name that lacks its last word', () => {
  const project = { 'group_vars/all.yml': 'cache_host_name: a', ...newlyReads('cache_host') };
  checkRows([
    ['it, although a missing role has its prefix', project, ['cache_host cache_host_name']],
    ['it beside a vault', { ...project, 'group_vars/web.yml': vault }, []],
    [
      'it if the longer name hands it on',
      { ...project, 'group_vars/all.yml': 'cache_host_name: "{{ cache_host }}"' },
      [],
    ],
  ]);
});

describe('a commit that repairs Jinja', () => {
  checkRows([['the names that it had before', besideMissingRole(says('depot «+→»')), []]]);
});

describe('a suggestion', () => {
  const project = (setter: string, reads: readonly string[]): Files => ({
    'group_vars/all.yml': `${setter}: 1`,
    ...besideMissingRole(reads.map(says).join(', ')),
  });
  const slip = 'max_client«s→»';

  checkRows([
    [
      'a slip in the read, and offers the old name',
      project('max_clients', [slip]),
      ['max_client max_clients'],
    ],
    [
      'a slip in the definition, and does not offer it',
      project(slip, ['max_clients']),
      ['max_clients'],
    ],
    [
      'a rename that forgets a read, and offers the new name',
      project(slip, [slip, 'max_clients']),
      ['max_clients max_client'],
    ],
  ]);

  it('of lint is left out if as many places have each name', async () => {
    const { stderr } = await runCommandLine(
      systemWith(sideOf(project('max_client', ['max_clients']), 'new')),
      ['lint'],
    );
    expect(stderr).to.contain('correct one of the two names').and.not.contain('did you mean');
  });

  it('gives way to a remark that names the slip', async () => {
    const { warnings } = await review(project(slip, ['max_clients']));
    expect(warnings[0]?.remark).to.contain('introduces `max_client`');
  });

  for (const [title, files] of [
    [
      'the read',
      { ...project('max_clients', ['max_client']), 'group_vars/web.yml': 'max_clients: 2' },
    ],
    [
      'the definition, which fewer places have',
      project('max_client', ['max_clients', 'max_clients']),
    ],
  ] as const)
    it(`of lint goes one way for a slip in ${title}`, async () => {
      const { stderr } = await runCommandLine(systemWith(sideOf(files, 'new')), ['lint']);
      expect(stderr)
        .to.contain('did you mean `max_clients`?')
        .and.not.contain('did you mean `max_client`?');
    });
});

describe('a value that reads itself', () => {
  const task = '{debug: {msg: "{{ code }}"}, vars: {code: "{{ code }}"}}';
  const included = play(`{include_vars: more.yml}, ${task}`);
  const rows: readonly (readonly [string, Files, number])[] = [
    ['`include_vars` loads a vault', { 'site.yml': included, 'more.yml': vault }, 0],
    [
      '`include_vars` loads a plain file without the name',
      { 'site.yml': included, 'more.yml': 'other: 1' },
      1,
    ],
    [
      'only `vars_files` loads a vault',
      { 'site.yml': play(task, 'vars_files: [more.yml],'), 'more.yml': vault },
      1,
    ],
    [
      'only another playbook includes a vault',
      { 'site.yml': play(task), 'other.yml': play('{include_vars: more.yml}'), 'more.yml': vault },
      1,
    ],
  ];
  for (const [title, files, count] of rows)
    it(`${count > 0 ? 'fails' : 'may work'} if ${title}`, async () => {
      const findings = await listFindings(systemWith(sideOf(files, 'new')), []);
      expect(findings.filter(({ code }) => code === 'lint/self-reference')).to.have.length(count);
    });
});
