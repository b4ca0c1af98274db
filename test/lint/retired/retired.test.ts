/** The rules of `lint` for wrong keys of `ansible_facts`, and for what a newer Ansible drops. */
import { expect } from 'chai';
import {
  expectFindings,
  listFindings,
  systemWith,
  type LintRow,
  type ReportedFinding,
} from '../../support/lint-findings.js';
import type { Files } from '../../support/repository.js';
import {
  deprecationPlaybook,
  deprecationRows,
  keyRows,
  projectOfReads,
  settingRows,
  variableRows,
} from './rows.js';

const codes = /^lint\/(?:wrong-fact-key|dead-setting|injected-fact|deprecated|broken-condition)$/;

async function lint(files: Files, env = {}): Promise<readonly ReportedFinding[]> {
  const system = systemWith({ 'inventory.yaml': 'hosts: [{name: web1}]\n', ...files }, env);
  const findings = await listFindings(system, ['inventory.yaml']);
  expect(findings.filter(({ severity }) => severity === 'error')).to.deep.equal([]);
  return findings.filter(({ code }) => codes.test(code));
}

const play = (...tasks: readonly string[]): string =>
  `- hosts: all\n  tasks:\n${tasks.map((task) => `    - ${task}\n`).join('')}`;
const show = (text: string): string => `debug: {msg: "${text}"}`;
const config = (line: string): Files => ({ 'ansible.cfg': `[defaults]\n${line}\n` });

const readsFacts = {
  'site.yml': play(show('{{ ansible_kernel }}'), 'template: {src: motd.j2, dest: /etc/motd}'),
  'templates/motd.j2': '{{ ansible_managed }}\n{{ ansible_hostname }} {{ ansible_eth0.mtu }}\n',
};

const installedRole = {
  'roles/ntp/meta/.galaxy_install_info': 'version: 1.0.0\n',
  'roles/ntp/tasks/main.yml': `- ${show('{{ ansible_kernel }} {{ play_hosts }}')}\n  when: "{{ 1 > 0 }}"\n`,
  'site.yml': '- hosts: all\n  roles: [ntp]\n',
};

const rows: readonly LintRow[] = [
  [
    'counts the facts that are read as variables in one hint',
    readsFacts,
    ['site.yml:3 hint lint/injected-fact: 3 places read a fact as a variable'],
  ],
  [
    'accepts them if the setting is on',
    { ...readsFacts, ...config('inject_facts_as_vars = yes') },
    [],
  ],
  [
    'counts a place once, however many plays use it',
    {
      'site.yml': '- {hosts: all, roles: [app]}\n- {hosts: web1, roles: [app]}\n',
      'roles/app/tasks/main.yml': `- ${show('{{ ansible_kernel }}')}\n`,
    },
    ['roles/app/tasks/main.yml:1 hint lint/injected-fact: 1 place reads'],
  ],
  [
    'takes neither a local name nor an unknown one for a fact',
    {
      'site.yml': play(show('{% set ansible_env = 1 %}{{ ansible_env }} {{ ansible_vault_file }}')),
    },
    [],
  ],
  ['counts nothing in an installed role', installedRole, []],
  [
    'warns of an installed role that fails',
    { ...installedRole, ...config('inject_facts_as_vars = false') },
    ['roles/ntp/tasks/main.yml:1 warning lint/injected-fact: `ansible_kernel` is not defined'],
  ],
  [
    'finds a wrong key in a template with a header, and in `map`',
    {
      'site.yml': play('template: {src: motd.j2, dest: /etc/motd}'),
      'templates/motd.j2':
        "#jinja2: trim_blocks: False\n\n{{ groups.all | map('extract', hostvars, ['ansible_facts', 'host']) }}\n",
    },
    ['templates/motd.j2:3 warning lint/wrong-fact-key: write `hostvars[…].ansible_host`'],
  ],
  [
    'spares a wrong key in a variable that nothing reads',
    { 'site.yml': play(show('hi')), 'group_vars/all.yml': 'login: "{{ ansible_facts.user }}"\n' },
    [],
  ],
  [
    'spares a result that is registered as `ansible_facts`',
    {
      'site.yml': play(
        '{setup: {}, register: ansible_facts}',
        show('{{ ansible_facts.ansible_facts }}'),
      ),
    },
    [],
  ],
  [
    'leaves a broken condition in `{{ }}` to its own rule',
    { 'site.yml': play('{debug: {}, when: "{{ [1] }}"}', '{debug: {}, when: "{{ 1 }} > 0"}') },
    [
      'site.yml:3 warning lint/broken-condition: gives a list',
      'site.yml:4 warning lint/broken-condition: inside its expression',
    ],
  ],
  ...['yaml', 'community.general.yaml'].map((name): LintRow => [
    `knows the callback ${name}`,
    config(`stdout_callback = ${name}`),
    ['ansible.cfg:2 hint lint/deprecated: `callback_result_format = yaml`'],
  ]),
  ['accepts another callback', config('stdout_callback = default'), []],
  [
    'knows the setting `ansible_managed`',
    config('# ansible_managed\nansible_managed = Keep out'),
    ['ansible.cfg:3 hint lint/deprecated: ansible-core 2.23 drops the setting'],
  ],
  ["skips the user's own settings", { '.ansible.cfg': '[defaults]\nresult_format = yaml\n' }, []],
];

