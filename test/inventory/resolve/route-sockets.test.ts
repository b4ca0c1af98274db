/** The variables that `--list` gives a host for the socket of its route. */
import { expect } from 'chai';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { nodeSystem, overlay } from '../../../src/base/platform/system.js';
import { temporaryFolder } from '../../support/ansible.js';
import { runCommandLine } from '../../support/command-line.js';
import { writeFolder } from '../../support/plugin.js';
import { vaultText } from '../../support/vault.js';

type Texts = Readonly<Record<string, string>>;

const project = (text: string, files: Texts = {}): string =>
  writeFolder({ 'inventory.yaml': `plugin: inventory-script\n${text}\n`, ...files });

/** The path and the folder of the host `a`, with `|` between them. */
async function socketIn(cwd: string, env: Texts = {}): Promise<string> {
  const system = overlay(nodeSystem, { cwd, env: { HOME: '/home/ann', ...env } });
  const { stdout, stderr } = await runCommandLine(system, [join(cwd, 'inventory.yaml'), '--list']);
  expect(stderr).to.equal('');
  const { _meta } = JSON.parse(stdout) as {
    _meta: { hostvars: Record<string, Record<string, unknown>> };
  };
  const { ansible_control_path: path, ansible_control_path_dir: folder } = _meta.hostvars.a ?? {};
  return [path, folder].map((value) => JSON.stringify(value ?? null)).join('|');
}

