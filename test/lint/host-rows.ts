/** Small projects for the rules of `lint` on the hosts of plays, each with its look-alikes. */
import type { LintRow } from '../support/lint-findings.js';
import type { Files } from '../support/repository.js';
import { all, reads, show, vault } from './name-rows.js';
import { asService, installed, main, play, site, tasks } from './task-rows.js';

const batch = all('batch: app');
const serial = 'serial: "{{ batch | default(0) }}"';
const rollout = (more = ''): Files => ({ ...batch, ...site(play(serial + more)) });
const hostless = (file = 'site.yml'): string =>
  `${file}:1 warning lint/read-without-host: only the inventory sets \`batch\``;
const passing = (command: string): Files => ({ ...rollout(), 'run.sh': `${command}\n` });

export const hostlessReads: readonly LintRow[] = [
  ['`serial`', rollout(), [hostless()]],
  ['`hosts`', { ...batch, ...site(play('tasks: []', '{{ batch }}')) }, [hostless()]],
  ['the name of a role', { ...batch, ...site(play('roles: ["{{ batch }}"]')) }, [hostless()]],
  [
    'an import of tasks',
    { ...batch, ...tasks('import_tasks: "{{ batch }}.yml"'), 'roles/app/tasks/app.yml': '[]\n' },
    [hostless(main)],
  ],
  [
    'an import of a playbook',
    { ...batch, ...site('import_playbook: "{{ batch }}.yml"', play('tasks: []')) },
    [hostless()],
  ],
  [
    'a value of a host',
    { ...site(play(serial)), 'inventory.yaml': 'hosts: [{name: web1, vars: {batch: 1}}]\n' },
    [hostless()],
  ],
  ['two plays', { ...batch, ...site(play(serial), play(serial)) }, [hostless()]],
  ['a script that only has the name', passing('batch=1; play -e batch'), [hostless()]],
  ['`-e` in another command', passing('play -e a=1\nbatch=1'), [hostless()]],
  ['`-e`', passing('play -e "stage=test batch=1"'), []],
  [
    '`--extra-vars` with JSON in the next line',
    passing('play --extra-vars \\\n \'{"batch": 1}\''),
    [],
  ],
  ['an include', { ...batch, ...tasks('include_tasks: "{{ batch }}.yml"') }, []],
  [
    'a read through `hostvars`',
    { ...batch, ...site(play('serial: "{{ hostvars.web1.batch }}"')) },
    [],
  ],
  ['a name that nothing sets', site(play(serial)), []],
  [
    'a name that Ansible sets',
    { ...all('groups: 1'), ...site(play('tasks: []', '{{ groups.all }}')) },
    [],
  ],
  ['the vars of the play', rollout(', vars: {batch: 1}'), []],
  ['a play that loads the file', rollout(', vars_files: [group_vars/all.yml]'), []],
  [
    'an encrypted file of the play',
    { ...rollout(', vars_files: [secret.yml]'), 'secret.yml': vault },
    [],
  ],
  [
    'a role without a play',
    { ...batch, ...tasks('import_tasks: "{{ batch }}.yml"'), ...site(play('tasks: []')) },
    [],
  ],
  [
    'an installed role',
    { ...batch, ...tasks('import_tasks: "{{ batch }}.yml"'), ...installed },
    [],
  ],
  ['a service', { ...batch, ...tasks('import_tasks: "{{ batch }}.yml"'), ...asService }, []],
  ['`-e` of the command', rollout(), [], '-e batch=1'],
];

const region = (more = '', host = 'web1'): Files => ({
  'inventory.yaml': `vars: {region: eu1}\nhosts: [{name: ${host}}]\n${more}`,
  ...site(play(`tasks: [${show('region')}]`, 'localhost')),
});
const onGroups = 'ansible: {group_variables: true}\n';
const ports = (all: string, web: string, more = onGroups): Files => ({
  'inventory.yaml': `vars: {ports: ${all}}\ntags: {web: {vars: {ports: ${web}}}}\nhosts: [{name: web1, tags: [web]}]\n${more}`,
});
const appended = ports('[22]', '!append [443]');
const merged = ports('{a: 1}', '{b: 2}');
/** `web` includes two tags that append to one list. */
const appendedTwice: Files = {
  'inventory.yaml': `tags:
  web: {includes: [http, https]}
  http: {order: 1, vars: {ports: !append [80]}}
  https: {order: 2, priority: 0, vars: {ports: !append [443]}}
hosts: [{name: web1, tags: [web]}]
${onGroups}`,
};
const add = (name = 'web2', group = 'web'): string =>
  play(`tasks: [add_host: {name: "${name}", groups: ${group}}]`, 'web1');