describe('facts, and what a newer Ansible drops', () => {
  for (const [title, files, expected] of rows)
    it(title, async () => {
      expectFindings(await lint(files), expected);
    });

  it('warns once for each file if the environment turns the variables off', async () => {
    expectFindings(await lint(readsFacts, { ANSIBLE_INJECT_FACT_VARS: 'false' }), [
      'site.yml:3 warning lint/injected-fact: `ansible_kernel` is not defined',
      'templates/motd.j2:2 warning lint/injected-fact: `ansible_hostname` and `ansible_eth0` are not',
    ]);
  });

  it('gives one hint for inventories that differ in their counts', async () => {
    const system = systemWith({
      ...readsFacts,
      'inventories/staging/inventory.yaml': 'hosts: [{name: web1}]\n',
      'inventories/production/inventory.yaml':
        'hosts: [{name: web2, vars: {label: "{{ ansible_fqdn }}"}}]\n',
    });
    const findings = await listFindings(system, ['--recursive', 'inventories']);
    expect(
      findings.filter(({ code }) => codes.test(code)).map(({ message }) => message.slice(0, 8)),
    ).to.deep.equal(['4 places']);
  });

  it('counts the deprecated words of each kind', async () => {
    const findings = await lint({ 'site.yml': deprecationPlaybook });
    expectFindings(findings, [
      'site.yml:5 hint lint/deprecated: 1 place reads `play_hosts`',
      'site.yml:7 hint lint/deprecated: 4 conditions have `{{ }}`',
    ]);
    const lines = findings.flatMap((hint) => [hint, ...hint.related]).map(({ line }) => line);
    expect(lines).to.deep.equal(
      deprecationRows.flatMap(([, isDeprecated], index) => (isDeprecated ? index + 5 : [])),
    );
  });

  for (const [text, , finding] of settingRows)
    it(`${finding ? 'reports' : 'accepts'} ${JSON.stringify(text)}`, async () => {
      expectFindings(
        await lint({ 'ansible.cfg': `${text}\n` }),
        finding ? [`ansible.cfg:2 warning lint/dead-setting: ${finding}`] : [],
      );
    });
});

for (const [code, reads, settings] of [
  ['lint/wrong-fact-key', keyRows, ''],
  ['lint/injected-fact', variableRows, 'inject_facts_as_vars = false'],
] as const)
  describe(code, () => {
    let findings: readonly ReportedFinding[];

    before(async () => {
      findings = await lint(projectOfReads(reads, settings));
    });

    for (const [index, [expression, finding]] of reads.entries())
      it(`${finding ? 'reports' : 'accepts'} ${expression}`, () => {
        const path = `rows/${index}.yml`;
        expectFindings(
          findings.filter(({ file }) => file === path),
          finding ? [`${path}:2 warning ${code}: ${finding}`] : [],
        );
      });
  });
