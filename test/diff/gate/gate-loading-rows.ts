/** Commits that decide what Ansible can load: the shape of files of variables, and where a role finds its includes. */
import { greets, play, type GateRow } from './gate-projects.js';

const noMap = { gate: 'fails', error: /dict/ } as const;
const tasks = { 'roles/app/tasks/main.yml': `- ${greets}` };
const withRole = { ...tasks, 'site.yml': play('', 'roles: [app],') };
const toList = '«→- »port: 80';
const belowPlays = {
  'ansible.cfg': '[defaults]\nroles_path = roles',
  'plays/site.yml': play('', 'roles: [app],'),
};

export const loadingRows: readonly GateRow[] = [
  {
    title: 'the vars of a role as a list',
    files: { ...withRole, 'roles/app/vars/main.yml': toList },
    ...noMap,
  },
  {
    title: 'a text in the folder of defaults of a dependency',
    files: {
      ...withRole,
      'roles/app/meta/main.yml': 'dependencies: [base]',
      'roles/base/defaults/main/a.yml': 'port«: →=»80',
      'roles/base/defaults/main/b.yml': 'user: www',
    },
    ...noMap,
  },
  {
    title: 'a list in the `vars_from` of an include',
    files: {
      ...tasks,
      'site.yml': play('{include_role: {name: app, vars_from: extra}}'),
      'roles/app/vars/extra.yml': toList,
    },
    ...noMap,
  },
  {
    title: 'an import that newly takes a list for `defaults_from`',
    files: {
      ...tasks,
      'site.yml': play('{import_role: {name: app«→, defaults_from: extra»}}'),
      'roles/app/defaults/extra.yml': '- 80',
    },
    ...noMap,
  },
  {
    title: 'an empty list as the vars of a role, and a list that it does not load',
    files: {
      ...withRole,
      'roles/app/vars/main.yml': '«port: 80→[]»',
      'roles/app/vars/data.yml': toList,
      'roles/app/tasks/main.yml': '- debug: {msg: «a→b»}',
    },
    gate: 'passes',
  },
  {
    title: 'a file of `group_vars` as a list',
    files: { 'site.yml': play(greets), 'group_vars/web.yml': toList },
    ...noMap,
  },
  {
    title: "a role's include from `tasks/` of the working folder",
    files: {
      ...belowPlays,
      'roles/app/tasks/main.yml': `- ${greets}«→\n- include_tasks: a.yml\n- import_tasks: ../b.yml»`,
      'tasks/a.yml': `- ${greets}`,
      'b.yml': `- ${greets}`,
    },
    gate: 'passes',
  },
  {
    title: "a role's include from the working folder itself",
    files: {
      ...belowPlays,
      'roles/app/tasks/main.yml': `- ${greets}«→\n- include_tasks: a.yml»`,
      'a.yml': `- ${greets}`,
    },
    gate: 'fails',
    error: /Could not find/,
  },
];
