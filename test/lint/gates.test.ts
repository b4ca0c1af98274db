/** Findings of `lint` that need more than a table of texts: the mode of a file, and what the output leaves out. */
import { chmodSync } from 'node:fs';
import { expect } from 'chai';
import { runCommandLine } from '../support/command-line.js';
import { expectFindings, listFindings, systemWith } from '../support/lint-findings.js';

describe('lint/not-executable', () => {
  const shebang = '#!/usr/bin/env inventory-script\nplugin: inventory-script\n';
  const plugin = '[inventory]\nenable_plugins = inventory_script.core.inventory\n';
  for (const [title, head, mode, config, expected] of [
    [
      'a shebang without the mode',
      shebang,
      0o644,
      '',
      ['inventory.yaml:1 warning lint/not-executable: chmod +x inventory.yaml'],
    ],
    ['an executable file', shebang, 0o755, '', []],
    ['a file without a shebang', '', 0o644, '', []],
    ['the plugin', shebang, 0o644, plugin, []],
  ] as const)
    it(`finds ${expected.length} for ${title}`, async () => {
      const system = systemWith({
        'inventory.yaml': `${head}hosts: [{name: a}]\n`,
        'ansible.cfg': config,
      });
      chmodSync(`${system.cwd}/inventory.yaml`, mode);
      expectFindings(await listFindings(system, []), expected);
    });
});

describe('lint --strict fails where validate --strict does', () => {
  for (const [code, files] of [
    ['syntax/reads-differently', { 'inventory.yaml': 'hosts: [{name: a, vars: {mode: 0644}}]\n' }],
    ['check/variable-name', { 'inventory.yaml': 'hosts: [{name: a, vars: {1st: 1}}]\n' }],
    [
      'ansible/vars-file-type',
      {
        'inventory.yaml': 'variables: {size: integer}\nhosts: [{name: a}]\nansible: {lint: {ansible/vars-file-type: warning}}\n',
        'host_vars/a.yml': 'size: large\n',
      },
    ],
  ] as const)
    it(`for ${code}, which is only a warning without the flag`, async () => {
      const system = systemWith(files);
      for (const [line, expected] of [
        ['validate --strict', 1],
        ['lint --strict', 1],
        ['lint -r --strict', 1],
        ['lint', 0],
      ] as const) {
        const { exitCode, stderr } = await runCommandLine(system, line.split(' '));
        expect([exitCode, stderr.split(`[${code}]`).length - 1], line).to.deep.equal([expected, 1]);
      }
    });
});

it('lint reports a name that Ansible sets itself only once', async () => {
  const system = systemWith({ 'inventory.yaml': 'hosts: [{name: a, vars: {environment: a}}]\n' });
  expectFindings(await listFindings(system, []), [
    'inventory.yaml:1 warning lint/replaced-by-ansible: `environment`',
  ]);
});

describe('the plural of a key that only another tag sets', () => {
  const inventory = (first: string, second: string): string =>
    `tags:\n  a: {vars: {${first}}}\n  b: {vars: {${second}}}\nhosts: [{name: x, tags: [a, b]}]\n`;

  it('is a hint inside a map', async () => {
    const text = inventory('nginx: {workers: 4}', 'nginx: {worker: 8}');
    expectFindings(await listFindings(systemWith({ 'inventory.yaml': text }), []), [
      'inventory.yaml:3 hint lint/similar-key: did you mean `workers`?',
    ]);
  });

  it('is accepted for a whole variable', async () => {
    const text = inventory('workers: 4', 'worker: 8');
    expectFindings(await listFindings(systemWith({ 'inventory.yaml': text }), []), []);
  });
});

describe('lint/broken-jinja in a password', () => {
  for (const format of ['text', 'json', 'sarif'])
    it(`shows no part of it in ${format}`, async () => {
      const system = systemWith({
        'inventory.yaml': 'hosts: [{name: a}]\n',
        'host_vars/a.yml': 'db_password: "x{{kiwi mango}}"\n',
        'site.yml': '- {hosts: all, tasks: [debug: {var: db_password}]}\n',
      });
      const { stdout, stderr } = await runCommandLine(system, [
        'lint',
        '--color',
        '--format',
        format,
      ]);
      expect(stdout + stderr)
        .to.include('Jinja cannot parse this value')
        .and.not.match(/kiwi|mango/);
    });
});
