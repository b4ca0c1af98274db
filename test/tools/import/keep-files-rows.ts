/** The small projects that `import --keep-files` converts, and those that it refuses. Their files never show `zqv`. */
import { vaultText } from '../../support/vault.js';

export const seal = (text: string): string => vaultText(text, 'password');
export const hosts = '[web]\nw1\nw2\n[eu]\nw1\n';
export const inline = `${hosts}[web:vars]\nport=8080\n`;
export const project = { hosts, key: 'password', 'group_vars/web.yml': 'kept: zqv\n' };
export const keep = '--keep-files -i hosts -o inventory.yaml';
const withKey = `${keep} --vault-id key`;
const merging = { 'ansible.cfg': '[defaults]\nhash_behaviour = merge\n' };
const playWith = (task: string, on = 'all'): string => `- {hosts: ${on}, tasks: [${task}]}\n`;

export interface Row {
  readonly files?: Record<string, string>;
  readonly line?: string;
  /** Parts of the messages. */
  readonly says: readonly string[];
  /** What the inventory has, and what it lacks. */
  readonly has?: string;
  readonly lacks?: string;
}

export const accepted: Record<string, Row> = {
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

export const refused: Record<string, Row> = {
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
