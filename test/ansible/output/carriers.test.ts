/**
 * With `ansible: {variables: groups}`, every host of any inventory has exactly the same variables
 * as with `variables: hosts`, and carrier groups behave as documented.
 */
import { expect } from 'chai';
import fc from 'fast-check';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { carrierPrefix, shareValues } from '../../../src/ansible/output/carriers.js';
import { carriedVariables } from '../../../src/ansible/output/host-carriers.js';
import { HostEntries } from '../../../src/ansible/output/host-entries.js';
import { emitHost, emitList } from '../../../src/ansible/output/list.js';
import { resolvePath } from '../../../src/inventory/pipeline.js';
import type { ResolvedInventory } from '../../../src/inventory/resolve/resolve.js';
import { draft, draftText, type Draft } from '../../support/arbitrary-inventories.js';
import { resolutionOf } from '../../support/diff/diff-sides.js';
import type { ExactJson } from '../../support/exact-json.js';
import { fixtureFolder, readRequest, systemIn } from '../../support/golden.js';
import {
  parseInventory,
  type GroupJson,
  type InventoryJson,
} from '../../support/inventory-json.js';
import { propertyRuns } from '../../support/property-runs.js';

type Variables = Readonly<Record<string, ExactJson>>;

const priority = 'ansible_group_priority';

/** Returns the output of `--list` for a setting of `variables`. */
function listed(
  resolved: ResolvedInventory,
  variables: 'hosts' | 'groups',
  compact = true,
): InventoryJson {
  return parseInventory([...emitList(withMode(resolved, variables), compact)].join(''));
}

function withMode(resolved: ResolvedInventory, variables: 'hosts' | 'groups'): ResolvedInventory {
  const { inventory } = resolved;
  return {
    ...resolved,
    inventory: { ...inventory, ansible: { ...inventory.ansible, variables } },
  };
}

function carriersIn({ groups }: InventoryJson): readonly (readonly [string, GroupJson])[] {
  return Object.entries(groups).filter(([name]) => name.startsWith(carrierPrefix));
}

/** The variables that a carrier group holds on behalf of its hosts. */
function carried({ vars = {} }: GroupJson): Variables {
  return Object.fromEntries(Object.entries(vars).filter(([name]) => name !== priority));
}

/** Adds the variables of carrier groups to their hosts. No variable may occur twice. */
function flattened(inventory: InventoryJson): Readonly<Record<string, Variables>> {
  const carriers = carriersIn(inventory);
  return Object.fromEntries(
    Object.entries(inventory.hostvars).map(([host, hostVars]) => {
      const parts = carriers
        .filter(([, group]) => group.hosts?.includes(host))
        .map(([, group]) => carried(group));
      const names = [hostVars, ...parts].flatMap((part) => Object.keys(part));
      expect(new Set(names).size, `${host} has a variable twice`).to.equal(names.length);
      return [
        host,
        Object.fromEntries([hostVars, ...parts].flatMap((part) => Object.entries(part))),
      ];
    }),
  );
}

/** Asserts that both modes describe the same inventory. */
function expectSame(resolved: ResolvedInventory): void {
  const hosts = listed(resolved, 'hosts');
  const groups = listed(resolved, 'groups');
  const carriers = carriersIn(groups);
  const names = carriers.map(([name]) => name);
  expect(flattened(groups)).to.deep.equal(hosts.hostvars);
  expect(Object.keys(groups.hostvars)).to.deep.equal(Object.keys(hosts.hostvars));
  const ordinaryGroups = Object.entries(groups.groups)
    .filter(([name]) => !names.includes(name))
    .map(([name, { children = [], ...group }]) => {
      const ordinaryChildren = children.filter((child) => !names.includes(child));
      if (name !== 'all') expect(ordinaryChildren).to.deep.equal(children);
      return [
        name,
        ordinaryChildren.length > 0 ? { children: ordinaryChildren, ...group } : group,
      ] as const;
    });
  expect(Object.fromEntries(ordinaryGroups)).to.deep.equal(hosts.groups);
  const ungrouped = hosts.groups.ungrouped?.hosts ?? [];
  for (const [name, group] of carriers) {
    expect(groups.groups.all?.children).to.include(name);
    expect(Object.keys(group).sort()).to.deep.equal(['hosts', 'vars']);
    expect(group.vars?.[priority]).to.deep.equal({ number: '1000' });
    expect(group.hosts).to.have.length.greaterThan(1);
    const values = Object.entries(carried(group)).map((each) => JSON.stringify(each));
    const having = Object.entries(hosts.hostvars).filter(([host, vars]) => {
      const pairs = new Set(Object.entries(vars).map((each) => JSON.stringify(each)));
      return !ungrouped.includes(host) && values.every((value) => pairs.has(value));
    });
    expect(group.hosts).to.deep.equal(having.map(([host]) => host));
  }
  expect(parseNames(listed(resolved, 'groups', false))).to.deep.equal(names);
}

