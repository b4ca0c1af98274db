/** What an import does with encrypted files, and what it says about the old files. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { exampleVersions } from '../../support/ansible.js';
import { useImport } from '../../support/import.js';
import { writeFolder } from '../../support/plugin.js';
import { writeFiles } from '../../support/repository.js';
import { vaultText } from '../../support/vault.js';

const seal = (text: string): string => vaultText(text, 'password');
const vault = 'group_vars/all/vault.yml';
const project = {
  hosts: '[web]\nw1\n[db]\nd1\n',
  key: 'password',
  [vault]: seal('token: zqv\npin: 7\n'),
};
const plain = '-i hosts -o inventory.yaml --vault-id key';
const copy = `${plain} --all-variables`;
const keep = `${plain} --keep-encrypted`;
const merging = {
  'ansible.cfg': '[defaults]\nhash_behaviour = merge\n',
  [vault]: seal('db: {token: zqv}\n'),
};
const early = { 'ansible.cfg': '[defaults]\nrun_vars_plugins = start\n' };
const rival = 'another definition of `token` would win on';

type Row = readonly [title: string, files: Record<string, string>, text: string, line?: string];

const accepted: readonly Row[] = [
  ['with a number', {}, `ansible-vault edit): \`${vault}\``],
  ['below the value of a host', { 'host_vars/w1.yml': 'token: a\n' }, 'verified'],
  [
    'of a host above the value of a group',
    { 'group_vars/web.yml': 'own: a\n', 'host_vars/w1.yml': seal('own: zqv\n') },
    'verified',
  ],
  [
    'beside the named playbooks',
    {},
    'verified',
    `${keep.replace('-o ', '-o new/')} --playbook-dir .`,
  ],
  [
    'that is merged with a plain map',
    { ...merging, 'group_vars/web.yml': 'db: {port: 1}\n' },
    'stay in place',
  ],
  ['that Ansible reads at the start', early, 'verified'],
  [
    'that an added host would get',
    { 'group_vars/web.yml': 'token: a\n' },
    'puts into group `web` gets another value of `token`',
  ],
  [
    'of a group that a play fills',
    { 'group_vars/web.yml': 'own: a\n', 'group_vars/later.yml': seal('own: zqv\n') },
    "`later`, the group's value of `own` will not override",
  ],
];

const refused: readonly Row[] = [
  [
    'above a placeholder',
    { 'group_vars/all/a.yml': 'token: none\n' },
    `${rival} \`w1\` and \`d1\``,
  ],
  ['above an equal value', { hosts: '[web]\nw1\n[web:vars]\ntoken=zqv\n' }, `${rival} \`w1\``],
  [
    'of a host that loses today',
    { 'host_vars/d1/a.yml': seal('token: zqv\n'), 'host_vars/d1/b.yml': 'token: b\n' },
    `${rival} \`d1\``,
  ],
  [
    'above a key of a merged map',
    { ...merging, 'group_vars/all/a.yml': 'db: {token: a}\n' },
    'definition of `db`',
  ],
  [
    'in another folder than the result',
    {},
    'would not load it beside `new/inventory.yaml`',
    keep.replace('-o ', '-o new/'),
  ],
  ['that is a source', { hosts: seal('w1 token=zqv\n') }, '`hosts` cannot be kept'],
  ['without its password', {}, `${vault}:1:1: error`, keep.replace(' --vault-id key', '')],
  [
    'that a plugin reads',
    {
      'group_vars/web.yml': seal('token: zqv\n'),
      'more.yml': 'plugin: constructed\nuse_vars_plugins: true\ncompose: {twin: token}\n',
    },
    'a plugin computes `twin`',
    `${keep} -i more.yml`,
  ],
];

for (const ansible of await exampleVersions())
  describe(`an import with ${ansible.label}`, function () {
    const run = useImport(ansible);

    for (const [verb, rows, code] of [
      ['keeps', accepted, 0],
      ['refuses', refused, 1],
    ] as const)
      for (const [title, files, text, line = keep] of rows)
        it(`${verb} an encrypted file ${title}`, async () => {
          const cwd = writeFolder({ ...project, ...files });
          const { exitCode, stdout, stderr } = await run(cwd, line);
          expect(exitCode, stderr).to.equal(code);
          expect(stdout + stderr, stdout + stderr)
            .to.include(text)
            .and.not.include('zqv');
          const path = join(cwd, /-o (\S+)/.exec(line)?.[1] ?? '');
          expect(existsSync(path)).to.equal(code === 0);
          if (code === 0)
            expect(readFileSync(path, 'utf8'))
              .to.include('w1')
              .and.not.match(/zqv|!vault|pin/);
        });

    it('prints a check that allows a new secret, but not one that the inventory overrides', async () => {
      const cwd = writeFolder({ ...project, 'group_vars/all/a.yml': 'port: 1\n' });
      const [check = ''] = /--check .*/.exec((await run(cwd, keep)).stdout) ?? [];
      writeFiles(cwd, { [vault]: seal('token: next\n') });
      expect(await run(cwd, check)).to.include({ exitCode: 0 });
      expect((await run(cwd, `--check ${copy}`)).stderr).to.include('pass `--keep-encrypted`');
      writeFiles(cwd, { [vault]: seal('port: 2\n') });
      const { exitCode, stderr } = await run(cwd, check);
      expect(exitCode).to.equal(1);
      expect(stderr).to.include('another definition of `port`');
    });

    it('says what becomes of each copied file', async () => {
      const cwd = writeFolder({
        ...project,
        [vault]: seal('token: zqv\n'),
        'group_vars/all/loaded.yml': 'a: 1\n',
        'site.yml': '- {hosts: all, vars_files: [group_vars/all/loaded.yml]}\n',
        'host_vars/w1.yml': 'b: 1\n',
        'old/hosts': 'o1\n',
        'old/group_vars/db.yml': 'c: 1\n',
      });
      const { stdout } = await run(cwd, `${copy} -i old/hosts --format json`);
      expect((JSON.parse(stdout) as { files: unknown }).files).to.have.deep.members([
        { file: vault, status: 'localhost' },
        { file: 'group_vars/all/loaded.yml', status: 'overridden' },
        { file: 'host_vars/w1.yml', status: 'overriding' },
        { file: 'old/group_vars/db.yml', status: 'unloaded' },
      ]);
    });
  });
