/** Commits that break or remove a file, for the tests of the gate. */
import { greets, play, writes, type GateRow } from './gate-projects.js';

const unparsed = { gate: 'fails', error: /YAML/ } as const;
const onHurd = 'when: ansible_facts.system | d("") == "GNU"';
const withRole = {
  'site.yml': play('', 'roles: [app],'),
  'roles/app/tasks/main.yml': `- ${greets}`,
};

export const fileRows: readonly GateRow[] = [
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
    title: 'a deleted role with a condition of the run',
    files: {
      'site.yml': play('', `roles: [{role: app, ${onHurd}}],`),
      '«roles/app/tasks/main.yml→»': `- ${greets}`,
    },
    gate: 'fails',
    error: /'app' was not found/,
  },
  {
    title: 'a deleted file that is imported under a condition of the run',
    files: {
      'site.yml': play(`{import_tasks: tasks/a.yml, ${onHurd}}`),
      '«tasks/a.yml→»': `- ${greets}`,
    },
    gate: 'fails',
    error: /Could not find|not found/,
  },
  {
    title: 'a deleted file that is included under a condition of the run',
    files: {
      'site.yml': play(`{include_tasks: tasks/a.yml, ${onHurd}}`),
      '«tasks/a.yml→»': `- ${greets}`,
    },
    gate: 'passes',
  },
  {
    title: 'a renamed file that `tasks_from` still names',
    files: {
      'site.yml': play('{include_role: {name: app, tasks_from: a}}'),
      'roles/app/tasks/«a→b».yml': `- ${greets}`,
    },
    gate: 'fails',
    error: /Could not find specified file/,
  },
  {
    title: 'a deleted file of variables whose absence is ignored',
    files: {
      'site.yml': play('{include_vars: a.yml, ignore_errors: true}'),
      '«vars/a.yml→»': 'a: 1',
    },
    gate: 'passes',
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
  {
    title: 'a deleted file that `include_vars` still names',
    files: { 'site.yml': play('{include_vars: a.yml}'), '«vars/a.yml→»': 'a: 1' },
    gate: 'fails',
    error: /Could not find/,
  },
  {
    title: 'a syntax error in a template that lacked a name before',
    files: { 'site.yml': play(writes), 'app.j2': '{{ depot }}«→{% if %}»' },
    gate: 'fails',
    error: /Expected an expression/,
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
];
