/**
 * Any inventory of groups, files and values, in INI or YAML, is imported and verified, with
 * deterministic output.
 */
import { expect } from 'chai';
import fc from 'fast-check';
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { stringify } from 'yaml';
import { temporaryFolder } from '../../support/ansible.js';
import { importIn, importServers } from '../../support/import.js';

const servers = await importServers();
const runs = Number(process.env.IMPORT_RUNS ?? 3);

const hosts = ['h1', 'h2', 'h3', 'h10', 'lone'];
const groups = ['aa', 'bb', 'cc', 'dd', 'ee'];

const value = fc.oneof(
  {
    weight: 5,
    arbitrary: fc.constantFrom(
      1,
      2,
      'yes',
      '0644',
      null,
      true,
      1.5,
      '{{ x }}',
      '',
      'two\nlines\n',
      '- x',
      12345678901234,
    ),
  },
  {
    weight: 3,
    arbitrary: fc.dictionary(
      fc.constantFrom('a', 'b', 'c'),
      fc.oneof(
        fc.constantFrom(1, 2),
        fc.dictionary(fc.constantFrom('p', 'q'), fc.constantFrom(1, 2)),
      ),
      { maxKeys: 3 },
    ),
  },
  { weight: 1, arbitrary: fc.array(fc.constantFrom(1, 'a', '{{ y }}'), { maxLength: 3 }) },
);
const vars = fc.dictionary(fc.constantFrom('x', 'y', 'z', 'm'), value, { maxKeys: 4 });
const sometimes = fc.option(vars, { nil: undefined, freq: 2 });
const group = fc.record({
  hosts: fc.subarray(hosts.slice(0, -1)),
  children: fc.subarray(groups),
  vars,
  file: sometimes,
  playFile: sometimes,
  priority: fc.option(fc.constantFrom(-1, 5, 10), { nil: undefined, freq: 4 }),
});
const sources = fc.record({
  groups: fc.tuple(group, group, group, group, group),
  all: vars,
  allFile: sometimes,
  ungrouped: sometimes,
  hostVars: fc.tuple(vars, vars, vars, vars, vars),
  hostFiles: fc.tuple(sometimes, sometimes, sometimes, sometimes, sometimes),
});

type Sources = typeof sources extends fc.Arbitrary<infer T> ? T : never;

describe('any inventory', () => {
  for (const file of ['inv/inventory.yml', 'inv/hosts'])
    it(`in ${file} is imported and verified, with identical output on every Ansible`, async function () {
      const check = async (inventory: Sources): Promise<void> => {
        const folder = writeSources(inventory);
        const results = await Promise.all(
          servers.map((server) =>
            importIn(
              server.systemIn(folder),
              '--all-variables',
              '-i',
              file,
              '--playbook-dir',
              'play',
            ),
          ),
        );
        for (const { exitCode, stdout, stderr } of results) {
          expect(exitCode, stderr).to.equal(0);
          expect(stdout).to.equal(results[0]?.stdout);
        }
      };
      await fc.assert(fc.asyncProperty(sources, check), { numRuns: runs, endOnFailure: true });
    });
});

function iniOf(inventory: Sources): string {
  const assignments = (variables: object = {}, quote = ''): string[] =>
    Object.entries(variables).map(
      ([name, content]) => `${name}=${quote}${JSON.stringify(content)}${quote}`,
    );
  return [
    ...hosts.map((host, index) => [host, ...assignments(inventory.hostVars[index], "'")].join(' ')),
    ...['[all:vars]', ...assignments(inventory.all)],
    ...['[ungrouped:vars]', ...assignments(inventory.ungrouped)],
    ...inventory.groups.flatMap((definition, index) => {
      const name = groups[index] ?? '';
      return [
        ...[`[${name}]`, ...definition.hosts],
        ...[`[${name}:children]`, ...definition.children.filter((child) => child > name)],
        ...[`[${name}:vars]`, ...assignments(definition.vars)],
        `ansible_group_priority=${definition.priority ?? 1}`,
      ];
    }),
  ].join('\n');
}

/**
 * Writes an inventory in YAML and INI, with variables files next to it and the playbook. Children
 * sort after their parents.
 */
function writeSources(inventory: Sources): string {
  const folder = temporaryFolder('any');
  const write = (path: string, data: unknown): void => {
    if (data === undefined) return;
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), stringify(data, { version: '1.1' }));
  };
  const named = inventory.groups.map((group, index) => {
    const priority = group.priority === undefined ? {} : { ansible_group_priority: group.priority };
    const children = group.children.filter((child) => groups.indexOf(child) > index);
    return [
      groups[index] ?? '',
      {
        hosts: objectOf(group.hosts),
        children: objectOf(children),
        vars: { ...group.vars, ...priority },
      },
    ] as const;
  });
  const ofHosts = Object.fromEntries(
    hosts.map((host, index) => [host, inventory.hostVars[index] ?? {}]),
  );
  write('inv/inventory.yml', {
    all: { hosts: ofHosts, vars: inventory.all },
    ungrouped: { vars: inventory.ungrouped ?? {} },
    ...Object.fromEntries(named),
  });
  writeFileSync(join(folder, 'inv/hosts'), iniOf(inventory));
  write('inv/group_vars/all.yml', inventory.allFile);
  write('play/group_vars/none.yml', {});
  inventory.groups.forEach((group, index) => {
    write(`inv/group_vars/${groups[index] ?? ''}.yml`, group.file);
    write(`play/group_vars/${groups[index] ?? ''}.yml`, group.playFile);
  });
  inventory.hostFiles.forEach((file, index) => {
    write(`inv/host_vars/${hosts[index] ?? ''}.yml`, file);
  });
  return folder;
}

function objectOf(names: readonly string[]): Record<string, null> {
  return Object.fromEntries(names.map((name) => [name, null]));
}
