/**
 * Transcripts of `apply`, `exports` and `state`, and of inventories that use applied values. Each
 * `fixtures/state/<case>/` and `fixtures/upstreams/<case>/` has a `commands.txt`, whose lines run
 * in order on an in-memory machine, and their output in `expected.txt`. Besides the program's
 * commands, lines can use `cp`, `rm`, `cat`, `ls`, `wait SECONDS`, and `< FILE` for standard input.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { memo } from '../../../src/base/data/memo.js';
import { runCommandLine } from '../../support/command-line.js';
import { expectGolden, fixtureFolder } from '../../support/golden.js';
import { memorySystem, type MemorySystem } from '../../support/memory-system.js';
import { plaintextOf } from '../../support/vault.js';

const root = '/fleet';
const start = Date.UTC(2026, 7, 1, 12);

/** Reads every file in a folder, keyed by relative path. */
function filesIn(folder: string): Map<string, string> {
  const names = readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((each) => each.isFile())
    .map((each) => join(each.parentPath, each.name).slice(folder.length + 1));
  return new Map(
    names
      .filter((name) => name !== 'commands.txt' && name !== 'expected.txt')
      .map((name) => [name, readFileSync(join(folder, name), 'utf8')]),
  );
}

/** Splits a command line at unquoted spaces, as a shell does. */
function wordsOf(line: string): string[] {
  return [...line.matchAll(/(?:'[^']*'|"[^"]*"|[^\s'"])+/g)].map(([word]) =>
    word.replace(
      /'([^']*)'|"([^"]*)"/g,
      (_, singleQuoted?: string, doubleQuoted?: string) => singleQuoted ?? doubleQuoted ?? '',
    ),
  );
}

interface Clock {
  now: number;
}

function shell(
  system: MemorySystem,
  clock: Clock,
  [command = '', ...args]: readonly string[],
): string | undefined {
  const files = system.files as Map<string, string>;
  const [first = '', second = ''] = args.map((arg) => join(root, arg));
  switch (command) {
    case 'cp':
      files.set(second, files.get(first) ?? '');
      return '';
    case 'rm':
      files.delete(first);
      return '';
    case 'cat':
      return files.get(first) ?? 'no such file\n';
    case 'ls':
      return [...files.keys()]
        .filter((name) => name.startsWith(first))
        .map((name) => `${(system.modes.get(name) ?? 0o644).toString(8)} ${name}\n`)
        .sort()
        .join('');
    case 'wait':
      clock.now += Number(args[0]) * 1000;
      return '';
    default:
      return undefined;
  }
}

async function transcript(folder: string): Promise<string> {
  const clock: Clock = { now: start };
  const entries = Object.fromEntries(
    [...filesIn(folder)].map(([name, text]) => [join(root, name), text]),
  );
  const memory = memorySystem(entries, {
    cwd: root,
    env: { HOME: '/home/anna', TOKEN: 'from-the-environment', EMPTY: '' },
    now: () => clock.now,
  });
  let out = '';
  for (const line of readFileSync(join(folder, 'commands.txt'), 'utf8')
    .split('\n')
    .filter((each) => each.trim() !== '' && !each.startsWith('#'))) {
    const [commandLine = '', input] = line.split(' < ');
    const words = wordsOf(commandLine);
    const machine = {
      ...memory.machine(),
      readInput: () => (memory.files as Map<string, string>).get(join(root, input ?? '')) ?? '',
      sleep: (milliseconds: number) => {
        clock.now += milliseconds;
        return Promise.resolve();
      },
    };
    const shellOutput = shell(memory, clock, words);
    out += `$ ${line}\n`;
    if (shellOutput !== undefined) {
      out += shellOutput;
      continue;
    }
    const { exitCode, stdout, stderr } = await runCommandLine(
      { ...memory, machine: () => machine },
      words,
    );
    out +=
      stdout +
      (stdout === '' || stdout.endsWith('\n') ? '' : '⏎\n') +
      stderr.replace(/^(?=.)/gm, '! ') +
      (exitCode === 0 ? '' : `(exit ${exitCode})\n`);
  }
  return withReadableVaultText(out, entries);
}

/** Vault text is random, so it is shown as ‹NUMBER: "PLAINTEXT" with FILE›. Equal numbers mean identical text. */
function withReadableVaultText(output: string, files: Readonly<Record<string, string>>): string {
  const passwords = Object.entries(files).filter(([path]) => path.endsWith('.pass'));
  const numbers = new Map<string, number>();
  return output.replace(/(?:[\da-f]{80}(?:\\n|\n))+[\da-f]+/g, (digits) => {
    const text = `$ANSIBLE_VAULT;1.1;AES256\n${digits.replaceAll('\\n', '\n')}`;
    const number = memo(numbers, text, () => numbers.size + 1);
    for (const [path, password] of passwords) {
      const plaintext = plaintextOf(text, password.trim());
      if (plaintext !== undefined)
        return `‹${number}: ${JSON.stringify(plaintext)} with ${basename(path)}›`;
    }
    return digits;
  });
}

for (const kind of ['state', 'upstreams']) {
  describe(`fixtures: ${kind}`, () => {
    for (const name of readdirSync(fixtureFolder(kind))) {
      it(name, async () => {
        const folder = fixtureFolder(kind, name);
        expectGolden(join(folder, 'expected.txt'), await transcript(folder), folder);
      });
    }
  });
}
