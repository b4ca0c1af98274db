/**
 * What tags and limits select. In a playbook, `<a>` stands for `command: a`. `calls` has the commands of each host,
 * with `?` after one of which `tasks` only says that it may run.
 */
export interface TagRow {
  readonly title: string;
  readonly flags: readonly string[];
  readonly files: Record<string, string>;
  readonly calls: Readonly<Record<string, string>>;
}

const play = (tasks: string, more = '', hosts = 'h1') =>
  `- {hosts: "${hosts}", gather_facts: false, tasks: [${tasks}], ${more}}\n`;

const shared = {
  'inventory.yaml':
    'tags: {web: {}}\nhosts: [{name: h1, tags: [web]}, {name: h2, tags: [web]}, {name: h3}]',
  'host_vars/h1.yml': 'port: p1',
  'inner.yml': '[{<inner>}, {<tagged>, tags: t}]',
  'roles/r/tasks/main.yml': '[{<role>}]',
  'roles/r/meta/main.yml': 'dependencies: [{role: dep, tags: d}]',
  'roles/s/tasks/main.yml': '[{<second>}]',
  'roles/s/meta/main.yml': 'dependencies: [{role: dep, tags: d}]',
  'roles/dep/tasks/main.yml': '[{<dep>}]',
};

function rows(
  title: string,
  site: string,
  cases: Record<string, string | TagRow['calls']>,
  files = {},
): TagRow[] {
  const texts = Object.entries({ ...shared, 'site.yml': site, ...files });
  return Object.entries(cases).map(([flags, calls]) => ({
    title: `${title}, ${flags || 'without flags'}`,
    flags: flags.split(' ').filter(Boolean),
    files: Object.fromEntries(
      texts.map(([path, text]) => [path, text.replaceAll(/<(.*?)>/g, 'command: "$1"')]),
    ),
    calls: typeof calls === 'string' ? { h1: calls } : calls,
  }));
}

const kinds = play(
  '{<plain>}, {<a>, tags: a}, {<always>, tags: always}, {<never>, tags: [never, n]}',
);
const handlers = 'handlers: [{name: h, <handler>, tags: never}]';

