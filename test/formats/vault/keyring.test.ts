/** Where passwords come from: flags, the environment, `ansible.cfg`, files, programs and prompts. */
import { chmodSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect } from 'chai';
import { nodeSystem, overlay, type System } from '../../../src/base/platform/system.js';
import type { VaultOptions } from '../../../src/formats/vault/identities.js';
import { openKeyring, type Keyring } from '../../../src/formats/vault/keyring.js';
import { temporaryFolder } from '../../support/ansible.js';
import { plaintextOf, vaultText } from '../../support/vault.js';

interface Setup extends Partial<VaultOptions> {
  /** Names that end in `.sh` are executable. */
  readonly files?: Readonly<Record<string, string>>;
  readonly env?: Readonly<Record<string, string>>;
  /** What is typed at the prompts, in order. */
  readonly answers?: string[];
  readonly folderMode?: number;
}

function open({ files, env, answers = [], folderMode = 0o755, ...options }: Setup): {
  keyring: Keyring;
  system: System;
} {
  const cwd = temporaryFolder('vault');
  chmodSync(cwd, folderMode);
  for (const [name, text] of Object.entries({
    a: 'A\n',
    b: 'B\n',
    'home/.ansible.cfg': '',
    ...files,
  })) {
    mkdirSync(dirname(join(cwd, name)), { recursive: true });
    writeFileSync(join(cwd, name), text, { mode: name.endsWith('.sh') ? 0o700 : 0o600 });
  }
  const machine = nodeSystem.machine();
  const secrets = {
    ...machine.secrets,
    prompt: () => Promise.resolve({ bytes: Buffer.from(answers.shift() ?? '') }),
  };
  const system = overlay(nodeSystem, {
    cwd,
    env: { PATH: process.env.PATH, HOME: join(cwd, 'home'), ...env },
    machine: () => ({ ...machine, secrets }),
  });
  return { system, keyring: openKeyring(system, { vaultIds: [], passwordFiles: [], ...options }) };
}

const script = (body: string, name = 'p.sh'): Setup => ({
  files: { [name]: `#!/bin/sh\n${body}\n` },
  vaultIds: [`prod@${name}`],
});
const config = '[defaults]\nvault_password_file = a\n';

const sources: readonly (readonly [
  title: string,
  setup: Setup,
  header: string,
  password: string,
])[] = [
  ['--vault-id', { vaultIds: ['prod@a'] }, 'prod', 'A'],
  [
    'a file, without the whitespace around it',
    { files: { 'a@b': ' \tx y\r\n' }, passwordFiles: ['a@b'] },
    'AES256',
    'x y',
  ],
  ['a script, with its spaces', script('echo " x$*"'), 'prod', ' x'],
  [
    'a client script, which gets the label',
    script('echo "$*"', 'p-client.sh'),
    'prod',
    '--vault-id prod',
  ],
  ['a prompt', { vaultIds: ['prod@prompt'], answers: ['x', 'x'] }, 'prod', 'x'],
  [
    'ansible.cfg',
    {
      files: { 'ansible.cfg': `${config}vault_identity: "ops" ; team\n[other]\nvault_identity=no` },
    },
    'ops',
    'A',
  ],
  [
    'the environment before ansible.cfg',
    { files: { 'ansible.cfg': config }, env: { ANSIBLE_VAULT_PASSWORD_FILE: 'b' } },
    'AES256',
    'B',
  ],
  [
    'a path relative to ANSIBLE_CONFIG',
    { files: { 'c/ansible.cfg': config, 'c/a': 'C' }, env: { ANSIBLE_CONFIG: 'c' } },
    'AES256',
    'C',
  ],
  [
    'the home folder, if the working directory is world-writable',
    {
      files: { 'ansible.cfg': config, 'home/.ansible.cfg': config, 'home/a': 'H' },
      folderMode: 0o777,
    },
    'AES256',
    'H',
  ],
  [
    'a list over several lines',
    {
      files: {
        'ansible.cfg':
          '[defaults]\nvault_identity_list = dev@missing,\n  prod@~/$NAME\nvault_encrypt_identity=prod',
        'home/p': 'P',
      },
      env: { NAME: 'p' },
    },
    'prod',
    'P',
  ],
  [
    'a file that is named twice',
    { passwordFiles: ['a'], env: { ANSIBLE_VAULT_PASSWORD_FILE: './a' } },
    'AES256',
    'A',
  ],
  [
    'an encrypted password file',
    { files: { b: vaultText('inner\n', 'A') }, vaultIds: ['a', 'prod@b'], encryptVaultId: 'prod' },
    'prod',
    'inner',
  ],
];

