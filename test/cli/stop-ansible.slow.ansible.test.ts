/** A broken inventory stops real plays without any setting, while all other callers see it fail. */
import { symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { run } from '../../scripts/tools/ansible-core.mjs';
import { ansibleVersions, tool } from '../support/ansible.js';
import { enabledPlugins, pluginConfig, withCollection, writeFolder } from '../support/plugin.js';

const shebang = '#!/usr/bin/env inventory-script\n';
const broken = 'plugin: inventory-script\nhosts: [{name: web1, tags: [nope]}]\n';
const localPlay = '- hosts: localhost\n  gather_facts: false\n  tasks:\n';
const files = {
  'inventory.yaml*': shebang + broken,
  'emptied.yaml*': `${shebang}# hosts\n`,
  'emptied-plain.yaml': `${shebang}# hosts\n`,
  'plain.yaml': broken,
  'plugin.yml': pluginConfig,
  'other.ini': 'other\n',
  'site.yml': `${localPlay}    - debug: {msg: has run}\n`,
  'callers.yml': `${localPlay}    - {command: ./inventory.yaml --list, register: task, failed_when: false}
    - {debug: {msg: "{{ lookup('pipe', 'exec ./inventory.yaml --list') }}"}, register: piped, ignore_errors: true}
    - assert: {that: [task.rc == 1, task.stdout == '', piped is failed, "'returned 1' in piped.msg"]}
`,
  'outer.yaml':
    'plugin: inventory-script\nhosts: []\nhost_sources: {inner: {type: ansible, inventory: inventory.yaml, fields: {id: string}}}\n',
};
const plugin = { ...withCollection, ANSIBLE_INVENTORY_ENABLED: enabledPlugins.join() };

const stops: readonly (readonly [title: string, sources: string, shows: string, env?: object])[] = [
  ['the script, before another source', 'inventory.yaml -i other.ini', 'check/unknown-tag'],
  ['the link, after another source', 'other.ini -i inventory-script', 'check/unknown-tag'],
  ['a script with only comments', 'emptied.yaml', 'syntax/empty'],
  [
    'a script whose errors are hidden',
    'inventory.yaml',
    'run_inventory_script_validate',
    { ANSIBLE_INVENTORY_PLUGIN_SCRIPT_STDERR: 'false' },
  ],
  ['the plugin', 'plain.yaml -i other.ini', 'check/unknown-tag', plugin],
  ['the plugin, for a file with only comments', 'emptied-plain.yaml', 'syntax/empty', plugin],
  ['the configuration file of the plugin', 'plugin.yml', 'check/unknown-tag', withCollection],
];

for (const ansible of await ansibleVersions())
  describe(`a broken inventory with ${ansible.label}`, () => {
    const cwd = writeFolder(files);
    symlinkSync(tool, join(cwd, 'inventory-script'));
    // The program looks at its parent, so Ansible must not be preloaded.
    const PATH = `${ansible.programs}:${ansible.environment.PATH}`;
    const shell = (line: string, env = {}) =>
      run('/bin/sh', ['-c', line], { cwd, env: { ...ansible.environment, PATH, ...env } });

    for (const [title, sources, shows, env] of stops)
      it(`stops the play through ${title}`, async () => {
        const line = `true | ansible-playbook -i ${sources} site.yml`;
        const { code, stdout, stderr } = await shell(line, env);
        expect({ code, stdout }, stderr).to.deep.equal({ code: 1, stdout: '' });
        expect(stderr.replaceAll(/\s/g, '')).to.include(shows);
      });

    it('fails for a shell and in a pipe', async () => {
      const line = './inventory.yaml --list; echo $?; (./inventory-script --list; echo $?) | cat';
      expect((await shell(line)).stdout).to.equal('1\n1\n');
    });

    it('fails for a task, and for a lookup whose shell replaces itself', async () => {
      const { code, stdout, stderr } = await shell('ansible-playbook callers.yml');
      expect(code, stdout + stderr).to.equal(0);
    });

    for (const [line, env] of [
      ['-i outer.yaml refresh', {}],
      ['-i other.ini -i plugin.yml import --all-variables', withCollection],
    ] as const)
      it(`fails for the Ansible that \`${line}\` starts`, async () => {
        const { code, stderr } = await shell(`inventory-script ${line}`, env);
        expect(code).to.equal(1);
        expect(stderr)
          .to.match(/Ansible cannot read.*`nope`/)
          .and.not.include('loop');
      });
  });
