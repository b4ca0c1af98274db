/** Small projects for the rules of `lint` on handlers, results and files, each with its look-alikes. */
import type { LintRow } from '../../support/lint-findings.js';
import type { Files } from '../../support/repository.js';

export const lines = (...items: readonly string[]): string =>
  items.map((item) => `- ${item}\n`).join('');
export const play = (fields: string, hosts = 'all'): string => `{hosts: "${hosts}", ${fields}}`;
export const site = (...plays: readonly string[]): Files => ({ 'site.yml': lines(...plays) });
export const main = 'roles/app/tasks/main.yml';
export const tasks = (...items: readonly string[]): Files => ({ [main]: lines(...items) });
export const installed = { 'roles/app/meta/.galaxy_install_info': 'version: 1\n' };

/** What each row starts from. */
export const base = {
  'inventory.yaml': 'hosts: [{name: web1}, {name: db1}]\n',
  ...site(play('roles: [app]')),
  ...tasks('ping:'),
};

const notify = (name: string, more = ''): Files => tasks(`{ping: {}, notify: ${name}${more}}`);
const handlers = (...items: readonly string[]): Files => ({
  'roles/app/handlers/main.yml': lines(...items),
});
const reload = '{name: Reload, ping: {}}';
const noHandler = (severity: string, text = 'no handler `Reload`'): string =>
  `${main}:1 ${severity} lint/missing-handler: ${text}`;
const proxy = { ...notify('Reload'), 'roles/proxy/handlers/main.yml': lines(reload) };
const withProxy = play('roles: [proxy]');
const inOtherPlay = { ...proxy, ...site(play('roles: [app]'), withProxy) };

export const missingHandlers: readonly LintRow[] = [
  ['no handler', notify('Reload'), [noHandler('warning', 'add the handler')]],
  [
    'another case',
    { ...notify('reload'), ...handlers(reload) },
    [noHandler('warning', 'did you mean `Reload`?')],
  ],
  [
    'one name of a list',
    { ...notify('[Stop, Reload]'), ...handlers('name: Stop') },
    [noHandler('warning')],
  ],
  ['a block', tasks('{block: [ping: {}], notify: Reload}'), [noHandler('warning')]],
  [
    'a block whose task notifies another',
    { ...tasks('{block: [{ping: {}, notify: Reload}], notify: Stop}'), ...handlers(reload) },
    [],
  ],
  [
    'a handler that notifies',
    { ...notify('Stop'), ...handlers('{name: Stop, ping: {}, notify: Reload}') },
    ['roles/app/handlers/main.yml:1 warning lint/missing-handler: `Reload`'],
  ],
  [
    'two tasks of one file',
    tasks('{ping: {}, notify: Reload}', '{ping: {}, notify: Reload}'),
    [noHandler('warning')],
  ],
  ['a handler of the role', { ...notify('Reload'), ...handlers(reload) }, []],
  ['a topic', { ...notify('Reload'), ...handlers('{ping: {}, listen: [Stop, Reload]}') }, []],
  [
    'a block of handlers',
    { ...notify('Reload'), ...handlers('{listen: Reload, block: [ping: {}]}') },
    [],
  ],
  ['the name with its role', { ...notify('"app : Reload"'), ...handlers(reload) }, []],
  [
    'the name with its collection',
    { ...notify('"acme.web.app : Reload"'), ...handlers(reload) },
    [],
  ],
  [
    'the name with another role',
    { ...notify('"proxy : Reload"'), ...handlers(reload) },
    [noHandler('warning', '`proxy : Reload`')],
  ],
  ['a templated notification', notify('"Reload {{ unit }}"'), []],
  ['an empty notification', notify('""'), []],
  ['a templated handler', { ...notify('Reload db'), ...handlers('name: Reload {{ unit }}') }, []],
  [
    'a templated handler that cannot fit',
    { ...notify('Reload'), ...handlers('name: Stop {{ unit }}') },
    [noHandler('warning')],
  ],
  ['a handler of the play', { ...proxy, ...site(play(`roles: [app], handlers: [${reload}]`)) }, []],
  ['a dependency', { ...proxy, 'roles/app/meta/main.yml': 'dependencies: [proxy]\n' }, []],
  [
    'an included role',
    { ...proxy, ...site(play('roles: [app], tasks: [include_role: {name: proxy}]')) },
    [],
  ],
  [
    'imported handlers',
    {
      ...notify('Reload'),
      ...handlers('import_tasks: ../../../units.yml'),
      'units.yml': lines(reload),
    },
    [],
  ],
  [
    'imported handlers that lack it',
    {
      ...notify('Reload'),
      ...handlers('import_tasks: ../../../units.yml'),
      'units.yml': '- name: Stop\n',
    },
    [noHandler('warning')],
  ],
  [
    'handlers from outside the project',
    { ...notify('Reload'), ...handlers('import_tasks: /srv/units.yml') },
    [],
  ],
  ['handlers that cannot be parsed', { ...notify('Reload'), ...handlers('[') }, []],
  ['a missing role', { ...notify('Reload'), ...site(play('roles: [app, absent]')) }, []],
  [
    'an open include',
    {
      ...notify('Reload'),
      ...site(play('roles: [app], tasks: [include_role: {name: "{{ it }}"}]')),
    },
    [],
  ],
  ['a role without a play', { ...notify('Reload'), ...site(play('tasks: []')) }, []],
  [
    'a file that nothing includes',
    { 'roles/app/tasks/old.yml': '- {ping: {}, notify: Reload}\n' },
    [],
  ],
  ['an installed role', { ...notify('Reload'), ...installed }, []],
  ['a handler of another play', inOtherPlay, [noHandler('warning')]],
  [
    'the same with a condition',
    { ...inOtherPlay, ...notify('Reload', ', when: proxied') },
    [noHandler('hint')],
  ],
  [
    'the same with a condition of a block',
    { ...inOtherPlay, ...tasks('{block: [{ping: {}, notify: Reload}], when: proxied}') },
    [noHandler('hint')],
  ],
  [
    'the same with a condition of the role',
    { ...proxy, ...site(play('roles: [{role: app, when: proxied}]'), withProxy) },
    [noHandler('hint')],
  ],
  [
    'a condition in only one of two plays',
    {
      ...proxy,
      ...site(play('roles: [app]'), play('roles: [{role: app, when: proxied}]'), withProxy),
    },
    [noHandler('warning', 'site.yml:1')],
  ],
  [
    'a condition, if no play has the handler',
    notify('Reload', ', when: proxied'),
    [noHandler('warning')],
  ],
];

