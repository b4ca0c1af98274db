/** Where the values of a typed inventory stand among files and other sources, without asking Ansible for these. */
import { expect } from 'chai';
import { openFiles } from '../../../src/ansible/files/files.js';
import { foldValue } from '../../../src/ansible/layers/fold.js';
import { describeLayer, layersOf } from '../../../src/ansible/layers/host-layers.js';
import {
  findOrigins,
  listDocuments,
  openTyped,
  sortDiagnostics,
  type OpenInventory,
  type OtherLayers,
} from '../../../src/ansible/layers/open-inventory.js';
import { viewAsPlay } from '../../../src/ansible/layers/play-view.js';
import type { System } from '../../../src/base/platform/system.js';
import { diagnostic } from '../../../src/base/diagnostics/diagnostic.js';
import { startOf } from '../../../src/base/source/source.js';
import type { Layer } from '../../../src/inventory/resolve/layer.js';
import { everything } from '../../../src/inventory/resolve/select.js';
import { resolvePath } from '../../../src/inventory/pipeline.js';
import { plainText } from '../../../src/query/show/look-up-value.js';
import { layerOf } from '../../support/inventory/layers.js';
import { memorySystem } from '../../support/memory-system.js';

/** A group of another source that has the host `h`. */
interface Group {
  readonly name: string;
  readonly x: string;
  readonly priority?: number;
  readonly parent?: string;
}

function open(system: System): OpenInventory {
  return openTyped(openFiles(system), resolvePath(system, '/p/inventory.yaml', everything).loaded);
}

function listLayers(
  files: Readonly<Record<string, string>>,
  groups: readonly Group[],
  onHost: Partial<OtherLayers> = {},
): readonly Layer[] {
  const typed = open(memorySystem(files, { cwd: '/p' }));
  const others = { below: [], above: [], last: [], ...onHost };
  const links = groups.flatMap(({ name, priority, parent }) => [
    ...(name === 'all' ? [] : [{ name, priority, hosts: ['h'], children: [] }]),
    ...(parent === undefined ? [] : [{ name: parent, hosts: [], children: [name] }]),
  ]);
  const inventory: OpenInventory = {
    ...typed,
    merged: { sourceFiles: [], listHostLayers: () => others },
    listGroups: () => [...typed.listGroups(), ...links],
    listGroupLayers: ({ name }, { mergesMaps }) =>
      groups
        .filter((group) => group.name === name)
        .map(({ x }) =>
          layerOf(`x: ${x}`, { kind: 'group', name, combines: mergesMaps ? 'merge' : 'replace' }),
        ),
  };
  const { value } = viewAsPlay(inventory, typed.select(everything).value);
  return value.hosts.slice(0, 1).flatMap((host) => layersOf(host, value.inventory));
}

function valueOf(layers: readonly Layer[]): unknown {
  const value = foldValue(layers, 'x');
  return value && JSON.parse(plainText(value, true));
}

describe('beside another source,', () => {
  const carrying = {
    '/p/inventory.yaml': `ansible: {variables: groups}
vars: {x: shared, dns: [192.0.2.53, 192.0.2.54]}
tags: {web: {}}
hosts: [{name: h, tags: [web]}, {name: other, tags: [web]}]`,
  };
  for (const [group, expected] of [
    [{ name: 'old' }, 'shared'],
    [{ name: 'old', parent: 'top' }, 'inline'],
    [{ name: 'early', priority: 1001 }, 'inline'],
    [{ name: 'early', priority: 1000 }, 'shared'],
    [{ name: 'old', priority: 1000 }, 'inline'],
  ] as const)
    it(`the ${expected} value wins between a carrier group and ${JSON.stringify(group)}`, () => {
      const layers = listLayers(carrying, [{ ...group, x: 'inline' }]);
      expect(valueOf(layers)).to.equal(expected);
      expect(layers.filter(({ kind }) => kind === 'group')).to.have.length(1);
    });

  const merging = {
    '/p/ansible.cfg': '[defaults]\nhash_behaviour = merge\n',
    '/p/inventory.yaml': 'hosts: [{name: h, vars: {x: {own: 1}}}]',
  };
  const inline = (x: string): Layer => layerOf(`x: ${x}`, { kind: 'host', combines: 'merge' });

  it('the values of a host merge with each other first, and so do those of its groups', () => {
    const groups = [
      { name: 'all', x: '{all: 1}' },
      { name: 'a', x: '0' },
      { name: 'b', x: '{b: 1}' },
    ];
    const onHost = { below: [inline('0')], above: [inline('{above: 1}')] };
    expect(valueOf(listLayers(merging, groups, onHost))).to.deep.equal({
      all: 1,
      b: 1,
      own: 1,
      above: 1,
    });
  });

  it('a number in a file cuts off the maps of groups, but not that of the host', () => {
    const files = { ...merging, '/p/group_vars/all.yml': 'x: 0' };
    expect(valueOf(listLayers(files, [{ name: 'a', x: '{a: 1}' }]))).to.deep.equal({ own: 1 });
  });

  it('a file has the rank of its group', () => {
    const files = { ...merging, '/p/group_vars/all.yml': 'y: 1', '/p/group_vars/a.yml': 'y: 2' };
    const layers = listLayers(files, [{ name: 'a', x: '1', parent: 'top' }]);
    expect(layers.flatMap(({ rank }) => rank?.group?.depth ?? [])).to.deep.equal([0, 2]);
  });
});

