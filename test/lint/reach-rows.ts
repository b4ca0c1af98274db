/** Small projects in which a play reaches the wrong machine or logs in as the wrong user, each with its look-alikes. */
import type { LintRow } from '../support/lint-findings.js';
import type { Files } from '../support/repository.js';

const ini = (text: string): Files => ({ hosts: `${text}\n` });
const typed = (text: string): Files => ({ 'inventory.yaml': `${text}\n` });
const reading = (code: string): Files => ({
  'site.yml': `- {hosts: all, tasks: [{debug: {msg: "{{ ${code} }}"}}]}\n`,
});
const ofGroup = (text: string): Files => ({ 'group_vars/all.yml': `${text}\n` });

const misspelled = (meant: string, place = 'hosts:1'): string =>
  `${place} warning lint/misspelled-setting: did you mean \`${meant}\`?`;

export const misspelledSettings: readonly LintRow[] = [
  ...[
    ['ansible_hots', 'ansible_host'],
    ['ansible_usre', 'ansible_user'],
    ['ansible_prot', 'ansible_port'],
    ['ansible_python_interpeter', 'ansible_python_interpreter'],
    ['ansible_become_pasword', 'ansible_become_password'],
    ['anisble_host', 'ansible_host'],
    ['Ansible_Host', 'ansible_host'],
  ].map(([name = '', meant = '']): LintRow => [name, ini(`web1 ${name}=a`), [misspelled(meant)]]),
  [
    'a variables file',
    { ...ini('web1'), ...ofGroup('ansible_usre: a') },
    [misspelled('ansible_user', 'group_vars/all.yml:1')],
  ],
  [
    'a typed host',
    typed('hosts: [{name: web1, vars: {ansible_hots: a}}]'),
    [misspelled('ansible_host', 'inventory.yaml:1')],
  ],
  [
    'an option of a transport',
    typed(
      'hosts: [{name: a, transport: {type: plugin, connection: winrm, options: {ansible_prot: 1}}}]',
    ),
    [misspelled('ansible_port', 'inventory.yaml:1')],
  ],
  ['two hosts', ini('a ansible_prot=1\nb ansible_prot=2'), [misspelled('ansible_port')]],
  [
    'a name that fits two settings',
    ini('a ansible_host=b ansible_post=1'),
    [misspelled('ansible_port')],
  ],
  [
    'a project that computes the names of facts',
    { ...ini('web1 ansible_hots=a'), ...reading("vars['ansible_' ~ interface]") },
    [misspelled('ansible_host')],
  ],
  [
    'the names of plugins and facts',
    ini(
      'web1 ansible_psrp_port=1 ansible_psrp_path=a ansible_su_user=a ansible_ksu_pass=a ansible_oc_host=a ' +
        'ansible_httpapi_pass=a ansible_hostname=a ansible_user_id=a ansible_python3_interpreter=a',
    ),
    [],
  ],
  ['a second address', ini('web1 ansible_host6=a'), []],
  ['a setting that is turned off', ini('web1 _ansible_host=a'), []],
  ['an environment variable', ini('web1 ANSIBLE_TIMEOUT=1'), []],
  ['a name beside the setting', ini('web1 ansible_host=a ansible_hosts=b'), []],
  ['a list', { ...ini('web1'), ...ofGroup('ansible_users: [ann]') }, []],
  ['a name that a task reads', { ...ini('web1 ansible_hosts=a'), ...reading('ansible_hosts') }, []],
  [
    'a name that a plugin of the project declares',
    {
      ...ini('web1 ansible_ssm_user=a'),
      ...reading('1'),
      'connection_plugins/ssm.py':
        'DOCUMENTATION = """\noptions:\n  user:\n    vars:\n      - name: ansible_ssm_user\n"""\n',
    },
    [],
  ],
  [
    'a slip that `validate` reports',
    typed('vars: {ansible_password: a}\nhosts: [{name: web1, vars: {ansible_pasword: b}}]'),
    [],
  ],
];

const impossible = (text: string, place = 'hosts:1'): string =>
  `${place} warning lint/impossible-address: ${text}`;

