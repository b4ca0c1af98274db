/**
 * Random projects with roles, dependencies, imports and `vars_files`. Each value names the place that
 * sets it. Every play prints `SAW PLAY - HOST BASE64`. In some projects the roles do too, with their
 * name in place of `-`: each such task costs Ansible a process.
 */
import fc from 'fast-check';
import type { Files } from './repository.js';
import { varyNotation } from './vary-notation.js';

export const hostNames = ['h1', 'h2', 'h3'];
export const variableNames = ['v0', 'v1', 'v2', 'v3', 'v4', 'v5', 'm0', 'm1'];
const roleCount = 6;

type Data = Record<string, unknown>;

interface Builder {
  /** A number from 0 to `count - 1`. */
  readonly below: (count: number) => number;
  readonly chance: (percent: number) => boolean;
  readonly vars: (place: string, percent?: number) => Data;
  readonly write: (path: string, data: unknown) => void;
}

/** Path → text. `inventory/` has the same hosts in both formats. */
export const roleProject = fc.infiniteStream(fc.noBias(fc.nat(9999))).map((numbers) => {
  const files: Record<string, Files[string]> = {
    'sub/roles': { linkTo: '../roles' },
    'inventory/hosts.ini': '[web]\nh1 size=small\nh2 size=large\n[db]\nh2\nh3\n',
    'inventory/inventory.yaml': `tags: {web: {}, db: {}}
hosts:
  - {name: h1, tags: [web], vars: {size: small}}
  - {name: h2, tags: [web, db], vars: {size: large}}
  - {name: h3, tags: [db]}
`,
  };
  const below = (count: number): number => Number(numbers.next().value) % count;
  const chance = (percent: number): boolean => below(100) < percent;
  let serial = 0;
  const vars = (place: string, percent = 15): Data => {
    const label = `${place}#${serial++}`;
    const names = variableNames.filter(() => chance(percent));
    return Object.fromEntries(
      names.map((name) => [name, name.startsWith('m') ? { last: label, [label]: 1 } : label]),
    );
  };
  const write = (path: string, data: unknown): void => {
    files[path] = `---\n${JSON.stringify(data, null, 1)}\n`;
  };
  const builder = { below, chance, vars, write };
  for (const folder of ['inventory/', '', 'sub/'])
    for (const owner of ['group_vars/all', 'group_vars/web', 'group_vars/late', 'host_vars/h2'])
      if (chance(50)) write(`${folder}${owner}.yml`, vars(folder + owner, 10));
  const printsInRoles = chance(25);
  for (let index = 0; index < roleCount; index++) writeRole(builder, index, printsInRoles);
  const patterns =
    [['all'], ['h1', 'db'], ['web:!db', 'h[23]'], ['web', 'late:h3'], ['web:&db', 'all:!h2']][
      below(5)
    ] ?? [];
  const plays = patterns.map((hosts, index) => {
    const folder = chance(40) ? 'sub/' : '';
    const play = buildPlay(builder, `p${index}`, hosts, folder);
    if (folder === '' && chance(70)) return play;
    write(`${folder}p${index}.yml`, [play]);
    return { import_playbook: `${folder}p${index}.yml`, vars: vars('import_playbook', 10) };
  });
  write('site.yml', plays);
  return varyNotation(files);
});

function print(role: string): Data {
  const values = variableNames.map((name) => `'${name}': ${name} | default('UNSET')`).join(', ');
  return {
    debug: {
      msg: `SAW {{ ansible_play_name }} ${role} {{ inventory_hostname }} {{ {${values}} | to_json | b64encode }}`,
    },
  };
}

/** Names one of the first `count` roles. */
function buildEntry({ below, chance, vars }: Builder, count: number): unknown {
  const role = `r${below(count)}`;
  if (chance(60)) return role;
  return {
    role,
    ...(chance(40) && vars('parameter')),
    ...(chance(30) && { vars: vars('entry') }),
    ...(chance(30) && { when: false }),
  };
}

function buildCall({ below, chance, vars }: Builder, count: number): Data {
  const isImport = chance(60);
  const args = {
    name: `r${below(count)}`,
    ...(!isImport && chance(20) && { public: true }),
    ...(chance(15) && { vars_from: 'other' }),
    ...(chance(15) && { defaults_from: 'other.yml' }),
  };
  const task = {
    [`${chance(50) ? 'ansible.builtin.' : ''}${isImport ? 'import' : 'include'}_role`]: args,
    ...(chance(25) && { vars: vars('call') }),
    ...(chance(20) && { when: false }),
  };
  return chance(20) ? { block: [task] } : task;
}

/** `folder` is where the file that has the tasks finds other task files. */
function buildTasks(builder: Builder, count: number, folder: string, name: string): Data[] {
  const { chance, vars, write } = builder;
  const tasks: Data[] = [];
  if (count > 0 && chance(25)) tasks.push(buildCall(builder, count));
  if (count > 0 && chance(12)) {
    write(`${folder}${name}.yml`, [buildCall(builder, count)]);
    tasks.push({ [chance(70) ? 'import_tasks' : 'include_tasks']: `${name}.yml` });
  }
  if (chance(6)) tasks.push({ set_fact: { unrelated: 1, ...vars('set_fact') } });
  return tasks;
}

function writeRole(builder: Builder, index: number, prints: boolean): void {
  const { below, chance, vars, write } = builder;
  const [name, path] = [`r${index}`, `roles/r${index}`];
  for (const [part, percent] of [
    ['defaults', 35],
    ['vars', 10],
  ] as const) {
    const paths = chance(20)
      ? ['main/a.yml', 'main/b/c.yml']
      : [chance(80) ? 'main.yml' : 'main.yaml'];
    for (const file of [...paths, 'other.yml'])
      write(`${path}/${part}/${file}`, vars(`${name}/${part}/${file}`, percent));
  }
  const dependencies = Array.from({ length: index > 0 && chance(50) ? 1 + below(2) : 0 }, () =>
    buildEntry(builder, index),
  );
  write(`${path}/meta/main.yml`, { dependencies });
  const included = chance(5) ? [{ include_vars: 'other.yml' }] : [];
  write(`${path}/tasks/main.yml`, [
    ...(prints ? [print(name)] : []),
    ...included,
    ...buildTasks(builder, index, `${path}/tasks/`, 'more'),
  ]);
}

function buildPlay(builder: Builder, name: string, hosts: string, folder: string): Data {
  const { below, chance, vars, write } = builder;
  for (const file of ['a', 'b', 'small', 'large', 'any'])
    for (const place of chance(30) ? ['vars/', ''] : [chance(50) ? 'vars/' : ''])
      write(`${folder}${place}${name}-${file}.yml`, vars(`${folder}${place}${name}-${file}`, 10));
  const entries = [
    `${name}-a.yml`,
    ['absent.yml', `${name}-b.yml`, `${name}-a.yml`],
    `${name}-{{ size | default('any') }}.yml`,
  ];
  const section = (key: string): Data[] => buildTasks(builder, roleCount, folder, `${name}-${key}`);
  return {
    name,
    hosts,
    gather_facts: false,
    vars: vars(`${name}/vars`, 10),
    vars_files: entries.filter(() => chance(40)),
    pre_tasks: [print('-'), ...section('pre')],
    roles: Array.from({ length: below(4) }, () => buildEntry(builder, roleCount)),
    tasks: [
      ...section('tasks'),
      ...(chance(25) ? [{ group_by: { key: 'late' }, when: "'web' in group_names" }] : []),
    ],
    post_tasks: [...section('post'), print('-')],
  };
}
