/** Small projects for the rules of `lint` on names, each with its look-alikes. */
import type { LintRow } from '../support/lint-findings.js';
import type { Files } from '../support/repository.js';
import { installed, lines, main, play, site, tasks } from './task-rows.js';

export const vault = '$ANSIBLE_VAULT;1.1;AES256\n3030\n';
const defaults = (text: string): Files => ({ 'roles/app/defaults/main.yml': `${text}\n` });
export const show = (expression: string): string => `debug: {msg: "{{ ${expression} }}"}`;
export const reads = (expression: string, set = 'app_port'): Files => ({
  ...tasks(show(expression), show(set)),
  ...defaults(`${set}: 1`),
});
const typo = reads('app_prot');
const unset = (text: string, severity = 'warning', file = main): string =>
  `${file}:1 ${severity} lint/never-set: ${text}`;
const meansPort = unset('did you mean `app_port`?');
const conf = 'roles/app/templates/app.conf';
const rendered = (text: string): Files => ({
  ...reads('app_port'),
  ...tasks('template: {src: app.conf, dest: /app}', show('app_port')),
  [conf]: text,
});

const lackingRole = site(play('roles: [app, absent]'));

export const neverSet: readonly LintRow[] = [
  ['one edit', typo, [meansPort]],
  ['another case', reads('APP_PORT'), [unset('did you mean `app_port`?', 'hint')]],
  [
    'a missing word',
    reads('app_port', 'app_http_port'),
    [unset('did you mean `app_http_port`?', 'hint')],
  ],
  [
    'a result',
    tasks('{ping: {}, when: built.changed}'),
    [unset('nothing registers `built` (register it')],
  ],
  [
    'a test of a result',
    tasks('{ping: {}, when: built is not failed}'),
    [unset('registers `built`')],
  ],
  [
    'a result that is also read whole',
    tasks(show('built.rc ~ built')),
    [unset('registers `built`')],
  ],
  [
    'a result with a missing word',
    tasks(show('built.stdout'), '{ping: {}, register: app_built}'),
    [unset('did you mean `app_built`?')],
  ],
  ['a result whose twin is no result', reads('app_prot.stdout'), [unset('register it')]],
  [
    '`register` among the arguments',
    tasks(show('built.rc'), 'stat: {path: /app, register: built}'),
    [unset('move `register`')],
  ],
  ['a template', rendered('{{ app_prot }}'), [unset('`app_port`', 'warning', conf)]],
  [
    'a default',
    { ...reads('app_port'), ...defaults('url: "{{ app_prot }}"\napp_port: 1') },
    [unset('`app_port`', 'warning', 'roles/app/defaults/main.yml')],
  ],
  [
    'a playbook',
    site(play(`vars: {app_port: 1}, tasks: [${show('app_prot ~ app_port')}]`)),
    [unset('`app_port`', 'warning', 'site.yml')],
  ],
  [
    'a twin in the inventory',
    {
      ...tasks(show('app_prot ~ app_port')),
      'inventory.yaml': 'hosts: [{name: a, vars: {app_port: 1}}]\n',
    },
    [meansPort],
  ],
  [
    'a twin that is reported as unread',
    { ...tasks(show('app_prot')), 'group_vars/all.yml': 'app_port: 1\n' },
    [],
  ],
  [
    'a missing role and an encrypted file',
    { ...typo, ...lackingRole, 'group_vars/all.yml': vault },
    [meansPort],
  ],
  [
    'a variable of a shell script',
    { ...typo, 'run.sh': '#!/bin/sh\necho $app_prot\n' },
    [meansPort],
  ],
  ['a default for every read', reads('app_prot | int | default(1)'), [unset('`app_port`', 'hint')]],
  ['a default for only one read', reads('app_prot | default(1) ~ app_prot'), []],
  ['no similar name', reads('release'), []],
  ['another digit', reads('app_port2'), []],
  ['a short twin', reads('prot', 'port'), []],
  ['a short name in another case', reads('PORT', 'port'), []],
  ['one word of a name', reads('release', 'app_release'), []],
  ['a credential with a missing word', reads('db_password', 'app_db_password'), []],
  [
    'a twin that is only a key',
    { ...tasks(show('app_prot')), ...defaults('app: {app_port: 1}') },
    [],
  ],
  [
    'a twin in a file that nothing loads',
    { ...tasks(show('app_prot')), 'old/vars.yml': 'app_port: 1\n' },
    [],
  ],
  ['a fact', reads('ansible_fqdn', 'ansible_fqdns'), []],
  ['the facts of a module', reads('services', 'service'), []],
  ['a registered result', tasks('{ping: {}, register: built}', show('built.rc')), []],
  [
    'the variable of a loop',
    tasks(`{${show('built.rc')}, loop: [], loop_control: {loop_var: built}}`),
    [],
  ],
  ['a guard', reads('app_prot if app_prot.a is defined'), []],
  ['`mandatory`', reads('app_prot | mandatory'), []],
  ['a document', { ...typo, 'README.md': 'Needs {{ app_prot }}.\n' }, []],
  [
    'a document among templates',
    { ...typo, 'roles/app/templates/README.md': '{{ app_prot }}\n' },
    [],
  ],
  ['a comment', { ...typo, 'notes.yml': '# Pass app_prot.\n' }, []],
  ['a comment in a template', rendered('# Needs {{ app_prot }}\n'), []],
  ['a script that passes it', { ...typo, 'run.sh': '#!/bin/sh\nplay app_prot=1\n' }, []],
  ['a job of GitHub', { ...typo, '.github/workflows/a.yml': 'run: play app_prot\n' }, []],
  ['a job of GitLab', { ...typo, '.gitlab-ci.yml': 'script: play app_prot\n' }, []],
  ['a longer word', { ...typo, 'README.md': 'my_app_prot app_protocol\n' }, [meansPort]],
  ['the name of a block', rendered('{% block app_prot %}{% endblock %}'), []],
  ['other delimiters', rendered('#jinja2: variable_start_string: "[%"\n{{ app_prot }}'), []],
  [
    'a template that no task names',
    { ...reads('app_port'), [conf]: 'app.conf {{ app_prot }}' },
    [],
  ],
  [
    'a file that nothing includes',
    { ...reads('app_port'), 'roles/app/tasks/old.yml': lines(show('app_prot')) },
    [],
  ],
  ['a role without a play', { ...typo, ...site(play('tasks: []')) }, []],
  ['an installed role', { ...typo, ...installed }, []],
  ['a twin of five letters', reads('prots', 'ports'), [unset('nothing sets `prots`')]],
  ['a read through `hostvars`', reads('app_prot ~ hostvars.db1.app_prot'), []],
  [
    'a name that the inventory spells with a dash',
    { ...typo, 'inventory.yaml': 'hosts: [{name: web1, vars: {app-prot: 1}}]\n' },
    [],
  ],
  [
    'a name that a shell script in a template also has',
    rendered('#!/bin/sh\necho {{ app_prot }} app_prot\n'),
    [],
  ],
  ['a setting in a file that is not YAML', { ...typo, 'app.ini': 'app_prot=1\n' }, []],
  [
    'a read in a role without a play, and one that nothing reaches',
    {
      ...reads('app_port'),
      'roles/app/tasks/old.yml': lines(show('app_prot')),
      'roles/old/defaults/main.yml': 'url: "{{ app_prot }}"\n',
    },
    [],
  ],
  [
    'a result beside a missing role',
    { ...tasks(show('built.rc')), ...lackingRole },
    [unset('`built`', 'hint')],
  ],
  [
    'a misplaced `register` beside a missing role',
    { ...tasks(show('built.rc'), 'stat: {register: built}'), ...lackingRole },
    [unset('move `register`')],
  ],
  [
    'a value that its twin passes on',
    { ...reads('app_port'), ...defaults('app_port: "{{ app_ports }}"') },
    [],
  ],
  [
    'a missing word that may be one of two',
    { ...defaults('app_http_port: 1\napp_ssh_port: 2'), ...tasks(show('app_port')) },
    [],
  ],
  [
    'a result that one of two plays may get from a missing role',
    {
      ...site(
        play('tasks: [import_tasks: more.yml]'),
        play('roles: [absent], tasks: [import_tasks: more.yml]'),
      ),
      'more.yml': lines(show('built.rc')),
    },
    [unset('`built`', 'hint', 'more.yml')],
  ],
  [
    'a twin in the defaults of another role',
    { ...tasks(show('app_prot')), 'roles/db/defaults/main.yml': 'app_port: 1\n' },
    [],
  ],
  [
    'a twin in the vars of another role',
    { ...tasks(show('app_prot')), 'roles/db/vars/main.yml': 'app_port: 1\n' },
    [],
  ],
  [
    'a twin in another inventory',
    { ...tasks(show('app_prot')), 'lab/hosts.yml': 'all:\n  hosts:\n    web1: {app_port: 1}\n' },
    [],
  ],
  ['`-e` of the command', typo, [], '-e app_prot=1'],
];