export const impossibleAddresses: readonly LintRow[] = [
  ...[
    ['192.0.2.333', '333 is more than 255'],
    ['192.0.2', 'four numbers'],
    ['192.0.2.1.5', 'four numbers'],
    ['192.0..1', 'four numbers'],
    ['192.0.2,1', 'four numbers'],
    ['192.0.2.010', 'write `192.0.2.10`'],
    ['192.0.2.1:2222', 'move `2222` to `ansible_port`'],
    ['192.0.2.1/24', 'write `192.0.2.1`'],
    ['2001:db8::1/64', 'write `2001:db8::1`'],
    ['2001:db8::1::2', 'eight groups'],
  ].map(([address = '', text = '']): LintRow => [
    address,
    ini(`web1 ansible_host=${address}`),
    [impossible(text)],
  ]),
  ['an alias', ini('web1 ansible_ssh_host=192.0.2.333'), [impossible('`web1`')]],
  ['the name of a host', ini('192.0.2.333'), [impossible('333')]],
  [
    'a variables file',
    { ...ini('web1'), 'host_vars/web1.yml': 'ansible_host: 192.0.2.333\n' },
    [impossible('333', 'host_vars/web1.yml:1')],
  ],
  [
    'the end of a range in a transport',
    typed('hosts: [{name: "w[1:3]", transport: {type: ssh, host: "192.0.2.[255:257]"}}]'),
    [impossible('`w2` and `w3`', 'inventory.yaml:1')],
  ],
  ...['192.0.2.1', '192.000.002.001', '127.1', '::1', 'fe80::1%eth0', '1.2.3.example.com'].map(
    (address): LintRow => [address, ini(`web1 ansible_host=${address}`), []],
  ),
  ['a template', ini('web1 ansible_host="192.0.2.{{ 333 }}"'), []],
  ['a name that is not the address', ini('192.0.2.333 ansible_host=192.0.2.1'), []],
  ['a container', ini('3.12.1 ansible_connection=community.docker.docker'), []],
  ['a port for modules', ini('api ansible_connection=local ansible_host=192.0.2.1:8443'), []],
];

const wins = (text: string, place = 'hosts:3', severity = 'warning'): string =>
  `${place} ${severity} lint/alias-wins: ${text}`;
const hostAndAll = (ofHost: string, ofAll: string): Files =>
  ini(`web1 ${ofHost}\n[all:vars]\n${ofAll}`);
const rootForAll = ofGroup('ansible_ssh_user: root');

export const winningAliases: readonly LintRow[] = [
  [
    'an alias of a group',
    hostAndAll('ansible_user=deploy', 'ansible_ssh_user=root'),
    [wins('rename it to `ansible_user`')],
  ],
  [
    'two hosts',
    ini('a ansible_port=1\nb ansible_port=2\n[all:vars]\nansible_ssh_port=3'),
    [wins('`a` and `b`', 'hosts:4')],
  ],
  [
    'an alias of WinRM',
    hostAndAll('ansible_connection=winrm ansible_user=a', 'ansible_winrm_user=b'),
    [wins('`ansible_winrm_user`')],
  ],
  [
    'an alias in a tag',
    typed(
      'tags: {t: {vars: {ansible_ssh_user: root}}}\nhosts: [{name: a, tags: [t], vars: {ansible_user: b}}]',
    ),
    [wins('`a`', 'inventory.yaml:1')],
  ],
  [
    'a variables file below a transport',
    { ...typed('hosts: [{name: a, transport: {type: ssh, user: b}}]'), ...rootForAll },
    [wins('rename it to `ansible_user`', 'group_vars/all.yml:1')],
  ],
  [
    'a transport below a variables file',
    {
      ...typed('hosts: [{name: a, transport: {type: ssh, identity_file: ~/a}}]'),
      'host_vars/a.yml': 'ansible_private_key_file: ~/b\n',
    },
    [wins('to `ansible_ssh_private_key_file`', 'inventory.yaml:1')],
  ],
  [
    'both in one place',
    ini('web1 ansible_user=a ansible_ssh_user=b'),
    [wins('remove one of them', 'hosts:1')],
  ],
  [
    'a template that may be equal',
    hostAndAll('ansible_user="{{ admin }}"', 'ansible_ssh_user=root'),
    [wins('may have another value', 'hosts:3', 'hint')],
  ],
  ['an alias that overrides a default', hostAndAll('ansible_ssh_user=a', 'ansible_user=b'), []],
  ['equal values', { ...ini('web1 ansible_port=22'), ...ofGroup('ansible_ssh_port: "22"') }, []],
  [
    'two spellings of false',
    hostAndAll('ansible_host_key_checking=no', 'ansible_ssh_host_key_checking=False'),
    [],
  ],
  [
    'an alias that is made of the general name',
    hostAndAll('ansible_user=a', "ansible_ssh_user={{ ansible_user | default('b') }}"),
    [],
  ],
  [
    'a general name that is made of the alias',
    hostAndAll('ansible_user="{{ ansible_ssh_user }}"', 'ansible_ssh_user=b'),
    [],
  ],
  ['an alias that is null', { ...ini('web1 ansible_user=a'), ...ofGroup('ansible_ssh_user:') }, []],
  [
    'a host that sets the alias too',
    hostAndAll('ansible_user=a ansible_ssh_user=a', 'ansible_ssh_user=b'),
    [],
  ],
  [
    'an alias of another plugin',
    hostAndAll('ansible_connection=winrm ansible_user=a', 'ansible_ssh_user=b'),
    [],
  ],
  [
    'a plugin that only a run knows',
    hostAndAll('ansible_connection="{{ how }}" ansible_user=a', 'ansible_ssh_user=b'),
    [],
  ],
  [
    'both in one place, if a task reads the general name',
    { ...ini('web1 ansible_host=a ansible_ssh_host=b'), ...reading('ansible_host') },
    [],
  ],
  [
    'an alias that gets the value of a transport',
    typed('vars: {ansible_ssh_user: root}\nhosts: [{name: a, transport: {type: ssh, user: b}}]'),
    [],
  ],
];