const onWeb = play(`tasks: [${show('ports')}]`, 'web');
const unlisted = (place: string, text: string): string =>
  `${place} warning lint/unlisted-host: ${text}`;
const lacksRegion = unlisted('site.yml:1', 'the implicit `localhost` does not get `region`');
const getsOther = unlisted(
  'site.yml:2',
  'than the listed hosts, since Ansible does not merge the values of groups (write the whole value',
);

export const unlistedHosts: readonly LintRow[] = [
  ['the implicit localhost', region(), [lacksRegion]],
  [
    'a role with a default',
    { ...region(), ...reads('region', 'region'), ...site(play('roles: [app]', 'web1, 127.0.0.1')) },
    [unlisted(`${main}:1`, 'set `ansible: {group_variables: true}`')],
  ],
  ['`group_variables`', region(onGroups), []],
  ['a listed localhost', region('', 'localhost'), []],
  ['a play for listed hosts', { ...region(), ...site(play(`tasks: [${show('region')}]`)) }, []],
  [
    'a read through `hostvars`',
    { ...region(), ...site(play(`tasks: [${show('hostvars.web1.region')}]`, 'localhost')) },
    [],
  ],
  ['a value in `group_vars`', { ...region(), ...all('region: eu2') }, []],
  ['`-e`', { ...region(), 'run.sh': 'play -e region=eu2\n' }, []],
  ['an added host with a merged list', { ...appended, ...site(add(), onWeb) }, []],
  ['a list from two included tags', { ...appendedTwice, ...site(add(), onWeb) }, [getsOther]],
  ['an added host with a merged map', { ...merged, ...site(add(), onWeb) }, [getsOther]],
  [
    'the same if Ansible merges maps',
    {
      ...merged,
      ...site(add(), onWeb),
      'ansible.cfg': '[defaults]\nhash_behaviour = merge\n',
    },
    [],
  ],
  [
    'a merged list if Ansible merges maps',
    { ...appended, ...site(add(), onWeb), 'ansible.cfg': '[defaults]\nhash_behaviour = merge\n' },
    [],
  ],
  [
    'an added host without `group_variables`',
    { ...ports('[22]', '[443]', ''), ...site(add(), onWeb) },
    [unlisted('site.yml:2', '`add_host` puts into `web` does not get `ports`')],
  ],
  ['an added host with the same value', { ...ports('[22]', '[443]'), ...site(add(), onWeb) }, []],
  ['a listed host that is added', { ...merged, ...site(add('web1'), onWeb) }, []],
  [
    'a host of the play that is added',
    { ...merged, ...site(add('{{ inventory_hostname }}-b'), onWeb) },
    [],
  ],
  ['a host that is added later', { ...merged, ...site(onWeb, add()) }, []],
  [
    'a play for another group',
    { ...merged, ...site(add(), play(`tasks: [${show('ports')}]`, 'web1')) },
    [],
  ],
  [
    'a group that is no tag',
    {
      ...ports('[22]', '[443]', ''),
      ...site(add('web2', 'new'), play(`tasks: [${show('ports')}]`, 'new')),
    },
    [],
  ],
  [
    '`group_by`',
    { ...merged, ...site(play('tasks: [group_by: {key: web}], name: no add_host'), onWeb) },
    [],
  ],
  ['a value that the tag removes', { ...ports('[22]', '!unset ', ''), ...site(add(), onWeb) }, []],
  [
    'a value that stays off the groups',
    { ...region(onGroups + 'tags: {bare: {vars: {region: !unset }}}\n') },
    [],
  ],
  [
    'a group with the name of a listed host',
    { ...merged, ...site(add('web2', '[web, web1]'), onWeb) },
    [getsOther],
  ],
  ['a new host with the name of a tag', { ...merged, ...site(add('web', 'new'), onWeb) }, []],
];

