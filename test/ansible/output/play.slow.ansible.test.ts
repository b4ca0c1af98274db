/**
 * How plays use an inventory: adjacent variable files, folders and links, failures, edits during a
 * play, stacked and merged sources, and patterns. See `list.test.ts` for the data that Ansible
 * reads.
 */
import { expect } from 'chai';
import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import {
  exampleVersions,
  projectRoot,
  quietly,
  temporaryFolder,
  tool,
  type Ansible,
} from '../../support/ansible.js';
import {
  asExported,
  asListed,
  parseInventory,
  type InventoryJson,
} from '../../support/inventory-json.js';
import { listOf, writeInventory } from '../../support/tool.js';

const versions = await exampleVersions();
const groups = join(projectRoot, 'test', 'fixtures', 'ansible', 'groups', 'inventory.yaml');

const twoHosts = `
tags:
  home: {order: 10, vars: {who: tag, colour: tag}}
hosts:
  - {name: gena, tags: [home]}
  - {name: lanst, tags: [home], vars: {who: host}}
`;
const broken = `
hosts:
  - {name: gena, tags: [hmoe]}
  - {name: lanst, order: 3}
`;

for (const ansible of versions) {
  const list = async (...args: string[]): Promise<InventoryJson> => {
    return asExported(
      parseInventory(await quietly(ansible, 'ansible-inventory', [...args, '--list'])),
    );
  };

  describe(`${ansible.label}, using the inventory,`, () => {
    it('gives precedence to files in host_vars, but not to those in group_vars', async () => {
      const inventory = withVariableFiles(temporaryFolder('beside'));
      const { hostvars } = await list('-i', inventory);
      expect(hostvars).to.deep.equal({
        gena: {
          colour: 'tag',
          from_all: 'file',
          from_home: 'file',
          inventory_services: [],
          inventory_tags: ['home'],
          who: 'file',
        },
        lanst: {
          colour: 'tag',
          from_all: 'file',
          from_home: 'file',
          inventory_services: [],
          inventory_tags: ['home'],
          who: 'host',
        },
      });
    });

    it('reads it from a folder, beside files that Ansible ignores', async () => {
      const folder = temporaryFolder('source');
      const inventory = withVariableFiles(folder);
      for (const name of [
        '.inventory.state.json',
        'notes.md',
        'inventory.yaml.bak',
        'ansible.cfg',
        'play.retry',
      ]) {
        writeFileSync(join(folder, name), 'stray: {hosts: [phantom]}\n');
      }
      expect(await list('-i', folder)).to.deep.equal(await list('-i', inventory));
    });

    it('reads it through a link, with the variables beside the link', async () => {
      const target = writeInventory(temporaryFolder('target'), twoHosts);
      const folder = temporaryFolder('link');
      withVariableFiles(folder);
      const link = join(folder, 'linked.yaml');
      symlinkSync(target, link);
      expect((await list('-i', link)).hostvars.gena?.from_home).to.equal('file');
    });

    it('runs the program itself as the inventory, through a link beside the file', async () => {
      const folder = temporaryFolder('program');
      writeInventory(folder, twoHosts);
      symlinkSync(tool, join(folder, 'hosts'));
      expect(Object.keys((await list('-i', join(folder, 'hosts'))).hostvars)).to.deep.equal([
        'gena',
        'lanst',
      ]);
    });

    it('reads the same from any working directory', async () => {
      const expected = asListed(parseInventory(await listOf(groups)));
      const outcomes = await Promise.all([
        quietly(ansible, 'ansible-inventory', ['-i', groups, '--list'], { cwd: '/' }),
        quietly(ansible, 'ansible-inventory', ['-i', 'inventory.yaml', '--list'], {
          cwd: dirname(groups),
        }),
      ]);
      for (const outcome of outcomes)
        expect(asExported(parseInventory(outcome))).to.deep.equal(expected);
    });

    for (const name of ['inventory.yaml', 'inventory.yml', 'fleet', 'the program']) {
      it(`creates no hosts from a failing inventory, and fails if configured to: ${name}`, async () => {
        const source = failingSource(name);
        const [lenient, strict] = await Promise.all([
          ansible.run('ansible-inventory', ['-i', source, '--list']),
          ansible.run('ansible-inventory', ['-i', source, '--list'], {
            env: { ANSIBLE_INVENTORY_ANY_UNPARSED_IS_FAILED: 'true' },
          }),
        ]);
        expect(lenient.code).to.equal(0);
        expect(parseInventory(lenient.stdout).hostvars).to.deep.equal({});
        expect(lenient.stdout).to.not.match(/gena|lanst|tags|plugin|hmoe/);
        expect(strict.code).to.not.equal(0);
        for (const { stderr } of [lenient, strict]) {
          const text = stderr.replace(/\s+/g, ' ');
          expect(text).to.include('hmoe').and.to.include('order');
        }
      });
    }

    it('sees changes when a play refreshes the inventory', async () => {
      const folder = temporaryFolder('refresh');
      const inventory = writeInventory(folder, twoHosts);
      const playbook = join(folder, 'edit.yml');
      writeFileSync(playbook, editWhilePlaying);
      const output = await quietly(ansible, 'ansible-playbook', ['-i', inventory, playbook]);
      expect(output).to.match(
        /before: gena, lanst; tag\b[^]*after: gena, lanst, newcomer; edited\b/,
      );
    });

    it('passes it on to a constructed inventory', async () => {
      const constructed = join(temporaryFolder('stacked'), 'made.constructed.yml');
      writeFileSync(constructed, constructedSource);
      const { groups: actualGroups } = await list('-i', groups, '-i', constructed);
      expect(actualGroups.t_home?.hosts).to.deep.equal(['gena']);
      expect(actualGroups.s_vmango?.hosts).to.deep.equal(['gena', 'lanst']);
      expect(actualGroups.with_cloud?.hosts).to.deep.equal(['gena', 'lanst']);
    });

    it('merges it with other sources; the later one wins', async () => {
      const folder = temporaryFolder('merged');
      const first = writeInventory(folder, twoHosts);
      const second = writeInventory(
        folder,
        'tags: {net: {vars: {colour: second}}}\nhosts: [{name: lanst, tags: [net]}, {name: third}]\n',
        'second.yaml',
      );
      const ini = join(folder, 'plain.ini');
      writeFileSync(ini, '[home]\nfourth who=ini\n');
      const merged = await list('-i', first, '-i', second, '-i', ini);
      expect(Object.keys(merged.hostvars).sort()).to.deep.equal([
        'fourth',
        'gena',
        'lanst',
        'third',
      ]);
      expect(merged.hostvars.lanst).to.include({ colour: 'second', who: 'host' });
      expect(merged.groups.home?.hosts).to.deep.equal(['gena', 'lanst', 'fourth']);
      expect(merged.groups.net?.hosts).to.deep.equal(['lanst']);
    });

    it('gives each host the definitions and secret sources of its own source, in either order', async () => {
      const folder = temporaryFolder('together');
      const sources = ['staging', 'production'].map((stage) => writeStage(folder, stage));
      const playbook = join(folder, 'tell.json');
      const task = {
        debug: {
          msg: "TOLD {{ inventory_hostname }} {{ item.name }} {{ item.state }} {{ lookup('ansible.builtin.vars', item.definition).configs.main.path }} {{ inventory_secret_sources.default.file | default('none') }}",
        },
        loop: '{{ inventory_services }}',
      };
      writeFileSync(
        playbook,
        JSON.stringify([{ hosts: 'all', gather_facts: false, tasks: [task] }]),
      );
      const expected = ['production', 'staging'].flatMap((stage) => [
        `${stage}1 app present /etc/${stage}.conf ${folder}/${stage}/secrets.yaml`,
        `${stage}1 same present /etc/same.conf ${folder}/${stage}/secrets.yaml`,
        `${stage}2 app absent /etc/${stage}.conf ${folder}/${stage}/secrets.yaml`,
      ]);
      for (const order of [sources, sources.toReversed()]) {
        const stacked = order.flatMap((source) => ['-i', source]);
        const stdout = await quietly(ansible, 'ansible-playbook', [...stacked, playbook]);
        const messages = [...stdout.matchAll(/"msg": "TOLD ([^"]+)"/g)].map(([, text]) => text);
        expect(messages.map(String).sort()).to.deep.equal(expected);
        const { hostvars } = await list(...stacked);
        const definitionsOf = (host: string): readonly string[] =>
          ((hostvars[host]?.inventory_services ?? []) as readonly { definition: string }[]).map(
            ({ definition }) => definition,
          );
        const [[app, same], [otherApp, sameToo]] = [
          definitionsOf('staging1'),
          definitionsOf('production1'),
        ];
        expect(app).to.not.equal(otherApp);
        expect(same).to.equal(sameToo);
        expect(definitionsOf('staging2')).to.deep.equal([app]);
      }
    });

    it('selects by patterns and limits', async () => {
      expect(await selections(ansible)).to.deep.equal(
        patterns.map(([pattern, hosts]) => `${pattern} → ${hosts}`),
      );
      const limited = patterns.map(
        ([pattern, hosts]) =>
          `${pattern} → ${hosts
            .split(' ')
            .filter((host) => ['gena', 'rack1', 'rack2'].includes(host))
            .join(' ')}`,
      );
      expect(await selections(ansible, '--limit', 'home,rack*,!rack3')).to.deep.equal(limited);
    });
  });
}

