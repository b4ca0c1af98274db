/** The values that the group of a tag carries, for a host that a task puts there. */
import { inGroups } from './groups.js';
import { after, mayHold, merging, row, set, typed, withFacts, type Part } from './row.js';

/** The host has the tag `g` and none of the others. */
const withTags = (tags: string, hostFields?: string): Part =>
  typed(`ansible: {group_variables: true}\ntags: {g: {}, ${tags}}`, hostFields);
const tag = (name: string, fields = ''): string => `${name}: {vars: {x: tag_${name}}, ${fields}}`;
const join = (group: string, keys = ''): string => `{group_by: {key: "${group}"}, ${keys}}`;
const onlyA = withTags(tag('a'));
const joinsBoth = after(`${join('a')}, ${join('b')}`);

export const joinedTagRows = [
  row('group_by gives the values of a tag', 'tag_a', onlyA, after(join('a'))),
  row(
    'add_host gives the values of a tag',
    'tag_a',
    onlyA,
    after('{add_host: {name: h, groups: a}}'),
  ),
  row('a tag that no task joins gives nothing', 'UNSET', onlyA, after(join('other'))),
  row(
    'a joined tag gives nothing without group_variables',
    'UNSET',
    typed(`tags: {g: {}, ${tag('a')}}`),
    after(join('a')),
  ),
  row(
    'a joined tag gives the values of a tag that it includes',
    'tag_a',
    withTags(`${tag('a')}, b: {includes: [a]}`),
    after(join('b')),
  ),
  row(
    'the parents of group_by give the values of a tag',
    'tag_a',
    onlyA,
    after('{group_by: {key: new, parents: [a]}}'),
  ),
  row(
    'a joined tag beats one that it includes, whatever their orders are',
    'tag_a',
    withTags(`${tag('a', 'includes: [b], order: 1')}, ${tag('b', 'order: 50')}`),
    after(join('a')),
  ),
  row(
    'the alphabet decides between joined tags',
    'tag_b',
    withTags(`${tag('a', 'order: 50')}, ${tag('b')}`),
    joinsBoth,
  ),
  row(
    'priority decides between joined tags',
    'tag_a',
    withTags(`${tag('a', 'priority: 5')}, ${tag('b')}`),
    joinsBoth,
  ),
  row('group_vars beat a joined tag', 'a', onlyA, inGroups('a'), after(join('a'))),
  row('group_vars of all beat a joined tag', 'all', onlyA, inGroups('all'), after(join('a'))),
  row(
    "the host's own value beats a joined tag and its group_vars",
    'host',
    withTags(tag('a'), 'vars: {x: host}'),
    inGroups('a'),
    after(join('a')),
  ),
  row(
    "the inventory's vars beat a joined tag",
    'inventory',
    typed(`ansible: {group_variables: true}\nvars: {x: inventory}\ntags: {g: {}, ${tag('a')}}`),
    after(join('a')),
  ),
  row('a tag that only may be joined', 'UNSET or tag_a: tag_a', onlyA, after(join('a', mayHold))),
  row(
    'a fact chooses the joined tag',
    'UNSET or tag_os_Linux: tag_os_Linux',
    withTags(`${tag('os_Linux')}, ${tag('a')}`),
    withFacts(join('os_{{ ansible_system }}')),
  ),
  merging(
    row(
      'the map of a joined tag merges into that of the host',
      'ab',
      withTags('a: {vars: {y: {first: a, second: lost}}}', 'vars: {y: {second: b}}'),
      after(`${join('a')}, ${set('{{ y.first }}{{ y.second }}')}`),
    ),
  ),
];
