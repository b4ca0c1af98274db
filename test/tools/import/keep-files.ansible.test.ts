/** `import --keep-files`: what it writes, what it refuses, and that it leaves every other file alone. */
import { existsSync, readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { startAnsible, type AnsibleServer } from '../../support/ansible-server.js';
import { exampleVersions } from '../../support/ansible.js';
import type { CommandOutput } from '../../support/command-line.js';
import { readTree } from '../../support/eject.js';
import { importIn } from '../../support/import.js';
import { writeFolder } from '../../support/plugin.js';
import { writeFiles } from '../../support/repository.js';
import { vaultText } from '../../support/vault.js';

const seal = (text: string): string => vaultText(text, 'password');
const hosts = '[web]\nw1\nw2\n[eu]\nw1\n';
const inline = `${hosts}[web:vars]\nport=8080\n`;
const project = { hosts, key: 'password', 'group_vars/web.yml': 'kept: zqv\n' };
const keep = '--keep-files -i hosts -o inventory.yaml';
const withKey = `${keep} --vault-id key`;
const merging = { 'ansible.cfg': '[defaults]\nhash_behaviour = merge\n' };
const playWith = (task: string, on = 'all'): string => `- {hosts: ${on}, tasks: [${task}]}\n`;

interface Row {
  readonly files?: Record<string, string>;
  readonly line?: string;
  /** Parts of the messages. */
  readonly says: readonly string[];
  /** What the inventory has, and what it lacks. */
  readonly has?: string;
  readonly lacks?: string;
}

const accepted: Record<string, Row> = {
  'files with dates and numbers as keys': {
    files: { 'host_vars/w1.yml': 'since: 2020-01-02\nvlans: {10: zqv}\n' },
    says: ['verified', 'loads them as before: 2 files', 'import --check -i hosts --keep-files'],
  },
  'a priority, with its comment': {
    files: {
      hosts: `${hosts}[eu:vars]\n# the region wins\nansible_group_priority=5\n`,
      'group_vars/eu.yml': 'kept: other\n',
    },
    says: ['verified'],
    has: '# the region wins\n    priority: 5',
  },
  'a priority in a file, which is only a variable': {
    files: { 'group_vars/eu.yml': 'ansible_group_priority: 5\nkept: other\n' },
    says: ['verified'],
    lacks: 'priority',
  },
  'an inline value that no file sets': {
    files: { hosts: inline },
    says: ['verified'],
    has: '8080',
  },
  'an inline value that loses on every host': {
    files: { hosts: inline, 'group_vars/all.yml': '\nport: 80\n' },
    says: [
      'hosts:7:1: warning: `port` of group `web` is omitted',
      '`group_vars/all.yml:2:1`',
      'not imported: 1 value',
    ],
    lacks: '8080',
  },
  'an inline value that loses to a file on one host, and to a host on the other': {
    files: { hosts: inline, 'group_vars/eu.yml': 'port: 80\n', 'host_vars/w2.yml': 'port: 1\n' },
    says: ['is omitted', 'puts into group `web` gets another value of `port`'],
    lacks: '8080',
  },
  'an inline value that a new host would lose': {
    files: { hosts: 'w1 port=1\n[all:vars]\nport=8080\n', 'group_vars/all.yml': 'port: 80\n' },
    says: ['is omitted'],
    lacks: '8080',
  },
  'the inline value of a group without hosts': {
    files: {
      hosts: `${hosts}[later]\n[later:vars]\nport=8080\n`,
      'group_vars/all.yml': 'port: 80\n',
    },
    says: ['verified'],
    has: '8080',
  },
  'the value of a host between two files': {
    files: {
      hosts: 'w1 port=8080\nw2 port=8080\n',
      'group_vars/all.yml': 'port: 80\n',
      'host_vars/w1.yml': 'port: 1\n',
    },
    says: ['verified'],
    has: '8080',
  },
  'a vault without its password': {
    files: { 'group_vars/eu.yml': seal('token: zqv\n') },
    says: ['not compared, for lack of a password: `group_vars/eu.yml`'],
  },
  'a vault whose configured password is missing': {
    files: {
      'ansible.cfg': '[defaults]\nvault_password_file = absent\n',
      'group_vars/eu.yml': seal('token: zqv\n'),
    },
    says: ['not compared, for lack of a password'],
  },
  'a vault of other hosts than those with inline values': {
    files: { hosts: `${inline}[db]\nd1\n`, 'group_vars/db.yml': seal('port: zqv\n') },
    says: ['not compared, for lack of a password'],
    has: '8080',
  },
  'an inline value that loses to a vault': {
    files: { hosts: inline, 'group_vars/all.yml': seal('port: zqv\n') },
    line: withKey,
    says: ['is omitted', 'group_vars/all.yml:1:1'],
    lacks: '8080',
  },
  'an encrypted source': {
    files: { hosts: seal('w1 token=zqv\n') },
    line: `${withKey} --allow-decrypted`,
    says: ['inline vault text'],
    has: '!vault',
  },
  'maps that Ansible merges without a common key': {
    files: {
      ...merging,
      hosts: `${hosts}[web:vars]\ndb={"a": 8080}\n`,
      'group_vars/eu.yml': 'db: {b: 1}\n',
    },
    says: ['verified'],
    has: '8080',
  },
  'a group_by on other hosts': {
    files: {
      hosts: `${inline}[db]\nd1\n`,
      'group_vars/big.yml': 'port: 80\n',
      'site.yml': playWith('group_by: {key: big}', 'db'),
    },
    says: ['verified'],
    has: '8080',
  },
  'an add_host that gives a listed host the value of a file': {
    files: {
      hosts: inline,
      'group_vars/big.yml': 'port: 80\n',
      'site.yml': playWith('add_host: {name: w1, groups: big}'),
    },
    says: ['plays may differ', 'if the `add_host` at `site.yml:1:24` puts `w1` into `big`'],
  },
  'a kept file that reads inventory_file': {
    files: { 'group_vars/eu.yml': 'list: "{{ inventory_file }}"\n', 'site.yml': playWith('') },
    says: ['`group_vars/eu.yml` uses `inventory_file`'],
  },
};

const refused: Record<string, Row> = {
  'an inline value that loses on some hosts': {
    files: { hosts: inline, 'group_vars/eu.yml': '\nport: 80\n' },
    says: [
      'hosts:7:1: error: `port` of group `web` loses to `group_vars/eu.yml:2:1` on `w1`, but wins on `w2`',
      'move it to the `group_vars` of `web`',
      'so that `eu` still wins, also set `ansible_group_priority=2` for it',
    ],
  },
  'the same with equal values': {
    files: { hosts: inline, 'group_vars/eu.yml': 'port: 8080\n' },
    says: ['[import/inline-conflict]'],
  },
  'the same with a vault': {
    files: { hosts: inline, 'group_vars/eu.yml': seal('port: zqv\n') },
    line: withKey,
    says: ['loses to `group_vars/eu.yml:1:1`'],
  },
  'an inline value that loses in one folder of playbooks': {
    files: {
      hosts: inline,
      'plays/group_vars/all.yml': 'port: 80\n',
      'plays/site.yml': playWith(''),
    },
    says: [
      'loses to `plays/group_vars/all.yml:1:1`',
      'it may then override the value of `all`',
      'but wins for commands and plays in `.`, where Ansible does not load that file',
    ],
  },
  'a merged map that loses one key': {
    files: {
      ...merging,
      hosts: `${hosts}[web:vars]\ndb={"a": 1, "b": 1}\n`,
      'group_vars/all.yml': 'db: {b: 2}\n',
    },
    says: ['with some of its keys'],
  },
  'an inline value that loses after group_by': {
    files: {
      hosts: inline,
      'group_vars/os_Debian.yml': 'port: 80\n',
      'site.yml': playWith('group_by: {key: "os_{{ ansible_distribution }}"}'),
    },
    says: ['loses to `group_vars/os_Debian.yml:1:1` if the `group_by` at `site.yml:1:24`'],
  },
  'the same through the parent of the joined group': {
    files: {
      hosts: `${inline}[big]\n[sized:children]\nbig\n`,
      'group_vars/sized.yml': 'port: 80\n',
      'site.yml': playWith('group_by: {key: big}'),
    },
    says: ['loses to `group_vars/sized.yml:1:1`'],
  },
  'an inline value beside a vault without its password': {
    files: { hosts: inline, 'group_vars/eu.yml': seal('token: zqv\n') },
    says: ['`group_vars/eu.yml` cannot be decrypted, and may override `port` of group `web`'],
  },
  'the same if group_by reaches the vault': {
    files: {
      hosts: inline,
      'group_vars/big.yml': seal('token: zqv\n'),
      'site.yml': playWith('group_by: {key: big}'),
    },
    says: ['`group_vars/big.yml` cannot be decrypted'],
  },
  'a wrong password': {
    files: { key: 'wrong', 'group_vars/eu.yml': seal('token: zqv\n') },
    line: withKey,
    says: ['the vault password is wrong'],
  },
  'a folder in which Ansible would lose the files': {
    line: keep.replace('-o ', '-o new/'),
    says: [
      'would no longer load `group_vars`',
      '[import/wrong-folder]',
      'write it to `inventory.yaml`',
    ],
  },
  'a folder in which Ansible would find more files': {
    files: { 'lists/hosts': hosts },
    line: keep.replace('-i ', '-i lists/'),
    says: ['would also load `group_vars`', 'write it to `lists/inventory.yaml`'],
  },
  'sources with files in two folders': {
    files: { 'more/hosts': 'm1\n', 'more/group_vars/all.yml': 'a: 1\n' },
    line: `${keep} -i more/hosts`,
    says: ['convert those of each folder on their own'],
  },
  'a script, without running it': {
    files: { 'cloud.sh*': '#!/bin/sh\ntouch ran; echo {}\n' },
    line: `${keep} -i cloud.sh`,
    says: ['`cloud.sh` is a script', 'only the static files, with `-i hosts`'],
  },
  'a plugin in a folder': {
    files: { 'lists/hosts': hosts, 'lists/more.yml': 'plugin: constructed\n' },
    line: '--keep-files -i lists -o lists/inventory.yaml',
    says: ['`lists/more.yml` is a script or needs a plugin', '`-i lists/hosts`'],
  },
  'a broken variables file': {
    files: { 'group_vars/eu.yml': 'a: [1\n' },
    says: ['group_vars/eu.yml:'],
  },
  'a missing source': { line: keep.replace('hosts', 'absent'), says: ['`absent`'] },
  'an output that exists': { files: { 'inventory.yaml': 'mine\n' }, says: ['already exists'] },
};

for (const ansible of await exampleVersions())
  describe(`import --keep-files with ${ansible.label}`, function () {
    this.timeout(60_000);
    let server: AnsibleServer;
    before(async () => {
      server = await startAnsible(ansible);
    });
    after(() => {
      server.stop();
    });
    const run = (cwd: string, line: string): Promise<CommandOutput> =>
      importIn(
        existsSync(join(cwd, 'ansible.cfg')) ? server.realSystemIn(cwd) : server.systemIn(cwd),
        ...line.split(' '),
      );

    /** Returns the text of the new inventory, after checking that no other file has changed. */
    async function convert({ files, line = keep, says }: Row, code: number) {
      const cwd = writeFolder({ ...project, ...files });
      const before = readTree(cwd);
      const { exitCode, stdout, stderr } = await run(cwd, line);
      expect(exitCode, stderr).to.equal(code);
      for (const text of says) expect(stdout + stderr, stdout + stderr).to.include(text);
      expect(stdout + stderr).not.to.include('zqv');
      const after = readTree(cwd);
      const { 'inventory.yaml': written = '', ...others } = after;
      expect(code === 0 ? others : after).to.deep.equal(before);
      return written;
    }

    for (const [title, row] of Object.entries(accepted))
      it(`converts ${title}`, async () => {
        expect(await convert(row, 0))
          .to.include(row.has ?? 'w1')
          .and.not.include(row.lacks ?? 'kept')
          .and.not.include('zqv');
      });

    for (const [title, row] of Object.entries(refused))
      it(`refuses ${title}`, async () => {
        await convert(row, 1);
      });

    for (const [line, text] of [
      ['--keep-files -i hosts', 'requires --output'],
      [`${keep} --json hosts`, 'only static files'],
      [`${keep} --rename-variables`, 'cannot rename'],
    ] as const)
      it(`explains the misuse ${line}`, async () => {
        await convert({ line, says: [text] }, 2);
      });

    it('writes into a folder of sources, and checks that folder without its own output', async () => {
      const cwd = writeFolder({ 'lists/hosts': inline, 'lists/group_vars/all.yml': 'port: 80\n' });
      const { stdout } = await run(cwd, '--keep-files --split -i lists -o lists/inventory.yaml');
      expect(stdout).to.include('name `lists/inventory.yaml` instead of the folder');
      const [check = ''] = /--check .*/.exec(stdout) ?? [];
      writeFiles(cwd, { 'lists/group_vars/web.yml': 'later: 1\n' });
      expect(await run(cwd, check)).to.include({ exitCode: 0 });
      writeFiles(cwd, { 'lists/hosts': inline.replace('w2\n', '') });
      expect((await run(cwd, check)).stderr).to.include('host `w2`: only in the inventory');
    });

    it('lets --check find a priority that ranks the files differently', async () => {
      const cwd = writeFolder({ ...project, 'group_vars/eu.yml': 'kept: other\n' });
      expect(await run(cwd, keep)).to.include({ exitCode: 0 });
      writeFiles(cwd, { hosts: `${hosts}[eu:vars]\nansible_group_priority=5\n` });
      const { exitCode, stderr } = await run(cwd, `--check ${keep}`);
      expect(exitCode).to.equal(1);
      expect(stderr).to.include('another definition of `kept` would win on `w1`');
    });

    it('accepts another folder whose group_vars is a link to the same files', async () => {
      const cwd = writeFolder({ ...project, 'new/.keep': '' });
      symlinkSync('../group_vars', join(cwd, 'new/group_vars'));
      expect(await run(cwd, keep.replace('-o ', '-o new/'))).to.include({ exitCode: 0 });
    });

    it('names the kept and the uncompared files in JSON', async () => {
      const cwd = writeFolder({ ...project, 'host_vars/w1.yml': seal('token: zqv\n') });
      expect(JSON.parse((await run(cwd, `${keep} --format json`)).stdout)).to.deep.include({
        files: ['group_vars/web.yml', 'host_vars/w1.yml'].map((file) => ({ file, status: 'kept' })),
        uncompared: ['host_vars/w1.yml'],
      });
    });

    it('is mentioned by a full import of many files, which also says what it copies', async () => {
      const licence = '# Free to use.\n\n';
      const cwd = writeFolder({
        hosts,
        'group_vars/all.yml': `${licence}limits: {cpu: 1}\n`,
        'group_vars/web.yml': `---\n${licence}limits: {memory: 2}\n`,
        'group_vars/eu/a.yml': `${licence}a: 1\n`,
        'group_vars/eu/b.yml': 'b: 1\n',
        'host_vars/w1.yml': 'c: 1\n',
      });
      const full = '-i hosts -o inventory.yaml';
      expect((await run(cwd, full.replace('inventory', 'few'))).stdout)
        .to.include('verified')
        .and.not.match(/--keep-files|links/);
      symlinkSync('w1.yml', join(cwd, 'host_vars/w2.yml'));
      const { stdout } = await run(cwd, full);
      expect(stdout.match(/--keep-files/g)).to.have.length(1);
      expect(stdout)
        .to.include('`host_vars/w1.yml` was shared through links, and its values now stand 2 times')
        .and.include('`group_vars/all.yml` starts 3 files')
        .and.include('`!replace`, on which ansible-lint fails');
      expect(
        readFileSync(join(cwd, 'inventory.yaml'), 'utf8').match(/Free to use/g),
      ).to.have.length(3);
    });
  });