function parseNames(inventory: InventoryJson): readonly string[] {
  return carriersIn(inventory).map(([name]) => name);
}

/** Many similar hosts: several copies of each host in a draft, some with an extra variable. */
const manyHosts: fc.Arbitrary<Draft> = fc
  .tuple(draft, fc.integer({ min: 1, max: 12 }), fc.array(fc.nat(60), { maxLength: 4 }))
  .map(([base, copies, outliers]) => ({
    ...base,
    hosts: base.hosts
      .flatMap((host) => new Array<Draft['hosts'][number]>(copies).fill(host))
      .map((host, index) => ({
        ...host,
        name: `host${index}`,
        vars: outliers.includes(index) ? `{a: of host ${index}}` : host.vars,
      })),
  }));

describe('values on carrier groups', () => {
  it('do not change the variables of any host', () => {
    fc.assert(
      fc.property(manyHosts, (sample) => {
        const { resolved, valid } = resolutionOf(draftText(sample));
        if (valid) expectSame(resolved);
      }),
      propertyRuns(100),
    );
  });

  for (const name of readdirSync(fixtureFolder('list'))) {
    it(`are the same for the fixture ${name}`, () => {
      const folder = fixtureFolder('list', name);
      const path = join(folder, 'inventory.yaml');
      expectSame(resolvePath(systemIn(folder), path, readRequest(folder)).resolved);
    });
  }

  it('exclude a few hosts with different values', () => {
    const tag = `{a: 1, b: text, c: [1, 2], d: {e: 5}, f: ${'long '.repeat(20)}}`;
    const overrides = { 3: '{a: 2}', 50: '{b: other}', 71: '{c: []}' } as Readonly<
      Record<number, string>
    >;
    const hosts = Array.from(
      { length: 100 },
      (_, index) => `  - {name: web${index}, tags: [web], vars: ${overrides[index] ?? '{}'}}\n`,
    );
    const { resolved } = resolutionOf(`tags: {web: {vars: ${tag}}}\nhosts:\n${hosts.join('')}`);
    expectSame(resolved);
    const groups = listed(resolved, 'groups');
    const [[, carrier] = []] = carriersIn(groups);
    expect(carriersIn(groups)).to.have.length(1);
    expect(carrier?.hosts).to.have.length(97);
    expect(groups.hostvars.web0).to.deep.equal({});
    expect(Object.keys(groups.hostvars.web3 ?? {})).to.include.members(['a', 'b', 'c', 'd', 'f']);
  });

  it('keep `ansible_group_priority` on the hosts, and hosts without a group in `ungrouped`', () => {
    const { resolved } = resolutionOf(`
vars: {site: {name: home, floor: 2}}
tags: {web: {vars: {${priority}: 7}}}
hosts: [{name: web1, tags: [web]}, {name: web2, tags: [web]}, {name: one}, {name: two}]
`);
    expectSame(resolved);
    const { hostvars, groups } = listed(resolved, 'groups');
    expect(hostvars.web1).to.deep.equal({ [priority]: { number: '7' } });
    expect(hostvars.one).to.have.property('site');
    expect(groups.ungrouped?.hosts).to.deep.equal(['one', 'two']);
  });

  it('never include a sensitive export, and are reported with their group', () => {
    const { resolved } = resolutionOf({
      'network/inventory.yaml':
        'exports: {token: {type: string, sensitive: true, value: s3cr3t}}\nhosts: []\n',
      'inventory.yaml': `
upstreams: {network: {source: network}}
tags: {web: {vars: {login: {token: "\${network.token}"}, site: {name: home, key: !vault abc}}}}
hosts: [{name: web1, tags: [web]}, {name: web2, tags: [web]}]
`,
    });
    expectSame(resolved);
    const output = listed(resolved, 'groups');
    expect(output.hostvars.web1).to.have.all.keys('login');
    const [[name] = []] = carriersIn(output);
    expect([...carriedVariables(withMode(resolved, 'groups'))('web1')]).to.deep.equal(
      ['inventory_services', 'inventory_tags', 'site'].map((variable) => [variable, name]),
    );
    expect(carriedVariables(withMode(resolved, 'hosts'))('web1')).to.be.empty;
  });

  it('are all in the output of `--host`', () => {
    const { resolved } = resolutionOf(
      'tags: {web: {vars: {a: 1, b: [2]}}}\nhosts: [{name: x, tags: [web]}, {name: y, tags: [web]}]\n',
    );
    const [host] = resolved.hosts;
    if (host === undefined) throw new Error('there is a host');
    expect(emitHost(withMode(resolved, 'groups'), host, true)).to.equal(
      emitHost(withMode(resolved, 'hosts'), host, true),
    );
  });
});

