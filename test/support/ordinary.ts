/** Compares what is explained for ordinary inventories with Ansible, and edits the winning lines. */
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { expect } from 'chai';
import fc from 'fast-check';
import { resolveOrdinary } from '../../src/cli/inventory/with-inventory.js';
import { findOrdinarySources } from '../../src/ansible/environments/find-environment.js';
import { nodeToJson } from '../../src/inventory/model/json.js';
import { loadOrdinary } from '../../src/ansible/ordinary/load-ordinary.js';
import type { System } from '../../src/base/platform/system.js';
import { explainLeaves } from '../../src/ansible/layers/fold.js';
import { layersOf } from '../../src/ansible/layers/host-layers.js';
import { listAllFiles } from '../../src/inventory/resolve/host-files.js';
import type { ResolvedHost, ResolvedInventory } from '../../src/inventory/resolve/resolve.js';
import { textAt } from '../../src/base/source/source.js';
import type { Node } from '../../src/formats/yaml/node.js';
import { temporaryFolder } from './ansible.js';
import { fixtureFolder } from './golden.js';
import { varyNotation } from './vary-notation.js';
import { openFiles } from '../../src/ansible/files/files.js';

const groups = ['all', 'a', 'B', 'g10', 'g9', 'z'];
const hosts = ['h1', 'h2', 'h3'];
const variables = fc.subarray(['p', 'q', 'r', 'm'], { maxLength: 3 });
const group = (name: string, index: number) =>
  fc.record({
    name: fc.constant(name),
    children: fc.subarray(groups.slice(index + 1), { maxLength: Math.min(2, 5 - index) }),
    members: fc.uniqueArray(fc.tuple(fc.constantFrom(...hosts, 'h[1:2]'), variables), {
      maxLength: 2,
      selector: ([host]) => host,
    }),
    vars: variables,
    priority: fc.option(fc.nat(3), { freq: 2 }),
  });
const source = fc.tuple(fc.boolean(), fc.tuple(...groups.map(group)));
const varsFile = fc.tuple(
  fc.constantFrom('one/', 'two/', ''),
  fc.constantFrom(
    ...groups.map((name) => `group_vars/${name}`),
    ...hosts.map((name) => `host_vars/${name}`),
  ),
  fc.constantFrom('.yml', '.json', '/a.yml', '/b.yml'),
  variables,
);

/** Path → text, with the sources `one/hosts` and `two/hosts`. No two values are equal. */
export const ordinaryProject = fc
  .tuple(fc.tuple(source, source), fc.array(varsFile, { maxLength: 8 }))
  .map(([sources, files]) => {
    let count = 100;
    const draw = (name: string): unknown =>
      name === 'm' ? { [`k${count % 3}`]: count++, k: count++ } : count++;
    const assign = (names: string[]) => Object.fromEntries(names.map((name) => [name, draw(name)]));
    const toIni = (values: object, quote: string): string[] =>
      Object.entries(values).map(
        ([key, value]) => `${key}=${quote}${JSON.stringify(value)}${quote}`,
      );
    const inventories = sources.map(([isIni, list], index) => {
      const filled = list.map(({ name, children, members, vars, priority }) => ({
        name,
        children,
        members: members.map(([host, own]) => [host, assign(own)] as const),
        vars: { ...assign(vars), ...(priority !== null && { ansible_group_priority: priority }) },
      }));
      const lines = filled.flatMap(({ name, children, members, vars }) =>
        isIni
          ? [
              `[${name}]`,
              ...members.map(([host, own]) => [host, ...toIni(own, "'")].join(' ')),
              `[${name}:children]`,
              ...children,
              `[${name}:vars]`,
              ...toIni(vars, ''),
            ]
          : [
              `${name}:`,
              `  hosts: ${JSON.stringify(Object.fromEntries(members))}`,
              `  children: {${children.map((child) => `${child}: {}`).join(', ')}}`,
              `  vars: ${JSON.stringify(vars)}`,
            ],
      );
      return [`${index === 0 ? 'one' : 'two'}/hosts`, `${lines.join('\n')}\n`] as const;
    });
    const texts = files.map(
      ([folder, owner, ending, names]) =>
        [folder + owner + ending, JSON.stringify(assign(names), null, 1)] as const,
    );
    return varyNotation(
      Object.fromEntries([...inventories, ...texts]),
      (path, text) => !path.endsWith('.json') && !text.startsWith('[all]'),
    );
  });

/** The arguments of each import fixture whose sources Ansible reads, for `ansible-inventory`. */
export function listImportFixtures(): (readonly [name: string, args: string[]])[] {
  return readdirSync(fixtureFolder('import')).flatMap((name) => {
    const path = join(fixtureFolder('import', name), 'args.json');
    const words = existsSync(path)
      ? (JSON.parse(readFileSync(path, 'utf8')) as string[])
      : ['-i', 'hosts'];
    if (words.includes('--json') || !existsSync(join(fixtureFolder('import', name), 'source')))
      return [];
    const isKept = (word = ''): boolean => /^(?:-i|--playbook-dir|--vault-.*)$/.test(word);
    const args = words.filter((word, index) => isKept(word) || isKept(words[index - 1]));
    return [[name, args] as const];
  });
}

