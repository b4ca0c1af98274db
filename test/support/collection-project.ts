/** A project with three roles called `app`: its own, and those of `acme.web` and `acme.other`. Each sets `home`. */
const web = 'collections/ansible_collections/acme/web/';
const other = 'collections/ansible_collections/acme/other/';
const include = 'include_role: {name: app}';
const keyword = 'collections: [acme.other]';
const file = (name: string): string => `tasks/${name}.yml`;

/** The keys of each play, and the role that it runs outside any collection and inside `acme.web`. */
const plays = {
  listed: ['roles: [app]', 'local', 'web'],
  included: [`tasks: [${include}]`, 'local', 'web'],
  imported: ['tasks: [import_role: {name: app}]', 'local', 'web'],
  keyword: ['collections: [acme.other], roles: [app]', 'other', 'web'],
  keyword_included: [`collections: acme.other, tasks: [${include}]`, 'other', 'web'],
  keyword_with_own: ['collections: [acme.other, acme.web], roles: [app]', 'other', 'other'],
  keyword_of_task: [`tasks: [{${include}, collections: [acme.other]}]`, 'other', 'web'],
  keyword_of_block: [`tasks: [{block: [${include}], collections: [acme.other]}]`, 'other', 'web'],
  keyword_of_include: [`tasks: [{include_tasks: ${file('app')}, ${keyword}}]`, 'local', 'web'],
  keyword_of_import: [`tasks: [{import_tasks: ${file('app')}, ${keyword}}]`, 'other', 'web'],
  keyword_applied: [
    `tasks: [include_tasks: {file: ${file('app')}, apply: {${keyword}}}]`,
    'other',
    'web',
  ],
  keyword_around_include: [
    `tasks: [{block: [include_tasks: ${file('app')}], ${keyword}}]`,
    'other',
    'web',
  ],
  keyword_around_import: [
    `tasks: [{block: [import_tasks: ${file('app')}], ${keyword}}]`,
    'other',
    'web',
  ],
  keyword_far_above: [`tasks: [{import_tasks: ${file('outer')}, ${keyword}}]`, 'other', 'web'],
  keyword_applied_far_above: [
    `tasks: [include_tasks: {file: ${file('outer')}, apply: {${keyword}}}]`,
    'other',
    'web',
  ],
  keyword_above_import: [`tasks: [{import_tasks: ${file('imports')}, ${keyword}}]`, 'other', 'web'],
  keyword_replaced: [
    `collections: [acme.web], tasks: [{include_tasks: ${file('app')}, ${keyword}}]`,
    'web',
    'web',
  ],
  keyword_replaced_import: [
    `collections: [acme.web], tasks: [{import_tasks: ${file('app')}, ${keyword}}]`,
    'other',
    'web',
  ],
  keyword_of_play_file: [`${keyword}, tasks: [{include_tasks: ${file('app')}}]`, 'other', 'web'],
  keyword_above_role: [`tasks: [{include_role: {name: includes}, ${keyword}}]`, 'local', 'web'],
  keyword_in_role: ['roles: [includes_file]', 'other', 'web'],
  without_keyword: [`tasks: [include_tasks: ${file('app')}]`, 'local', 'web'],
  keyword_of_entry: ['roles: [{role: app, collections: [acme.other]}]', 'local', 'web'],
  in_role: ['collections: [acme.other], roles: [includes]', 'local', 'web'],
  dependency: ['collections: [acme.other], roles: [depends]', 'local', 'web'],
  in_collection_role: ['roles: [acme.other.own_includes]', 'other', 'other'],
  collection_dependency: ['roles: [acme.other.own_depends]', 'other', 'other'],
  meta_included: ['roles: [meta_includes]', 'other', 'web'],
  meta_dependency: ['roles: [meta_depends]', 'local', 'web'],
} as const;

function write(names: readonly (keyof typeof plays)[], prefix = ''): string {
  return names
    .map(
      (name) => `- {name: ${prefix}${name}, hosts: all, gather_facts: false, ${plays[name][0]}}\n`,
    )
    .join('');
}

const all = write(Object.keys(plays) as (keyof typeof plays)[]);
const few = ['listed', 'included', 'in_role'] as const;

const app = (folder: string, home: string) => ({
  [`${folder}roles/app/tasks/main.yml`]: '- debug: {msg: "SAW {{ ansible_play_name }} {{ home }}"}',
  [`${folder}roles/app/vars/main.yml`]: `home: ${home}`,
});

const taskFiles = (folder: string) => ({
  [folder + file('app')]: `- ${include}`,
  [folder + file('outer')]: '- include_tasks: app.yml',
  [folder + file('imports')]: '- import_role: {name: app}',
});

export const collectionFiles: Readonly<Record<string, string>> = {
  'ansible.cfg': '[defaults]\nroles_path = roles\ncollections_path = collections\n',
  ...app('', 'local'),
  ...app(web, 'web'),
  ...app(other, 'other'),
  'roles/includes/tasks/main.yml': `- ${include}`,
  ...taskFiles(''),
  ...taskFiles(`${web}playbooks/`),
  ...taskFiles('roles/includes_file/'),
  'roles/includes_file/tasks/main.yml': `- {import_tasks: app.yml, ${keyword}}`,
  'roles/depends/meta/main.yml': 'dependencies: [app]',
  [`${other}roles/own_includes/tasks/main.yml`]: `- ${include}`,
  [`${other}roles/own_depends/meta/main.yml`]: 'dependencies: [app]',
  'roles/meta_includes/tasks/main.yml': `- ${include}`,
  'roles/meta_includes/meta/main.yml': 'collections: [acme.other]',
  'roles/meta_depends/meta/main.yml': '{collections: [acme.other], dependencies: [app]}',
  [`${web}playbooks/deploy.yml`]: all,
  [`${web}playbooks/parts/one.yaml`]: write(['listed']),
  'plain.yml': all,
  'imports.yml': '- import_playbook: acme.web.deploy',
  'mixed.yml': `${write(few, 'before_')}- import_playbook: acme.web.parts.one\n${write(few, 'after_')}`,
};

const column = (index: 1 | 2) =>
  Object.fromEntries(Object.entries(plays).map(([name, row]) => [name, row[index]]));

/** For each playbook, the `home` that each of its plays prints. */
export const collectionRuns: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  'plain.yml': column(1),
  'imports.yml': column(2),
  'acme.web.deploy': column(2),
  [`${web}playbooks/deploy.yml`]: column(2),
  'mixed.yml': {
    before_listed: 'local',
    before_included: 'web',
    before_in_role: 'local',
    listed: 'web',
    after_listed: 'web',
    after_included: 'web',
    after_in_role: 'web',
  },
};
