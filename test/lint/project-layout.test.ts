/** Findings about where the files of a project lie, and about playbooks that cannot be parsed. */
import { expect } from 'chai';
import { runCommandLine } from '../support/command-line.js';
import {
  expectFindings,
  listFindings,
  systemWith,
  type LintRow,
} from '../support/lint-findings.js';

const hosts = 'plugin: inventory-script\nhosts: [{name: web1}]\n';
const play = (keys = ''): string => `- {hosts: all, ${keys}tasks: [debug: {msg: "{{ port }}"}]}\n`;
const project = {
  'ansible.cfg': '[defaults]\ninventory = prod/inventory.yaml\n',
  'prod/inventory.yaml': hosts,
  'playbooks/site.yml': play(),
  'group_vars/all/a.yml': 'port: 80\n',
  'group_vars/all/b.yml': 'name_of_site: shop\n',
};
const unloaded = [
  'group_vars/all/a.yml:1 warning lint/unloaded-vars: move it to `prod/group_vars`, or to `playbooks/group_vars`',
];
const linkTo = (path: string) => ({ linkTo: path });

const rows: readonly LintRow[] = [
  ['lies beside neither', {}, unloaded],
  [
    'lies beside a playbook that only imports',
    { 'all.yml': '- import_playbook: playbooks/site.yml\n' },
    unloaded,
  ],
  ['lies beside a play', { 'all.yml': play() }, []],
  ['lies beside another inventory', { 'staging.ini': '[web]\nweb2\n' }, []],
  ['lies beside an ignored inventory', { '.gitignore': '/hosts\n' }, []],
  ['is linked', { 'playbooks/group_vars': linkTo('../group_vars') }, []],
  ['is linked by another environment', { 'stage/group_vars': linkTo('../group_vars') }, []],
  ['has a linked file', { 'prod/group_vars/all.yml': linkTo('../../group_vars/all/a.yml') }, []],
  [
    'is named in `vars_files`',
    { 'playbooks/site.yml': play('vars_files: [../group_vars/all/a.yml], ') },
    [],
  ],
  [
    'is named in `include_vars`',
    { 'playbooks/site.yml': play('pre_tasks: [include_vars: {dir: ../group_vars}], ') },
    [],
  ],
  ['is copied by a script', { 'run.sh': 'cp -r group_vars prod/\n' }, []],
  ['is in the folder of `--playbook-dir`', {}, [], '--playbook-dir=.'],
  [
    'is in the folder of `playbook_dir`',
    { 'ansible.cfg': `${project['ansible.cfg']}playbook_dir = .\n` },
    [],
  ],
  [
    'has a comment that accepts it',
    { 'group_vars/all/a.yml': '# inventory-script: ignore lint/unloaded-vars\nport: 80\n' },
    [],
  ],
  [
    'has such a comment, and no `ansible.cfg`',
    {
      'ansible.cfg': undefined,
      'group_vars/all/a.yml': '# inventory-script: ignore lint/unloaded-vars\nport: 80\n',
    },
    [],
    '--inventory=prod/inventory.yaml',
  ],
];

describe('`group_vars` in the top folder', () => {
  const listUnloaded = async (files: LintRow[1], args: readonly string[]) =>
    (await listFindings(systemWith({ ...project, ...files }), args)).filter(({ code }) =>
      /unloaded-vars|unused-ignore/.test(code),
    );

  for (const [title, files, expected, flag] of rows)
    it(`${expected.length > 0 ? 'is reported' : 'passes'} if it ${title}`, async () => {
      expectFindings(await listUnloaded(files, flag === undefined ? [] : [flag]), expected);
    });

  it('is reported once for several inventories', async () => {
    expect(await listUnloaded({ 'stage/inventory.yaml': hosts }, ['--recursive'])).to.have.length(
      1,
    );
  });
});

describe('an unused role in a subfolder of `roles`', () => {
  it('has defaults like any other', async () => {
    const system = systemWith({
      'inventory.yaml': hosts,
      'site.yml': play(),
      'roles/linux/proxy/defaults/main.yml': 'port: 80\n',
    });
    const { stdout } = await runCommandLine(system, ['explain', '--all', 'port']);
    expect(stdout).to.include('default of role proxy');
  });
});

describe('a playbook that cannot be parsed', () => {
  const broken = '- hosts: all\n  tasks: [\n';

  it('is an error', async () => {
    const system = systemWith({ 'inventory.yaml': hosts, 'site.yml': broken });
    expectFindings(await listFindings(system, []), [
      'site.yml:1 error lint/broken-playbook: Ansible cannot run it',
    ]);
    expect((await runCommandLine(system, ['lint'])).exitCode).to.equal(1);
  });

  it('is reported only with its error if it is named', async () => {
    const findings = await listFindings(
      systemWith({ 'inventory.yaml': hosts, 'site.yml': broken }),
      ['site.yml'],
    );
    expect(findings.map(({ code }) => code)).to.deep.equal(['syntax/invalid']);
  });

  it('is not reported among templates', async () => {
    expectFindings(
      await listFindings(systemWith({ 'inventory.yaml': hosts, 'templates/site.yml': broken }), []),
      [],
    );
  });
});
