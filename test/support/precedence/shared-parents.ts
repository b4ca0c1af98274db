/** The parents that `group_by` gives to a group for one host count for all its hosts. */
import { inGroups } from './groups.js';
import { row, twoHosts } from './row.js';

const playOf = (host: string, tasks: string): string =>
  `- {hosts: ${host}, gather_facts: false, tasks: [${tasks}]}\n`;
const links = playOf('first', '{group_by: {key: a, parents: p}}');
const joins = (group: string): string => playOf('h', `{group_by: {key: ${group}}}`);
const linksTwice = playOf(
  'first',
  '{group_by: {key: b, parents: p}}, {group_by: {key: a, parents: b}}',
);

export const sharedParentRows = (
  [
    ['that the host joins later', 'UNSET or p: p', links + joins('a')],
    ['that the host has joined', 'UNSET or p: p', joins('a') + links],
    ['above one that the host joins', 'UNSET or p: p', linksTwice + joins('a')],
    ['that the host does not join', 'UNSET', links + joins('b')],
  ] as const
).map(([title, answer, plays]) =>
  row(`another host gives a parent to a group ${title}`, answer, twoHosts, inGroups('p'), {
    'site.yml': plays + playOf('h', 'SHOW'),
  }),
);