describe('names of carrier groups', () => {
  const nameOf = (names: ReadonlySet<string>): string => {
    const hosts = new HostEntries();
    for (const name of ['x', 'y']) hosts.add(name, ['"a": 1', '"b": 2'].map(hosts.numberOf));
    return (
      shareValues(hosts, { hosts: new Set(), variables: new Set(), names }).carriers[0]?.name ?? ''
    );
  };

  it('are derived from the values, and longer if another group has the same name', () => {
    const name = nameOf(new Set());
    expect(name).to.match(/^inventory_values_[JQXZ]{32}$/);
    expect(nameOf(new Set(['other']))).to.equal(name);
    expect(nameOf(new Set([name]))).to.match(new RegExp(`^${name}[JQXZ]{16}$`));
  });
});

describe('the output with carrier groups', () => {
  const inGroupsMode = (text: string): ResolvedInventory =>
    withMode(resolutionOf(text).resolved, 'groups');

  for (const count of [1000, 1001, 2001])
    it(`is formatted like any JSON for groups of ${count} hosts`, () => {
      const resolved = inGroupsMode(
        `tags: {web: {vars: {a: [1]}}}\nhosts: [{name: "h[1:${count}]", tags: [web]}]`,
      );
      const text = [...emitList(resolved, false)].join('');
      expect(text).to.equal(`${JSON.stringify(JSON.parse(text), undefined, 4)}\n`);
      const names = Array.from({ length: count }, (_, index) => `h${index + 1}`);
      expect(listed(resolved, 'groups').groups.web?.hosts).to.deep.equal(names);
    });

  it('gives the values of each tag their own group, even if the tags have equally many hosts', () => {
    const tags = ['a', 'b', 'c'];
    const resolved = inGroupsMode(
      `tags: {${tags.map((tag) => `${tag}: {vars: {${tag}: [1]}}`).join(', ')}}\n` +
        `hosts: [${tags.map((tag) => `{name: "${tag}[1:2]", tags: [${tag}]}`).join(', ')}]`,
    );
    const carriers = carriersIn(listed(resolved, 'groups')).map(
      ([, group]) =>
        `${tags.filter((tag) => tag in carried(group)).join()}: ${group.hosts?.join()}`,
    );
    expect(carriers).to.include.members(['a: a1,a2', 'b: b1,b2', 'c: c1,c2']);
  });

  it('has the group names that `explain` reports, even for generated values that are unsafe', () => {
    const resolved = inGroupsMode(
      'secret_sources: {default: {type: yaml, file: "a{#b.yaml"}}\n' +
        'tags: {web: {}}\nhosts: [{name: "h[1:2]", tags: [web]}]',
    );
    expect([carriedVariables(resolved)('h1').get('inventory_secret_sources')]).to.deep.equal(
      carriersIn(listed(resolved, 'groups')).map(([name]) => name),
    );
  });
});
