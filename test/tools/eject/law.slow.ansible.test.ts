/**
 * A play sees the same variables and groups in any typed inventory as in the one that `eject` writes.
 * The inventories merge maps, and use `!append`, `!unset`, `!replace`, `!unsafe`, jumps, priorities and variables files.
 * With `--keep-files`, the playbooks have variables files too.
 */
import { expect } from 'chai';
import fc from 'fast-check';
import { acceptLosses } from '../../support/tools/accept-losses.js';
import { ansibleVersions, tool } from '../../support/ansible.js';
import { runCommandLine } from '../../support/command-line.js';
import { projectWith, seenInPlay, shebang } from '../../support/tools/eject.js';
import { importServers } from '../../support/import.js';
import { vaultText } from '../../support/vault.js';

const servers = await importServers();
const cores = await ansibleVersions();
const runs = Number(process.env.EJECT_RUNS ?? 3);

const tagNames = ['web', 'eu', 'db', 'base', 'zone'];
const hostNames = ['h1', 'h2', 'h3', 'h4', 'h5', 'gate'];

const scalar = fc.constantFrom(
  '1',
  '2',
  'null',
  'yes',
  '1.0',
  '"0644"',
  '2024-02-29',
  '"{{ inventory_hostname }}"',
  '!unsafe "{{ 6 * 7 }}"',
  '!unsafe "12"',
  `!vault ${JSON.stringify(vaultText('hush', 'secret'))}`,
);
const unset = fc.constant('!unset ');

function flowMap(values: Readonly<Record<string, string | undefined>>): string {
  const pairs = Object.entries(values).filter(([, value]) => value !== undefined);
  return `{${pairs.map(([key, value = '']) => `${key}: ${value}`).join(', ')}}`;
}

function mapOf(fields: Record<string, fc.Arbitrary<string>>): fc.Arbitrary<string> {
  return fc.record(fields, { requiredKeys: [] }).map(flowMap);
}

const leaf = fc.oneof({ arbitrary: scalar, weight: 5 }, { arbitrary: unset, weight: 1 });
const nested = mapOf({ a: leaf, b: leaf, deep: mapOf({ c: leaf, d: leaf }) });
const list = fc.array(scalar, { maxLength: 2 }).map((items) => `[${items.join(', ')}]`);
const vars = mapOf({
  x: leaf,
  y: leaf,
  app: fc.oneof(
    nested,
    nested,
    nested,
    nested.map((text) => `!replace ${text}`),
  ),
  ports: fc.oneof(
    list,
    list.map((text) => `!append ${text}`),
    unset,
  ),
});
const sometimes = <T>(arbitrary: fc.Arbitrary<T>) =>
  fc.option(arbitrary, { nil: undefined, freq: 2 });
const transport = fc.constantFrom(
  '{type: ssh, user: admin, proxy_jump: {host: gate}}',
  '{type: ssh, port: 2222, proxy_jump: "jump.example.org"}',
  '{type: ssh, user: null, proxy_jump: null}',
  '{type: plugin, connection: winrm, options: {ansible_port: 5986}, proxy_jump: null}',
);
const file = sometimes(fc.subarray(['x: file', 'y: [file]', 'app: {z: 1}', 'extra: file']));

const inventories = fc.record({
  vars: mapOf({ x: scalar, app: mapOf({ a: scalar }), ports: list }),
  orders: fc.shuffledSubarray([0, 10, 20, 30, 40], { minLength: 5 }),
  tags: fc.tuple(
    ...tagNames.map(() =>
      fc.record({
        vars,
        priority: fc.constantFrom(undefined, undefined, undefined, '0', '5', '30'),
        includes: fc.subarray(tagNames, { maxLength: 2 }),
        hosts: fc.shuffledSubarray(hostNames.slice(0, -1)),
        transport: sometimes(transport),
      }),
    ),
  ),
  hosts: fc.tuple(...hostNames.map(() => fc.record({ vars: sometimes(vars) }))),
  groupFile: fc.tuple(fc.constantFrom('all', ...tagNames), file),
  playFile: fc.tuple(fc.constantFrom('all', ...tagNames), file),
  hostFile: file,
  groupVariables: fc.boolean(),
});

type Draft = typeof inventories extends fc.Arbitrary<infer T> ? T : never;

function toProject({ vars, orders, tags, hosts, groupFile, hostFile, groupVariables }: Draft) {
  const orderOf = (name: string): number => orders[tagNames.indexOf(name)] ?? 0;
  const included = tags.map(({ includes }, index) =>
    includes.filter((name) => orderOf(name) < (orders[index] ?? 0)),
  );
  const text = [
    `${shebang}ansible: {group_variables: ${groupVariables}, ${acceptLosses}}`,
    `vars: ${vars}`,
    'tags:',
    ...tags.map((tag, index) => {
      const fields = {
        order: String(orders[index]),
        priority: tag.priority,
        includes: `[${included[index]?.join() ?? ''}]`,
        hosts: `[${tag.hosts.join()}]`,
      };
      return `  ${tagNames[index] ?? ''}: ${flowMap({ ...fields, vars: tag.vars, transport: tag.transport })}`;
    }),
    'hosts:',
    ...hosts.map((host, index) => `  - ${flowMap({ name: hostNames[index], vars: host.vars })}`),
  ];
  const [group, lines] = groupFile;
  const parents = (children: readonly string[]): string[] =>
    children.flatMap((name) => included[tagNames.indexOf(name)] ?? []);
  return {
    files: {
      'fleet/inventory.yaml': `${text.join('\n')}\n`,
      password: 'secret',
      ...(lines && { [`fleet/group_vars/${group}.yml`]: lines.join('\n') }),
      ...(hostFile && { 'fleet/host_vars/h1.yml': hostFile.join('\n') }),
    },
    unordered: parents(parents(tagNames)),
  };
}

const modes = [
  { title: 'a folder', keepsFiles: false, flags: ['--output=plain'], result: 'plain/hosts.yml' },
  {
    title: 'one file',
    keepsFiles: true,
    flags: ['--keep-files', '--output=fleet/hosts.yml'],
    result: 'fleet/hosts.yml',
  },
];

describe('eject', function () {
  for (const [index, ansible] of cores.entries())
    for (const { title, keepsFiles, flags, result } of modes)
      it(`gives a play the variables and groups of the typed inventory in ${title} (${ansible.label})`, async () => {
        const property = fc.asyncProperty(inventories, async (draft) => {
          const { files, unordered } = toProject(draft);
          const [group, lines] = draft.playFile;
          const ofPlays =
            keepsFiles && lines ? { [`group_vars/${group}.yml`]: lines.join('\n') } : {};
          const cwd = projectWith({ ...files, ...ofPlays });
          const system = (servers[index] ?? servers[0]).systemIn(cwd);
          const { exitCode, stderr } = await runCommandLine(
            system,
            ['eject', 'fleet', ...flags],
            tool,
          );
          expect(exitCode, stderr + files['fleet/inventory.yaml']).to.equal(0);
          const options = { args: ['--vault-password-file=password'], unordered };
          const typed = await seenInPlay(ansible, cwd, 'fleet/inventory.yaml', options);
          expect(typed.join('\n')).to.include('host gate inventory_hostname');
          const ejected = await seenInPlay(ansible, cwd, result, options);
          expect(ejected, files['fleet/inventory.yaml']).to.deep.equal(typed);
        });
        await fc.assert(property, { numRuns: runs, endOnFailure: true });
      });
});
