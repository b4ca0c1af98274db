/** The ways in which a task gets `delegate_facts`, and what it then sets for another host. */
import {
  afterPlays,
  files,
  hostY,
  inFile,
  inRole,
  needs,
  row,
  setFact,
  tasks,
  twoHosts,
  type Part,
} from './row.js';

const toH = 'delegate_to: h, delegate_facts: true';
const onFirst = (keys: string): Part => ({ ...twoHosts, ...afterPlays(`hosts: first, ${keys}`) });

export const delegationRows = [
  ...Object.entries({
    'a role': `roles: [{role: a, ${toH}}]`,
    'a role with a dependency': `roles: [{role: b, ${toH}}]`,
    import_role: `tasks: [{import_role: {name: a}, ${toH}}]`,
    'a block around include_role': `tasks: [{block: [{include_role: {name: b}}], ${toH}}]`,
    import_tasks: `tasks: [{import_tasks: t.yml, ${toH}}]`,
    'an import of an import': `tasks: [{import_tasks: outer.yml, ${toH}}]`,
    apply: `tasks: [{include_tasks: {file: t.yml, apply: {${toH}}}}]`,
  }).map(([title, keys]) =>
    row(
      `delegate_facts of ${title} counts for its tasks`,
      'UNSET or fact: fact',
      inRole,
      needs('b', 'a'),
      inFile,
      { 'outer.yml': '[{import_tasks: t.yml}]' },
      onFirst(keys),
    ),
  ),
  row(
    'delegate_facts of one role or file does not count for another',
    'UNSET',
    inRole,
    tasks('b', '{set_fact: {z: 1}}'),
    inFile,
    { 'z.yml': '[{set_fact: {z: 1}}]' },
    onFirst(
      `roles: [a, {role: b, ${toH}}], tasks: [{import_tasks: t.yml}, {import_tasks: z.yml, ${toH}}, ${setFact}]`,
    ),
  ),
  row(
    'delegate_facts of one import_role does not count for another',
    'UNSET',
    inRole,
    tasks('b', '{set_fact: {z: 1}}'),
    onFirst(`tasks: [{import_role: {name: a}}, {import_role: {name: b}, ${toH}}]`),
  ),
  row(
    'include_vars with delegate_facts may set it for another host',
    'UNSET or v: v',
    files('v'),
    onFirst(`tasks: [{include_vars: v.yml, ${toH}}]`),
  ),
  row(
    'register ignores delegate_facts',
    'UNSET',
    { 'v.yml': 'z: 1' },
    onFirst(`tasks: [{include_vars: v.yml, register: x, ${toH}}]`),
  ),
  row(
    'add_host does not evaluate the name of a variable',
    'UNSET',
    hostY,
    afterPlays(`hosts: all, tasks: [{add_host: {name: h, "{{ 'X' | lower }}": added}}]`),
  ),
];
