/** A change reaches a template that uses `hostvars` only through the variables that this reads. */
import { expect } from 'chai';
import { wordsOfHostvars } from '../../../src/analysis/catalog/host-words.js';
import { diffFolders } from '../../support/diff/diff-edits.js';

const peers = "groups.db | map('extract', hostvars)";

/** A template, and the variables that it reads. `@` stands before one of any host, and `*` for every variable. */
const rows: readonly (readonly [template: string, reads: string])[] = [
  ['{{ hostvars[inventory_hostname].port }}', 'port'],
  ["{{ hostvars[inventory_hostname]['port'].x is defined }}", 'port'],
  ["{{ hostvars[inventory_hostname].get('port', hostvars.db1.zone) }}", '@zone port'],
  ["{{ inventory_hostname | extract(hostvars, 'port') }}", 'port'],
  ["{{ hostvars[inventory_hostname]['ansible_' ~ nic] }}", '*'],
  ['{% set me = hostvars[inventory_hostname] %}{{ me.port }}', 'port'],
  ['{{ hostvars[inventory_hostname_short].port }}', '@port'],
  [
    '{% for inventory_hostname in all %}{{ hostvars[inventory_hostname].port }}{% endfor %}',
    '@port',
  ],
  ['{{ hostvars[hostvars[inventory_hostname].peer].port }}', '@port peer'],
  ['{{ vars.hostvars[peer].port }}', '@port'],
  [`{{ ${peers} | selectattr('db.zone', 'eq', 'a') | map(attribute='port') | list }}`, '@db @port'],
  [`{{ (${peers} | sort(attribute='zone,rank') | first).port }}`, '@port @rank @zone'],
  [`{% set all = ${peers} | list %}{% for peer in all %}{{ peer.port }}{% endfor %}`, '@port'],
  [
    `{% set all = ${peers} | list %}{% if all %}{{ all[0].port }}{{ all | length }}{% endif %}`,
    '@port',
  ],
  [
    `{% macro m() %}{{ all[0].port }}{% endmacro %}{% set all = ${peers} | list %}{{ m() }}`,
    '@port',
  ],
  ['{% for name in hostvars %}{{ hostvars[name].port }}{% endfor %}', '@port'],
  [`{{ ${peers} | list }}`, '@*'],
  [`{{ ${peers} | selectattr('zone') | to_json }}`, '@* @zone'],
  [`{{ ${peers} | map(attribute=name) }}`, '@*'],
  [`{{ ${peers} | map('dict2items') }}`, '@*'],
  [`{% for peer in ${peers} %}{{ peer.items() }}{% endfor %}`, '@*'],
  [`{% for peer in ${peers} %}{{ peer[name] }}{% endfor %}`, '@*'],
  [`{% for peer in ${peers} %}{{ loop.nextitem.port }}{% endfor %}`, '@port'],
  [`{% for peer in ${peers} %}{{ found.append(peer) }}{% endfor %}`, '@*'],
  [`{% for peer in ${peers} %}{% set ns.last = peer %}{% endfor %}`, '@*'],
  [`{% set first, second = ${peers} %}{{ first.port }}`, '@*'],
  [`{% set all = ${peers} %}{{ other | default(all) }}`, '@*'],
  ["{{ lookup('file', '{{ hostvars.db1.port }}') }}", '@*'],
  ['{{ hostvars[peer].port', '@port'],
];

describe('the variables that a template reads through `hostvars`', () => {
  for (const [template, reads] of rows)
    it(`${template} reads ${reads}`, () => {
      const words = wordsOfHostvars(template, template, 'file')
        .map((word) => word.replace('hostvars ', '@'))
        .filter((word) => /^@?(?:\w+|\*)$/.test(word) && word !== 'hostvars');
      expect([...new Set(words)].sort().join(' ')).to.equal(reads);
    });
});

const inventory = (vars: string): string =>
  `hosts:\n  - {name: db1, vars: ${vars}}\n  - {name: web1, vars: {port: 1}}\n`;

/** Changes `port` of `db1`, and reviews a play for `web1`. */
async function review(task: string, templates: Record<string, string> = {}): Promise<string> {
  const files = {
    'inventory.yaml': inventory('{port: 5432, zone: a}'),
    'site.yml': `- hosts: web1\n  tasks:\n    - ${task}\n`,
    ...templates,
  };
  const edits = { 'inventory.yaml': inventory('{port: 6543, zone: a}') };
  return (await diffFolders(files, edits, ['--tasks'])).stdout;
}

describe('diff --tasks with `hostvars`', () => {
  const render = 'template: {src: main.j2, dest: /etc/app.conf}';
  const entries = "{% set all = ['db1'] | map('extract', hostvars) | list %}";
  const changes: readonly (readonly [string, string, Record<string, string>?])[] = [
    ['an attribute of an entry', render, { 'templates/main.j2': `${entries}{{ all[0].port }}` }],
    [
      'an entry that an included file reads',
      render,
      {
        'templates/main.j2': `${entries}{% include 'part.j2' %}`,
        'templates/part.j2': '{{ all[0].port }}',
      },
    ],
    [
      'an entry that an imported file binds',
      render,
      {
        'templates/main.j2': "{% from 'part.j2' import all with context %}{{ all[0].port }}",
        'templates/part.j2': entries,
      },
    ],
    [
      '`inventory_hostname` that an including file binds',
      render,
      {
        'templates/main.j2': "{% set inventory_hostname = 'db1' %}{% include 'part.j2' %}",
        'templates/part.j2': '{{ hostvars[inventory_hostname].port }}',
      },
    ],
    [
      '`inventory_hostname` that the task sets',
      '{command: "echo {{ hostvars[inventory_hostname].port }}", vars: {inventory_hostname: db1}}',
    ],
  ];
  for (const [title, task, templates] of changes)
    it(`follows ${title}`, async () => {
      expect(await review(task, templates)).to.match(/^Changes 1 of 2 hosts \(web1\)[^]*6543/);
    });

  it('has no doubt about a task that reads another attribute', async () => {
    const unknown = (name: string): Promise<string> =>
      review(`command: "${entries}{{ lookup('acme.vault', all[0].${name}) }}"`);
    expect(await unknown('zone'))
      .to.include('variable port')
      .and.not.include('web1');
    expect(await unknown('port')).to.include('web1');
  });
});
