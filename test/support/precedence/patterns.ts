/** The plays that apply to the host. */
import { inGroups } from './groups.js';
import {
  afterPlays,
  mayFail,
  mayHold,
  open,
  row,
  setFact,
  twoHosts,
  type PrecedenceRow,
} from './row.js';

const may = (seen: string): string => `UNSET or fact: ${seen}`;
const matches = (pattern: string, answer: string, earlier = ''): PrecedenceRow =>
  row(
    `hosts: ${pattern} ${earlier}`,
    answer,
    twoHosts,
    afterPlays(`hosts: all, tasks: [${earlier}]`, `hosts: ${pattern}, tasks: [${setFact}]`),
  );
const late = (keys = ''): string => `{group_by: {key: late, parents: [top]}, ${keys}}`;
const byName = `{group_by: {key: "in_${open}"}}`;

export const patternRows = [
  matches('[other, g]', 'fact'),
  matches('"all:!g"', 'UNSET'),
  matches('"!other"', 'fact'),
  matches('"g:&other"', 'UNSET'),
  matches('"&g"', 'fact'),
  matches('"~^h"', 'fact'),
  matches('"{{ target }}", vars: {target: g}', 'fact'),
  matches('"{{ target }}", vars: {target: [other]}', 'UNSET'),
  matches(`"{{ target | default('other') }}"`, 'UNSET'),
  matches('"{{ groups.g }}"', 'fact'),
  matches(`"{{ groups['g'] | random }}"`, may('fact')),
  matches('"{{ groups.other | random }}"', 'UNSET'),
  matches(`"{{ ['g'] | random }}"`, may('fact')),
  matches(`"o{{ ['ther'] | random }}"`, 'UNSET'),
  matches('late', 'fact', late()),
  matches('top', 'fact', late()),
  matches('"la*"', 'fact', late()),
  matches('"x*"', 'UNSET', late()),
  matches('"late[0]"', may('UNSET'), late()),
  matches('"all:!late"', 'UNSET', late()),
  matches('absent', 'UNSET', late()),
  matches('late', 'UNSET', late('when: y == "first"')),
  matches('late', may('fact'), late(mayHold)),
  matches('"g:&late"', may('fact'), late(mayHold)),
  matches('"all:!late"', may('fact'), late(mayFail)),
  matches('in_h', may('fact'), byName),
  matches('"in_*"', may('fact'), byName),
  matches('"~in_."', may('fact'), byName),
  matches('"out_*"', 'UNSET', byName),
  matches('other', 'UNSET', byName),
  matches('other', may('UNSET'), `{group_by: {key: "{{ hostvars.h.y | upper }}"}}`),
  matches('first', 'UNSET', `{group_by: {key: "{{ hostvars.h.y | upper }}"}}`),
  matches('late', 'fact', '{add_host: {name: h, groups: late}}'),
  row(
    'a play for a group has its variables, even if the host only may join it',
    'late',
    inGroups('late'),
    {
      'site.yml': `- {hosts: all, gather_facts: false, tasks: [${late(mayHold)}]}\n- {hosts: late, gather_facts: false, tasks: [SHOW]}`,
    },
  ),
];
