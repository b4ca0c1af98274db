/** The size and order of `-h`, and the order and completeness of `--help`. */
import { readFileSync } from 'node:fs';
import { expect } from 'chai';
import type { CommandUsage } from '../../src/cli/arguments/define-command.js';
import { environment } from '../../src/cli/arguments/environment.js';
import { helpText } from '../../src/cli/arguments/help.js';
import { flagsOf, ownFlags } from '../../src/cli/arguments/known-flags.js';
import { shortHelpText } from '../../src/cli/arguments/short-help.js';
import { commands } from '../../src/cli/commands.js';
import { diffCommand } from '../../src/cli/commands/diff.js';
import { runCommandLine } from '../support/command-line.js';
import { memorySystem } from '../support/memory-system.js';

const reference = readFileSync(new URL('../../docs/commands.md', import.meta.url), 'utf8');

async function helpOf(name: string, flag: string): Promise<string> {
  const args = name === '' ? [flag] : [name, flag];
  const { exitCode, stdout, stderr } = await runCommandLine(memorySystem({}), args);
  expect({ exitCode, stderr }).to.deep.equal({ exitCode: 0, stderr: '' });
  return stdout;
}

function expectShort(text: string): void {
  const lines = text.trimEnd().split('\n');
  expect(lines.length).to.be.within(5, 35);
  expect(lines.filter((line) => line.length > 80)).to.deep.equal([]);
}

/** Matches the line that describes a flag. */
const entryOf = (name: string): RegExp => new RegExp(`^ {2}(?:-\\w, )?--${name}(?: |$)`, 'm');

function headingOf(text: string, name: string): string | undefined {
  return text
    .split('\n\n')
    .find((part) => !part.startsWith('Example') && entryOf(name).test(part))
    ?.split(':')[0];
}

describe('-h', () => {
  it('starts with what a new user needs, and names every command', async () => {
    const text = await helpOf('', '-h');
    expect(
      text
        .match(/(?<=^ {2})[\w-]+/gm)
        ?.slice(0, 8)
        .join(' '),
    ).to.equal('--list --host init validate lint explain tasks diff');
    const listed = /^Commands:\n([^]*)\nFlags:/m
      .exec(text)?.[1]
      ?.match(/(?<=^ {2}|, )[a-z]+(?=,| {2}|$)/gm);
    expect(listed).to.include.members(commands.map(({ name }) => name).filter(Boolean));
  });

  for (const command of commands)
    it(`of ${command.name || 'the program'} has at most 35 lines of 80 columns, and points to --help`, async () => {
      const text = await helpOf(command.name, '-h');
      expectShort(text);
      expect(text).to.include('--help');
      if (command.name !== '')
        for (const [name] of ownFlags(command)) expect(text).to.include(`--${name}`);
    });
});

describe('--help', () => {
  for (const command of commands)
    it(`of ${command.name || 'the program'} describes each flag below the examples, or else the reference does`, async () => {
      const text = await helpOf(command.name, '--help');
      for (const [name, { isInternal, description }] of flagsOf(command)) {
        const position = text.search(entryOf(name));
        if (isInternal) {
          expect(position, name).to.equal(-1);
          expect(reference).to.include(`| \`--${name}`).and.include(description);
        } else expect(position, name).to.be.above(text.indexOf('\nExample')).and.above(0);
      }
    });

  it('describes each command, and each variable unless only the reference does', async () => {
    const text = await helpOf('', '--help');
    for (const { name } of commands.filter((command) => command.name !== ''))
      expect(text).to.include(`\n  ${name}  `);
    for (const { name, isInternal = false } of environment) {
      expect(text.includes(`\n  ${name}  `), name).to.equal(!isInternal);
      expect(reference).to.include(`| \`${name}\` |`);
    }
  });

  it('sorts flags under headings, and puts a new one beside the other flags of its command', () => {
    const added = { kind: 'boolean', description: 'do something new' } as const;
    const command: CommandUsage = { ...diffCommand, flags: { ...diffCommand.flags, added } };
    const text = helpText(command, commands);
    const names = ['added', 'tasks', 'recursive', 'playbook', 'markdown', 'vault-id', 'color'];
    expect(names.map((name) => headingOf(text, name))).to.deep.equal([
      'Flags',
      'Flags',
      'Choose inventories',
      'Plays',
      'Output',
      'Vault',
      'Common flags',
    ]);
    const short = shortHelpText(command, commands);
    expectShort(short);
    expect(short).to.include('--added');
  });
});
