/** Plays that run several times, or only may run. */
import { inGroups } from './groups.js';
import { files, mayHold, playsIn, row, set, twoHosts, type Part } from './row.js';

/** Each letter of `order` imports a playbook with one play. That of `r` has `SHOW`. */
function inOrder(order: string, lists: Readonly<Record<string, string>>): Part {
  const playbooks = Object.entries({ r: 'SHOW', ...lists }).map(([name, list]) =>
    playsIn(`${name}.yml`, `tasks: [${list}]`),
  );
  const imports = order
    .split(' ')
    .map(([name, mark]) => `- {import_playbook: ${name}.yml, ${mark === '?' ? mayHold : ''}}`);
  return Object.assign({}, ...playbooks, { 'site.yml': imports.join('\n') }) as Part;
}

const add = (value: string, keys = ''): string => `{add_host: {name: h, x: ${value}}, ${keys}}`;

const byGroups = 'vars_files: ["{{ group_names | join }}.yml"]';

export const repeatRows = [
  ...Object.entries({ set_fact: set, add_host: add }).flatMap(([action, write]) => [
    row(
      `two plays that take turns decide each other's conditions of ${action}`,
      'all or one or two: two',
      inGroups('all'),
      inOrder('a b a b r', {
        a: write('one', 'when: x == "all"'),
        b: write('two', 'when: x == "one"'),
      }),
    ),
    row(
      `${action} is certain if its play runs both before and after the reader`,
      'one',
      inOrder('a r a', { a: write('one') }),
    ),
    row(
      `the condition of ${action} counts in a playbook that only may be imported`,
      'UNSET',
      twoHosts,
      inOrder('a? r', { a: write('one', 'when: y == "neither"') }),
    ),
  ]),
  row(
    'a group_by that runs twice does not doubt its own key',
    'in_a',
    inGroups('in_a'),
    { 'group_vars/all.yml': 'y: a', 'group_vars/in_b.yml': '{x: in_b, y: b}' },
    inOrder('r r', { r: '{group_by: {key: "in_{{ y }}"}}, SHOW' }),
  ),
  row(
    'a play that runs twice keeps its groups if the play in between names one of them',
    'g',
    files('g'),
    inOrder('r b r', {}),
    playsIn('r.yml', `${byGroups}, tasks: [SHOW]`),
    playsIn('b.yml', `${byGroups}, tasks: [{group_by: {key: g}}]`),
  ),
];
