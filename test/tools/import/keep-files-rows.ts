/** The small projects that `import` converts with their variables files kept, and those that it refuses. Their files never show `zqv`. */
import { vaultText } from '../../support/vault.js';

export const seal = (text: string): string => vaultText(text, 'password');
export const hosts = '[web]\nw1\nw2\n[eu]\nw1\n';
export const inline = `${hosts}[web:vars]\nport=8080\n`;
export const project = { hosts, key: 'password', 'group_vars/web.yml': 'kept: zqv\n' };
export const keep = '-i hosts -o inventory.yaml';
const defaults = 'defaults:\n      port: 8080';
const withKey = `${keep} --vault-id key`;
const merging = { 'ansible.cfg': '[defaults]\nhash_behaviour = merge\n' };
const playWith = (task: string): string => `- {hosts: all, tasks: [${task}]}\n`;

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
    says: [
      'verified',
      'still needed, because their values were not copied: 2 files',
      'import --switch -i hosts -o',
    ],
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
  'with the flag --keep-files': {
    files: { hosts: inline },
    line: `${keep} --keep-files`,
    says: ['verified', '--switch -i hosts'],
    has: defaults,
  },
  'an inline value that loses on every host': {
    files: { hosts: inline, 'group_vars/all.yml': 'port: 80\n' },
    says: ['verified'],
    has: defaults,
  },
  'an inline value that loses on some hosts': {
    files: { hosts: inline, 'group_vars/eu.yml': 'port: 80\n' },
    says: ['verified'],
    has: defaults,
  },
  'an inline value that loses in one folder of playbooks': {
    files: {
      hosts: inline,
      'plays/group_vars/all.yml': 'port: 80\n',
      'plays/site.yml': playWith(''),
    },
    says: ['verified'],
    has: defaults,
  },
  'rival inline values, without an order or a needless option': {
    files: { hosts: '[eu]\nw1\n[web]\nw1\n[eu:vars]\nport=1\n[web:vars]\nport=8080\n' },
    says: ['verified'],
    has: 'plugin: inventory-script\n\ntags:',
    lacks: 'order',
  },
  'children that are not sorted': {
    files: { hosts: `${hosts}[site:children]\nweb\neu\n` },
    says: ['verified'],
    has: 'ansible:\n  child_order: written\n\n',
  },
  'the inline values of all and ungrouped': {
    files: { hosts: `lone\n${hosts}[all:vars]\nport=1\n[ungrouped:vars]\n# alone\nport=8080\n` },
    says: ['verified'],
    has: '  ungrouped:\n    defaults:\n      # alone\n      port: 8080',
  },
  'an older alias of a group, which beats the user of a host': {
    files: { hosts: 'w1 ansible_connection=ssh ansible_user=a\n[all:vars]\nansible_ssh_user=b\n' },
    says: ['verified'],
    lacks: 'transport',
  },
  'a connection that a file overrides': {
    files: {
      hosts: '[web]\nw1 ansible_host=192.0.2.1\n[all:vars]\nansible_connection=ssh\n',
      'group_vars/web.yml': 'ansible_connection: winrm\n',
    },
    says: ['verified'],
    lacks: 'transport',
  },
  'a map of a host that replaces that of its group': {
    files: { hosts: `[web]\nw1 db='{"b": 1}'\n[web:vars]\ndb={"a": 1}\n` },
    says: ['verified'],
  },
  'a map of a host that replaces that of a file': {
    files: { hosts: `[web]\nw1 db='{"b": 1}'\n`, 'group_vars/web.yml': 'db: {a: 1}\n' },
    says: ['verified'],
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
  'an inline value beside a vault without its password': {
    files: { hosts: inline, 'group_vars/eu.yml': seal('port: zqv\n') },
    says: ['verified', 'not compared, for lack of a password'],
    has: defaults,
  },
  'a vault with its password': {
    files: { hosts: inline, 'group_vars/all.yml': seal('port: zqv\n') },
    line: withKey,
    says: ['verified', 'still needed'],
    has: defaults,
  },
  'an encrypted source': {
    files: { hosts: seal('w1 token=zqv\n') },
    line: `${withKey} --allow-decrypted`,
    says: ['inline vault text'],
    has: '!vault',
  },
  'maps that Ansible merges': {
    files: {
      ...merging,
      hosts: `${hosts}[web:vars]\ndb={"a": 8080, "b": 2}\n`,
      'group_vars/eu.yml': 'db: {b: 1}\n',
    },
    says: ['verified'],
    has: '8080',
  },
  'an inline value that loses after group_by': {
    files: {
      hosts: inline,
      'group_vars/os_Debian.yml': 'port: 80\n',
      'site.yml': playWith('group_by: {key: "os_{{ ansible_distribution }}"}'),
    },
    says: ['verified'],
    has: defaults,
  },
  'a kept file that reads inventory_file': {
    files: { 'group_vars/eu.yml': 'list: "{{ inventory_file }}"\n', 'site.yml': playWith('') },
    says: ['`group_vars/eu.yml` uses `inventory_file`'],
  },
};

export const refused: Record<string, Row> = {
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
      'write it to `inventory.yaml`; or pass `--all-variables`',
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
    says: ['`cloud.sh` is a script', 'only the static files, with `-i hosts`', '`--all-variables`'],
  },
  'a plugin in a folder': {
    files: { 'lists/hosts': hosts, 'lists/more.yml': 'plugin: constructed\n' },
    line: '-i lists -o lists/inventory.yaml',
    says: ['`lists/more.yml` is a script or needs a plugin', '`-i lists/hosts`'],
  },
  'a broken variables file': {
    files: { 'group_vars/eu.yml': 'a: [1\n' },
    says: ['group_vars/eu.yml:'],
  },
  'a missing source': { line: keep.replace('hosts', 'absent'), says: ['`absent`'] },
  'an output that exists': { files: { 'inventory.yaml': 'mine\n' }, says: ['already exists'] },
};