const list = (...keys: readonly string[]): string =>
  `accounts: [${keys.map((key) => `{${key}: 1}`).join(', ')}]`;
const alike = (common: string, count: number, ...rare: readonly string[]): string =>
  list(...rare, ...Array.from({ length: count }, () => common));
export const all = (text: string): Files => ({ 'group_vars/all.yml': `${text}\n` });
const shlel = alike('shell', 3, 'shlel');
const misspelled = (file = 'group_vars/all.yml'): string =>
  `${file}:1 warning lint/misspelled-key: did you mean \`shell\`?`;

export const misspelledKeys: readonly LintRow[] = [
  ['a list of maps', all(shlel), [misspelled()]],
  [
    'a map of maps',
    all('accounts: {a: {shlel: 1}, b: {shell: 1}, c: {shell: 1}, d: {shell: 1}}'),
    [misspelled()],
  ],
  ['a list below a key', all(`site: {size: 1, ${shlel}}`), [misspelled()]],
  ['two files', { ...all(list('shlel')), 'host_vars/web1.yml': alike('shell', 3) }, [misspelled()]],
  ['the defaults of a role', defaults(shlel), [misspelled('roles/app/defaults/main.yml')]],
  ['the vars of a play', site(play(`vars: {${shlel}}`)), [misspelled('site.yml')]],
  ['two of eight', all(alike('shell', 6, 'shlel', 'shlel')), [misspelled(), misspelled()]],
  ['two of seven', all(alike('shell', 5, 'shlel', 'shlel')), []],
  ['three of twelve', all(alike('shell', 9, 'shlel', 'shlel', 'shlel')), []],
  ['a rare twin', all(alike('shell', 2, 'shlel', 'home')), []],
  ['another variable', all(`${alike('shell', 3)}\nguests: [{shlel: 1}]`), []],
  ['a map that has both', all(alike('shell', 3, 'shell: 1, shlel')), []],
  ['a key that a task reads', { ...all(shlel), ...tasks(show('item.shlel')) }, []],
  ['a short key', all(alike('uids', 3, 'uid')), []],
  ['another digit', all(alike('port', 3, 'port2')), []],
  ['an installed role', { ...defaults(shlel), ...installed }, []],
  [
    'a key of four letters',
    all(alike('home', 3, 'hmoe')),
    ['group_vars/all.yml:1 warning lint/misspelled-key: `home`'],
  ],
  [
    'maps that also hold a map',
    all(alike('keys: {}, shell', 3, 'keys: {}, shlel')),
    [misspelled()],
  ],
  ['one map with three aliases', all('accounts: [{shlel: 1}, &a {shell: 1}, *a, *a]'), []],
  [
    'a key with brackets',
    all(alike('"shell("', 3, '"shlel("')),
    ['group_vars/all.yml:1 warning lint/misspelled-key: `shell(`'],
  ],
  [
    'a sensitive export',
    {
      'inventory.yaml':
        'upstreams: {net: {source: net}}\nvars: {accounts: "${net.accounts}"}\nhosts: [{name: web1}]\n',
      'net/inventory.yaml': `hosts: []\nexports:\n  accounts: {type: any, sensitive: true, ${shlel.replace('accounts', 'value')}}\n`,
    },
    [],
  ],
];