const register = (when: string, action = 'ping: {}'): string =>
  `{${action}, register: added, when: ${when}}`;
const [onOld, onNew] = [register('old'), register('new')];
const reader = '{ping: {}, when: added is changed}';
const replaced = (line: number, first = 1): string =>
  `${main}:${line} warning lint/overwritten-result: the result \`added\` of ${main}:${first}`;

export const overwrittenResults: readonly LintRow[] = [
  ['two alternatives', tasks(onOld, onNew, reader), [replaced(2)]],
  ['two readers', tasks(onOld, onNew, reader, reader), [replaced(2)]],
  [
    'conditions of blocks',
    tasks(onOld, '{block: [{ping: {}, register: added}], when: new}', reader),
    [replaced(2)],
  ],
  [
    'a read by a block',
    tasks(onOld, onNew, '{block: [ping: {}], when: added is changed}'),
    [replaced(2)],
  ],
  [
    'one block around all',
    tasks(`block:\n  - ${onOld}\n  - ${onNew}\n  - ${reader}`),
    [replaced(3, 2)],
  ],
  [
    'a role without a play',
    { ...tasks(onOld, onNew, reader), ...site(play('tasks: []')) },
    [replaced(2)],
  ],
  [
    'the tasks of a play',
    site(play(`pre_tasks: [${onOld}], tasks: [${onNew}, ${reader}]`)),
    ['site.yml:1 warning lint/overwritten-result: `added`'],
  ],
  ['two plays', site(play(`tasks: [${onOld}]`), play(`tasks: [${onNew}, ${reader}]`)), []],
  ['no reader', tasks(onOld, onNew, 'ping:'), []],
  ['a read in between', tasks(onOld, reader, onNew, reader), []],
  [
    'a read by the first task',
    tasks(register('old, failed_when: added.rc > 1'), onNew, reader),
    [],
  ],
  ['a read by the second task', tasks(onOld, register('added is failed'), reader), []],
  ['an include in between', tasks(onOld, 'include_tasks: "{{ it }}"', onNew, reader), []],
  ['a template in between', tasks(onOld, 'template: {src: "{{ it }}"}', onNew, reader), []],
  ['an include before', tasks('include_tasks: "{{ it }}"', onOld, onNew, reader), [replaced(3, 2)]],
  [
    'one condition in two spellings',
    tasks(register('[a, b]'), register('(b | bool) and a'), reader),
    [],
  ],
  ['a wider second condition', tasks(register('[old, big]'), onOld, reader), []],
  ['a narrower second condition', tasks(onOld, register('[old, big]'), reader), []],
  ['a second task that always runs', tasks(onOld, '{ping: {}, register: added}', reader), []],
  [
    'a reader with the second condition',
    tasks(onOld, onNew, '{ping: {}, when: [new, added is changed]}'),
    [],
  ],
  ['a test whether it is defined', tasks(onOld, onNew, '{ping: {}, when: added is defined}'), []],
  ['the name as a key', tasks(onOld, onNew, 'debug: {msg: "{{ users.added }}"}'), []],
  ['an installed role', { ...tasks(onOld, onNew, reader), ...installed }, []],
];

