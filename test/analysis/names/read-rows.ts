/** Reads and guards in every spelling. Each row is a role that mentions the variable `NAME`, which nothing sets. */

/**
 * - `unguarded`: Ansible fails, and that is a mistake.
 * - `asked`: Ansible fails, as the author wants.
 * - `optional`: Ansible does not fail.
 * - `no read`: the word is no variable.
 */
export type Verdict = 'unguarded' | 'asked' | 'optional' | 'no read';

/** `lint`, and `--fail-on failure` for a commit that adds the read or deletes the definition. */
export type Judge = 'lint' | 'added read' | 'lost name';

export interface ReadRow {
  readonly title: string;
  readonly verdict: Verdict;
  /** The files of the role, such as `tasks/main.yml`. */
  readonly files: Readonly<Record<string, string>>;
  /** More keywords for the entry of the role, and for its play. */
  readonly entry?: string;
  readonly play?: string;
  /** Set if the oldest core fails before the undefined value gets to its guard. */
  readonly failsOnOldCores?: boolean;
  /** Those who leave the mistake to `--fail-on warning`, which misses none. */
  readonly missedBy?: readonly Judge[];
  /** Set if `lint` reports the name despite its guard, because it is a slip and the author relies on it. */
  readonly isReliedOn?: boolean;
}

const show = "debug: {msg: '{{ NAME }}'}";
const render = (more = ''): string => `template: {src: a.j2, dest: '{{ out }}'${more}}`;
const brackets = "variable_start_string: '[[', variable_end_string: ']]'";
const header = "#jinja2:variable_start_string:'[[',variable_end_string:']]'\n";

function task(verdict: Verdict, text: string, files: ReadRow['files'] = {}): ReadRow {
  const title = [text, ...Object.values(files)].join(' with ').replaceAll('\n', ' ');
  return { title, verdict, files: { 'tasks/main.yml': `- {${text}}\n`, ...files } };
}

function expressions(verdict: Verdict, codes: readonly string[]): readonly ReadRow[] {
  return codes.map((code) => ({
    ...task(verdict, `debug: {msg: "{{ ${code} }}"}`),
    title: code,
  }));
}

function templates(verdict: Verdict, texts: readonly string[]): readonly ReadRow[] {
  return texts.map((text) => task(verdict, render(), { 'templates/a.j2': `${text}\n` }));
}

function missedBy(judges: readonly Judge[], rows: readonly ReadRow[]): readonly ReadRow[] {
  return rows.map((row) => ({ ...row, missedBy: judges }));
}

function reliedOn(rows: readonly ReadRow[]): readonly ReadRow[] {
  return rows.map((row) => ({ ...row, isReliedOn: true }));
}

const ofExpressions: readonly ReadRow[] = [
  ...expressions('unguarded', [
    'NAME',
    '(NAME).key',
    "NAME['key']",
    "NAME.get('key', 1)",
    "vars['NAME']",
    "lookup('vars', 'NAME')",
    "('a' ~ NAME) | default('')",
    "'key' in NAME",
    'NAME if out is defined else 1',
  ]),
  ...missedBy(['lint'], expressions('unguarded', ["query('ansible.builtin.vars', 'out', 'NAME')"])),
  ...expressions('unguarded', ["{'a': 1}[NAME] | default('')"]),
  ...expressions('optional', [
    'NAME | default(1)',
    'NAME|d(1)',
    "(NAME.a['b']) | default(1)",
    'NAME[out].a | default(1)',
    'NAME[1:] | default(1)',
    '(NAME if true else 1) | default(1)',
    'nothing | default(NAME) | default(1)',
    'NAME is defined',
    '(NAME) is not defined',
    "NAME['a'] is undefined",
    'NAME if NAME is defined else 1',
    '1 if NAME is undefined else NAME',
    'NAME is defined and NAME > 1',
    'not (NAME is defined) or NAME > 1',
    'NAME.a if NAME.a | default(false) else 1',
    '(NAME is defined) | ternary(NAME, 1)',
    "NAME if 'NAME' in vars else 1",
    "NAME if 'NAME' in hostvars[inventory_hostname] else 1",
    "vars['NAME'] | default(1)",
    "vars.get('NAME', 1)",
    "hostvars[inventory_hostname].get('NAME', 1)",
    "lookup('vars', 'NAME', default=1)",
    "q('ansible.builtin.vars', 'out', 'NAME', default=1)",
    "[NAME, 1] | select('defined') | list",
    "([NAME] + [1]) | reject('undefined') | first",
    "[NAME] | map('default', 1) | list",
  ]),
  ...expressions('optional', [
    "NAME | replace('a', 'b') | default(1)",
    'NAME | ansible.builtin.default(1)',
    "NAME.split(',') | default(1)",
    "lookup('vars', 'NAME') | default(1)",
  ]).map((row): ReadRow => ({ ...row, failsOnOldCores: true })),
  ...reliedOn(expressions('optional', ['out | default(NAME)'])),
  ...expressions('asked', [
    'NAME | mandatory',
    'NAME.tag | mandatory',
    "NAME['tag'] | mandatory",
    "(NAME) | ansible.builtin.mandatory('give it')",
  ]),
  ...expressions('no read', ["'NAME'", 'dict(NAME=1)', "{'NAME': 1}.NAME"]),
];

