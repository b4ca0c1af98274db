/** A dependency runs once on each host, also behind includes that only some hosts take. */
import { after, inRole, mayFail, needs, row, set, tasks, twoHosts } from './row.js';

const include = (keys: string): string => `{include_role: {name: c}, ${keys}}`;
const [forHost, forOther] = [include('when: y == "h"'), include('when: y == "first"')];
const byName = '{include_role: {name: "{{ y }}"}}';
const roles = ['c', 'h'].flatMap((name) => [needs(name, 'a'), tasks(name, '{set_fact: {z: 1}}')]);

export const repeatedRoleRows = (
  [
    ['that the host takes', 'b', forHost, forHost],
    ['that all hosts take', 'b', include(''), forHost],
    ['that the host chooses by name', 'b', byName, byName],
    ['that only another host takes', 'b or fact: fact', forOther, forHost],
    ['that the host may take', 'b or fact: fact', include(mayFail), forHost],
    ['that only the first host takes', 'b or fact: fact', include('run_once: true'), forHost],
  ] as const
).map(([title, answer, first, second]) =>
  row(
    `a dependency comes again after an include ${title}`,
    answer,
    twoHosts,
    inRole,
    ...roles,
    tasks('first', ''),
    after(`${first}, ${set('b')}, ${second}`),
  ),
);
