/** Ansible's errors can quote decrypted files. The import names the broken file instead. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { temporaryFolder } from '../../support/ansible.js';
import { importIn, importServers } from '../../support/import.js';
import { vaultText } from '../../support/vault.js';

const [server] = await importServers(1);
const encrypted = (text: string): string => vaultText(text, 'password');

describe('import with encrypted files', () => {
  const rows = [
    ['a secret that looks like a tag', 'group_vars/all/b.yml', encrypted('token: !zqv\n')],
    ['a missing space', 'group_vars/all/b.yml', encrypted('token:zqv\n')],
    ['a missing space in a plain file', 'group_vars/all/b.yml', 'port:80\n'],
    ['a broken inventory', 'hosts', encrypted('w1 password=my zqv\n')],
  ] as const;
  for (const [title, culprit, content] of rows)
    it(`names the file and no secret for ${title}`, async () => {
      const folder = temporaryFolder('sources');
      mkdirSync(join(folder, 'group_vars/all'), { recursive: true });
      const files = {
        hosts: 'w1\n',
        key: 'password',
        'group_vars/all/a.yml': encrypted('secret: zqv\n'),
        [culprit]: content,
      };
      for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
      const { exitCode, stderr } = await importIn(
        server.systemIn(folder),
        '--all-variables',
        '-i',
        'hosts',
        '--vault-id',
        'key',
      );
      expect(exitCode).to.equal(1);
      expect(stderr, stderr).to.include(`${culprit}:1:1: error`).and.not.include('zqv');
    });
});
