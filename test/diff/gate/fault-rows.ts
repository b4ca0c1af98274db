/** One edit for each kind of fault. `«old→new»` marks it in the task, in the `vars` of its play, or in a file. */

export interface FaultRow {
  readonly title: string;
  /** The entries of a flow map. */
  readonly task: string;
  readonly vars?: string;
  /** `ROW` in a path or a task stands for a name of its own. */
  readonly files?: Readonly<Record<string, string>>;
  /** A part of the reason that `tasks` gives. */
  readonly reason: string;
  /** Set if only the newest core fails. */
  readonly isNew?: true;
  /** The cores on which `failed_when: false` lets the host go on. */
  readonly excusedOn?: 'oldest' | 'both';
  /** Set if Ansible refuses to load it, which ends the run whatever surrounds the task. */
  readonly isAtLoad?: true;
  /** The commands that exit with 1 where Ansible fails. By default, all three do. */
  readonly stops?: readonly ('tasks' | 'failure' | 'warning')[];
  /** The guards under which the text alone shows the mistake, so that the level `warning` stops it even if the host goes on. */
  readonly warnsUnder?: readonly Guard[];
}

const anyGuard = ['plain', 'ignore_errors', 'failed_when', 'rescue'] as const;
const show = (code: string): string => `debug: {msg: "{{ ${code} }}"}`;
const render = 'template: {src: ROW.j2, dest: ./ROW.out}';
const greet = 'debug: {msg: hello}';

