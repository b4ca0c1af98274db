/** Commits that read an undefined name in a playbook which already lacked one, for the tests of the gate. */
import { play, writes, type GateRow } from './gate-projects.js';

const reads = '{debug: {msg: "to {{ depot }}"}}';
const undefinedName = { gate: 'fails', error: /'depot' is undefined/ } as const;

export const lackedRows: readonly GateRow[] = [
  {
    title: 'one more task with a name that the playbook lacked before',
    files: { 'site.yml': play(`${reads}, «→${writes}»`), 'app.j2': '{{ depot }}' },
    ...undefinedName,
    gate: 'passes',
    wasBroken: true,
    worksWith: ['-e', 'depot=north'],
  },
  {
    title: 'one more task with a name that a template lacked before',
    files: { 'site.yml': play(`${writes}, «→${reads}»`), 'app.j2': '{{ depot }}' },
    ...undefinedName,
    gate: 'passes',
    wasBroken: true,
    worksWith: ['-e', 'depot=north'],
  },
  {
    title: 'a new name in a playbook that needs the variables of another environment',
    files: {
      'site.yml': play(`«→${reads}, »{debug: {msg: "{{ region }}"}}`),
      'production/group_vars/all.yml': 'region: north\n«→depot: north»',
    },
    ...undefinedName,
    gate: 'passes',
    wasBroken: true,
  },
  {
    title: 'a name that no environment sets, in such a playbook',
    files: {
      'site.yml': play(`«→${reads}, »{debug: {msg: "{{ region }}"}}`),
      'production/group_vars/all.yml': 'region: north',
    },
    ...undefinedName,
    wasBroken: true,
  },
  {
    title: 'a new name in a playbook that needs another one from the run',
    files: { 'site.yml': play(`«→${reads}, »{debug: {msg: "{{ region }}"}}`) },
    ...undefinedName,
    wasBroken: true,
  },
];