const script = { 'deploy.sh': 'ansible-playbook site.yml -e "release=$1"\n' };
const inPlay = site(play(`vars: {release: "{{ release }}"}, tasks: [${show('release')}]`));
const inInventory = { ...all('release: "{{ release }}"'), ...tasks(show('release')) };

export const selfReferences: readonly LintRow[] = [
  ['a play', inPlay, ['site.yml:1 warning lint/self-reference: `release`']],
  ['a play with `-e`', { ...inPlay, ...script }, []],
  ['the inventory', inInventory, ['group_vars/all.yml:1 warning lint/self-reference: `release`']],
  ['the inventory with `-e`', { ...inInventory, ...script }, []],
];

const needsRelease = { ...all('url: "/{{ release }}"'), ...tasks(show('url')) };

export const undefinedVariables: readonly LintRow[] = [
  ['no `-e`', needsRelease, ['group_vars/all.yml:1 hint lint/undefined-variable: `release`']],
  ['`-e`', { ...needsRelease, ...script }, []],
];

const judge = (fields: string): Files =>
  tasks('{ping: {}, register: built}', `{ping: {}, ${fields}}`);
const whole = (text: string): string => `${main}:2 warning lint/broken-condition: ${text}`;

export const wholeResults: readonly LintRow[] = [
  ['`when`', judge('when: built'), [whole('write `built.changed`')]],
  ['`failed_when`', judge('failed_when: built'), [whole('write `built is failed`')]],
  ['`until`', judge('until: built'), [whole('write `built is succeeded`')]],
  ['a longer condition', judge('when: ready and built'), [whole('as in `X.changed`')]],
  ['a part of the result', judge('when: built.stdout'), [whole('is truthy')]],
  ['a result or a list', judge('vars: {ports: [1]}, when: ports or built'), [whole('is truthy')]],
];
