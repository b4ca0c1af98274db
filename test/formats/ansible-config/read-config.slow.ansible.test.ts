/** The reader of Ansible's settings gives what `ansible-config` prints. */
import { chmodSync, mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect } from 'chai';
import { parse } from 'yaml';
import { readAnsibleConfig } from '../../../src/formats/ansible-config/read-config.js';
import { settings } from '../../../src/formats/ansible-config/settings.js';
import { nodeSystem, overlay } from '../../../src/base/platform/system.js';
import { ansibleVersions, temporaryFolder } from '../../support/ansible.js';
import { checkedSettings } from '../../../src/formats/ansible-config/refused-settings.js';

function folderWith(files: Record<string, string | Buffer>): string {
  const folder = temporaryFolder('config');
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  return folder;
}

const unusualFile = [
  '; a comment',
  '[DEFAULT]',
  'remote_port = +22',
  '[defaults] ignored',
  'Vault_Identity: "o;p#s" ; team',
  'vault_password_file = {{CWD}}/a/../$NAME/${NAME}/$UNSET',
  'vault_identity_list =',
  "  'a@b',",
  '  # between the lines',
  '',
  '\tc@~/d',
  'inventory = hosts , ~/more,~root/most, "quoted"',
  'collections_path = ./a:/b',
  'ask_vault_pass = yes # not a comment',
  '[inventory]',
  '  any_unparsed_is_failed=On',
  '  enable_plugins = script, "auto"',
].join('\r\n');

const situations: [
  title: string,
  files: Record<string, string>,
  env: Record<string, string>,
  folderMode?: number,
][] = [
  [
    'a file in a folder that ANSIBLE_CONFIG names',
    { 'c/ansible.cfg': unusualFile, 'ansible.cfg': '[defaults]\nremote_port = 1' },
    { ANSIBLE_CONFIG: '$FOLDER', FOLDER: 'c', NAME: 'n' },
  ],
  [
    'variables, and the home folder if the working directory is world-writable',
    { 'home/.ansible.cfg': unusualFile, 'ansible.cfg': '[defaults]\nremote_port = 1' },
    {
      ANSIBLE_CONFIG: 'missing.cfg',
      ANSIBLE_VAULT_PASSWORD_FILE: 'relative',
      ANSIBLE_VAULT_ENCRYPT_IDENTITY: 'prod',
      ANSIBLE_INVENTORY: '{{CWD}}/a,b',
      ANSIBLE_INVENTORY_ANY_UNPARSED_IS_FAILED: '',
    },
    0o777,
  ],
];

const rejected: [text: string | Buffer, rejection: string][] = [
  ['forks = 1\n', 'line 1 comes before the first section'],
  ['[defaults]\nforks\n', 'line 2 is not of the form `key = value`'],
  ['[defaults]\nforks = 1\nFORKS = 2\n', 'line 3 repeats a key'],
  ['[defaults]\n[inventory]\n[defaults]\n', 'line 3 repeats a section'],
  ['\uFEFF[defaults]\n', 'it starts with a byte-order mark'],
  [Buffer.from('\uFEFF[defaults]\n', 'utf16le'), 'it is in UTF-16, not UTF-8'],
];

describe("Ansible's settings", () => {
  for (const [title, files, variables, folderMode = 0o755] of situations) {
    it(`are read from ${title}`, async () => {
      const cwd = folderWith(files);
      chmodSync(cwd, folderMode);
      const env = { HOME: join(cwd, 'home'), ...variables };
      const config = readAnsibleConfig(overlay(nodeSystem, { cwd, env }));
      const versions = await ansibleVersions();
      expect(versions).to.not.be.empty;
      for (const ansible of versions) {
        const { stdout } = await ansible.run('ansible-config', ['dump', '--format', 'json'], {
          cwd,
          env,
        });
        const dump = JSON.parse(stdout) as { name: string; value: unknown; origin: string }[];
        for (const [name, definition] of Object.entries(settings)) {
          const { value, origin } = dump.find((each) => each.name === name) ?? expect.fail(name);
          expect(config.get(definition), `${name} in ${ansible.label}`).to.deep.equal(
            origin === 'default' ? undefined : { value, origin: origin.replace('env: ', '') },
          );
        }
      }
    });
  }

  it('have the types and names that Ansible defines', async () => {
    const ansible = (await ansibleVersions()).at(-1) ?? expect.fail('no ansible-core');
    const defined = parse((await ansible.run('ansible-config', ['list'])).stdout) as Record<
      string,
      { type?: string; env: { name: string }[]; ini: { section: string; key: string }[] }
    >;
    for (const [name, definition] of Object.entries(settings)) {
      const { type = 'string', env, ini } = defined[name] ?? expect.fail(name);
      expect(definition, name).to.deep.equal({
        type: { bool: 'boolean', str: 'string', int: 'integer' }[type] ?? type,
        env: env.map((each) => each.name),
        ini: ini.map(({ section, key }) => `${section}.${key}`),
      });
    }
  });

  it('are refused for the values that every version refuses', async () => {
    for (const ansible of await ansibleVersions()) {
      const defined = Object.values(
        parse((await ansible.run('ansible-config', ['list'])).stdout) as Record<
          string,
          {
            type?: string;
            choices?: object;
            env?: { name: string }[];
            ini?: { section: string; key: string }[];
          }
        >,
      );
      for (const [name, [variable, choices]] of Object.entries(checkedSettings)) {
        const {
          type,
          choices: accepted = [],
          ini = [],
        } = defined.find(({ env }) => env?.some((each) => each.name === variable)) ??
        expect.fail(name);
        expect(ini.map(({ section, key }) => `${section}.${key}`)).to.include(name);
        if (choices === 'integer') expect(type, name).to.match(/^int/);
        else
          expect(Array.isArray(accepted) ? accepted : Object.keys(accepted), name).to.have.members(
            choices,
          );
      }
    }
  });

  for (const [text, rejection] of rejected) {
    it(`are rejected if ${rejection}`, async () => {
      const cwd = folderWith({ 'ansible.cfg': text });
      const { file } = readAnsibleConfig(overlay(nodeSystem, { cwd, env: {} }));
      expect(file?.rejection).to.equal(rejection);
      const ansible = (await ansibleVersions()).at(-1) ?? expect.fail('no ansible-core');
      const { stderr } = await ansible.run('ansible-config', ['dump'], { cwd });
      expect(stderr).to.include('Error reading config file');
    });
  }
});