const merged = (text: string): string => `hosts.yml:1 warning lint/merged-group: ${text}`;
const web = (hosts: string): string => `web: {hosts: {${hosts}}}`;
const stages = (staging: string, production: string, more = ''): Files => ({
  'hosts.yml': `staging: {children: {${staging}}}\nproduction: {children: {${production}}}\n${more}`,
});

export const mergedGroups: readonly LintRow[] = [
  ['other hosts in each', stages(web('a'), web('b')), [merged('`staging` also gets `b`')]],
  ['one host in both', stages(web('a, c'), web('b, c')), [merged('also gets `b` (')]],
  [
    'a deeper nesting',
    stages(`app: {children: {${web('a')}}}`, `app: {children: {${web('b')}}}`),
    [merged('`app` below `staging` and `production`')],
  ],
  [
    'other children in each',
    stages('app: {children: {a}}', 'app: {children: {b}}'),
    [merged('also gets `b`')],
  ],
  [
    'variables at the top level',
    stages(web('a'), web('b'), 'web: {vars: {port: 1}}'),
    [merged('`b`')],
  ],
  ['a group that only has two parents', stages(web('a'), 'web'), []],
  ['the same hosts in each', stages(web('"w[1:2]"'), web('w2, w1')), []],
  ['a host that is repeated for its variables', stages(web('a, b'), web('b: {port: 1}')), []],
  [
    'hosts that are in both parents anyway',
    stages(`${web('a')}, db: {hosts: {b}}`, `${web('b')}, mail: {hosts: {a}}`),
    [],
  ],
  ['members at the top level', stages(web('a'), web('b'), web('c')), []],
  ['an INI file', ini('[web]\na\n[web]\nb\n[x:children]\nweb\n[y:children]\nweb'), []],
];

const range = (text: string, severity = 'warning'): string =>
  `site.yml:1 ${severity} lint/range-in-pattern: ${text}`;
const targeting = (pattern: string, hosts = '[node]\nnode[05:20]\n[web]\nweb[1:3]'): Files => ({
  ...ini(hosts),
  'site.yml': `- {hosts: "${pattern}", tasks: []}\n`,
});

export const patternRanges: readonly LintRow[] = [
  ['a group of that name', targeting('node[05:12]'), [range('matches `node10`, `node11`')]],
  ['no such group', targeting('node[1:2]', 'node[1:3]'), [range('write `node1,node2`')]],
  ['an exclusion', targeting('web:!node[05:06]'), [range('`node[05:06]`')]],
  ['a dash', targeting('node[05-12]'), [range('counts positions in `node`')]],
  ['more names than positions', targeting('web[1:3]'), [range('matches `web2` and `web3`')]],
  ['a domain', targeting('n[01:03].lan', 'n[01:03].lan'), [range('one character')]],
  ['letters', targeting('db-[a:c]', 'db-[a:c]'), [range('matches `db-a` and `db-c`')]],
  ['positions that are names too', targeting('web[1:2]'), [range('`web2` and `web3`', 'hint')]],
  ...['web[0]', 'web[-1]', 'web[1:]', 'web[0:1]', 'node[1:3]', '~node[05:12]', 'mail[1:2]'].map(
    (pattern): LintRow => [pattern, targeting(pattern), []],
  ),
  ['positions that give these names', targeting('web[0:1]', '[web]\nweb[0:3]'), []],
  ['characters that give these names', targeting('n[1-3].lan', 'n[1:4].lan'), []],
];