const admin = { 'host_vars/db1.yml': 'ansible_become_user: admin\n' };
const become = (more = '', user = 'postgres'): string =>
  `{ping: {}, become_user: "${user}"${more}}`;
const beaten = (file: string, text = '`become_user` has no effect on `db1`, where'): string =>
  `${file}:1 hint lint/lost-keyword: ${text}`;

export const lostKeywords: readonly LintRow[] = [
  ['a task, once for the variable', { ...admin, ...tasks(become(), become()) }, [beaten(main)]],
  ['a block', { ...admin, ...tasks('{block: [ping: {}], become_user: postgres}') }, [beaten(main)]],
  [
    'a role',
    { ...admin, ...site(play('roles: [{role: app, become_user: postgres}]')) },
    [beaten('site.yml')],
  ],
  [
    'a connection in the variables of a typed inventory',
    {
      'inventory.yaml': 'hosts: [{name: db1, vars: {ansible_connection: ssh}}]\n',
      ...site(play('connection: local')),
    },
    [beaten('site.yml', '`connection` has no effect on `db1`')],
  ],
  [
    'another flag',
    { ...all('ansible_become: false'), ...site(play('become: true')) },
    [beaten('site.yml', '`become`')],
  ],
  ['the same flag', { ...all('ansible_become: "yes"'), ...site(play('become: true')) }, []],
  [
    'the same plugin',
    { ...all('ansible_connection: ansible.builtin.local'), ...site(play('connection: local')) },
    [],
  ],
  ['the same value', { ...admin, ...tasks(become('', 'admin')) }, []],
  ['a templated keyword', { ...admin, ...tasks(become('', '{{ owner }}')) }, []],
  [
    'a templated variable',
    { ...all('ansible_become_user: "{{ owner }}"'), ...tasks(become()) },
    [],
  ],
  [
    'a play for other hosts',
    { ...admin, ...tasks(become()), ...site(play('roles: [app]', 'web1')) },
    [],
  ],
  [
    'a task with the variable',
    { ...admin, ...tasks(become(', vars: {ansible_become_user: postgres}')) },
    [],
  ],
  [
    'a play with the variable',
    {
      ...admin,
      ...tasks(become()),
      ...site(play('roles: [app], vars: {ansible_become_user: postgres}')),
    },
    [],
  ],
  ['a delegated task', { ...admin, ...tasks(become(', delegate_to: web1')) }, []],
  ['a local action', { ...admin, ...tasks('{local_action: ping, become_user: postgres}') }, []],
  ['a service', { ...admin, ...tasks(become()), ...asService }, []],
];

const address = all('ansible_host: "{{ inventory_hostname }}.example.org"');
const delegate = (host: string): string => `{ping: {}, delegate_to: ${host}}`;
const toDb = tasks(delegate('db1'));
const misdirected = `${main}:1 hint lint/misdirected-task: the \`inventory_hostname\` of \`web1\``;

export const misdirectedTasks: readonly LintRow[] = [
  [
    'a task, once for the value',
    { ...address, ...tasks(delegate('db1'), delegate('db1')) },
    [misdirected],
  ],
  ['a block', { ...address, ...tasks('{block: [ping: {}], delegate_to: db1}') }, [misdirected]],
  [
    'the short name',
    { ...all('ansible_ssh_host: "{{ inventory_hostname_short }}.lan"'), ...toDb },
    [misdirected],
  ],
  [
    'a task that overrides its block',
    { ...address, ...tasks(`{block: [${delegate('other')}], delegate_to: db1}`) },
    [],
  ],
  ['another variable', { ...all('url: "{{ inventory_hostname }}"'), ...toDb }, []],
  ['an address from another variable', { ...all('ip: a\nansible_host: "{{ ip }}"'), ...toDb }, []],
  [
    'a host with its own address',
    { ...address, ...toDb, 'host_vars/db1.yml': 'ansible_host: db.lan\n' },
    [],
  ],
  ['a play for that host alone', { ...address, ...toDb, ...site(play('roles: [app]', 'db1')) }, []],
  [
    'the controller',
    {
      ...address,
      ...tasks(delegate('localhost')),
      'inventory.yaml': 'hosts: [{name: web1}, {name: localhost}]\n',
    },
    [],
  ],
];
