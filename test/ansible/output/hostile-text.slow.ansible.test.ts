/**
 * Strings from an upstream reach plays as plain text, whatever they contain. Real Ansible reads
 * them everywhere that an upstream value is allowed, and runs none of them. See "What Ansible reads
 * as a template" in `docs/ansible.md` for the behaviour of each version.
 */
import { expect } from 'chai';
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { run } from '../../../scripts/tools/ansible-core.mjs';
import {
  ansibleVersions,
  isAtLeast,
  moreAnsibleVersions,
  temporaryFolder,
  tool,
  type Ansible,
} from '../../support/ansible.js';
import { composedTexts, hostileTexts, joinedTexts } from '../../support/inventory/hostile-texts.js';
import { listOf, runTool, writeInventory } from '../../support/tool.js';

type Json = null | boolean | number | string | readonly Json[] | { readonly [key: string]: Json };

/** An inventory with hostile upstream values, and the values that its host must receive. */
interface Scenario {
  readonly folder: string;
  readonly inventory: string;
  /** The folder in which each injected command creates a file if it runs. */
  readonly ran: string;
  readonly expected: Readonly<Record<string, Json>>;
}

/** The names of the strings that can be part of a path. */
const oneLine = new Set(
  [...hostileTexts('/ran')].filter(([, text]) => /^[ -~]+$/.test(text)).map(([name]) => name),
);

