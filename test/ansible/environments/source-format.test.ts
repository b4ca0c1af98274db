/** Which folders count as an ordinary inventory. */
import { join } from 'node:path';
import { expect } from 'chai';
import { findFormat, type SourceFormat } from '../../../src/ansible/environments/source-format.js';
import { memorySystem } from '../../support/memory-system.js';

const ini = '[web]\nweb1\n';

describe('the format of a folder', () => {
  const rows: readonly (readonly [string, Record<string, string>, SourceFormat])[] = [
    ['files named after their sites', { 'hosts.east': ini, 'hosts.west': ini }, 'ordinary'],
    ['an ending for inventories', { 'db.inv': ini }, 'ordinary'],
    ['hosts without a group, in an inner folder', { 'eu/web.prod': 'web1\nweb2\n' }, 'ordinary'],
    ['a mistake in a file with a telling name', { 'hosts.prod': `${ini}a b c\n` }, 'ordinary'],
    ['an encrypted file', { 'hosts.prod': '$ANSIBLE_VAULT;1.1;AES256\n3031\n' }, 'ordinary'],
    ['a script in any language', { 'cloud.rb': '#!/bin/ruby\n# --list, --host\n' }, 'ordinary'],
    [
      'an ending that the settings allow',
      { 'hosts.txt': ini, '../ansible.cfg': '[inventory]\nignore_extensions = .bak\n' },
      'ordinary',
    ],
    [
      'a typed inventory beside them',
      { 'hosts.prod': ini, 'inventory.yaml': 'plugin: inventory-script\n' },
      'typed',
    ],
    ['only endings that Ansible ignores', { 'hosts.orig': ini, 'hosts.txt': ini }, 'unknown'],
    [
      'only templates and files for hosts',
      { 'hosts.j2': ini, 'files/hosts.allow': ini },
      'unknown',
    ],
    ['only the settings of another program', { 'my.cnf': '[mysqld]\nport = 3306\n' }, 'unknown'],
  ];
  for (const [title, files, expected] of rows)
    it(`is ${expected} with ${title}`, () => {
      const entries = Object.entries(files).map(
        ([name, text]) => [join('/p/farm', name), text] as const,
      );
      const system = memorySystem(Object.fromEntries(entries), { cwd: '/p' });
      expect(findFormat(system, ['farm'])).to.equal(expected);
    });
});
