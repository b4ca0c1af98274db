/**
 * A finding that got another code still obeys the ignore comments and levels of the former one. If a test here
 * fails, fix the product: users have these comments in their files.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { codes, type Code } from '../../src/base/diagnostics/codes.js';
import { isAnyLintCode } from '../../src/base/diagnostics/lint-codes.js';
import { takenOver } from '../../src/base/diagnostics/moved-findings.js';
import { mayBeSilenced } from '../../src/formats/yaml/ignore-comments.js';
import { projectRoot } from '../support/ansible.js';
import { runCommandLine } from '../support/command-line.js';
import { importServers } from '../support/import.js';
import { createProject, type ReportedFinding } from '../support/lint-findings.js';

const servers = await importServers();

/** The warnings and hints since 42e0bf04 that no release has reported in any way. */
const newChecks: readonly Code[] = [
  'check/match-wildcard',
  'lint/vault-order',
  'ansible/unfixed-order',
  'ansible/leaked-variable',
  'lint/missing-group',
  'lint/missing-handler',
  'lint/never-set',
  'lint/overwritten-result',
  'lint/missing-file',
  'lint/refused-file',
  'lint/unloaded-vars',
  'lint/misspelled-key',
  'lint/read-without-host',
  'lint/unlisted-host',
  'lint/lost-keyword',
  'lint/misdirected-task',
  'lint/broken-jinja',
  'lint/literal-jinja',
  'lint/not-executable',
  'lint/lost-text',
  'lint/impossible-name',
  'lint/misspelled-setting',
  'lint/impossible-address',
  'lint/alias-wins',
  'lint/merged-group',
  'lint/disabled-host',
  'lint/unknown-argument',
  'lint/unknown-choice',
  'lint/unknown-module',
  'lint/unknown-filter',
  'lint/decimal-mode',
  'lint/list-as-text',
  'lint/wrong-fact-key',
  'lint/unusable-argument',
  'lint/misread-result',
  'lint/damaged-template',
  'lint/dead-setting',
  'lint/injected-fact',
  'lint/deprecated',
  'lint/left-undefined',
  'lint/conditional-failure',
  'lint/unparsable-output',
  'lint/uncommitted-role',
  'lint/lost-inventory',
  'check/range-in-variable',
  'resolve/transport-replaced',
  'source/null-field',
  'source/newer-state',
  'source/merge-conflict',
  'source/split-at-spaces',
  'lint/ignored-by-jump',
  'ansible/shared-socket',
];

type Texts = Readonly<Record<string, string>>;

/** `#!` marks the line of the comment, above the finding of the release. */
type Row = readonly [code: Code, former: Code, files: Texts, command?: string];

const web = { hosts: '[web]\nweb1\n' };
const grouped = (condition: string): Texts => ({
  'inventory.yaml': `hosts: [{name: a, vars: {role: db}}]\nansible:\n  groups:\n    #!\n    web: ${condition}\n`,
});
const yamlHosts = (lines: string): Texts => ({ 'hosts.yml': `mail:\n  hosts:\n    #!\n${lines}` });
const sshRole = {
  'site.yml': '- {hosts: web, roles: [ssh]}\n',
  'roles/ssh/defaults/main.yml': 'ssh_a: 1\nssh_b: 1\nssh_c: 1\n',
};
const misspelledRole = {
  ...web,
  ...sshRole,
  'site.yml': '- hosts: web\n  tasks:\n    #!\n    - include_role:\n        name: shs\n',
};

const moved: readonly Row[] = [
  [
    'lint/broken-file',
    'lint/not-checked',
    { ...web, ...sshRole, 'roles/ssh/tasks/main.yml': '#!\n- ping:\n- debug: {\n' },
  ],
  [
    'lint/broken-playbook',
    'lint/not-checked',
    { ...web, 'site.yml': '#!\n- hosts: web\n  tasks: [\n' },
  ],
  [
    'lint/duplicate-host',
    'import/unused-value',
    { hosts: '[mail]\n#!\nmx1 queue=1\nmx1 queue=2\n' },
  ],
  ['lint/duplicate-host', 'lint/duplicate-key', yamlHosts('    mx1: {a: 1}\n    mx1: {a: 2}\n')],
  ['lint/duplicate-host', 'lint/duplicate-key', yamlHosts('    mx1:\n    mx1:\n')],
  ['lint/replaced-by-ansible', 'import/ansible-warning', { hosts: '#!\nweb1 environment=a\n' }],
  ['lint/dotted-name', 'import/ansible-warning', { hosts: '[web]\n#!\nweb1 shop.port=1\n' }],
  [
    'lint/missing-prefix',
    'import/ansible-warning',
    { ...web, 'group_vars/web.yml': '#!\nbecome: true\n' },
  ],
  [
    'lint/missing-prefix',
    'lint/unread-variable',
    { ...web, ...sshRole, 'group_vars/web.yml': '#!\nssh_port: 2\n' },
  ],
  [
    'lint/always-true-condition',
    'lint/false-as-string',
    {
      hosts: '[web]\n#!\nweb1 tls=false\n',
      'site.yml': '- {hosts: web, tasks: [{ping: , when: tls}]}\n',
    },
  ],
  [
    'lint/misspelled-path',
    'lint/missing-file',
    {
      ...web,
      'files/banner.txt': '',
      'site.yml': '#!\n- {hosts: web, tasks: [copy: {src: bannre.txt, dest: /a}]}\n',
    },
  ],
  ['lint/misspelled-path', 'lint/not-checked', misspelledRole],
  ['lint/misspelled-path', 'lint/uncommitted-role', misspelledRole],
  [
    'lint/range-in-pattern',
    'lint/unmatched-name',
    { hosts: 'node[1:3]\n', 'site.yml': '#!\n- {hosts: "node[1:2]", tasks: []}\n' },
  ],
  [
    'lint/local-task-on-host',
    'lint/lost-keyword',
    {
      'inventory.yaml': 'hosts: [{name: a, transport: {type: ssh}}]\n',
      'site.yml': '#!\n- {hosts: all, connection: local, tasks: [ping: {}]}\n',
    },
  ],
  ['lint/unknown-name', 'lint/empty-group', grouped("rol | default('') == 'web'")],
  [
    'lint/unknown-name',
    'resolve/expression-skipped',
    { 'inventory.yaml': 'hosts: [{name: a}]\nansible:\n  compose:\n    #!\n    b: missing\n' },
  ],
  ['resolve/not-a-condition', 'resolve/expression-skipped', grouped('role'), 'validate'],
  [
    'syntax/odd-space',
    'check/variable-name',
    { 'inventory.yaml': 'hosts: []\nvars:\n  #!\n  a\u00a0: 1\n' },
    'validate',
  ],
];

