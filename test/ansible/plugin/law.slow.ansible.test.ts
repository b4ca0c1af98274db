/**
 * Through the plugin and through the script, Ansible has the same inventory. Both outputs are
 * computed once in this process, and each core reads them from small programs that only print them.
 * `PLUGIN_CASES` is the number of random inventories.
 */
import { readdirSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { expect } from 'chai';
import fc from 'fast-check';
import { oncePerObject } from '../../../src/base/data/memo.js';
import { nodeSystem, overlay } from '../../../src/base/platform/system.js';
import { ansibleVersions, moreAnsibleVersions, projectRoot } from '../../support/ansible.js';
import { draft, draftText } from '../../support/arbitrary-inventories.js';
import { runCommandLine } from '../../support/command-line.js';
import { useConfirmations } from '../../support/confirmed.js';
import { listCollectionFiles } from '../../support/confirmed-roles.js';
import {
  readInventories,
  pluginConfig,
  writeFolder,
  type ReadRequest,
} from '../../support/plugin.js';

interface Outputs {
  readonly 'script.txt': string;
  readonly 'program.txt': string;
}

interface Case {
  readonly title: string;
  readonly outputs: Outputs;
  /** The sources; `OURS` stands for the script or the configuration file. */
  readonly sources: readonly string[];
  readonly hashBehaviour: 'replace' | 'merge';
}

const isRelease = process.env.ALL_CORES === '1';
const randomCount = Number(process.env.PLUGIN_CASES ?? (isRelease ? 300 : 10));
/** The script plugin needs many seconds for each of the few fixtures with a larger output. */
const maxOutputLength = isRelease ? Infinity : 500_000;
const seed = fc.readConfigureGlobal().seed ?? Date.now();

/** Other sources that meet the names of the random inventories. */
const neighbours = {
  'static.yml': `
all:
  vars: {from_all: 1}
  hosts:
    host0: {a: {other: 1}, shared: {of_static: 1}, ports: [1], only_static: "{{ x }}"}
    stranger: {}
  children:
    outer: {children: {home: {hosts: {stranger: {}, host2: {}}, vars: {shared: {of_group: 1}}}}}
    host1: {vars: {shared: {of_namesake: 1}}}
`,
  'constructed.yml': `
plugin: constructed
compose: {copy: shared, count: ports | length}
groups: {with_ports: ports is defined}
keyed_groups: [{key: inventory_tags, prefix: has}]
`,
  'group_vars/home.yml': 'shared: {of_file: 1}\n',
  'host_vars/host0.yml': 'a: {of_file: 1}\n',
};

const stacks = [
  ['OURS'],
  ['static.yml', 'OURS'],
  ['OURS', 'static.yml', 'constructed.yml'],
  ['host3,localhost,', 'OURS', 'OURS', 'constructed.yml'],
];

const handWritten = `
vars: {deep: {a: [{b: [1, 1.0, true, "1", !unsafe "1", [], {}]}], "1": {b: [1]}, "0": [1]}}
tags: {home: {vars: {shared: {a: 1}, words: [a, b]}}, net: {order: 1, includes: [home]}}
hosts:
  - {name: host1, tags: [net], vars: {inventory_note: "a\\u2028b\\nc"}}
  - {name: localhost, tags: [home], transport: {type: local}}
  - {name: "web[001:260]", tags: [net], vars: {deep: {c: [a, b]}}}
  - {name: a1, tags: [net], transport: {host: 192.0.2.1}}
  - {name: a2, tags: [net], transport: {host: 192.0.2.2, user: "{{ u }}"}}
  - {name: a3, tags: [net], transport: {host: 192.0.2.3, user: !unsafe "{{ u }}"}}
  - {name: a4, tags: [net], transport: {host: 192.0.2.4}}
  - {name: "42", vars: {words: [[a, b]]}}
  - {name: "7"}
`;

/** Runs no program and asks no server, whatever a fixture declares. */
const offline = overlay(nodeSystem, {
  env: {},
  run: () => Promise.resolve({ failure: 'missing', detail: 'no such program' }),
  machine: () => ({
    ...nodeSystem.machine(),
    fetch: () => Promise.reject(new RangeError('offline')),
  }),
});

const lists = new Set<string>();

/** Both outputs of an inventory; undefined if it is not valid, or adds nothing new. */
async function computeOutputs(path: string): Promise<Outputs | undefined> {
  const system = overlay(offline, { cwd: dirname(path) });
  const list = await runCommandLine(system, [path, '--list']).catch((error: unknown) => {
    if (error instanceof RangeError && error.message === 'offline') return undefined;
    throw error;
  });
  if (list?.exitCode !== 0 || list.stdout.length > maxOutputLength || lists.has(list.stdout))
    return undefined;
  lists.add(list.stdout);
  const { stdout } = await runCommandLine(system, [path, '--list', '--plugin-format=2']);
  return { 'script.txt': list.stdout, 'program.txt': stdout };
}

const writeOutputs = oncePerObject((outputs: Outputs) => {
  const printer = '#!/bin/sh\nexec cat "$0.txt"\n';
  return writeFolder({
    ...neighbours,
    ...outputs,
    'script*': printer,
    'program*': printer,
    'inventory.yaml': '',
    'plugin.yml': `${pluginConfig}executable: ./program\n`,
  });
});

async function listFixtures(): Promise<Case[]> {
  const cases: Case[] = [];
  for (const root of ['test/fixtures', 'examples'])
    for (const name of readdirSync(join(projectRoot, root), {
      recursive: true,
      encoding: 'utf8',
    })) {
      if (!/^(?:inventory\.ya?ml|richt\.yaml)$/.test(basename(name))) continue;
      const outputs = await computeOutputs(join(projectRoot, root, name));
      if (outputs !== undefined)
        cases.push({ title: name, outputs, sources: ['OURS'], hashBehaviour: 'replace' });
    }
  return cases;
}

async function listStacked(): Promise<Case[]> {
  const settings = ['', 'ansible: {variables: groups}\n', 'ansible: {group_variables: true}\n'];
  const texts = fc
    .sample(draft, { numRuns: randomCount, seed })
    .map((each, index) => draftText(each) + (settings[index % settings.length] ?? ''));
  const cases: Case[] = [];
  for (const text of [handWritten, ...texts]) {
    const outputs = await computeOutputs(join(writeFolder({ 'a.yaml': text }), 'a.yaml'));
    if (text === handWritten) expect(outputs).to.be.an('object');
    if (outputs === undefined) continue;
    for (const [index, sources] of stacks.entries())
      for (const hashBehaviour of ['replace', 'merge'] as const) {
        // Merging a source with itself, or a host with the copies in its groups, makes Ansible decrypt vault values, to compare them.
        const mergesCopies =
          sources.includes('constructed.yml') && /!vault[^]*group_variables/.test(text);
        const isPointless =
          hashBehaviour === 'merge' && (mergesCopies || !sources.includes('static.yml'));
        if (isPointless || (text === handWritten && index > 1)) continue;
        const title = `SEED=${seed} -i ${sources.join(' -i ')}, ${hashBehaviour}\n${text}`;
        cases.push({ title, outputs, sources, hashBehaviour });
      }
  }
  return cases;
}

function toRequest({ outputs, sources, hashBehaviour }: Case, ours: string): ReadRequest {
  return {
    sources: sources.map((name) =>
      name.includes(',') ? name : join(writeOutputs(outputs), name.replace('OURS', ours)),
    ),
    settings: { DEFAULT_HASH_BEHAVIOUR: hashBehaviour },
  };
}

const versions = [...(await ansibleVersions()), ...(await moreAnsibleVersions(['2.16', '2.18']))];

/** The code of the collection, from which the plugin may import anything. */
describe('the plugin and the script give the same inventory', function () {
  const confirm = useConfirmations('plugin', [
    new URL(import.meta.url),
    join(projectRoot, 'test/support/read-inventories.py'),
    ...listCollectionFiles('plugins'),
  ]);

  for (const [kind, listCases, minCount] of [
    ['every valid fixture', listFixtures, 100],
    ['random inventories among other sources', listStacked, randomCount],
  ] as const) {
    let cases: Promise<Case[]> | undefined;
    for (const ansible of versions)
      it(`for ${kind}, on ${ansible.label}`, async () => {
        const all = await (cases ??= listCases());
        expect(all.length).to.be.greaterThan(minCount);
        await confirm(ansible, all, async (open) => {
          const read = await readInventories(
            ansible,
            open.flatMap((each) => [toRequest(each, 'script'), toRequest(each, 'plugin.yml')]),
          );
          for (const [index, { title }] of open.entries()) {
            const [script, plugin] = read.slice(index * 2, index * 2 + 2);
            expect(script?.messages, title).to.not.match(/Unable to parse/);
            expect({ ...plugin, messages: '' }, title).to.deep.equal({ ...script, messages: '' });
            if (script?.messages === '') expect(plugin?.messages, title).to.equal('');
          }
        });
      });
  }
});