const host = (fields: string): string => `hosts: [{name: a, ${fields}}]`;
const withArguments = (value: string): string => host(`vars: {ansible_ssh_common_args: ${value}}`);
const jump = host('transport: {proxy_jump: gate}');
const fixedIn = (parent: string): RegExp => new RegExp(`^""\\|"${parent}/[\\da-f]{8}"$`);
const fixed = fixedIn('~/.ansible/cp');
const folderInPlay = /^""\|.*"~\/\.ansible\/cp\/\{\{ /;
const pathInPlay = /%\(directory\)s\/\{\{ .*\|/;
const nothing = /^null\|null$/;
const secret = `!vault ${JSON.stringify(vaultText('-J gate', 'secret'))}`;
const inGroups =
  'tags: {t: {vars: {ansible_ssh_common_args: -J gate}}}\nhosts: [{name: a, tags: [t]}, {name: "b[1:9]", tags: [t]}]';

describe('the socket of a route', () => {
  const rows: readonly (readonly [title: string, inventory: string, expected: RegExp])[] = [
    ['a `proxy_jump`', jump, fixed],
    ['`-J` in `vars`', withArguments('-J gate'), fixed],
    ['`ProxyCommand` in `ssh_args`', host('vars: {ansible_ssh_args: -o ProxyCommand=nc}'), fixed],
    ['`ProxyJump` in `extra_args`', host('transport: {extra_args: -o ProxyJump=gate}'), fixed],
    [
      'the options of a plugin',
      host(
        'transport: {type: plugin, connection: ssh, options: {ansible_ssh_common_args: -J gate}}',
      ),
      fixed,
    ],
    [
      "a `ControlMaster=no` that loses to Ansible's own",
      host('transport: {proxy_jump: gate, extra_args: -o ControlMaster=no}'),
      fixed,
    ],
    ['`variables: groups`', `ansible: {variables: groups}\n${inGroups}`, fixed],
    ['`group_variables`', `ansible: {group_variables: true}\n${inGroups}`, fixed],
    [
      'a folder in `vars`',
      `vars: {ansible_control_path_dir: /run/cp}\n${jump}`,
      fixedIn('/run/cp'),
    ],
    [
      'a folder with a template',
      `vars: {ansible_control_path_dir: "{{ f }}"}\n${jump}`,
      pathInPlay,
    ],
    ['a `proxy_jump` with a template', host('transport: {proxy_jump: "{{ g }}"}'), pathInPlay],
    ['`-J` with a template', withArguments('"-J {{ g }}"'), folderInPlay],
    [
      '`-J` in another variable',
      `vars: {way: -J gate}\n${withArguments('"{{ way }}"')}`,
      folderInPlay,
    ],
    ['encrypted arguments', withArguments(secret), folderInPlay],
    [
      '`compose`',
      `ansible: {compose: {ansible_ssh_common_args: "'-J ' ~ g"}}\n${host('vars: {g: gate}')}`,
      folderInPlay,
    ],
    ['arguments without a route', withArguments('-C'), nothing],
    ['a template without a route', withArguments('"-F {{ file }}"'), nothing],
    ['a route that is turned off', withArguments('-o ProxyJump=none'), nothing],
  ];
  for (const [title, inventory, expected] of rows)
    it(`has the right form for ${title}`, async () => {
      expect(await socketIn(project(inventory))).to.match(expected);
    });

  const jumpInFile = 'ansible_ssh_common_args: -J gate\n';
  const plain = 'hosts: [{name: a, vars: {site: eu}}]';
  for (const [title, inventory, files, expected] of [
    ['`group_vars`', plain, { 'group_vars/all.yml': jumpInFile }, fixed],
    ['`host_vars`', plain, { 'host_vars/a/ssh.yml': jumpInFile }, fixed],
    ['the files of another host', plain, { 'host_vars/b.yml': jumpInFile }, nothing],
    [
      'the files of a keyed group',
      `ansible: {keyed_groups: [{key: site, prefix: site}]}\n${plain}`,
      { 'group_vars/site_eu.yml': jumpInFile },
      fixed,
    ],
    [
      'ansible.cfg',
      plain,
      { 'ansible.cfg': '[ssh_connection]\nssh_args = -o ProxyJump=gate\n' },
      fixed,
    ],
    [
      'another variable of the files',
      withArguments('"{{ way }}"'),
      { 'group_vars/all.yml': 'way: -J gate\n' },
      folderInPlay,
    ],
    [
      'a `!vault` value of a file',
      plain,
      { 'group_vars/all.yml': `ansible_ssh_common_args: ${secret}\n` },
      folderInPlay,
    ],
    [
      'an encrypted file',
      plain,
      { 'group_vars/all.yml': vaultText(jumpInFile, 'secret') },
      nothing,
    ],
    [
      'a file that chooses its own path',
      plain,
      { 'group_vars/all.yml': `${jumpInFile}ansible_control_path: /run/%%C\n` },
      nothing,
    ],
    [
      'a file with a folder',
      plain,
      { 'group_vars/all.yml': `${jumpInFile}ansible_control_path_dir: /run/cp\n` },
      fixedIn('/run/cp'),
    ],
    [
      'the inventory, above a path in `group_vars`',
      jump,
      { 'group_vars/all.yml': 'ansible_control_path: /run/%%C\n' },
      fixed,
    ],
    [
      'the inventory, below a folder in `host_vars`',
      jump,
      { 'host_vars/a.yml': 'ansible_control_path_dir: /run/cp\n' },
      pathInPlay,
    ],
  ] as const)
    it(`has the right form for a jump in ${title}`, async () => {
      expect(await socketIn(project(inventory, files))).to.match(expected);
    });

  it('follows a jump that a file or a setting gains, also from the cache', async () => {
    const cwd = project(plain, { 'group_vars/all.yml': 'a: 1\n' });
    const cache = {
      INVENTORY_SCRIPT_CACHE: '1',
      INVENTORY_SCRIPT_CACHE_DIR: join(temporaryFolder(), 'cache'),
    };
    expect(await socketIn(cwd, cache)).to.match(nothing);
    expect(await socketIn(cwd, { ...cache, ANSIBLE_SSH_ARGS: '-J gate' })).to.match(fixed);
    expect(await socketIn(cwd, cache)).to.match(nothing);
    writeFileSync(join(cwd, 'group_vars/all.yml'), jumpInFile);
    expect(await socketIn(cwd, cache)).to.match(fixed);
  });

  it('differs by route, but is equal in every clone', async () => {
    const through = (address: string): string =>
      `hosts: [{name: g, transport: {host: ${address}, identity_file: key}}, {name: a, transport: {proxy_jump: {host: g}}}]`;
    const [first, clone, other] = await Promise.all(
      ['one', 'one', 'two'].map((address) => socketIn(project(through(address)))),
    );
    expect(first).to.match(fixed).and.equal(clone).and.not.equal(other);
  });

  it("follows Ansible's settings and the home folder, also from the cache", async () => {
    const cwd = project(jump, { 'other.cfg': '[ssh_connection]\ncontrol_path_dir = /run/file\n' });
    const cache = {
      INVENTORY_SCRIPT_CACHE: '1',
      INVENTORY_SCRIPT_CACHE_DIR: join(temporaryFolder(), 'cache'),
    };
    const steps: readonly (readonly [Texts, RegExp])[] = [
      [{}, fixed],
      [{ ANSIBLE_CONFIG: 'other.cfg' }, fixedIn('/run/file')],
      [{ ANSIBLE_SSH_CONTROL_PATH_DIR: '/run/env' }, fixedIn('/run/env')],
      [{}, fixed],
      [{ HOME: '/home/'.padEnd(59, 'h') }, /^"none"\|null$/],
    ];
    for (const [env, expected] of steps)
      expect(await socketIn(cwd, { ...cache, ...env })).to.match(expected);
  });
});
