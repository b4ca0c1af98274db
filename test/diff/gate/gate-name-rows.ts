/** Commits after which a name may be undefined, for the tests of the gate. */
import { lackedRows } from './gate-lacked-rows.js';
import { greets, inventory, play, writes, type GateRow } from './gate-projects.js';

const reads = '{debug: {msg: "to {{ depot }}"}}';
const asserts = '{assert: {that: depot is defined}}';
const registers = '{debug: {}, register: last}';
const removed = { 'group_vars/all.yml': 'other: 1\n«depot: north→»' };
const undefinedName = { gate: 'fails', error: /'depot' is undefined/ } as const;
const lost = { ...undefinedName, missing: { wasAt: 'group_vars/all.yml:2' } };
const expected = {
  gate: 'passes',
  missing: { isExpected: true },
  worksWith: ['-e', 'depot=north'],
} as const;

export const nameRows: readonly GateRow[] = [
  {
    title: 'a changed value',
    files: { 'site.yml': play(reads), 'group_vars/all.yml': 'depot: «north→south»' },
    gate: 'passes',
  },
  { title: 'a lost name in an argument', files: { ...removed, 'site.yml': play(reads) }, ...lost },
  {
    title: 'a lost name in a template',
    files: { ...removed, 'site.yml': play(writes), 'app.j2': '{{ depot }}' },
    ...lost,
  },
  {
    title: 'a lost name in the destination of a file',
    files: { ...removed, 'site.yml': play('{copy: {content: x, dest: "./{{ depot }}"}}') },
    ...lost,
  },
  {
    title: 'a lost name in the mode of a file',
    files: {
      ...removed,
      'site.yml': play('{copy: {content: x, dest: ./x, mode: "064{{ depot | length }}"}}'),
    },
    ...lost,
  },
  {
    title: 'a lost name in a condition',
    files: { ...removed, 'site.yml': play('{debug: {}, when: depot == "north"}') },
    ...lost,
  },
  {
    title: 'a lost name in the condition of a file',
    files: {
      ...removed,
      'site.yml': play('{copy: {content: x, dest: ./x}, when: depot == "north"}'),
    },
    ...lost,
  },
  {
    title: 'a lost name in a loop',
    files: { ...removed, 'site.yml': play('{debug: {}, loop: "{{ depot | list }}"}') },
    ...lost,
  },
  {
    title: 'a lost name in the loop of a file',
    files: {
      ...removed,
      'site.yml': play('{copy: {content: x, dest: ./x}, loop: "{{ depot.split() }}"}'),
    },
    ...lost,
  },
  {
    title: 'a lost name in `set_fact`',
    files: { ...removed, 'site.yml': play('{set_fact: {url: "{{ depot }}"}}') },
    ...lost,
  },
  {
    title: 'a lost name behind another variable',
    files: {
      ...removed,
      'site.yml': play('{debug: {msg: "{{ url }}"}}', 'vars: {url: "//{{ depot }}"},'),
    },
    ...lost,
  },
  {
    title: 'a lost name that the play asserts',
    files: { ...removed, 'site.yml': play(`${asserts}, ${reads}`) },
    ...lost,
    error: /Assertion failed/,
  },
  {
    title: 'a lost name that is mandatory',
    files: { ...removed, 'site.yml': play('{debug: {msg: "{{ depot | mandatory }}"}}') },
    ...lost,
    error: /Mandatory/,
  },
  {
    title: 'a lost name beside one that the run gives',
    files: {
      ...removed,
      'site.yml': play('{debug: {msg: "{{ release | mandatory }} {{ depot }}"}}'),
    },
    ...lost,
    error: /Mandatory|undefined/,
    wasBroken: true,
  },
  {
    title: 'a lost name in a template that the run gives another',
    files: { ...removed, 'site.yml': play(writes), 'app.j2': '{{ release }} {{ depot }}' },
    ...lost,
    error: /undefined/,
    wasBroken: true,
  },
  {
    title: 'a playbook that moves away from its variables',
    files: {
      'inventory.yaml': inventory('web'),
      '«a→b»/site.yml': play(reads),
      'a/group_vars/all.yml': 'depot: north',
    },
    ...undefinedName,
    missing: {
      wasAt: 'a/group_vars/all.yml:1',
      loss: 'the playbook has moved away from a/group_vars/',
    },
  },
  {
    title: 'a host that leaves a group',
    files: {
      'inventory.yaml': inventory('«web→db»'),
      'site.yml': play(reads),
      'group_vars/web.yml': 'depot: north',
    },
    ...undefinedName,
    missing: { wasAt: 'group_vars/web.yml:1', loss: 'the host has left the group web' },
  },
  {
    title: 'a play that loses a file of variables',
    files: {
      'site.yml': play(reads, '«vars_files: [vars/a.yml],→»'),
      'vars/a.yml': 'depot: north',
    },
    ...undefinedName,
    missing: { wasAt: 'vars/a.yml:1', loss: 'the play no longer loads that file' },
  },
  {
    title: 'a play that loses a role',
    files: {
      'site.yml': play(reads, '«roles: [app],→»'),
      'roles/app/defaults/main.yml': 'depot: north',
    },
    ...undefinedName,
    missing: {
      wasAt: 'roles/app/defaults/main.yml:1',
      loss: 'the play no longer has the role app',
    },
  },
  {
    title: 'a lost name that only an assertion needs',
    files: { ...removed, 'site.yml': play(asserts) },
    ...lost,
    error: /Assertion failed/,
  },
  {
    title: 'a lost name under a condition of the run',
    files: {
      ...removed,
      'site.yml': play(`{debug: {}, register: last}, {block: [${reads}], when: not last.changed}`),
    },
    ...lost,
  },
  ...[
    'delegate_to: "{{ depot }}"',
    'become_user: "{{ depot }}"',
    'environment: {DEPOT: "{{ depot }}"}',
    'when: [not last.changed, depot == "north"]',
    'when: not last.changed, loop: "{{ depot | list }}"',
  ].map((keywords) => ({
    title: `a lost name in \`${keywords}\``,
    files: { ...removed, 'site.yml': play(`${registers}, {debug: {}, ${keywords}}`) },
    ...lost,
  })),
  {
    title: 'a lost name in one of the templates among which a run chooses',
    files: {
      ...removed,
      'site.yml': play(
        `${registers}, {template: {src: "{{ 'a.j2' if last.changed else 'b.j2' }}", dest: ./x}}`,
      ),
      'a.j2': 'x',
      'b.j2': '{{ depot }}',
    },
    ...lost,
  },
  {
    title: 'a lost name in keywords that have a default for it',
    files: {
      ...removed,
      'site.yml': play(
        `${registers}, {debug: {}, become_user: "{{ depot | d('a') }}", when: [not last.changed, depot | d('a') != 'b']}`,
      ),
    },
    gate: 'passes',
  },
  {
    title: 'a lost name that a new task asks for',
    files: { ...removed, 'site.yml': play(`«→${asserts}, ${reads}»`) },
    ...lost,
    error: /Assertion failed/,
  },
  {
    title: 'a lost name behind a guard',
    files: {
      ...removed,
      'site.yml': play(
        `{debug: {}, register: last}, {block: [${reads}, ${writes}], when: not last.changed and depot is defined}`,
      ),
      'app.j2': '{{ depot }}',
    },
    gate: 'passes',
  },
  {
    title: 'a lost name with a default',
    files: { ...removed, 'site.yml': play('{debug: {msg: "{{ depot | default(1) }}"}}') },
    gate: 'passes',
  },
  {
    title: 'an assertion that no longer holds',
    files: { 'site.yml': play('{assert: {that: port > 1}}', 'vars: {port: «2→1»},') },
    gate: 'fails',
    error: /Assertion failed/,
  },
  ...Object.entries({ 'an argument': reads, 'a template': writes }).map(
    ([reader, task]): GateRow => ({
      title: `broken Jinja in a variable that ${reader} reads`,
      files: {
        'site.yml': play(task),
        'app.j2': '{{ depot }}',
        'group_vars/all.yml': 'depot: "{{ 1 }«}→»"',
      },
      gate: 'fails',
      error: /unexpected '\}'/,
    }),
  ),
  {
    title: 'a fact whose text only looks like broken Jinja',
    files: {
      'site.yml': play(`{set_fact: {depot: "«x→{% raw %}{{ .Name }}{% endraw %}»"}}, ${reads}`),
    },
    gate: 'passes',
  },
  {
    title: 'a new name in a task with `failed_when`',
    files: { 'site.yml': play('{command: "echo «x→{{ depot }}»", failed_when: false}') },
    ...undefinedName,
    missing: {},
  },
  {
    title: 'a typo in a condition',
    files: { 'site.yml': play('{debug: {}, when: «true→depot == 1»}') },
    ...undefinedName,
    missing: {},
  },
  {
    title: 'a new name that a template makes mandatory',
    files: { 'site.yml': play(writes), 'app.j2': '«x→{{ depot | mandatory }}»' },
    ...expected,
    error: /Mandatory/,
  },
  {
    title: 'a new name that nothing asks for',
    files: { 'site.yml': play(`«${greets}→${reads}»`) },
    ...undefinedName,
    missing: {},
  },
  {
    title: 'a new name that only another task tests',
    files: { 'site.yml': play(`{debug: {}, when: depot is defined}, «→${reads}»`) },
    ...undefinedName,
    ...expected,
  },
  {
    title: 'a new name that the play asserts',
    files: {
      'site.yml': play(`«${greets}→${asserts}, ${reads}, ${writes}»`),
      'app.j2': '{{ depot }}',
    },
    ...expected,
    error: /Assertion failed/,
  },
  {
    title: 'a new name that is mandatory',
    files: { 'site.yml': play('{debug: {msg: "«x→{{ depot | mandatory }}»"}}') },
    ...expected,
    error: /Mandatory/,
  },
  {
    title: 'a new name without which the play stops',
    files: { 'site.yml': play(`«${greets}→{fail: {}, when: depot is not defined}, ${reads}»`) },
    ...expected,
    error: /Failed as requested/,
  },
  {
    title: 'a new name with a prompt',
    files: {
      'site.yml': play(`«${greets}→${reads}»`, '«→vars_prompt: [{name: depot, default: north}],»'),
    },
    gate: 'passes',
  },
  {
    title: 'a new name beside one that the play asserts',
    files: {
      'site.yml': play(
        '{assert: {that: release is defined}, ignore_errors: true}, {debug: {msg: "«x→{{ release }} {{ depot }}»"}}',
      ),
    },
    gate: 'fails',
    missing: {},
    error: /undefined/,
  },
  {
    title: 'a name that was undefined before',
    files: { 'site.yml': play('{debug: {msg: "«to→from» {{ depot }}"}}') },
    ...undefinedName,
    gate: 'passes',
    wasBroken: true,
  },
  ...lackedRows,
  {
    title: 'a new task with a name that others read with a default',
    files: { 'site.yml': play(`{debug: {msg: "{{ depot | d(1) }}"}}, «→${reads}»`) },
    ...undefinedName,
  },
  {
    title: 'a template that fails only if a run decides so',
    files: {
      'site.yml': play(`{debug: {}, register: last}, {block: [${writes}], when: last.changed}`),
      'app.j2': '«x→{{ depot }}»',
    },
    gate: 'passes',
    missing: {},
  },
];