const ofTemplates: readonly ReadRow[] = [
  ...templates('unguarded', [
    '{% with a = 1 %}{{ NAME }}{% endwith %}',
    '{% filter upper %}{{ NAME }}{% endfilter %}',
  ]),
  ...missedBy(['lint'], templates('unguarded', ['{% set NAME = NAME.a %}{{ NAME }}'])),
  ...templates('unguarded', [`${header}[[ NAME ]]`]),
  ...missedBy(['lint'], templates('unguarded', ['{% for NAME in NAME %}{% endfor %}'])),
  ...missedBy(
    ['added read', 'lost name'],
    templates('unguarded', [
      '{% macro a() %}{{ caller() }}{% endmacro %}{% call a() %}{{ NAME }}{% endcall %}',
    ]),
  ),
  ...templates('optional', [
    '{% if NAME is defined %}{{ NAME }}{% endif %}',
    '{% if NAME is undefined %}{% elif NAME > 1 %}{% else %}{{ NAME }}{% endif %}',
    '{% if NAME is not defined %}{% set NAME = 1 %}{% endif %}{{ NAME }}',
    '{% for key in NAME | default({}) %}{{ NAME[key] }}{% endfor %}',
    '{% for a in [NAME] if a is defined %}{{ a }}{% endfor %}',
  ]),
  ...templates('no read', [
    '{% set a, NAME = 1, 2 %}{{ NAME }}',
    '{% set NAME %}a{% endset %}{{ NAME }}',
    '{% for NAME in [1] %}{{ NAME }}{{ loop.index }}{% endfor %}',
    '{% with NAME = 1 %}{{ NAME }}{% endwith %}',
    '{% macro a(NAME) %}{{ NAME }}{{ varargs }}{{ kwargs }}{% endmacro %}{{ a(1) }}',
    '{% macro a() %}{{ NAME }}{% endmacro %}{% set NAME = 1 %}{{ a() }}',
    '{% macro a() %}{{ caller(1) }}{% endmacro %}{% call(NAME) a() %}{{ NAME }}{% endcall %}',
    '{% block NAME %}a{% endblock NAME %}{{ self.NAME() }}',
    "{% filter comment %}NAME{% endfilter %}{% include 'absent.j2' ignore missing %}",
    '{% raw %}{{ NAME }}{% endraw %}{# {{ NAME }} #}',
    `${header}{{ NAME }}`,
  ]),
  task('no read', render(), {
    'templates/a.j2': "{% import 'b.j2' as NAME %}{{ NAME.b }}",
    'templates/b.j2': '{% set b = 1 %}',
  }),
  task('no read', render(), {
    'templates/a.j2': "{% for NAME in [1] %}{% include 'b.j2' %}{% endfor %}",
    'templates/b.j2': '{{ NAME }}',
  }),
];

const plain = { 'templates/a.j2': '{{ NAME }}\n' };
const inBrackets = { 'templates/a.j2': '[[ NAME ]]\n' };
const defaults = `module_defaults: {ansible.builtin.template: {${brackets}}}`;
const lookUp = (args: string): string => `debug: {msg: "{{ lookup(${args}) }}"}`;

const ofFiles: readonly ReadRow[] = [
  task('no read', render(`, ${brackets}`), plain),
  ...missedBy(['lint'], [task('unguarded', render(`, ${brackets}`), inBrackets)]),
  task('no read', `block: [{${render()}}], ${defaults}`, plain),
  { ...task('no read', render(), plain), title: 'braces beside those of the play', play: defaults },
  ...missedBy(
    ['lint', 'lost name'],
    [
      {
        ...task('unguarded', render(), inBrackets),
        title: 'the delimiters of a play',
        play: defaults,
      },
    ],
  ),
  task('no read', render(`, ${brackets}`), {
    'templates/a.j2': "{% include 'b.j2' %}",
    'templates/b.j2': '{{ NAME }}',
  }),
  task('unguarded', lookUp("'template', 'a.j2'"), plain),
  task('no read', lookUp("'template', 'a.j2', template_vars={'NAME': 1}"), plain),
  task('no read', lookUp("'template', 'a.j2', variable_start_string='[['"), plain),
  task('no read', lookUp("'file', 'a.j2'"), { 'files/a.j2': '{{ NAME }}' }),
  task('no read', "copy: {src: a.j2, dest: '{{ out }}'}", { 'files/a.j2': '{{ NAME }}' }),
  task('no read', "copy: {src: templates/a.j2, dest: '{{ out }}'}", plain),
  task('no read', "copy: {src: a.yml, dest: '{{ out }}'}", { 'files/a.yml': "a: '{{ NAME }}'" }),
];

