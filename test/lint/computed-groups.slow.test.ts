/** `lint --fix` keeps the empty groups that a play may read by a computed name. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { runCommandLine } from '../support/command-line.js';
import { listFindings, systemWith } from '../support/lint-findings.js';
import type { Files } from '../support/repository.js';

const inventory = `tags:
  web: {}
  cache_east: {}
  db_east: {}
hosts:
  - {name: web1, tags: [web], vars: {site: east}}
`;

async function fix(files: Files): Promise<string> {
  const system = systemWith({ 'inventory.yaml': inventory, ...files });
  const { exitCode, stderr } = await runCommandLine(system, ['lint', '--fix']);
  expect(exitCode, stderr).to.equal(0);
  return readFileSync(join(system.cwd, 'inventory.yaml'), 'utf8');
}

const play = (fields: object): Files => ({
  'site.yml': JSON.stringify([{ hosts: 'web', ...fields }]),
});
const task = (fields: object): Files => play({ tasks: [{ ping: null, ...fields }] });
const reading = (code: string): Files => task({ name: `{{ site }}{{ ${code} }}` });

const [none, cache, both] = [[], ['cache_east'], ['cache_east', 'db_east']];

const expressions: readonly (readonly [code: string, kept: readonly string[]])[] = [
  ["groups['cache_' ~ site]", cache],
  ["groups['cache_' + site | lower]", cache],
  ["groups['cache_%s' % site]", cache],
  ["groups['cache_{}'.format(site)]", cache],
  ["groups.get('cache_' ~ site, [])", cache],
  ["groups[kind ~ '_east']", both],
  ["groups[kind ~ '_west']", none],
  ["groups[('cache_' ~ site) if site else 'web']", cache],
  ["groups[['cache', site] | join('_')]", both],
  ['groups[wanted]', both],
  ["groups['web'] + groups.web", none],
  ["('cache_' ~ site) in groups", cache],
  ["site and 'cache_' ~ site not in group_names", cache],
  ['wanted in group_names', both],
  ["group_names | join(',')", none],
  ['groups | dict2items', both],
  ["names | map('extract', groups)", both],
  ["groups.keys() | select('match', '^cache_.*')", cache],
  ["vars['groups']['cache_' ~ site]", cache],
  ["lookup('vars', 'groups')['cache_' ~ site]", cache],
  ["hostvars[inventory_hostname]['groups']['cache_' ~ site]", cache],
  ['hostvars.web1.groups[wanted]', both],
  ['item.groups[wanted]', none],
  ["query('inventory_hostnames', 'web:&cache_' ~ site)", cache],
  ["lookup('ansible.builtin.inventory_hostnames', 'cache_east', wantlist=true)", cache],
  ["query('inventory_hostnames', 'all')", none],
];

const places: readonly (readonly [title: string, files: Files, kept: readonly string[]])[] = [
  ['a templated pattern', play({ hosts: 'web:cache_{{ site }}[0]' }), cache],
  ['a pattern that is an expression', play({ hosts: "{{ 'cache_' ~ site }}" }), cache],
  ['a pattern in a variable', play({ hosts: '{{ target }}' }), both],
  ['a choice of patterns', play({ hosts: "{{ 'all' if groups.all else 'localhost' }}" }), none],
  ['a pattern that is a host', play({ hosts: "{{ groups['web'][0] }}" }), none],
  ['a loop over a pattern', task({ with_inventory_hostnames: ['cache_{{ site }}'] }), cache],
  ['a condition', task({ when: "groups['cache_' ~ site] | length > 0" }), cache],
  [
    'the option of a module',
    play({ tasks: [{ user: { name: 'ann', groups: '{{ wanted }}' } }] }),
    none,
  ],
  [
    'a template of a role',
    {
      ...play({ roles: ['app'] }),
      'roles/app/templates/a.j2': '{% for name in groups %}{% endfor %}',
    },
    both,
  ],
  ['a variables file', { 'group_vars/all.yml': `peers: "{{ groups['cache_' ~ site] }}"` }, cache],
  [
    'a value of the inventory',
    { 'inventory.yaml': `${inventory}vars: {peers: "{{ groups['cache_' ~ site] }}"}\n` },
    cache,
  ],
];

describe('lint --fix, with computed names,', () => {
  const rows = expressions.map(([code, kept]) => [code, reading(code), kept] as const);
  for (const [title, files, kept] of [...rows, ...places])
    it(`keeps ${kept.join(' and ') || 'no empty tag'} for ${title}`, async () => {
      const text = await fix(files);
      expect(both.filter((tag) => text.includes(tag))).to.deep.equal(kept);
    });

  it('keeps a service and a conditional group that may be read', async () => {
    const more = `services:\n  old: {order: 1, roles: [app]}\nansible:\n  groups:\n    west: site == 'west'\n`;
    const files = { 'inventory.yaml': inventory + more };
    expect(await fix(files)).not.to.match(/old|west/);
    expect(await fix({ ...files, ...reading('groups[wanted]') })).to.equal(inventory + more);
  });

  it('keeps the values that a host gets, whether or not a play spells out their names', async () => {
    const text = await fix({
      'inventory.yaml': `${inventory}vars: {port_east: 1, site: west}\n`,
      ...reading("[vars['port_' ~ site], lookup('vars', name), hostvars[host][name]]"),
    });
    expect(text).to.include('vars: {port_east: 1}\n');
  });

  it('says where the group may be read', async () => {
    const files = { 'inventory.yaml': inventory, ...reading("groups['cache_' ~ site]") };
    const [finding] = await listFindings(systemWith(files), []);
    expect(finding?.related[0]).to.include({
      file: 'site.yml',
      message: 'its group may be used here',
    });
  });

  it('has one finding for all tags that one computed name may read', async () => {
    const tags = 'tags: {cache_a: {}, cache_b: {}}\nhosts: [{name: web1}]\n';
    const files = { 'inventory.yaml': tags, ...reading("groups['cache_' ~ site]") };
    const findings = await listFindings(systemWith(files), []);
    expect(
      findings.filter(({ code }) => code === 'lint/unused-tag').map(({ message }) => message),
    ).to.deep.equal(['no host has the tags `cache_a` and `cache_b`']);
  });
});
