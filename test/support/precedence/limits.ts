/** What is too long to follow, or may repeat, leaves a doubt. */
import { after, hostY, open, play, row, set, setFact, tasks } from './row.js';

export const limitRows = [
  row(
    'a loop with too many items',
    'UNSET or {{ item }}: last',
    after(set('{{ item }}', `loop: [${'a, '.repeat(500)}last]`)),
  ),
  row(
    'a file that a guess in a guess names again',
    'last or fact or UNREAD: last',
    hostY,
    {
      'd/a.yml': `[{include_tasks: "../e/${open}.yml"}]`,
      'd/b.yml': `[{include_tasks: "../e/${open}.yml"}]`,
      'e/a.yml': `[${setFact}]`,
    },
    after(`{include_tasks: "d/${open}.yml"}, ${set('last')}`),
  ),
  row(
    'a file that two guesses name runs in order',
    'last or UNREAD: last',
    hostY,
    { 'd/a.yml': `[${setFact}]` },
    after(`{include_tasks: "d/${open}.yml"}, {include_tasks: "d/${open}.yml"}, ${set('last')}`),
  ),
  row(
    'a role that is included below a role that includes it runs in order',
    'last',
    tasks('a', `{include_role: {name: a, tasks_from: other}}, ${set('last')}`),
    { 'roles/a/tasks/other.yml': `[${setFact}]` },
    play('roles: [a], tasks: [SHOW]'),
  ),
];
