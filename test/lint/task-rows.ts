/** Small projects for the rules of `lint` on handlers and results, each with its look-alikes. */
import type { LintRow } from '../support/lint-findings.js';
import type { Files } from '../support/repository.js';

export const lines = (...items: readonly string[]): string =>
  items.map((item) => `- ${item}\n`).join('');
export const play = (fields: string, hosts = 'all'): string => `{hosts: "${hosts}", ${fields}}`;
export const site = (...plays: readonly string[]): Files => ({ 'site.yml': lines(...plays) });
export const main = 'roles/app/tasks/main.yml';
export const tasks = (...items: readonly string[]): Files => ({ [main]: lines(...items) });
export const installed = { 'roles/app/meta/.galaxy_install_info': 'version: 1\n' };

/** The role runs as a part of a service, and no playbook has it. */
export const asService = {
  'inventory.yaml':
    'services: {app: {order: 1, roles: [app]}}\ntags: {app: {services: {app: {}}}}\nhosts: [{name: db1, tags: [app]}]\n',
  'site.yml': undefined,
};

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
const moreHandlers = {
  'roles/app/handlers/more.yml': lines(reload),
  'roles/app/handlers/other.yml': lines('ping:'),
};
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
  ...(
    [
      ['a handler behind an include', 'include_tasks: more.yml'],
      ['a handler in a file that nothing loads', 'ping:'],
      ['the name of a block', '{name: Reload, block: [ping: {}]}'],
      ['the name of an import', '{name: Reload, import_tasks: other.yml}'],
    ] as const
  ).map(([title, handler]): LintRow => [
    title,
    { ...notify('Reload'), ...handlers(handler), ...moreHandlers },
    [noHandler('warning')],
  ]),
  [
    'the name of an include',
    {
      ...notify('Reload'),
      ...handlers('{name: Reload, include_tasks: other.yml}'),
      ...moreHandlers,
    },
    [],
  ],
  [
    'the file of `handlers_from`',
    {
      ...notify('Reload'),
      ...moreHandlers,
      ...site(play('roles: [app], tasks: [import_role: {name: app, handlers_from: more}]')),
    },
    [],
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
  [
    'a condition beside a task without one',
    { ...inOtherPlay, ...tasks('{ping: {}, notify: Reload, when: proxied}', 'ping:') },
    [noHandler('hint')],
  ],
  [
    'a condition for only one of two calls',
    {
      ...proxy,
      ...site(
        play('tasks: [{import_role: {name: app}, when: proxied}, import_role: {name: app}]'),
        withProxy,
      ),
    },
    [noHandler('warning')],
  ],
  [
    'a document among the handlers',
    { ...notify('Reload'), 'roles/app/handlers/README.md': 'a: [\n' },
    [noHandler('warning')],
  ],
  [
    'the name of the play',
    { ...notify('Reload'), ...site(play('name: Reload, roles: [app]')) },
    [noHandler('warning')],
  ],
  [
    'a handler of the play with the name of a role',
    { ...notify('"app : Reload"'), ...site(play(`roles: [app], handlers: [${reload}]`)) },
    [noHandler('warning', '`app : Reload`')],
  ],
  [
    'handlers in a file that the play chooses',
    {
      ...notify('Reload'),
      ...site(
        play('roles: [app], vars: {kind: a}, handlers: [import_tasks: "units-{{ kind }}.yml"]'),
      ),
      'units-a.yml': '- name: Stop\n',
      'units-b.yml': lines(reload),
    },
    [noHandler('warning')],
  ],
  ['a service', { ...notify('Reload'), ...asService }, []],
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
  ['a name in quotes', tasks(onOld, onNew.replace('added', '"added"'), reader), [replaced(2)]],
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
  ['another task in between', tasks(onOld, 'ping:', onNew, reader), [replaced(3)]],
  ['a reader in `rescue`', tasks(`{block: [${onOld}, ${onNew}], rescue: [${reader}]}`), []],
  [
    'a reader before `rescue`',
    tasks(`{block: [${onOld}, ${onNew}, ${reader}], rescue: []}`),
    [replaced(1)],
  ],
  [
    'a reader in `always`',
    tasks(`{block: [${onOld}, ${onNew}], rescue: [], always: [${reader}]}`),
    [replaced(1)],
  ],
];
