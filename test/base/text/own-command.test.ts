/**
 * Commands that messages suggest can be copied: each names the inventory that the user specified, quoted for a
 * shell. One module writes them.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { expect } from 'chai';
import { ownCommand } from '../../../src/cli/inventory/own-command.js';
import { commandFor } from '../../../src/base/text/own-command.js';
import { projectRoot } from '../../support/ansible.js';
import { runCommandLine } from '../../support/command-line.js';
import { memorySystem, type MemoryEntry } from '../../support/memory-system.js';

const folder = "net's work";
const quoted = `'net'\\''s work'`;
const inventory = `/fleet/${folder}/inventory.yaml`;

/** The inventory-script commands in the output of a run. */
function commandsIn(text: string): readonly string[] {
  return [...text.matchAll(/`([^`]*\binventory-script [^`]*)`/g)].map(([, command = '']) =>
    command.replaceAll('\\\\', '\\'),
  );
}

const lockRecord = JSON.stringify({
  id: 'x',
  owner: 'berta@build2',
  operation: 'apply',
  created: '2026-08-01T11:59:00Z',
  expires: '2026-08-01T12:04:00Z',
  processId: 77,
  processSpace: 'build2',
});
const applied = (name: string, value: unknown): string =>
  JSON.stringify({
    format: 1,
    lineage: 'l',
    serial: 1,
    time: '2026-08-01T11:00:00Z',
    tool: 'inventory-script 0.1.0',
    source: 'sha256:0',
    exports: { [name]: { type: 'integer', value, sensitive: false, origin: 'given' } },
  });

interface Row {
  readonly title: string;
  /** The content of the inventory. */
  readonly text: string;
  readonly beside?: Readonly<Record<string, MemoryEntry>>;
  readonly args: readonly string[];
  /** The expected arguments after `inventory-script -i <the inventory>`, in message order. */
  readonly commands: readonly string[];
}

const stateName = '.inventory.state.json';
const exporting = 'hosts: []\nexports: {id: {type: string}}\n';
const core = { '/fleet/core/inventory.yaml': 'hosts: []\nexports: {id: {type: string}}\n' };
const using = 'upstreams: {core: {source: ../core}}\nhosts: []\n';

const rows: readonly Row[] = [
  {
    title: 'a state that was never applied',
    text: exporting,
    args: ['exports'],
    commands: ['apply'],
  },
  {
    title: 'a state that was never applied, shown',
    text: exporting,
    args: ['state', 'show'],
    commands: ['apply'],
  },
  {
    title: 'a value that only the state has',
    text: exporting,
    args: ['exports', 'id', '--declared', '--raw'],
    commands: ['apply', 'exports id --raw'],
  },
  {
    title: 'a lock that another process holds, to apply',
    text: exporting,
    beside: { [`${stateName}.lock`]: lockRecord },
    args: ['apply', '--set', 'id=a', '--lock-timeout', '0'],
    commands: ['state unlock --force'],
  },
  {
    title: 'a lock that another process holds, to unlock',
    text: exporting,
    beside: { [`${stateName}.lock`]: lockRecord },
    args: ['state', 'unlock'],
    commands: ['state unlock --force'],
  },
  {
    title: 'declarations that changed',
    text: exporting,
    beside: { [stateName]: applied('id', 1) },
    args: ['state', 'show'],
    commands: ['apply'],
  },
  {
    title: 'an applied value that no longer fits',
    text: 'hosts: []\nexports: {id: {type: boolean}}\n',
    beside: { [stateName]: applied('id', 1) },
    args: ['apply'],
    commands: ['apply --set id=…'],
  },
  {
    title: 'an export that waits for an upstream',
    text: `${using}exports: {mine: {type: string, value: "\${core.id}"}}\n`,
    args: ['apply', '--no-color'],
    commands: ['apply --all'],
  },
  {
    title: 'findings of doctor',
    text: 'hosts: [{name: a, tags: [nosuch]}]\n',
    args: ['doctor'],
    commands: ['validate', 'doctor'],
  },
];

