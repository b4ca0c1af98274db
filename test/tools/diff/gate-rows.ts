/** Commits for `diff --tasks --fail-on failure`. `«old→new»` marks an edit in the text or the path of a file. */
import type { MissingName } from '../../../src/tools/diff/task-changes.js';

export interface GateRow {
  readonly title: string;
  readonly files: Readonly<Record<string, string>>;
  readonly gate: 'passes' | 'fails';
  readonly missing?: Partial<MissingName>;
  /** What Ansible says as it fails on the new side. Without it, the new side works. */
  readonly error?: RegExp;
  /** The flags with which the new side works nevertheless. */
  readonly worksWith?: readonly string[];
  /** True if the old side fails too. */
  readonly wasBroken?: boolean;
}

export function filesOf({ files }: GateRow, side: 'old' | 'new'): Record<string, string> {
  const choose = (text: string): string =>
    text.replaceAll(/«([^→]*)→([^»]*)»/g, side === 'old' ? '$1' : '$2');
  const entries = Object.entries({ 'inventory.yaml': inventory('web'), ...files });
  return Object.fromEntries(
    entries.flatMap(([path, text]) => (choose(path) ? [[choose(path), `${choose(text)}\n`]] : [])),
  );
}

function inventory(tag: string): string {
  return `plugin: inventory-script\ntags: {web: {}, db: {}}\nhosts: [{name: web1, tags: [${tag}]}]`;
}

function play(tasks: string, keywords = ''): string {
  return `- {hosts: all, gather_facts: false, ${keywords} tasks: [${tasks}]}`;
}

const greets = '{debug: {msg: hello}}';
const reads = '{debug: {msg: "to {{ depot }}"}}';
const asserts = '{assert: {that: depot is defined}}';
const writes = '{template: {src: app.j2, dest: ./app.conf}}';
const removed = { 'group_vars/all.yml': 'other: 1\n«depot: north→»' };
const undefinedName = { gate: 'fails', error: /'depot' is undefined/ } as const;
const lost = { ...undefinedName, missing: { wasAt: 'group_vars/all.yml:2' } };
const expected = {
  gate: 'passes',
  missing: { isExpected: true },
  worksWith: ['-e', 'depot=north'],
} as const;
const unparsed = { gate: 'fails', error: /YAML/ } as const;
const withRole = {
  'site.yml': play('', 'roles: [app],'),
  'roles/app/tasks/main.yml': `- ${greets}`,
};

export const gateRows: readonly GateRow[] = [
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
    title: 'a deleted file that `include_vars` still names',
    files: { 'site.yml': play('{include_vars: a.yml}'), '«vars/a.yml→»': 'a: 1' },
    gate: 'fails',
    error: /Could not find/,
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
  {
    title: 'a template whose failure is ignored',
    files: {
      'site.yml': play(`{block: [${writes}], ignore_errors: true}`),
      'app.j2': '«x→{{ depot }}»',
    },
    gate: 'passes',
    missing: {},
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
  {
    title: 'a syntax error in a template',
    files: { 'site.yml': play(writes), 'app.j2': '«x→{% if %}»' },
    gate: 'fails',
    error: /Expected an expression/,
  },
  {
    title: 'a deleted template',
    files: { 'site.yml': play(writes), '«app.j2→»': 'x' },
    gate: 'fails',
    error: /Could not find/,
  },
  {
    title: 'a source that an earlier task creates',
    files: {
      'site.yml': play(
        `«${greets}→{command: touch made, delegate_to: localhost}, {copy: {src: made, dest: ./x}}»`,
      ),
    },
    gate: 'passes',
  },
  {
    title: 'a keyword that Ansible refuses',
    files: { 'site.yml': play(greets, '«→becom: true,»') },
    gate: 'fails',
    error: /not a valid attribute/,
  },
  {
    title: 'a playbook that is no YAML',
    files: { 'site.yml': '- hosts: all\n  gather_facts: false\n  tasks: [«]→»' },
    ...unparsed,
  },
  {
    title: 'a file of tasks that is no YAML',
    files: { ...withRole, 'roles/app/tasks/main.yml': '- debug: {«}→»' },
    ...unparsed,
  },
  {
    title: 'defaults that are no YAML',
    files: { ...withRole, 'roles/app/defaults/main.yml': 'a: [«]→»' },
    ...unparsed,
  },
  {
    title: 'a file in `vars_files` that is no YAML',
    files: { 'site.yml': play(greets, 'vars_files: [a.yml],'), 'a.yml': 'a: [«]→»' },
    ...unparsed,
  },
  {
    title: '`group_vars` that are no YAML',
    files: { 'site.yml': play(greets), 'group_vars/all.yml': 'a: [«]→»' },
    ...unparsed,
  },
  {
    title: '`group_vars` of a playbook that are no YAML',
    files: { 'a/site.yml': play(greets), 'a/group_vars/all.yml': 'a: [«]→»' },
    ...unparsed,
  },
  {
    title: 'defaults that are no map',
    files: { ...withRole, 'roles/app/defaults/main.yml': 'a:« →»1' },
    gate: 'fails',
    error: /must contain a dictionary/,
  },
  {
    title: 'a file that was no YAML before',
    files: { ...withRole, 'roles/app/defaults/main.yml': 'a: [«1→2»' },
    ...unparsed,
    gate: 'passes',
    wasBroken: true,
  },
  {
    title: 'broken YAML that Ansible does not parse',
    files: { ...withRole, 'roles/app/files/a.yml': 'a: [«]→»', 'docs/b.yml': 'a: [«]→»' },
    gate: 'passes',
  },
  {
    title: 'a role that leaves the search path',
    files: { 'site.yml': withRole['site.yml'], '«roles→lib»/app/tasks/main.yml': `- ${greets}` },
    gate: 'fails',
    error: /'app' was not found/,
  },
  {
    title: 'a deleted role that a play still names',
    files: { 'site.yml': withRole['site.yml'], '«roles/app/tasks/main.yml→»': `- ${greets}` },
    gate: 'fails',
    error: /'app' was not found/,
  },
  {
    title: 'a deleted role that the requirements now install',
    files: {
      'site.yml': withRole['site.yml'],
      '«roles/app/tasks/main.yml→»': `- ${greets}`,
      '«→requirements.yml»': '- {name: app, src: acme.app}',
    },
    gate: 'passes',
    error: /'app' was not found/,
  },
  {
    title: 'a deleted file of tasks that a play still imports',
    files: { 'site.yml': play('{import_tasks: tasks/a.yml}'), '«tasks/a.yml→»': `- ${greets}` },
    gate: 'fails',
    error: /Could not find|not found/,
  },
  {
    title: 'a deleted playbook that another still imports',
    files: { 'site.yml': `- import_playbook: a.yml`, '«a.yml→»': play(greets) },
    gate: 'fails',
    error: /Could not find|not found/,
  },
  {
    title: 'a new role that is not installed',
    files: { 'site.yml': play(greets, '«→roles: [acme.app],»') },
    gate: 'passes',
    error: /'acme.app' was not found/,
  },
];