/** A marker of Jinja, or the start of one that other text could complete. */
const marker = /\{(?:[{%#]|$)|#jin/;

const versions = [...(await ansibleVersions()), ...(await moreAnsibleVersions(['2.16', '2.18']))];

for (const ansible of versions) {
  describe(`${ansible.label}, given hostile text from an upstream,`, () => {
    it('runs the same text if it is a value of the inventory itself, so that this test can fail', async () => {
      const { folder, ran } = emptyWorld();
      const texts = hostileTexts(ran);
      const localValues = Object.fromEntries(
        ['delimiters', 'header'].map((name) => [name, texts.get(name) ?? '']),
      );
      const inventory = writeInventory(
        folder,
        `hosts: [{name: gena, transport: {type: local}, vars: ${JSON.stringify(localValues)}}]\n`,
      );
      await play(ansible, { folder, inventory }, [
        { debug: { msg: '{{ delimiters }}{{ header }}' } },
      ]);
      expect(readdirSync(ran)).to.deep.equal(
        isAtLeast(ansible, 2, 15) ? ['delimiters', 'header'] : ['delimiters'],
      );
    });

    it('receives it unchanged: alone, in collections, joined, composed, and in components', async () => {
      const scenario = await createScenario();
      const names = Object.keys(scenario.expected);
      const directReads = `{${names.map((name) => `'${name}': ${name}`).join(', ')}}`;
      const hostvarsReads = `{${names.map((name) => `'${name}': hostvars['gena'].${name}`).join(', ')}}`;
      writeFileSync(join(scenario.folder, 'all.j2'), `{{ ${directReads} | to_json }}`);
      await play(ansible, scenario, [
        {
          copy: {
            dest: join(scenario.folder, 'direct'),
            content: `{{ ${directReads} | to_json }}`,
          },
        },
        {
          copy: {
            dest: join(scenario.folder, 'hostvars'),
            content: `{{ ${hostvarsReads} | to_json }}`,
          },
        },
        {
          template: {
            dest: join(scenario.folder, 'template'),
            src: join(scenario.folder, 'all.j2'),
          },
        },
        {
          copy: {
            dest: join(scenario.folder, 'lookup'),
            content: `{{ lookup('template', '${join(scenario.folder, 'all.j2')}') }}`,
          },
        },
        { debug: { msg: '{{ item }}' }, loop: '{{ texts }}' },
        { debug: { msg: '{{ item.value }}' }, loop: '{{ by_name | dict2items }}' },
      ]);
      expect(readdirSync(scenario.ran)).to.deep.equal([]);
      for (const way of ['direct', 'hostvars', 'template', 'lookup'])
        expect(JSON.parse(readFileSync(join(scenario.folder, way), 'utf8')), way).to.deep.equal(
          scenario.expected,
        );
    });

    it('runs none of it if plays join, split and store it', async () => {
      const scenario = await createScenario();
      await play(ansible, scenario, [
        { set_fact: { joined: '{{ brace }}{{ after_brace }}', cut: '{{ behind_blank | trim }}' } },
        { debug: { msg: '{{ joined }} {{ cut }}' } },
        { debug: { msg: '{{ item }}' }, loop: "{{ in_pieces.split('|') }}" },
        { set_fact: { half: '{{ half_header }}{{ after_half_header }}' } },
        { debug: { msg: '{{ half }}' } },
      ]);
      expect(readdirSync(scenario.ran)).to.deep.equal([]);
    });

    it('runs none of it where Ansible itself reads it: connections, groups, definitions', async () => {
      const scenario = await createScenario();
      await play(
        ansible,
        scenario,
        [
          { raw: 'true' },
          { debug: { msg: '{{ group_names }} {{ inventory_services }}' } },
          {
            debug: { msg: '{{ lookup("ansible.builtin.vars", item.definition) }}' },
            loop: '{{ inventory_services }}',
          },
        ],
        { hosts: 'gena:lanst:mira', ignore_errors: true, ignore_unreachable: true },
      );
      expect(readdirSync(scenario.ran)).to.deep.equal([]);
    });
  });
}

describe('hostile text from an upstream', () => {
  it('has at least thirty forms, and there are versions of ansible-core to test with', () => {
    expect(hostileTexts('/ran').size).to.be.greaterThan(30);
    expect(versions.length).to.be.greaterThan(0);
  });

  it('cannot be injected through folder names, unless the path itself is a template', async () => {
    const folder = join(temporaryFolder('named'), "{{ lookup('pipe', 'id') }}");
    mkdirSync(folder);
    const inventory = writeInventory(
      folder,
      yaml({
        hosts: [
          { name: 'gena', tags: ['web'], transport: { type: 'ssh', identity_file: 'key' } },
          { name: 'lanst', transport: { type: 'ssh', identity_file: '~/{{ key }}' } },
          { name: 'mira', transport: { type: 'ssh', identity_file: '{{ key }}' } },
        ],
        tags: { web: { services: { app: {} } } },
        secret_sources: { default: { type: 'yaml', file: 'secrets.yaml' } },
        services: { app: { order: 1, configs: { a: { path: '/a', template: { file: 'a.j2' } } } } },
      }),
    );
    const list = await listOf(inventory);
    const unsafe = (path: string): string =>
      JSON.stringify({ __ansible_unsafe: join(folder, path) }, undefined, 1).replace(
        /\s*\n\s*/g,
        '',
      );
    for (const path of ['key', '{{ key }}', 'secrets.yaml', 'a.j2'])
      expect(list.replace(/\s*\n\s*/g, ''), path).to.include(unsafe(path));
    expect(list).to.include('"ansible_ssh_private_key_file": "~/{{ key }}"');
  });

  it('is printed with the same bytes from the cache and by `--host`', async () => {
    const { folder, inventory } = await createScenario();
    const env = {
      ...process.env,
      INVENTORY_SCRIPT_CACHE: '1',
      INVENTORY_SCRIPT_CACHE_DIR: join(folder, 'cache'),
    };
    const list = await listOf(inventory);
    for (const time of ['cold', 'warm'])
      expect((await run(tool, [inventory, '--list'], { env })).stdout, time).to.equal(list);
    const { stdout } = await runTool([inventory, '--host', 'gena']);
    const { _meta } = JSON.parse(list) as { _meta: { hostvars: Record<string, Json> } };
    expect(JSON.parse(stdout)).to.deep.equal(_meta.hostvars.gena);
  });
});

function emptyWorld(): { readonly folder: string; readonly ran: string } {
  const folder = temporaryFolder('hostile');
  const ran = join(folder, 'ran');
  mkdirSync(ran);
  return { folder, ran };
}

/** Publishes the strings in an upstream, and writes an inventory that uses them wherever it can. */
async function createScenario(): Promise<Scenario> {
  const { folder, ran } = emptyWorld();
  const texts = hostileTexts(ran);
  for (const name of ['network', 'web']) mkdirSync(join(folder, name));
  const byName = Object.fromEntries(texts);
  const collections = { texts: [...texts.values()], by_name: byName, deep: [{ a: [[byName]] }] };
  const exported = [
    ...[...texts.keys()].map((name) => [name, { type: 'string' }]),
    ...Object.keys(collections).map((name) => [name, { type: 'any' }]),
  ];
  const network = writeInventory(
    join(folder, 'network'),
    yaml({ hosts: [], exports: Object.fromEntries(exported) as Json }),
  );
  const outputs = join(folder, 'outputs.json');
  writeFileSync(outputs, JSON.stringify({ ...byName, ...collections }));
  const applied = await runTool(['-i', network, 'apply', '--set-file', outputs]);
  expect(applied.code, applied.stderr).to.equal(0);
  const inventory = writeInventory(join(folder, 'web'), yaml(consumer([...texts.keys()])));
  writeFileSync(join(folder, 'ssh'), '#!/bin/sh\nexit 255\n', { mode: 0o755 });
  const definition = /"definition": "(\w+)"/.exec(await listOf(inventory))?.[1] ?? '';
  const expected = { ...byName, ...collections, ...expectedOf(texts, definition) };
  return { folder, inventory, ran, expected };
}

/** An inventory that uses every string in every kind of position. */
function consumer(names: readonly string[]): Readonly<Record<string, Json>> {
  const whole = (name: string): string => `\${network.${name}}`;
  const refer = (to: readonly string[]): Readonly<Record<string, string>> =>
    Object.fromEntries(to.map((name) => [name, whole(name)]));
  const configs = names.map((name) => [
    name,
    {
      path: pathOf(name, `\${network.${name}}`),
      owner: `o${whole(name)}`,
      template: { inline: whole(name) },
    },
  ]);
  return {
    upstreams: { network: { source: '../network' } },
    hosts: [
      { name: 'gena', tags: ['web'], transport: { type: 'local' } },
      {
        name: 'lanst',
        tags: ['web'],
        transport: {
          type: 'plugin',
          connection: whole('delimiters'),
          options: { ansible_user: whole('header'), ansible_remote_tmp: whole('statement') },
        },
      },
      {
        name: 'mira',
        tags: ['web'],
        transport: {
          type: 'ssh',
          host: '192.0.2.1',
          user: whole('delimiters'),
          identity_file: whole('within_text'),
          extra_args: whole('header'),
        },
      },
    ],
    tags: {
      web: {
        vars: { ...refer([...names, 'texts', 'by_name', 'deep']), ...joinedTexts },
        services: { app: {} },
      },
    },
    services: { app: { order: 1, configs: Object.fromEntries(configs) as Json } },
    ansible: {
      compose: composedTexts,
      keyed_groups: ['delimiters', 'header', 'texts'].map((key) => ({ key, parent_group: 'made' })),
    },
  };
}

/** The path of a config. Multi-line values cannot be part of it. */
function pathOf(name: string, value: string): string {
  return oneLine.has(name) ? `/etc/${name}/${value}x` : `/etc/${name}`;
}

/** The expected values of the joined strings, the composed strings and the components. */
function expectedOf(
  texts: ReadonlyMap<string, string>,
  definition: string,
): Readonly<Record<string, Json>> {
  const text = (name: string): string => texts.get(name) ?? '';
  const joined = Object.entries(joinedTexts).map(([name, template]) => [
    name,
    template.replace(/\$\{network\.(\w+)\}/g, (_, reference: string) => text(reference)),
  ]);
  const braces = text('brace') + text('after_brace');
  const header = text('half_header') + text('after_half_header');
  const configs = [...texts].map(([name, value]) => [
    name,
    {
      owner: `o${value}`,
      path: posix.normalize(pathOf(name, value)),
      sensitive: false,
      template: { inline: value, ...(marker.test(value) && { literal: true }) },
    },
  ]);
  return {
    ...(Object.fromEntries(joined) as Record<string, string>),
    composed: text('header'),
    composed_braces: braces,
    composed_literal: braces,
    composed_pieces: `{{ ${text('delimiters').slice(3, -3)} }}`,
    composed_header: header,
    composed_trim: text('behind_blank').trim(),
    composed_split: text('in_pieces').split('|'),
    composed_join: braces,
    composed_map: { a: [braces], b: { c: text('header') } },
    composed_format: braces,
    composed_replace: `<${braces.slice(1)}`,
    [definition]: {
      binaries: {},
      configs: Object.fromEntries(configs) as Json,
      processes: {},
    },
  };
}

/** A map whose values are written as JSON, which is YAML, too. */
function yaml(sections: Readonly<Record<string, Json>>): string {
  return Object.entries(sections)
    .map(([name, value]) => `${name}: ${JSON.stringify(value)}\n`)
    .join('');
}

/** Runs tasks that must succeed. */
async function play(
  ansible: Ansible,
  { folder, inventory }: { readonly folder: string; readonly inventory: string },
  tasks: readonly object[],
  keywords: Readonly<Record<string, Json>> = { hosts: 'gena' },
): Promise<void> {
  const playbook = join(folder, 'play.json');
  writeFileSync(playbook, JSON.stringify([{ gather_facts: false, ...keywords, tasks }]));
  const { code, stdout, stderr } = await ansible.run(
    'ansible-playbook',
    ['-i', inventory, playbook],
    {
      env: {
        ANSIBLE_SSH_EXECUTABLE: join(folder, 'ssh'),
        ANSIBLE_INVENTORY_ANY_UNPARSED_IS_FAILED: 'true',
      },
    },
  );
  expect(code, stdout.slice(-3000) + stderr.slice(-3000)).to.equal(0);
}