const isDefined = 'when: NAME is defined';
const more = { 'tasks/more.yml': `- {${render()}}\n`, ...plain };

const ofTasks: readonly ReadRow[] = [
  task('unguarded', 'debug: {msg: a}, when: NAME.a > 1'),
  ...missedBy(
    ['added read', 'lost name'],
    [task('unguarded', 'set_fact: {a: 1}, failed_when: [true, NAME.a > 2]')],
  ),
  task('unguarded', 'debug: "msg={{ NAME }}"'),
  task('no read', "debug: {msg: '{{ job }}'}, vars: {job: {when: NAME}}"),
  task('no read', "debug: {msg: !unsafe '{{ NAME }}'}"),
  task('optional', `${show}, ${isDefined}`),
  task('optional', 'debug: {msg: a}, when: [NAME is defined, NAME > 1]'),
  task('optional', `${show}, when: NAME | default(false) | bool`),
  task('optional', `debug: {msg: a}, loop: '{{ NAME }}', ${isDefined}`),
  task('optional', `${render()}, ${isDefined}`, plain),
  task('optional', `block: [{${render()}}], ${isDefined}`, plain),
  task('optional', `include_tasks: more.yml, ${isDefined}`, more),
  task('optional', `import_tasks: more.yml, ${isDefined}`, more),
  { ...task('optional', render(), plain), title: 'the `when` of a role', entry: isDefined },
  task('asked', 'assert: {that: NAME is defined}'),
  ...missedBy(
    ['lost name'],
    reliedOn([task('asked', `ansible.builtin.assert: {that: [true, "NAME['a'] > 1"]}`)]),
  ),
  task('asked', `assert: "that='NAME is defined'"`),
  ...missedBy(
    ['lost name'],
    [task('asked', 'action: assert, args: {that: not (NAME is undefined)}')],
  ),
  task('asked', `assert: {that: "'NAME' in vars"}`),
  task('asked', "assert: {that: 'vars[item] is defined'}, loop: [NAME]"),
  task('optional', 'assert: {that: NAME is undefined or NAME > 1}'),
];

export const readRows: readonly ReadRow[] = [
  ...ofExpressions,
  ...ofTemplates,
  ...ofFiles,
  ...ofTasks,
];

/** The name of the role and host of a row. Those of two rows differ in at least two letters, so they are no slips. */
export function idOf(index: number): string {
  const letters = [Math.floor(index / 26), index % 26].map((at) => String.fromCodePoint(97 + at));
  return `row${letters.join('').repeat(2)}`;
}

/** One slip from `knownNameOf`, so that `lint` has a reason to report it. */
export const nameOf = (index: number): string => `${idOf(index)}_prot`;
export const knownNameOf = (index: number): string => `${idOf(index)}_port`;

/** A playbook with one play for each row, and the roles. `keywords` are added to each play. */
export function projectOf(rows: readonly ReadRow[], keywords = ''): Record<string, string> {
  const files: Record<string, string> = {};
  let site = '';
  for (const [index, row] of rows.entries()) {
    const id = idOf(index);
    const fill = (text: string): string => text.replaceAll('NAME', nameOf(index));
    const roles = `roles: [{role: ${id}, ${row.entry ?? ''}}]`;
    const parts = [`hosts: ${id}`, 'gather_facts: false', roles, row.play, keywords];
    site += fill(`- {${parts.filter(Boolean).join(', ')}}\n`);
    for (const [path, text] of Object.entries(row.files)) files[`roles/${id}/${path}`] = fill(text);
  }
  return { ...files, 'site.yml': site };
}

/** The files of a typed inventory, in which the host of each row has the names that `listNames` gives. */
export function inventoryOf(
  rows: readonly ReadRow[],
  listNames: (index: number) => readonly string[],
): Record<string, string> {
  const hosts = rows.map((_, index) => `  - {name: ${idOf(index)}}\n`);
  const values = rows.flatMap((_, index) => listNames(index).map((name) => `${name}: ${value}\n`));
  // A known name that nothing reads would get a warning of its own.
  const knownNames = rows.map((_, index) => knownNameOf(index)).join(', ');
  return {
    'inventory.yaml': `plugin: inventory-script\nhosts:\n${hosts.join('')}`,
    'group_vars/all.yml': `out: /tmp/out\nknown: '{{ [${knownNames}] }}'\n${values.join('')}`,
  };
}

const value = '{a: 2, key: 2, tag: 2}';
