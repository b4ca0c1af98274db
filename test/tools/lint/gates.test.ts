/** Findings of `lint` that need more than a table of texts: the mode of a file, and what the output leaves out. */
import { chmodSync } from 'node:fs';
import { expect } from 'chai';
import { runCommandLine } from '../../support/command-line.js';
import { expectFindings, listFindings, systemWith } from '../../support/lint-findings.js';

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