export const faultRows: readonly FaultRow[] = [
  {
    title: 'a deleted variable',
    task: show('depot'),
    vars: '«depot: a→»',
    reason: '`depot` is not defined',
    warnsUnder: anyGuard,
  },
  {
    title: 'a deleted variable in the argument of a template',
    task: 'template: {src: ROW.j2, dest: "./ROW.{{ depot }}"}',
    vars: '«depot: a→»',
    files: { 'ROW.j2': 'x' },
    reason: '`depot` is not defined',
    warnsUnder: anyGuard,
  },
  {
    title: 'a deleted variable in a template file',
    task: render,
    vars: '«depot: a→»',
    files: { 'ROW.j2': '{{ depot }}' },
    reason: '`depot` is not defined',
    warnsUnder: anyGuard,
    excusedOn: 'oldest',
  },
  {
    title: 'a deleted variable in a loop',
    task: `${greet}, loop: "{{ depots }}"`,
    vars: '«depots: [a]→»',
    reason: '`depots` is not defined',
    warnsUnder: anyGuard,
  },
  ...Object.entries({
    become_user: '"{{ depot }}"',
    environment: '{DEPOT: "{{ depot }}"}',
    notify: '"{{ depot }}"',
  }).map(([keyword, value]) => ({
    title: `a deleted variable in \`${keyword}\``,
    task: `${greet}, ${keyword}: ${value}`,
    vars: '«depot: a→»',
    reason: '`depot` is not defined',
    warnsUnder: anyGuard,
  })),
  {
    title: 'a deleted variable in a condition after one that only a run decides',
    task: `${greet}, when: [ansible_facts.system is undefined, depot == 'a']`,
    vars: '«depot: a→»',
    reason: '',
    stops: ['failure', 'warning'],
    warnsUnder: anyGuard,
  },
  {
    title: 'a deleted file of variables, which may only be kept out of Git',
    task: 'include_vars: ROW.yml',
    files: { '«ROW.yml→»': 'depot: a' },
    reason: 'ROW.yml',
    warnsUnder: ['rescue'],
    excusedOn: 'both',
    stops: ['failure', 'warning'],
  },
  {
    title: 'a type error in an argument',
    task: show('port_number + 1'),
    vars: 'port_number: «1→a»',
    reason: 'in `port_number + 1`, a string and a number cannot be added',
  },
  {
    title: 'a type error in a condition',
    task: `${greet}, when: "'search' in features"`,
    vars: 'features: «[search]→null»',
    reason: "in `'search' in features`, null cannot be searched",
  },
  {
    title: 'a bare range',
    task: show('range(2)«| list→»'),
    reason: 'in `range(2)`',
    isNew: true,
  },
  {
    title: 'a syntax error in a template file',
    task: render,
    files: { 'ROW.j2': '«x→{% if %}»' },
    reason: 'syntax error',
    excusedOn: 'oldest',
    warnsUnder: anyGuard,
  },
  {
    title: 'a variable that Jinja cannot parse',
    task: show('url'),
    vars: 'url: "{{ 1 }«}→»"',
    reason: 'in `url`, Jinja cannot parse',
    warnsUnder: anyGuard,
  },
  {
    title: 'a condition that gives no boolean',
    task: `${greet}, when: "«→features or »true"`,
    vars: 'features: [search]',
    reason: 'a condition gives a list',
    isNew: true,
    warnsUnder: anyGuard,
  },
  {
    title: 'an undefined `delegate_to`',
    task: `${greet}, delegate_to: "{{ «inventory_hostname→groups.balancers[0]» }}"`,
    reason: 'balancers',
    warnsUnder: anyGuard,
  },
  {
    title: 'an undefined `delegate_to` behind a false condition',
    task: `${greet}, delegate_to: "{{ «inventory_hostname→groups.balancers[0]» }}", when: false`,
    reason: 'balancers',
    isNew: true,
  },
  {
    title: 'a deleted template',
    task: render,
    files: { '«ROW.j2→»': 'x' },
    reason: 'does not exist',
    excusedOn: 'both',
    warnsUnder: ['rescue'],
  },
  {
    title: 'a deleted source of `copy`, which a build might create',
    task: 'copy: {src: ROW.txt, dest: ./ROW.out}',
    files: { '«ROW.txt→»': 'x' },
    reason: 'it may fail: `ROW.txt` does not exist',
    excusedOn: 'oldest',
    stops: ['failure', 'warning'],
  },
  {
    title: 'an assertion that becomes false',
    task: 'assert: {that: workers < 5}',
    vars: 'workers: «1→9»',
    reason: 'the assertion is false',
    excusedOn: 'both',
  },
  {
    title: 'a new assertion that is false',
    task: `«${greet}→assert: {that: 1 > 2}»`,
    reason: 'the assertion is false',
    excusedOn: 'both',
    stops: ['tasks'],
  },
  {
    title: 'an unknown argument of a module',
    task: 'stat: {path: .«→, folow: true»}',
    reason: '`stat` has no argument `folow`; did you mean `follow`?',
    excusedOn: 'both',
    warnsUnder: anyGuard,
  },
  {
    title: 'an unknown argument of `debug`',
    task: 'debug: {«msg→message»: hello}',
    reason: '`debug` has no argument `message`',
    warnsUnder: anyGuard,
  },
  {
    title: 'an unknown argument of `copy`, which fails only if the content changes',
    task: 'copy: {content: x, dest: ./ROW.out«→, onwer: a»}',
    reason: 'it may fail: `copy` has no argument `onwer`',
    excusedOn: 'both',
    stops: ['warning'],
    warnsUnder: anyGuard,
  },
  {
    title: 'an unknown choice in a variable',
    task: 'file: {path: ., state: "{{ wanted }}"}',
    vars: 'wanted: «directory→folder»',
    reason: '`state` of `file` has no such choice',
    excusedOn: 'both',
  },
  {
    title: 'a test that is used as a filter',
    task: `${greet}, when: "not ({} «is→|» changed)"`,
    reason: '`changed` is a test, and not a filter',
    warnsUnder: anyGuard,
  },
  {
    title: 'a near miss of a filter, which a plugin might have',
    task: show('1 | «default→defualt»(2)'),
    reason: 'it may fail: Ansible has no filter `defualt`',
    stops: ['warning'],
    warnsUnder: anyGuard,
  },
  {
    title: 'an unknown module in a skipped task',
    task: 'ansible.builtin.«ping→pong»: {}, when: false',
    reason: 'has no module `ansible.builtin.pong`',
    isAtLoad: true,
    warnsUnder: anyGuard,
  },
  {
    title: 'an included file that Ansible refuses',
    task: 'include_tasks: ROW.yml',
    files: { 'ROW.yml': `- {${greet}«→, becom: true»}` },
    reason: 'Ansible refuses the file',
    isAtLoad: true,
    warnsUnder: anyGuard,
  },
];

/** Each way to surround a task. */
export const guards = {
  plain: (task: string): string => `{${task}}`,
  ignore_errors: (task: string): string => `{${task}, ignore_errors: true}`,
  failed_when: (task: string): string => `{${task}, failed_when: false}`,
  rescue: (task: string): string => `{block: [{${task}}], rescue: [debug: {msg: rescued}]}`,
};

export type Guard = keyof typeof guards;