const faults: readonly (readonly [setup: Setup, message: string])[] = [
  [{}, 'no vault password is available'],
  [{ vaultIds: ['dev@a', 'prod@b'] }, 'several vault IDs are available: `dev`, `prod`'],
  [
    { vaultIds: ['dev@a'], encryptVaultId: 'prod' },
    'no password is available for the vault ID `prod`',
  ],
  [{ vaultIds: ['x;y@a'] }, '`x;y` cannot be the label'],
  [{ vaultIds: ['missing'] }, '`missing`: no such file'],
  [{ vaultIds: ['home'] }, 'cannot read the vault password file `home`'],
  [{ vaultIds: ['/dev/zero'] }, 'it is larger than 64 KiB'],
  [{ vaultIds: ['a'], files: { a: ' \n' } }, 'the password is empty'],
  [{ vaultIds: ['prompt'], answers: ['hunter2', 'hunter3'] }, 'the passwords do not match'],
  [script('echo hunter2; exit 3'), 'it exited with code 3'],
  [script('exec yes hunter2 2>&-'), 'it printed more than 64 KiB'],
  [script('echo hunter2; kill -9 $$'), 'it was terminated by SIGKILL'],
  [{ vaultIds: ['p.sh'], files: { 'p.sh': 'hunter2' } }, 'it does not start with `#!`'],
  [{ vaultIds: ['p.sh'], files: { 'p.sh': '#!/no/such/shell' } }, 'its interpreter does not exist'],
];

describe('vault passwords', () => {
  for (const [title, setup, header, password] of sources)
    it(`come from ${title}`, async () => {
      const result = await open(setup).keyring.encrypt('secret');
      const text = result.ok ? result.value : result.error.message;
      expect(text).to.contain(`;${header}\n`);
      expect(plaintextOf(text, password)).to.equal('secret');
    });

  for (const [setup, message] of faults)
    it(`fail with "${message}"`, async () => {
      const result = await open(setup).keyring.encrypt('secret');
      expect(JSON.stringify(result)).to.contain(message).and.not.contain('hunter');
    });

  it('are read when they are first needed, and only once', async () => {
    const { keyring, system } = open(script('echo run >> "$HOME/log"; echo A'));
    const log = join(system.cwd, 'home/log');
    expect(existsSync(log)).to.equal(false);
    await keyring.encrypt('secret');
    await keyring.decrypt(vaultText('secret', 'A'));
    expect(readFileSync(log, 'utf8')).to.equal('run\n');
  });

  it('skip a configured file that is absent if a flag names another', async () => {
    const { system } = open({});
    const env = { ...system.env, ANSIBLE_VAULT_PASSWORD_FILE: 'missing' };
    const keyring = openKeyring(overlay(system, { env }), { vaultIds: [], passwordFiles: ['a'] });
    expect((await keyring.encrypt('secret')).ok).to.equal(true);
  });

  it('are all tried, since a label is only a hint', async () => {
    const { keyring } = open({
      vaultIds: ['x@missing', 'dev@a', 'prod@b'],
      encryptVaultId: 'prod',
    });
    expect(await keyring.decrypt(vaultText('s', 'A', 'prod'))).to.nested.include({
      'value.plaintext': 's',
      'value.isCurrent': false,
    });
    expect(await keyring.decrypt(vaultText('s', 'B', 'prod'))).to.nested.include({
      'value.plaintext': 's',
      'value.isCurrent': true,
    });
    expect(await keyring.decrypt(vaultText('s', 'C', 'prod')))
      .to.have.nested.property('error.message')
      .that.contains('`prod` is wrong');
  });

  it('do not wait for a script that hangs', async () => {
    const { system } = open(script('exec sleep 1000'));
    const program = { path: join(system.cwd, 'p.sh'), args: [], env: system.env, maxSeconds: 0.05 };
    expect(await system.machine().secrets.run(program)).to.deep.equal({
      reason: 'it did not finish within 0.05 seconds',
    });
  });
});