const outputFolder = temporaryFolder('output');

type Values = Record<string, Record<string, unknown> | undefined>;

/** Undefined if Ansible fails, or cannot parse a source. */
export async function listValues(
  system: System,
  args: readonly string[],
): Promise<Values | undefined> {
  const { cwd, env } = system;
  // On standard output, the newest core masks the values of encrypted files.
  const path = join(outputFolder, 'list.json');
  const words = ['--list', `--output=${path}`, ...args];
  const run = await system.run('ansible-inventory', words, { cwd, env });
  if (!('stdout' in run) || run.exitCode !== 0 || run.stderr.includes('Failed to parse'))
    return undefined;
  return (parseValue(readFileSync(path, 'utf8')) as { _meta: { hostvars: Values } })._meta.hostvars;
}

function parseValue(json: string): unknown {
  const finite = json.replace(/(?<=[ []|^)(-?Infinity|NaN)(?=[,\]}\n]|$)/g, '"$1"');
  return JSON.parse(
    finite,
    (_, value: { __ansible_unsafe?: string } | null) => value?.__ansible_unsafe ?? value,
  );
}

export interface Tally {
  values: number;
  unattributed: number;
  edits: number;
}

/** Changes the files in the system's working directory. */
export async function compareWithAnsible(
  system: System,
  args: readonly string[],
  tally: Tally,
  runsSources: boolean,
): Promise<void> {
  const after = (flag: string): string[] => args.filter((_, index) => args[index - 1] === flag);
  const expected = await listValues(system, args);
  const detected = findOrdinarySources(system, {
    files: after('-i'),
    scriptPath: '',
    isRecursive: false,
  });
  if (detected === undefined) {
    expect(expected ?? {}, 'the sources are recognized if they have values').to.deep.equal({});
    return;
  }
  const vault = ['--vault-id', '--vault-password-file'].flatMap((flag) =>
    after(flag).map((value) => `${flag}=${value}`),
  );
  const request = { ...detected, vault, playbookDir: after('--playbook-dir')[0], runsSources };
  const { resolved, valid, diagnostics } = resolveOrdinary(
    await loadOrdinary(openFiles(system), request),
  );
  if (expected === undefined) {
    const unread = listAllFiles(resolved.hosts).filter((file) => file.unread);
    expect(!valid || unread.length > 0, 'Ansible rejects the sources').to.equal(true);
    return;
  }
  expect(valid, diagnostics.map(({ message }) => message).join('\n')).to.equal(true);
  const style = { unit: '', redact: false, markTemplates: false };
  expect(resolved.hosts.map(({ host }) => host.name)).to.include.members(Object.keys(expected));
  for (const host of resolved.hosts) {
    const values = host
      .variables()
      .map(({ name, value }) => [name, parseValue(nodeToJson(value, style, ''))]);
    expect(Object.fromEntries(values), host.host.name).to.deep.equal(
      expected[host.host.name] ?? {},
    );
    tally.values += values.length;
    for (const { kind, vars } of layersOf(host, resolved.inventory))
      if (kind === 'unattributed') tally.unattributed += vars.entries.length;
  }
  for (const host of resolved.hosts.slice(0, 3))
    tally.edits += await editWinners(system, args, host, resolved);
}

/** Gives each plainly written winner of a host a new value, checks that Ansible has it, and restores the files. */
async function editWinners(
  system: System,
  args: readonly string[],
  host: ResolvedHost,
  { inventory }: ResolvedInventory,
): Promise<number> {
  const winners = explainLeaves(layersOf(host, inventory), []).flatMap(
    ({ keys, winners: list }) => {
      const node = list.at(-1)?.node;
      const isPlain = node !== undefined && 'value' in node && textAt(node) === String(node.value);
      return isPlain && textAt(node) !== '' ? [{ keys, node }] : [];
    },
  );
  if (winners.length === 0) return 0;
  const places = new Map(winners.map(({ node }) => [`${node.source.path} ${node.start}`, node]));
  const edited = new Map<string, string>();
  const invent = ({ kind, start }: Node) => (kind === 'string' ? `new${start}` : 9_000_000 + start);
  for (const node of [...places.values()].sort((a, b) => b.start - a.start)) {
    const { source: file, start, end } = node;
    const text = edited.get(file.path) ?? file.text;
    edited.set(file.path, `${text.slice(0, start)}${invent(node)}${text.slice(end)}`);
  }
  for (const [path, text] of edited) writeFileSync(path, text);
  const values = (await listValues(system, args))?.[host.host.name];
  for (const { keys, node } of winners) {
    const actual = keys.reduce<unknown>((map, key) => (map as Values | undefined)?.[key], values);
    expect(actual, `${host.host.name} ${keys.join('.')}`).to.equal(invent(node));
    writeFileSync(node.source.path, node.source.text);
  }
  return winners.length;
}
