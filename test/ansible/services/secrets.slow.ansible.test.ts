/** Which files count as secret if their variables come from files that are encrypted as a whole. Each row is one file. */
import { expect } from 'chai';
import { execFileSync } from 'node:child_process';
import { chmodSync, existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { ansibleVersions, temporaryFolder } from '../../support/ansible.js';
import { runPlay } from '../../support/service-roles.js';
import { write, writeProject } from '../../support/services/services.js';

type Modes = readonly [folder: number, file: number];

const rows: readonly (readonly [
  template: string | object,
  isRefused: boolean,
  existing?: Modes,
])[] = [
  ['{{ token }}', true],
  ['{{ token | b64encode }}', true],
  ['{{ alias }}', true],
  ['{{ pin }}', true],
  ['{{ pin_alias }}', true],
  ['{{ login.password }}', true],
  ["{{ lookup('vars', 'token') }}", true],
  ["{{ lookup('ansible.builtin.vars', 'pin') }}", true],
  ["{{ vars['token'] }}", true],
  ["{% include 'part.j2' %}", true],
  ['{{ hostvars.b.remote_alias }}', true],
  ['{{ hostvars.b.nested.key }}', true],
  ["{{ lookup('template', 'part.j2') }}", true],
  ['{{ from_json }}', true],
  ['{{ from_play }}', true],
  ['{{ from_task }}', true],
  ['{{ from_option }}', true],
  ['{{ unlocked }}', true],
  ['{{ unlocked_pin }}', true],
  ["{{ lookup('file', 'crypt.txt') }}", true],
  ["{{ lookup('template', 'crypt.txt') }}", true],
  ["{% include 'crypt.txt' %}", true],
  [{ template: { file: 'crypt.txt' } }, true],
  [{ copy: { file: 'crypt.txt' } }, true],
  ['{{ typed }}', true],
  ['{{ typed_pin }}', true],
  ['{{ typed_default }}', true],
  ['{{ composed }}', true],
  ['{{ hostvars.b.typed_overridden }}', true],
  ['{{ typed_overridden }}', false],
  ['{{ hostvars.c.plain }}', false],
  ['{{ plain }}', false],
  ['{{ overridden }}', false],
  ['{{ token }}', true, [0o755, 0o644]],
  ['{{ token }}', true, [0o701, 0o604]],
  ['{{ token }}', false, [0o755, 0o640]],
  ['{{ token }}', false, [0o750, 0o644]],
];

const encrypted = {
  'group_vars/all/vault.yml':
    '{token: s3cret, pin: 4711, login: {password: s3cret}, overridden: s3cret}',
  'host_vars/b.yml': 'remote: s3cret',
  'host_vars/c.yml': 'unread: s3cret',
  'group_vars/all/more.json': '{"from_json": "s3cret"}',
  'play.vault.yml': 'from_play: s3cret',
  'task.vault.yml': 'from_task: s3cret',
  'option.vault.yml': 'from_option: s3cret',
};

const files = {
  ...encrypted,
  '.gitattributes': 'crypt.* filter=git-crypt\n',
  'group_vars/all/crypt.yml': '{unlocked: s3cret, unlocked_pin: 4712}',
  'crypt.txt': 's3cret',
  'crypt.yaml': `vars: {typed: s3cret, typed_pin: 4713, typed_overridden: s3cret}
defaults: {typed_default: s3cret}
services: {own: {order: 2, configs: {own: {"path": /own, template: {inline: s3cret}}}}}`,
  password: 'open-sesame',
  'part.j2': '{{ token }}',
  'group_vars/all/plain.yml':
    '{plain: 80, alias: "{{ token }}", pin_alias: "{{ pin }}", remote_alias: "{{ remote }}"}',
  'group_vars/all/nested.yml': 'nested: {key: "{{ remote }}"}',
  'host_vars/a.yml': 'overridden: open',
  'site.yml': `- hosts: a
  gather_facts: false
  vars_files: [play.vault.yml]
  pre_tasks: [{include_vars: task.vault.yml}]
  roles: [inventory_script.core.services]`,
};

const configs = rows.map(([inline], index) => [
  `f${index}`,
  { path: `/${index}/file`, ...(typeof inline === 'string' ? { template: { inline } } : inline) },
]);
const inventory = `#!/usr/bin/env inventory-script\n${JSON.stringify({
  plugin: 'inventory-script',
  include: ['crypt.yaml'],
  ansible: { compose: { composed: 'typed | upper' } },
  tags: { box: { services: { app: {}, own: {} }, vars: { typed_overridden: 'own' } } },
  services: { app: { order: 1, configs: Object.fromEntries(configs) as object } },
  hosts: [{ name: 'a', tags: ['box'], transport: { type: 'local' } }, { name: 'b' }, { name: 'c' }],
})}`;

for (const ansible of await ansibleVersions())
  it(`refuses or hides exactly the files that read a variable of an encrypted file, with ${ansible.label}`, async () => {
    const [cwd, root] = [writeProject(inventory, files), temporaryFolder('root')];
    execFileSync('git', ['init', '-q'], { cwd });
    const password = '--vault-password-file=password';
    await ansible.run('ansible-vault', ['encrypt', password, ...Object.keys(encrypted)], { cwd });
    for (const [index, [, , modes]] of rows.entries()) {
      if (modes === undefined) continue;
      const path = join(root, `${index}/file`);
      write(path, '');
      chmodSync(dirname(path), modes[0]);
      chmodSync(path, modes[1]);
    }
    const options = ['-e', `services_root=${root}`, '-e', '@option.vault.yml', password, '--diff'];
    const { code, output } = await runPlay(ansible, cwd, ['site.yml', ...options]);
    const refused = rows.filter((_, index) => output.includes(`/${index}/file is made from a`));
    expect(refused, output).to.deep.equal(rows.filter(([, isRefused]) => isRefused));
    expect(output).to.include('/own is made from a').and.not.include('s3cret');
    expect([code, existsSync(join(root, 'var'))]).to.deep.equal([2, false]);
    const withModes = (text: string): string => text.replaceAll('"path":', '"mode":"0640","path":');
    write(join(cwd, 'inventory.yaml'), withModes(inventory), 0o755);
    write(join(cwd, 'crypt.yaml'), withModes(files['crypt.yaml']));
    const diff = await runPlay(ansible, cwd, ['site.yml', ...options, '--check']);
    expect(diff.code, diff.output).to.equal(0);
    expect(diff.output.match(/^\+(?!\+).*/gm)).to.deep.equal(['+own', '+80', '+80', '+open']);
  });
