/** Mistakes that only an INI or YAML inventory can have. */
import type { LintRow } from '../support/lint-findings.js';
import { ignore, play, web } from './vars-file-rows.js';

const twice = (line: number, severity: string, text: string, file = 'hosts'): string =>
  `${file}:${line} ${severity} lint/duplicate-host: ${text}`;

const hosts: readonly LintRow[] = [
  [
    'copies that lose nothing',
    {
      hosts:
        '[a]\nw1 x=1\nw1 x="1"\nw2\nw3\nw2\n[b]\nw1\nw[4:7]\nw[6:9]\nw8 x=2\n[c]\nw1\n[c]\nw1 y=1\n',
    },
    [
      twice(3, 'hint', '`w1` and `w2` are written twice in group `a`'),
      twice(10, 'hint', '`w6`, `w7` and `w8` are written twice in group `b`'),
      twice(15, 'hint', '`w1` is written twice in group `c`'),
      'hosts:2 hint import/unused-value: the same value',
    ],
  ],
  [
    'copies with different variables',
    { hosts: '[a]\nv ansible_host=a\nv ansible_host=b\nu\nu x=1\n[b]\nw[1:2] x=1\nw2 x=2\n' },
    [
      twice(3, 'warning', 'differ in `ansible_host`'),
      twice(5, 'warning', 'differ in `x`'),
      twice(8, 'warning', '`w2` is written twice in group `b`, and the copies differ in `x`'),
    ],
  ],
  [
    'neighbours without the next number',
    { hosts: '[a]\nx86-09.dc1\n# spare\nx86-09.dc1\n[b]\n10.0.0.1\n10.0.0.1\n[c]\nw\nw\n' },
    [
      twice(4, 'warning', '`x86-10.dc1` is missing'),
      twice(7, 'warning', '`10.0.0.2` is missing'),
      twice(10, 'hint', '`w` is'),
    ],
  ],
  [
    'YAML, with one finding for each mistake',
    {
      'h.yml': `a:
  hosts:
    u1:
    u1:
    v: {x: 1}
    v: {x: 2}
    w[1:2]: {x: 1}
    w2: {x: 2}
    z:
    z:
all: {children: {a: {hosts: {w1: }}}}
`,
    },
    [
      twice(4, 'warning', '`u2` is missing', 'h.yml'),
      twice(8, 'warning', 'differ in `x`', 'h.yml'),
      'h.yml:5 warning lint/duplicate-key: `x` is lost',
      twice(11, 'hint', '`w1` is', 'h.yml'),
      'h.yml:9 hint lint/duplicate-key: nothing is lost',
    ],
    'h.yml',
  ],
  [
    'one address with two values of ansible_port',
    { hosts: 'h ansible_port=1\nh ansible_port=2\n' },
    ['hosts:2 warning lint/duplicate-host: give each its own name'],
  ],
  ['a comment', { hosts: `${web}web1 # ${ignore('lint/duplicate-host')}` }, []],
];

const vault: readonly LintRow[] = [
  [
    'values that stay text',
    {
      hosts:
        '[web]\nweb1 a="!vault |" b=x!vault\n[web:vars]\ndb_password=!vault |\nd=$ANSIBLE_VAULT;1.1\n',
    },
    [
      'hosts:2 warning lint/vault-in-ini: `a`',
      'hosts:4 warning lint/vault-in-ini: `db_password`',
      'hosts:5 warning lint/vault-in-ini: `d`',
    ],
  ],
  [
    'a text for the filter unvault',
    {
      hosts: `${web}[web:vars]\nd=$ANSIBLE_VAULT;1.1\n`,
      'site.yml': play('tasks: [{debug: {msg: "{{ d | unvault(key) }}"}}]'),
    },
    [],
  ],
  [
    'a value of several lines, which Ansible refuses',
    { hosts: `${web}[web:vars]\na=!vault |\n  $ANSIBLE_VAULT;1.1;AES256\n  3636\n` },
    ['hosts:5 error import/ansible-failed: INI cannot hold a `!vault` value'],
  ],
];

const invalid = '[site:children]\nmy-web\n[my-web]\nweb1\n[1st]\n[é]\n';

const groups: readonly LintRow[] = [
  [
    'invalid characters',
    { hosts: invalid },
    ['hosts:3 warning import/ansible-warning: groups `my-web` and `1st` have invalid characters'],
  ],
  [
    'the same in YAML',
    { 'h.yml': 'all:\n  children:\n    a.b:\n      hosts: {web1: }\n' },
    ['h.yml:3 warning import/ansible-warning: the group `a.b` has'],
    'h.yml',
  ],
  [
    'a comment anywhere in the file',
    { hosts: `${invalid}# ${ignore('import/ansible-warning')}` },
    [],
  ],
];

export const writtenRows = {
  'hosts written twice': hosts,
  'vault in INI': vault,
  'group names': groups,
};