/** The former code never reported these. */
const others: readonly Row[] = [
  ['lint/broken-file', 'lint/not-checked', { ...web, 'group_vars/db.yml': '#!\na: [\n' }],
  ['lint/duplicate-host', 'import/unused-value', { hosts: '[mail]\n#!\nmx1 a=1\nmx1 b=2\n' }],
  ['lint/duplicate-host', 'lint/duplicate-key', { hosts: '[mail]\n#!\nmx1 a=1\nmx1 a=2\n' }],
  ['lint/replaced-by-ansible', 'import/ansible-warning', { hosts: '#!\nweb1 group_names=a\n' }],
  ['lint/missing-prefix', 'import/ansible-warning', { hosts: '#!\nweb1 ssh_port=2\n' }],
  ['lint/missing-prefix', 'lint/unread-variable', { hosts: '#!\nweb1 ssh_port=2\n' }],
  ['lint/unknown-name', 'lint/empty-group', grouped("rol | default('') != 'web'")],
];

async function run(
  files: Texts,
  { comment = '', levels = '', command = 'lint', server = servers[0] },
) {
  const texts = Object.entries(files).map(
    ([path, text]) => [path, text.replace('#!', `#${comment}`)] as const,
  );
  const folder = createProject({
    ...Object.fromEntries(texts),
    'ansible.cfg': `[inventory_script_lint]\n${levels}\n`,
  });
  const system = server.systemIn(folder);
  const env = { ...system.env, ANSIBLE_CONFIG: undefined };
  const args = [command, '--format', 'json', Object.keys(files)[0] ?? ''];
  const { stdout } = await runCommandLine({ ...system, env }, args);
  const { diagnostics } = JSON.parse(stdout) as { diagnostics: ReportedFinding[] };
  return diagnostics.map(({ severity, code }) => `${severity} ${code}`).join('\n');
}

const ignoring = (code: Code): string => ` inventory-script: ignore ${code}`;

describe('a finding that got another code', function () {
  this.timeout(120_000);

  for (const [index, [code, former, files, command = 'lint']] of moved.entries())
    it(`${index + 1}: ${code} obeys ${former}`, async () => {
      // Only newer versions of Ansible warn of reserved names.
      for (const server of former === 'import/ansible-warning' ? servers : [servers[0]]) {
        const silenced = await run(files, { comment: ignoring(former), command, server });
        for (const gone of [code, former, 'lint/unused-ignore'])
          expect(silenced).not.to.include(gone);
      }
      if (!isAnyLintCode(former)) expect(await run(files, { command })).to.include(code);
      else {
        expect(await run(files, { levels: `${former} = off` })).not.to.include(code);
        expect(await run(files, { levels: `${former} = error` })).to.include(`error ${code}`);
      }
    });

  for (const [code, former, files] of others)
    it(`${former} does not silence another ${code}`, async () => {
      const options = { comment: ignoring(former), levels: `${former} = off` };
      expect(await run(files, options)).to.include(code);
    });

  it('obeys the level of its own code first', async () => {
    const levels = 'import/unused-value = off\nlint/duplicate-host = error';
    expect(await run({ hosts: 'mx1 a=1\nmx1 a=2\n' }, { levels })).to.equal(
      'error lint/duplicate-host',
    );
  });

  it('stays if a comment silences only some of the former findings', async () => {
    const files = {
      'hosts.yml':
        'a:\n  hosts:\n    mx1:\n      #!\n      b: 1\n      c: 1\nall:\n  children:\n    a:\n      hosts:\n        mx1: {b: 2, c: 2}\n',
    };
    expect(await run(files, { comment: ignoring('import/unused-value') })).to.equal(
      'warning lint/duplicate-host',
    );
  });

  it('has a row for each entry of `takenOver`', () => {
    const entries = Object.entries(takenOver).flatMap(([code, all]) =>
      all.map((former) => `${code} ${former}`),
    );
    expect([...new Set(moved.map(([code, former]) => `${code} ${former}`))]).to.have.members(
      entries,
    );
  });

  it('is not overlooked when a code is added', () => {
    const names = readFileSync(
      join(projectRoot, 'test/fixtures/releases/42e0bf04/names.txt'),
      'utf8',
    );
    const added = Object.keys(codes).filter(
      (code) => mayBeSilenced(code) && !names.includes(` codes.${code}\n`) && !(code in takenOver),
    );
    expect(
      added,
      'add the code to `takenOver` if a release reported its findings, or else to `newChecks`',
    ).to.have.members(newChecks);
  });
});
