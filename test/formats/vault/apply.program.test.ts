/**
 * Cases of `apply` with secrets that transcripts cannot cover: terminals, parallel runs and damaged
 * vault text.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { temporaryFolder, tool } from '../../support/ansible.js';
import { runCommandLine } from '../../support/command-line.js';
import { memorySystem, type MemorySystem } from '../../support/memory-system.js';
import { printed } from '../../support/inventory/secret-fleet.js';
import { startOnTerminal } from '../../support/terminal.js';
import { runTool } from '../../support/tool.js';
import { damagedTexts, plaintextOf, vaultText } from '../../support/vault.js';
import { nodeSystem } from '../../../src/base/platform/system.js';

const files = {
  'inventory.yaml':
    'hosts: []\nexports: {a: {type: string, sensitive: true}, b: {type: string, sensitive: true}}\n',
  'ansible.cfg': '',
  dev: 'dev-password',
  prod: 'prod-password',
};

function onDisk(): string {
  const folder = temporaryFolder('apply');
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  return folder;
}

function inMemory(extraFiles: Readonly<Record<string, string>> = {}): MemorySystem {
  const entries = Object.entries({ ...files, ...extraFiles }).map(
    ([name, text]) => [`/net/${name}`, text] as const,
  );
  return memorySystem(Object.fromEntries(entries), { cwd: '/net' });
}

function storedText(folder: string, name: string): string {
  const state = JSON.parse(readFileSync(join(folder, '.inventory.state.json'), 'utf8')) as {
    exports: Record<string, { value: { __ansible_vault: string } }>;
  };
  return state.exports[name]?.value.__ansible_vault ?? '';
}

describe('apply with secrets', () => {
  it('lets each secret keep its password in a state that has two for one vault ID', async () => {
    const cwd = onDisk();
    const apply = async (name: string, password: string): Promise<number | null> =>
      (
        await runCommandLine({ ...nodeSystem, cwd }, [
          'apply',
          '--set',
          `${name}=${password}`,
          '--vault-password-file',
          password,
        ])
      ).exitCode;
    await apply('a', 'dev');
    await apply('b', 'dev');
    const path = join(cwd, '.inventory.state.json');
    const [from, to] = [storedText(cwd, 'b'), vaultText('old', 'prod-password')].map((text) =>
      JSON.stringify(text),
    );
    writeFileSync(path, readFileSync(path, 'utf8').replace(from ?? '', to ?? ''));
    expect([await apply('b', 'prod'), await apply('a', 'prod')]).to.deep.equal([0, 1]);
    expect(plaintextOf(storedText(cwd, 'b'), 'prod-password')).to.equal('prod');
  });

  it('prompts for the password with --ask-vault-pass', async () => {
    const cwd = onDisk();
    const terminal = startOnTerminal(tool, ['apply', '--set', 'a=hush', '--ask-vault-pass'], {
      cwd,
    });
    for (const question of [/Vault password.*: /, /Confirm vault password.*: /]) {
      await terminal.waitFor(question);
      terminal.press('sesame\r');
    }
    expect(await terminal.end()).to.equal(0);
    expect(plaintextOf(storedText(cwd, 'a'), 'sesame')).to.equal('hush');
  });

  it('prompts for a value and a password without echoing them', async () => {
    const cwd = onDisk();
    const terminal = startOnTerminal(tool, ['apply', '--set', 'a=-', '--vault-id', 'prod@prompt'], {
      cwd,
    });
    for (const [question, keys] of [
      [/Value of a: /, 'hüshx\x7f\r'],
      [/Vault password \(prod\): /, 'sesame\r'],
      [/Confirm vault password \(prod\): /, 'sesame\r'],
    ] as const) {
      await terminal.waitFor(question);
      terminal.press(keys);
    }
    expect(await terminal.end()).to.equal(0);
    expect(terminal.shown())
      .to.contain('a is encrypted with vault ID prod')
      .and.not.match(/hüsh|sesame/);
    expect(plaintextOf(storedText(cwd, 'a'), 'sesame')).to.equal('hüsh');
  });

  it('stops at Ctrl-C in a prompt', async () => {
    const terminal = startOnTerminal(tool, ['apply', '--set', 'a=-', '--set', 'b=-'], {
      cwd: onDisk(),
    });
    await terminal.waitFor(/Value of a: /);
    terminal.press('\x03');
    expect(await terminal.end()).to.equal(130);
  });

  it('keeps the values of two processes with different vault IDs', async () => {
    const cwd = onDisk();
    const runs = await Promise.all(
      [
        ['a=one', 'dev@dev'],
        ['b=two', 'prod@prod'],
      ].map(([value = '', vaultId = '']) =>
        runTool(['apply', '--set', value, '--vault-id', vaultId, '--lock-timeout', '120'], cwd),
      ),
    );
    expect(runs.map(({ code }) => code)).to.deep.equal([0, 0]);
    expect(plaintextOf(storedText(cwd, 'a'), files.dev)).to.equal('one');
    expect(plaintextOf(storedText(cwd, 'b'), files.prod)).to.equal('two');
  });

  it('lets only one of two vault IDs set the same secret at the same time', async () => {
    const cwd = onDisk();
    const [dev, prod] = await Promise.all(
      ['dev', 'prod'].map((label) =>
        runTool(
          [
            'apply',
            '--set',
            `a=${label}`,
            '--vault-id',
            `${label}@${label}`,
            '--lock-timeout',
            '120',
          ],
          cwd,
        ),
      ),
    );
    const [winner, loser] = dev?.code === 0 ? (['dev', prod] as const) : (['prod', dev] as const);
    expect(loser?.stderr).to.contain(`no password is available for the vault ID \`${winner}\``);
    expect(plaintextOf(storedText(cwd, 'a'), files[winner])).to.equal(winner);
  });

  it('stores the output of `ansible-vault encrypt_string` without a password', async () => {
    const system = inMemory();
    const text = vaultText('hush', files.prod);
    const args = ['apply', '--set', `a=a: !vault |\n${text.replace(/^(?=.)/gm, '          ')}`];
    expect((await printed(system, ...args)).exitCode).to.equal(0);
    expect((await printed(system, 'exports', 'a', '--raw')).text).to.equal(text);
    expect((await printed(system, ...args)).text).to.contain('no export changed');
  });

  it('neither rekeys nor quotes damaged text, and replaces it with a new value', async () => {
    const { malformed, altered } = damagedTexts(
      vaultText('a secret of more than one block', files.prod, 'prod'),
    );
    for (const [title, damaged] of Object.entries({ ...malformed, ...altered })) {
      const a = {
        type: 'string',
        value: { __ansible_vault: damaged },
        sensitive: true,
        origin: 'given',
      };
      const state = JSON.stringify({
        format: 2,
        lineage: 'l',
        serial: 1,
        time: 't',
        tool: 'vi',
        source: 's',
        exports: { a },
      });
      const system = inMemory({ '.inventory.state.json': state });
      const rekey = ['apply', '--rekey', '--vault-id', 'prod@prod'];
      const { text } = await printed(system, ...rekey);
      expect(text, title)
        .to.match(/error: .*(?:is damaged|was altered)/)
        .and.not.match(/[\da-f]{16}/);
      expect(system.files.get('/net/.inventory.state.json'), title).to.equal(state);
      expect((await printed(system, ...rekey, '--set', 'a=new')).exitCode, title).to.equal(0);
    }
  });
});