const motd = (more = ''): string => `{template: {src: motd.j2, dest: /etc/motd}${more}}`;
const template = (name: string): Files => tasks(`template: {src: "${name}", dest: /etc/motd}`);
const lacks = (text: string, severity = 'warning'): string =>
  `${main}:1 ${severity} lint/missing-file: ${text}`;
const noMotd = lacks('the template `motd.j2` does not exist');

export const missingFiles: readonly LintRow[] = [
  ['a template', tasks(motd()), [noMotd]],
  ['arguments in one line', tasks('template: src=motd.j2 dest=/etc/motd'), [noMotd]],
  [
    'a similar template',
    { ...tasks(motd()), 'roles/app/templates/mtod.j2': '' },
    [lacks('did you mean `mtod.j2`?')],
  ],
  ['a file of tasks', tasks('import_tasks: setup.yml'), [lacks('the task file `setup.yml`')]],
  [
    'the same in `file`',
    tasks('include_tasks: {file: setup.yml}'),
    [lacks('the task file `setup.yml`')],
  ],
  ['variables', tasks('include_vars: os.yml'), [lacks('the variables file `os.yml`')]],
  [
    'the source of `copy`',
    tasks('copy: {src: key.pub, dest: /key}'),
    [lacks('the file `key.pub`', 'hint')],
  ],
  [
    'a playbook',
    site('import_playbook: web.yml', play('roles: [app]')),
    ['site.yml:1 warning lint/missing-file: the playbook `web.yml`'],
  ],
  ['a playbook of a collection', site('import_playbook: acme.web.site', play('roles: [app]')), []],
  ['a role without a play', { ...tasks(motd()), ...site(play('tasks: []')) }, [noMotd]],
  [
    'a task that writes the same name',
    tasks('template: {src: motd.j2, dest: /etc/motd.j2}'),
    [noMotd],
  ],
  [
    'the same name in another folder',
    { ...template('etc/motd.j2'), 'motd.j2': '' },
    [lacks('`etc/motd.j2`')],
  ],
  ['`ignore_errors: false`', tasks(motd(', ignore_errors: false')), [noMotd]],
  ['a condition', tasks(motd(', when: greets')), [noMotd]],
  ['a template of the role', { ...tasks(motd()), 'roles/app/templates/motd.j2': '' }, []],
  ['one anywhere in the project', { ...tasks(motd()), 'roles/caller/templates/motd.j2': '' }, []],
  ['a hidden one beside the playbook', { ...template('.env.j2'), 'templates/.env.j2': '' }, []],
  ['a path that starts above', { ...template('../shared/motd.j2'), 'a/shared/motd.j2': '' }, []],
  [
    'a folder of another role',
    { ...tasks('copy: {src: keys/, dest: /keys}'), 'roles/caller/files/keys/a.png': '' },
    [],
  ],
  ['a templated name', template('{{ kind }}.j2'), []],
  ['a path in the home folder', template('~/motd.j2'), []],
  ['a variable of the environment', template('$HOME/motd.j2'), []],
  ['a path outside the project', template('../../../../motd.j2'), []],
  [
    'a file of a missing role',
    { ...template('roles/absent/templates/motd.j2'), ...site(play('roles: [app, absent]')) },
    [],
  ],
  ['a file that Git ignores', { ...tasks(motd()), '.gitignore': 'motd.j2\n' }, []],
  [
    'a sample to copy',
    { ...tasks('include_vars: os.yml'), 'roles/app/vars/os.yml.sample': '' },
    [],
  ],
  ['a file that a later task writes', tasks(motd(), 'get_url: {url: a, dest: motd.j2}'), []],
  ['a file that an earlier task writes', tasks('command: touch motd.j2', motd()), []],
  [
    'a file that another file writes',
    { ...tasks(motd()), 'get.yml': '- command: touch motd.j2\n' },
    [],
  ],
  ['a file on the host', tasks('copy: {src: key.pub, dest: /key, remote_src: true}'), []],
  [
    'a file that may be on the host',
    tasks('copy: {src: key.pub, dest: /key, remote_src: "{{ far }}"}'),
    [],
  ],
  ['`ignore_errors` of a block', tasks(`{block: [${motd()}], ignore_errors: true}`), []],
  ['`failed_when: false`', tasks(motd(', failed_when: false')), []],
  ['a test whether it exists', tasks(motd(', when: path is exists')), []],
  [
    'another module',
    tasks('fetch: {src: motd, dest: here}', 'include_role: {name: app, file: a}'),
    [],
  ],
  ['a test of the role', { 'roles/app/tests/test.yml': lines(play(`tasks: [${motd()}]`)) }, []],
  ['an installed role', { ...tasks(motd()), ...installed }, []],
];
