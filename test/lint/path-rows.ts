/** Small projects for the rules of `lint` on misspelled paths and on versions in plays, each with its look-alikes. */
import type { LintRow } from '../support/lint-findings.js';
import type { Files } from '../support/repository.js';
import { installed, lines, main, play, site, tasks } from './task-rows.js';

const slip = (text: string, place = `${main}:1`): string =>
  `${place} warning lint/misspelled-path: ${text}`;
const means = (name: string, place?: string): string => slip(`did you mean \`${name}\`?`, place);
const hint = `${main}:1 hint lint/missing-file: does not exist`;
const notInstalled = 'site.yml:1 hint lint/not-checked: is not installed';

const copies = (name: string, existing = 'recipes/celadon.txt'): Files => ({
  ...tasks(`copy: {src: "${name}", dest: /out}`),
  [`roles/app/files/${existing}`]: '',
});
const shows = (code: string, more = ''): Files => ({
  ...tasks(`{debug: {msg: "{{ ${code} }}"}${more}}`),
  'roles/app/files/banner.txt': '',
  'roles/app/templates/motd.j2': '',
});
const uses = (role: string, existing = 'roles/proxy'): Files => ({
  ...site(play(`roles: [app, ${role}]`)),
  [`${existing}/tasks/main.yml`]: lines('ping:'),
});
const bannre = "lookup('file', 'bannre.txt')";

/** Each row lists all findings about what is missing. */
export const misspelledPaths: readonly LintRow[] = [
  ['a folder of `copy`', copies('recpies/celadon.txt'), [means('recipes/celadon.txt')]],
  ['its file', copies('recipes/celadom.txt'), [means('recipes/celadon.txt')]],
  ['a whole folder', copies('recipe/'), [means('recipes/')]],
  ['a hidden file', copies('.bashcr', '.bashrc'), [means('.bashrc')]],
  ['an extension', copies('app.yml', 'app.yaml'), [means('app.yaml')]],
  ['`_` for `-`', copies('a_b.txt', 'a-b.txt'), [means('a-b.txt')]],
  [
    'a file beside the playbook',
    { ...copies('bannre.txt'), 'files/banner.txt': '' },
    [means('banner.txt')],
  ],
  ['no near name', copies('private/kiln.key'), [hint]],
  ['two slips', copies('recpies/celadom.txt'), [hint]],
  ['a near folder that lacks the file', copies('recipe/tenmoku.txt'), [hint]],
  ['another number', copies('web2.key', 'web1.key'), [hint]],
  ['an added number', copies('backup2.key', 'backup.key'), [hint]],
  ['another letter of a series', copies('zone-b.key', 'zone-a.key'), [hint]],
  ['another abbreviation', copies('id_dsa', 'id_rsa'), [hint]],
  [
    'the file of another host',
    {
      ...copies('mailb.key', 'maila.key'),
      'inventory.yaml': 'hosts: [{name: maila.example.org}, {name: mailb.example.org}]\n',
    },
    [hint],
  ],
  [
    'the file of a host in another inventory',
    { ...copies('mailb.key', 'maila.key'), 'production/hosts': '[mail]\nmaila\nmailb\n' },
    [hint],
    '-i inventory.yaml',
  ],
  ['a file that Git ignores', { ...copies('recipes/celadom.txt'), '.gitignore': '*m.txt\n' }, []],
  [
    'a file that a task writes',
    { ...copies('recipes/celadom.txt'), 'get.yml': lines('command: touch celadom.txt') },
    [],
  ],
  ['the lookup `file`', shows(bannre), [slip('the file `bannre.txt` does not exist')]],
  ['the lookup `template`', shows("lookup('template', 'mtod.j2')"), [slip('template `mtod.j2`')]],
  ['`query`', shows("query('ansible.builtin.template', 'mtod.j2')"), [means('motd.j2')]],
  ['a second term', shows("q('file', 'banner.txt', 'bannre.txt')"), [means('banner.txt')]],
  [
    'a lookup in a default',
    { ...shows('text'), 'roles/app/defaults/main.yml': `text: "{{ ${bannre} }}"\n` },
    [means('banner.txt', 'roles/app/defaults/main.yml:1')],
  ],
  [
    'a lookup in a template that two tasks render',
    {
      ...shows('1'),
      ...tasks('template: {src: motd.j2, dest: /a}', 'template: {src: motd.j2, dest: /b}'),
      'roles/app/templates/motd.j2': `{{ ${bannre} }}\n`,
    },
    [means('banner.txt', 'roles/app/templates/motd.j2:1')],
  ],
  ['a lookup without a near name', shows("lookup('file', 'secret.txt')"), []],
  ['a computed term', shows("lookup('file', folder ~ 'bannre.txt')"), []],
  ['another lookup', shows("lookup('fileglob', 'bannre.txt')"), []],
  ["`errors='ignore'`", shows("lookup('file', 'bannre.txt', errors='ignore')"), []],
  ['`ignore_errors`', shows(bannre, ', ignore_errors: true'), []],
  [
    'a file that the lookup `password` writes',
    shows(`lookup('password', 'bannre.txt') ~ ${bannre}`),
    [],
  ],
  ['a role', uses('prxoy'), [slip('the role `prxoy` does not exist', 'site.yml:1')]],
  [
    'a role in a subfolder',
    uses('net/prxoy', 'roles/net/proxy'),
    [means('net/proxy', 'site.yml:1')],
  ],
  [
    'a role of a collection',
    uses('acme.net.prxoy', 'collections/ansible_collections/acme/net/roles/proxy'),
    [means('acme.net.proxy', 'site.yml:1')],
  ],
  [
    'an included role',
    { ...uses('proxy'), [main]: '- name: Run prxoy\n  include_role:\n    name: prxoy\n' },
    [means('proxy', `${main}:3`)],
  ],
  [
    'a dependency',
    { ...uses('proxy'), 'roles/app/meta/main.yml': 'dependencies: [prxoy]\n' },
    [means('proxy', 'roles/app/meta/main.yml:1')],
  ],
  [
    'a slip for an installed role of the requirements',
    {
      ...uses('acme.prxoy', 'roles/acme.proxy'),
      'requirements.yml': lines('name: acme.proxy'),
      '.gitignore': 'roles/acme.*\n',
    },
    [means('acme.proxy', 'site.yml:1')],
  ],
  [
    'a role of the requirements',
    { ...uses('proxys'), 'requirements.yml': lines('src: https://example.org/role-proxys.git') },
    [notInstalled],
  ],
  ['a role that Git ignores', { ...uses('proxys'), '.gitignore': 'proxys\n' }, [notInstalled]],
  ['a numbered role', uses('proxy2'), [notInstalled]],
  ['a near folder that is no role', { ...uses('note'), 'notes/a.txt': '' }, [notInstalled]],
  ['an installed role', { ...copies('recpies/celadon.txt'), ...installed }, []],
];