describe('a variables folder that cannot be listed', () => {
  it('is a warning', () => {
    const system = memorySystem(
      { '/p/inventory.yaml': 'hosts: [{name: h}]', '/p/host_vars/h/a.yml': 'x: 1' },
      { cwd: '/p' },
    );
    const inventory = open({
      ...system,
      listFolder: (path) => (path === '/p/host_vars/h' ? undefined : system.listFolder(path)),
    });
    const { diagnostics } = viewAsPlay(inventory, inventory.select(everything).value);
    expect(diagnostics.map(({ code, span }) => `${code} ${span.source.name}`)).to.deep.equal([
      'ansible/unread-vars-file host_vars/h',
    ]);
  });
});

function view(inventory: OpenInventory) {
  return viewAsPlay(inventory, inventory.select(everything).value);
}

describe('a typed inventory with variables files', () => {
  const listHosts = () =>
    view(
      open(
        memorySystem(
          {
            '/p/ansible.cfg': '[defaults]\nhash_behaviour = merge\n',
            '/p/inventory.yaml': `ansible: {compose: {zone: "'a'"}}
hosts: [{name: h, vars: {a: 1, m-n: {own: 1}, p: 1}, transport: {type: ssh, host: 192.0.2.1}}, {name: bare}]`,
            '/p/host_vars/h.yml': '{m_n: {file: 1}, ansible_host: other, zone: b}',
          },
          { cwd: '/p' },
        ),
      ),
    ).value.hosts;

  it('keeps the variables of a host in the order of their names', () => {
    const hosts = listHosts();
    expect(hosts[0]?.variables().map(({ name }) => name)).to.deep.equal([
      'a',
      'ansible_host',
      'm-n',
      'p',
      'zone',
    ]);
    expect(hosts[0]?.composed.map(({ name }) => name)).to.deep.equal(['ansible_host', 'zone']);
  });

  it('has other values only for the hosts and names that a file sets', () => {
    expect(listHosts().map(({ files }) => files && [...files.names.values()])).to.deep.equal([
      ['m_n', 'ansible_host', 'zone'],
      undefined,
    ]);
  });

  it('has the layers of a host in the order in which Ansible combines them', () => {
    const layers = listHosts()[0]?.files?.listLayers() ?? [];
    expect(layers.map(({ kind, combines }) => `${kind} ${combines ?? ''}`.trim())).to.deep.equal([
      'host',
      'transport',
      'compose',
      'tool',
      'host_vars merge',
    ]);
  });
});

describe('an inventory that Ansible has read', () => {
  const sourceFiles = ['b', 'a'].map((name) => ({ path: `/p/${name}`, name, text: '' }));
  const asRead = (files: Readonly<Record<string, string>> = {}): OpenInventory => ({
    ...open(
      memorySystem(
        { '/p/inventory.yaml': 'hosts: [{name: h, vars: {x: 1}}]', ...files },
        { cwd: '/p' },
      ),
    ),
    format: 'ansible',
    loaded: undefined,
    sourceFiles,
  });

  it('has layers for each variable, also without variables files', () => {
    const names = view(asRead()).value.hosts[0]?.files?.names;
    expect(names?.get('x')).to.equal('x');
  });

  it("has the layer with Ansible's own result above its files", () => {
    const inventory: OpenInventory = {
      ...asRead({ '/p/host_vars/h.yml': 'x: file' }),
      listHostLayers: () => ({ last: [layerOf('x: final', { kind: 'unattributed' })] }),
    };
    expect(valueOf(view(inventory).value.hosts[0]?.files?.listLayers() ?? [])).to.equal('final');
  });

  it('has only the text of its files, and no upstreams', () => {
    expect(listDocuments(asRead())).to.deep.equal(
      sourceFiles.map((source) => ({ source, root: undefined, usesMarkers: false })),
    );
    expect(findOrigins(asRead())).to.equal(undefined);
  });

  it('has its warnings once, in the order of its files', () => {
    const warnings = sourceFiles.map((source) =>
      diagnostic('ansible/uncertain-value', startOf(source), 'may differ'),
    );
    expect(sortDiagnostics(asRead(), [...warnings.toReversed(), ...warnings])).to.deep.equal(
      warnings,
    );
  });

  it('gets no warning if variables files are read early', () => {
    const early = asRead({
      '/p/ansible.cfg': '[defaults]\nrun_vars_plugins = start\n',
      '/p/group_vars/all.yml': 'y: 1',
    });
    expect(view(early).diagnostics).to.deep.equal([]);
  });

  it('says so if the origin of a value is not known', () => {
    expect(describeLayer({ kind: 'unattributed', name: undefined, order: undefined })).to.equal(
      'an origin that cannot be determined',
    );
  });
});

describe('a warning about a typed inventory', () => {
  it('knows the secrets that its excerpt must hide', () => {
    const text = 'exports: {token: {type: string, sensitive: true, value: s3cr3t}}';
    const inventory = open(memorySystem({ '/p/inventory.yaml': text }, { cwd: '/p' }));
    const warnings = inventory.sourceFiles.map((source) =>
      diagnostic('ansible/uncertain-value', startOf(source), 'may differ'),
    );
    const [warning] = sortDiagnostics(inventory, warnings);
    expect(warning?.secrets?.flat()).to.have.length(1);
  });
});
