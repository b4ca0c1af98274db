/** Small projects for the rules of `lint` on Jinja that is broken or never evaluated, each with its look-alikes. */
import type { LintRow } from '../support/lint-findings.js';
import { installed, main, play, site, tasks } from './task-rows.js';

const broken = (place: string, text = 'Jinja cannot parse') => [
  `${place} error lint/broken-jinja: ${text}`,
];
const folder = 'roles/app/templates';
const template = (text: string, args = '') => ({
  ...tasks(`template: {src: a.j2, dest: /a${args}}`),
  [`${folder}/a.j2`]: text,
});
const other = { [`${folder}/b.j2`]: '{{ a b }}' };
const inA = (line: number, text?: string) => broken(`${folder}/a.j2:${line}`, text);
const inB = broken(`${folder}/b.j2:1`);
const defaults = 'roles/app/defaults/main.yml';
const reader = tasks('debug: {msg: "{{ url }}"}');
const brackets = ', variable_start_string: "[[", variable_end_string: "]]"';
const service = (fields: string, tags = 'app') => ({
  'inventory.yaml': `services: {app: {order: 1, ${fields}}}\ntags: {app: {services: {app: {}}}}\nhosts: [{name: db1, tags: [${tags}], vars: {release: 16}}]\n`,
});
const config = (source: string, path = '/a') => `configs: {a: {path: "${path}", ${source}}}`;

export const brokenJinja: readonly LintRow[] = [
  [
    'the length of a shell array',
    template('a\necho ${#all[@]}\n'),
    inA(2, 'the comment is not closed'),
  ],
  ['an open block', template('{% if a %}\n'), inA(1, '`{% endif %}`')],
  ['a Go template', template('{{ .Name }}'), inA(1, 'Go template')],
  ['a line below a header', template('#jinja2: lstrip_blocks: True\na\n{{ a b }}'), inA(3)],
  ['the delimiters of the task', template('{{ $a }} [[ b ]]', brackets), []],
  ['an error in those delimiters', template('[[ a b ]]', brackets), inA(1)],
  [
    'delimiters that a run decides',
    template('{{ $a }}', ', variable_start_string: "{{ mark }}"'),
    [],
  ],
  ['the delimiters of a header', template("#jinja2:comment_start_string:'<#'\n${#a}"), []],
  ['a raw block', template('{% raw %}{{ .Name }}{% endraw %}'), []],
  ['an unknown filter', template('{{ a | acme }}'), []],
  ...[
    '{% call a() %}{% endcall %}',
    '{{ a[1, 2] }}',
    '{% macro a(): %}{% endmacro %}',
    '{{ "\\N{DASH}" }}',
  ].map((text): LintRow => [`the valid ${text}`, template(text), []]),
  ['an unknown statement', template('{% now "utc" %}'), inA(1)],
  [
    'a statement of an extension',
    {
      ...template('{% now "utc" %}'),
      'ansible.cfg': '[defaults]\njinja2_extensions = acme.time\n',
    },
    [],
  ],
  ['an unused template', { ...template('a'), ...other }, []],
  ['a copied file', { ...tasks('copy: {src: templates/b.j2, dest: /b}'), ...other }, []],
  ['an installed role', { ...template('{{'), ...installed }, []],
  [
    'an included template',
    { ...template('{% include "a.j2" %}{% include "b.j2" %}'), ...other },
    inB,
  ],
  ['a lookup', { ...tasks(`debug: {msg: "{{ lookup('template', 'b.j2') }}"}`), ...other }, inB],
  [
    'a lookup in a variable',
    { ...reader, [defaults]: `url: "{{ lookup('template', 'b.j2') }}"`, ...other },
    inB,
  ],
  [
    'an item of a loop',
    { ...tasks('{template: {src: "{{ item }}.j2", dest: /}, loop: [b]}'), ...other },
    inB,
  ],
  [
    'a file that no item names',
    { ...tasks('{template: {src: "{{ item }}.j2", dest: /}, loop: [a]}'), ...other },
    [],
  ],
  [
    'a source that a fact chooses',
    { ...tasks('template: {src: "{{ ansible_system }}.j2", dest: /}'), ...other },
    inB,
  ],
  ['a condition', tasks('{ping: {}, when: a = 1}'), broken(`${main}:1`, 'unexpected `=`')],
  ['an assertion', tasks('assert: {that: [a and]}'), broken(`${main}:1`)],
  ['the condition of a role', site(play('roles: [{role: app, when: a b}]')), broken('site.yml:1')],
  ['a condition with a template', tasks('{ping: {}, when: "a_{{ b }} == 1"}'), []],
  ['braces in a string of a condition', tasks(`{ping: {}, when: "'{{' in a"}`), []],
  ['an argument', tasks('shell: docker ps --format {{.ID}}'), broken(`${main}:1`, '`!unsafe`')],
  ['an unsafe argument', tasks('shell: !unsafe docker ps --format {{.ID}}'), []],
  ['the name of a task', tasks('{name: "{{ a", ping: {}}'), []],
  ['tasks that nothing includes', { 'roles/app/tasks/old.yml': '- shell: a {{ b\n' }, []],
  ['a default that is read', { ...reader, [defaults]: 'url: "{{ a }"' }, broken(`${defaults}:1`)],
  [
    'a variable behind another',
    { ...reader, [defaults]: 'url: "{{ a }}"\na: "{{ b"' },
    broken(`${defaults}:2`),
  ],
  ['variables that nothing reads', { [defaults]: 'url: "{{ a }}"\na: "{{ url"' }, []],
  ['a key', { ...reader, [defaults]: 'url: {"{{ a": 1}' }, []],
  [
    'a variable of a host',
    { ...reader, 'host_vars/db1.yml': 'url: "{{ a"' },
    broken('host_vars/db1.yml:1'),
  ],
  ['a file that no host loads', { ...reader, 'host_vars/gone.yml': 'url: "{{ a"' }, []],
  [
    'a typed variable',
    { ...reader, 'inventory.yaml': 'hosts: [{name: a, vars: {url: "{{ a"}}]' },
    broken('inventory.yaml:1'),
  ],
  [
    'a file of a service',
    { ...service(config('template: {file: a.j2}')), 'a.j2': '{{ a' },
    broken('a.j2:1'),
  ],
  ['an inline template', service(config('template: {inline: "{{ a"}')), broken('inventory.yaml:1')],
  ['a service without hosts', service(config('template: {inline: "{{ a"}'), ''), []],
];

const literal = (text: string) => [`inventory.yaml:1 warning lint/literal-jinja: ${text}`];
const exported = (fields: string) => ({
  'inventory.yaml': `exports: {zone: {${fields}}}\nvars: {domain: example.org}\nhosts: [{name: a}]\n`,
});
const inline = 'template: {inline: "{{ release }}"}';

export const literalJinja: readonly LintRow[] = [
  ['an export', exported('value: "{{ domain }}"'), literal('YAML anchor')],
  ['a fact in a list', exported('value: ["{{ ansible_fqdn | acme }}"]'), literal('an export')],
  ['an unsafe export', exported('value: !unsafe "{{ domain }}"'), []],
  ['a description', exported('value: a, description: "{{ domain }}"'), []],
  ['a name that is no variable', exported('value: "{{ instance }}"'), []],
  ['a Go template', exported('value: "{{ .domain }}"'), []],
  ['a path', service(config(inline, '/etc/db/{{ release }}/a')), literal('`post_tasks`')],
  ['an owner', service(config(`${inline}, owner: "{{ ansible_user }}"`)), literal('a service')],
  ['a template', service(config(inline)), []],
];
