/** The projects for the tests of `import --variable`. Each secret contains `zqv`. */
import { vaultText } from '../../support/vault.js';

type Files = Readonly<Record<string, string>>;

export interface Row {
  readonly files: Files;
  readonly flags?: string;
  readonly says: readonly string[];
  /** The files that change. Null stands for a removed one. */
  readonly after?: Readonly<Record<string, string | null>>;
}

export const head = '#!/usr/bin/env inventory-script\nplugin: inventory-script\n';
const tags = 'tags:\n  web: {hosts: [w1, w2]}\n  zone: {hosts: [w1]}\n';
const hosts = 'hosts:\n  - {name: "w[1:2]"}\n';
const webWith = (lines: string): string =>
  `${head}tags:\n  web:\n    hosts: [w1, w2]\n    vars:\n${lines}  zone: {hosts: [w1]}\n${hosts}`;
const sourced =
  'host_sources:\n  racks: {type: csv, file: racks.csv, fields: {name: hostname}}\nhosts:\n  - {each: racks, name: "${racks.name}"}\n';
const play = (task: string): string => `- hosts: all\n  tasks:\n    - ${task}\n`;

export const project: Files = {
  'inventory.yaml': head + tags + hosts,
  'group_vars/web.yml': 'token: zqv\n',
};

export const accepted: Readonly<Record<string, Row>> = {
  'maps with their comments, the order and the markers': {
    files: {
      'group_vars/all.yml': '---\nother:   1\n\n# Why.\ntoken: {a: 1}  # Beside.\n\nlast: 2\n',
      'group_vars/web.yml': '---\ntoken:\n  # Inside.\n  b: |\n    zqv\n\n    text\n',
      'group_vars/zone/main.yml': 'token: {c: 3}',
      'host_vars/w2.json': '{"token":[1],"kept":true}',
    },
    says: ['`order: 10` on tag `zone`, which wins `token` over `web`', 'tags `web` and `zone`'],
    after: {
      'group_vars/all.yml': '---\nother:   1\n\nlast: 2\n',
      'group_vars/web.yml': null,
      'group_vars/zone/main.yml': null,
      'host_vars/w2.json': '{"kept":true}',
      'inventory.yaml': `${head}ansible:
  group_variables: true
vars:
  # Why.
  token: {a: 1}  # Beside.
tags:
  web:
    hosts: [w1, w2]
    vars:
      token: !replace
        # Inside.
        b: |
          zqv

          text
  zone:
    order: 10
    hosts: [w1]
    vars:
      token: !replace {c: 3}
${hosts}  - name: w2
    amends: true
    vars:
      "token": [1]
`,
    },
  },
  'a default that a file overrides, as a comment': {
    files: { 'inventory.yaml': head + tags.replace('w2]', 'w2], defaults: {token: old}') + hosts },
    says: ['a comment above `token` of tag `web`'],
    after: {
      'group_vars/web.yml': null,
      'inventory.yaml': webWith(
        '      # Overridden, from the defaults of tag `web`:\n      #   token: old\n      token: zqv\n',
      ),
    },
  },
  'a value from below a heading, and beside a vault that has a password': {
    files: {
      'group_vars/web.yml': '# Tokens\r\ntoken: zqv\r\ntoken_age: 3\r\n',
      'group_vars/zone.yml': vaultText('other: zqv\n', 'pw'),
      password: 'pw\n',
    },
    flags: '--vault-password-file password',
    says: ['the same values'],
    after: {
      'group_vars/web.yml': '# Tokens\r\ntoken_age: 3\r\n',
      'inventory.yaml': webWith('      token: zqv\n'),
    },
  },
  'a value out of a file that hides another, and above a locked vault': {
    files: { 'group_vars/web.yaml': 'dead: 1\n', 'group_vars/all.yml': vaultText('a: 1\n', 'pw') },
    says: ['changed group_vars/web.yml'],
    after: { 'group_vars/web.yml': '', 'inventory.yaml': webWith('      token: zqv\n') },
  },
  'a value into an amendment of the host of a source': {
    files: {
      'inventory.yaml': head + sourced,
      'racks.csv': 'name\nr1\n',
      'group_vars/web.yml': '',
      'host_vars/r1.yml': 'token: zqv\n',
    },
    says: ['1 host'],
    after: {
      'host_vars/r1.yml': null,
      'inventory.yaml': `${head + sourced}  - name: r1\n    amends: racks\n    vars:\n      token: zqv\n`,
    },
  },
  'a list to which a tag appends': {
    files: {
      'inventory.yaml': webWith('      token: !append [443]\n'),
      'group_vars/web.yml': '',
      'group_vars/all.yml': 'token: [22]\n',
    },
    says: ['Markers that take effect:\n  `token` of tag `web`'],
    after: {
      'group_vars/all.yml': null,
      'inventory.yaml': webWith('      token: !append [443]\n').replace(
        'tags:',
        'ansible:\n  group_variables: true\nvars:\n  token: [22]\ntags:',
      ),
    },
  },
  'a value into an amendment of a shared tag': {
    files: {
      'inventory.yaml': `${head}include: [common/tags.yaml]\ntags:\n  web: {hosts: [w1]}\n${hosts}`,
      'common/tags.yaml': 'tags:\n  web: {order: 5}\n',
      'staging/inventory.yaml': `${head}include: [../common/tags.yaml]\nhosts: []\n`,
    },
    says: ['1 tag'],
    after: {
      'group_vars/web.yml': null,
      'inventory.yaml': `${head}include: [common/tags.yaml]\ntags:\n  web:\n    amends: true\n    hosts: [w1]\n    vars:\n      token: zqv\n${hosts}`,
    },
  },
};