/** Writes the inventory of one stage. `app` differs between stages, but `same` does not. */
function writeStage(folder: string, stage: string): string {
  mkdirSync(join(folder, stage));
  const config = (name: string): string =>
    `{configs: {main: {path: /etc/${name}.conf, template: {inline: x}}}`;
  return writeInventory(
    join(folder, stage),
    `
services:
  app: ${config(stage)}, order: 1}
  same: ${config('same')}, order: 2}
tags:
  web: {order: 1, services: {app: {}, same: {}}}
  old: {order: 2, services: {app: {state: absent}}}
secret_sources: {default: {type: yaml, file: secrets.yaml}}
hosts: [{name: ${stage}1, tags: [web]}, {name: ${stage}2, tags: [old]}]
`,
  );
}

/** Pattern → hosts of the fixture `groups`. */
const patterns: readonly (readonly [string, string])[] = [
  ['all', 'gena lanst loner rack1 rack2 rack3'],
  ['home', 'gena'],
  ['base', 'gena lanst rack1 rack2 rack3'],
  ['hypervisor:&net', 'lanst'],
  ['base:!hypervisor', 'rack1 rack2 rack3'],
  ['rack[1:2]', ''],
  ['rack*', 'rack1 rack2 rack3'],
  ['~(gena|rack2)', 'gena rack2'],
  ['base[0:1]', 'rack1 rack2'],
  ['service_vmango', 'gena lanst'],
  ['service_legacy', ''],
  ['service_legacy_absent', 'lanst'],
  ['ungrouped', 'loner'],
  ['spare', ''],
  ['home,net', 'gena lanst'],
];