describe('a command that a message prints', () => {
  for (const { title, text, beside = {}, args, commands } of rows) {
    it(`names the inventory: ${title}`, async () => {
      const entries = Object.entries(beside).map(
        ([name, entry]) => [`/fleet/${folder}/${name}`, entry] as const,
      );
      const system = memorySystem(
        { [inventory]: text, ...core, ...Object.fromEntries(entries) },
        { cwd: '/fleet', now: () => Date.UTC(2026, 7, 1, 12) },
      );
      for (const line of [
        [...args, '-i', folder],
        [folder, ...args],
      ]) {
        const { stdout, stderr } = await runCommandLine(system, line);
        const ownCommands = commandsIn(stdout + stderr).filter(
          (command) => !command.includes('core'),
        );
        expect(ownCommands, stdout + stderr).to.deep.equal(
          commands.map((words) => `inventory-script -i ${quoted} ${words}`),
        );
      }
    });
  }

  it('names the upstream if that needs to be applied', async () => {
    const system = memorySystem(
      {
        [inventory]: using.replace('hosts: []', 'hosts: [{name: a, vars: {x: "${core.id}"}}]'),
        ...core,
      },
      { cwd: `/fleet/${folder}` },
    );
    for (const [args, command] of [
      [['show'], 'inventory-script -i /fleet/core/inventory.yaml apply'],
      [['doctor'], 'inventory-script -i /fleet/core/inventory.yaml apply'],
    ] as const) {
      const { stdout, stderr } = await runCommandLine(system, args);
      expect(commandsIn(stdout + stderr)).to.include(command);
    }
  });

  it('repeats the selection', async () => {
    const system = memorySystem({ [inventory]: exporting }, { cwd: '/fleet' });
    const args = ['-i', folder, '--host', 'a', '--host', "b'c", '--tag', 'web'];
    const { exitCode, stderr } = await runCommandLine(system, args);
    expect(exitCode).to.equal(2);
    expect(commandsIn(stderr)).to.deep.equal([
      `inventory-script -i ${quoted} show --host a --host 'b'\\''c' --tag web`.replaceAll(
        '\\\\',
        '\\',
      ),
    ]);
  });

  it('omits the inventory if the command would find it anyway', () => {
    const system = memorySystem({ [inventory]: exporting }, { cwd: `/fleet/${folder}` });
    expect(ownCommand(system, { file: undefined }, inventory)('apply')).to.equal(
      'inventory-script apply',
    );
  });

  it('names an inventory that was found next to the program or through a variable', () => {
    const system = memorySystem({ [inventory]: exporting }, { cwd: '/fleet' });
    expect(ownCommand(system, { file: undefined }, inventory)('apply')).to.equal(
      `inventory-script -i 'net'\\''s work/inventory.yaml' apply`,
    );
  });

  const words: readonly (readonly [string | undefined, string])[] = [
    [undefined, 'inventory-script apply'],
    ['net/staging', 'inventory-script -i net/staging apply'],
    ['-net', 'inventory-script -i ./-net apply'],
    ['$(rm -r x)', `inventory-script -i '$(rm -r x)' apply`],
    ['a\u001bb', `inventory-script -i "$(printf 'a\\033b')" apply`],
  ];
  for (const [file, expected] of words)
    it(`is quoted for a shell: ${JSON.stringify(file ?? null)}`, () => {
      expect(commandFor(file)('apply')).to.equal(expected);
    });

  it('is written by one module', () => {
    const root = join(projectRoot, 'src');
    const occurrences = readdirSync(root, { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile() && entry.name.endsWith('.ts'))
      .map((entry) => join(entry.parentPath, entry.name))
      .flatMap((path) =>
        readFileSync(path, 'utf8')
          .split('\n')
          // Only commands in messages count, and only those that need an existing inventory.
          .filter((line) => !/^\s*(?:\/?\*|\/\/)/.test(line))
          .filter((line) =>
            /`inventory-script (?!init|import|help|collection|FILE|itself)[a-z-]/.test(line),
          )
          .map((line) => `${relative(root, path)}: ${line.trim()}`),
      );
    expect(
      occurrences.filter((line) => !line.startsWith('base/text/own-command.ts')),
    ).to.deep.equal([]);
  });
});