export const tagRows: readonly TagRow[] = [
  ...rows('the special tags', kinds, {
    '': 'plain a always',
    '-t A': 'always',
    '-t untagged': 'plain always',
    '-t n': 'always never',
    '-t tagged': 'a always',
    '-t a --skip-tags always': 'a',
    '--skip-tags all': 'always',
    '--skip-tags tagged': 'plain',
  }),
  ...rows(
    'inherited tags',
    play(
      '{block: [{include_tasks: inner.yml}], tags: b}, {import_tasks: inner.yml, tags: i}',
      'roles: [{role: r, tags: e}], tags: p',
    ) + '- {import_playbook: more.yml, tags: m}',
    {
      '-t p': 'dep role inner tagged inner tagged',
      '-t e,m': 'dep role more',
      '-t d,b': 'dep inner tagged',
      '-t i': 'inner tagged',
    },
    { 'more.yml': play('{<more>}') },
  ),
  ...rows(
    'the condition of import_playbook',
    '- {import_playbook: more.yml, when: port is defined}',
    { '': { h1: 'more', h2: '' } },
    { 'more.yml': play('{<more>}', '', 'web') },
  ),
  ...rows('a shared dependency', play('', 'roles: [{role: r, tags: a}, {role: s, tags: b}]'), {
    '': 'dep role second',
    '-t b': 'dep second',
  }),
  ...rows(
    'an include',
    play(
      '{include_tasks: inner.yml, tags: i}, {include_role: {name: r}, tags: always}, {<end>, tags: always}',
    ),
    { '-t i': 'end', '-t t': 'end', '-t i,t': 'tagged end', '--skip-tags i': 'dep role end' },
  ),
  ...rows('apply', play('{include_role: {name: r, apply: {tags: a}}, tags: i}'), {
    '-t a': '',
    '-t a,i': 'dep role',
  }),
  ...rows(
    'never',
    play('{block: [{<x>, tags: never}], tags: b}, {block: [{<y>, tags: never}], tags: always}'),
    { '': 'y', '-t b': 'x y' },
  ),
  ...rows(
    'rescue and meta',
    play(
      '{block: [{<x>, tags: a, notify: h}], rescue: [{<rescue>}]}, {meta: flush_handlers, tags: f}, {meta: end_play, tags: e}, {<y>, tags: a}',
      handlers,
    ),
    { '-t a': 'x y handler?', '-t a,f,e': 'x handler?' },
  ),
  ...rows('a handler', play('{<x>, notify: h, tags: a}, {<y>}', handlers), {
    '-t a': 'x handler?',
    '--skip-tags a': 'y',
  }),
  ...rows('a skipped set_fact', play('{set_fact: {port: set}, tags: s}, {<{{ port }}>}'), {
    '': 'set',
    '--skip-tags s': 'p1',
  }),
  ...rows(
    'the check of arguments',
    play('', 'roles: [dep]'),
    { '-t x': 'validate_argument_spec' },
    { 'roles/dep/meta/argument_specs.yml': 'argument_specs: {main: {options: {a: {}}}}' },
  ),
  ...rows(
    'commas',
    play(
      '{<split>, tags: "a, b"}, {<item>, tags: ["a,b"]}, {<space>, tags: "a b"}, {<result>, tags: "{{ t }}"}',
      'vars: {t: "a,b"}',
    ),
    { '-t b,c': 'split' },
  ),
  ...rows('a number', play('{<number>, tags: [1]}, {<text>, tags: ["1"]}'), { '-t 1': 'text' }),
  ...rows(
    'templated tags',
    play('{<list>, tags: ["{{ t }}"]}, {<given>, tags: "{{ e }}"}', 'vars: {t: [a, b]}'),
    { '-t b -e e=c': 'list', '-t c -e e=c': 'given' },
  ),
  ...rows(
    'the tags of ansible.cfg',
    kinds,
    { '-t n': 'a never' },
    { 'ansible.cfg': '[tags]\nrun = a\nskip = always\n' },
  ),
  ...rows(
    'a limit after the pattern',
    play('{<first>}', '', 'web[0]') + play('{<{{ ansible_play_hosts | join }}>}', '', 'h3:web'),
    { '-l h2,h3': { h1: '', h2: 'h3h2' } },
  ),
  ...rows(
    'what a limit leaves',
    play(
      "{<{{ groups.web | join }}-{{ q('inventory_hostnames', 'web') | join }}-{{ hostvars.h1.port }}>, delegate_to: h1}",
      '',
      'web',
    ),
    { '-l h2': { h2: 'h1h2-h1h2-p1' } },
  ),
  ...rows(
    'what a limit narrows',
    play(
      '{set_fact: {port: set}}, {group_by: {key: g}}, {<{{ hostvars.h1.port }}-{{ (ansible_play_hosts_all + ansible_play_batch) | join }}>}',
      '',
      'web',
    ) + play('{<joined>}', '', 'g'),
    { '-l h2': { h1: '', h2: 'p1-h2h2 joined' } },
  ),
  ...rows('ansible_limit', play("{<{{ ansible_limit | default('none') }}>}"), {
    '': 'none',
    '-l web:h3': 'web:h3',
  }),
  ...rows('run_once', play('{<once>, run_once: true}', 'serial: 2', 'web:h3'), {
    '': { h1: 'once', h2: '', h3: 'once' },
    '-l !h1': { h2: 'once', h3: '' },
  }),
  ...rows('the implicit localhost', play('{<local>}', '', 'localhost'), {
    '-l !h1': { localhost: '' },
    '-l h1,localhost': { localhost: 'local' },
  }),
  ...rows('add_host', play('{add_host: {name: h3, groups: g}}') + play('{<added>}', '', 'g'), {
    '': { h3: 'added' },
    '-l h1': { h3: '' },
  }),
];