async function selections(ansible: Ansible, ...extraArgs: string[]): Promise<string[]> {
  const playbook = join(temporaryFolder('patterns'), 'patterns.yml');
  writeFileSync(
    playbook,
    JSON.stringify(
      patterns.map(([pattern]) => ({ name: pattern, hosts: pattern, gather_facts: false })),
    ),
  );
  const { code, stdout } = await ansible.run('ansible-playbook', [
    '-i',
    groups,
    '--list-hosts',
    playbook,
    ...extraArgs,
  ]);
  expect(code).to.equal(0);
  return stdout
    .split(/^ {2}play #\d+ /m)
    .slice(1)
    .map((play) => {
      const name = /: (.*)\tTAGS/.exec(play)?.[1] ?? '';
      const hosts = [...play.matchAll(/^ {6}(\S+)$/gm)].map((match) => match[1]);
      return `${name} → ${hosts.map(String).sort().join(' ')}`;
    });
}

/** An inventory with `group_vars` and `host_vars` beside it. */
function withVariableFiles(folder: string): string {
  for (const [name, text] of [
    ['group_vars/all.yml', 'from_all: file\ncolour: file\nwho: all file\n'],
    ['group_vars/home.yml', 'from_home: file\ncolour: file\nwho: home file\n'],
    ['host_vars/gena.yml', 'who: file\n'],
  ] as const) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  return writeInventory(folder, twoHosts);
}

function failingSource(name: string): string {
  const folder = temporaryFolder('failing');
  if (name !== 'the program') return writeInventory(folder, broken, name);
  writeInventory(folder, broken);
  symlinkSync(tool, join(folder, 'hosts'));
  return join(folder, 'hosts');
}

const editWhilePlaying = `
- hosts: home
  gather_facts: false
  tasks:
    - ansible.builtin.debug: {msg: "before: {{ groups.home | sort | join(', ') }}; {{ hostvars.gena.colour }}"}
      run_once: true
    - ansible.builtin.replace:
        path: "{{ inventory_file }}"
        regexp: "colour: tag"
        replace: "colour: edited"
      delegate_to: localhost
      run_once: true
    - ansible.builtin.lineinfile:
        path: "{{ inventory_file }}"
        line: "  - {name: newcomer, tags: [home]}"
      delegate_to: localhost
      run_once: true
    - ansible.builtin.meta: refresh_inventory
- hosts: home
  gather_facts: false
  tasks:
    - ansible.builtin.debug: {msg: "after: {{ groups.home | sort | join(', ') }}; {{ hostvars.gena.colour }}"}
      run_once: true
`;

const constructedSource = `
plugin: constructed
strict: true
groups:
  with_cloud: vmango.cloud_name is defined
keyed_groups:
  - {prefix: t, key: inventory_tags}
  - {prefix: s, key: inventory_services | map(attribute='name') | list}
`;