export const refused: Readonly<Record<string, Row>> = {
  'an unknown variable': {
    files: { 'group_vars/web.yml': 'tokens: zqv\n' },
    says: ['[import/nothing-to-move]', 'did you mean `tokens`'],
  },
  'a definition in a vault': {
    files: { 'group_vars/zone.yml': vaultText('token: zqv2\n', 'pw'), password: 'pw\n' },
    flags: '--vault-password-file password',
    says: ['that file is encrypted', '[import/cannot-move]'],
  },
  'a locked vault that may win': {
    files: { 'group_vars/zone.yml': vaultText('token: zqv2\n', 'pw') },
    says: ['`group_vars/zone.yml` cannot be decrypted'],
  },
  'a file that a task reads': {
    files: { 'site.yml': play('include_vars: group_vars/web.yml') },
    says: ['site.yml:3 reads that file too'],
  },
  'a file that another inventory reads': {
    files: { 'staging.ini': '[web]\ns1\n' },
    says: ['another inventory reads that file too', 'staging.ini'],
  },
  'a group that only a play has': {
    files: { 'site.yml': play('group_by: {key: late}'), 'group_vars/late.yml': 'token: zqv2\n' },
    says: ['would no longer reach the hosts that `group_by` at site.yml:3'],
  },
  'a tag that a play fills': {
    files: { 'site.yml': play('group_by: {key: zone}'), 'group_vars/zone.yml': 'token: zqv2\n' },
    says: ['may put into `zone`'],
  },
  'a file of some playbooks': {
    files: {
      'plays/site.yml': play('ping:'),
      'plays/group_vars/zone.yml': 'token: zqv2\n',
      'site.yml': play('ping:'),
    },
    says: ['load that file'],
  },
  'an order that another variable contradicts': {
    files: {
      'inventory.yaml': `${head}tags:\n  web: {hosts: [w1], order: 2, vars: {a: 1}}\n  zone: {hosts: [w1], vars: {a: 2}}\n${hosts}`,
      'group_vars/zone.yml': 'token: zqv2\n',
    },
    says: ['tag `zone` wins it over `web`'],
  },
  'a default that reaches the hosts of another source': {
    files: {
      'inventory.yaml': `${head}ansible: {group_variables: false}\ndefaults: {token: zqv}\n${hosts}`,
      'group_vars/web.yml': '',
      'ansible.cfg': '[defaults]\ninventory = inventory.yaml,more.ini\n',
      'more.ini': 'm1\n',
    },
    says: ['would no longer reach the hosts that `more.ini`'],
  },
  'a file that the former source still needs': {
    files: { 'ansible.cfg': '[defaults]\ninventory = old.ini\n', 'old.ini': '[web]\nw1\nw2\n' },
    flags: '-i inventory.yaml',
    says: ['still leads to `old.ini`'],
  },
  'a number as a key': {
    files: { 'group_vars/web.yml': 'token: {1: zqv}\n' },
    says: ['no string'],
  },
  'an anchor': { files: { 'group_vars/web.yml': 'token: &t zqv\nb: *t\n' }, says: ['anchor'] },
  'a value that Ansible would read differently': {
    files: { 'group_vars/web.yml': 'token: |\n  zqv' },
    says: ['the move would change `token` on `w1` and `w2`'],
  },
};