const number = (place: string, severity = 'hint'): string =>
  `${place}:1 ${severity} lint/version-as-number: \`app_version\` is the number 1.2, not the version 1.20`;
const version = 'app_version: 1.20';
const defaults = 'roles/app/defaults/main.yml';

export const numericVersions: readonly LintRow[] = [
  ...[defaults, 'roles/app/vars/main.yml', 'roles/app/vars/Debian.yml'].map((path): LintRow => [
    path,
    { [path]: version },
    [number(path)],
  ]),
  ['the `vars` of a play', site(play(`vars: {${version}}`)), [number('site.yml')]],
  ['a parameter of a role', site(play(`roles: [{role: app, ${version}}]`)), [number('site.yml')]],
  [
    'a file that two plays load',
    { ...site(play('vars_files: [a.yml]'), play('vars_files: [a.yml]')), 'a.yml': version },
    [number('a.yml')],
  ],
  [
    'a file of the inventory that a play loads too',
    { ...site(play('vars_files: [group_vars/all.yml]')), 'group_vars/all.yml': version },
    [number('group_vars/all.yml', 'warning')],
  ],
  ['quotes', { [defaults]: 'app_version: "1.20"' }, []],
  ['numbers that keep their digits', { [defaults]: 'app_versions: [1.0, 1.21]' }, []],
  ['another name', { [defaults]: 'app_ratio: 1.20' }, []],
  ['an installed role', { [defaults]: version, ...installed }, []],
  [
    'an ignore comment',
    { 'roles/app/vars/Debian.yml': `${version} # inventory-script: ignore lint/version-as-number` },
    [],
  ],
];
