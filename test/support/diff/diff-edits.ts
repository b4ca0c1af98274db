/** Runs `diff` on a project before and after an edit. */
import { posix } from 'node:path';
import { runCommandLine, type CommandOutput } from '../command-line.js';
import { memorySystem } from '../memory-system.js';
import { testRepository, type Files } from '../repository.js';

export type DiffEdit = (
  files: Files,
  edit: Files,
  flags: readonly string[],
) => Promise<CommandOutput>;

/** Two copies in memory. Files and places are printed as they would be for a repository. */
export const diffFolders: DiffEdit = diffFoldersBelow('');

/** The same with both copies below a folder such as `/builds`. */
export function diffFoldersBelow(parent: string): DiffEdit {
  const [old, current] = [`${parent}/old`, `${parent}/new`];
  return async (files, edit, flags) => {
    const entries = [...copy(old, files), ...copy(current, { ...files, ...edit })];
    const system = memorySystem(Object.fromEntries(entries), { cwd: current });
    const run = withoutParent(
      await runCommandLine(system, ['diff', old, current, ...flags]),
      parent,
    );
    const stdout = run.stdout
      .replaceAll(/(?:\.\.)?\/old\//g, '')
      // Markdown wraps the two places of a value if the parent makes one of them long.
      .replaceAll(/\n {6}(\S+:\d+:\d+) →\n {6}\1$/gm, '  $1');
    return { ...run, stdout: stdout.replaceAll(/ (\S+:\d+:\d+) → \1$/gm, ' $1') };
  };
}

function copy(folder: string, files: Files) {
  return Object.entries(files).flatMap(([path, entry]) =>
    entry === undefined ? [] : [[posix.join(folder, path), entry] as const],
  );
}

/** A machine in memory with two sides, in `/old` and `/new`, and this version of ansible-core. */
export function systemWithSides(old: Files, current: Files, version = '2.22.0') {
  const files = {
    ...Object.fromEntries([...copy('/old', old), ...copy('/new', current)]),
    '/python/ansible/release.py': `__version__ = '${version}'\n`,
  };
  return memorySystem(files, { cwd: '/new', env: { PYTHONPATH: '/python' } });
}

/** Takes the folder above a project out of the absolute paths in an output. */
export function withoutParent(run: CommandOutput, parent: string): CommandOutput {
  return {
    ...run,
    stdout: run.stdout.replaceAll(parent, ''),
    stderr: run.stderr.replaceAll(parent, ''),
  };
}

export const diffWorkingTree: DiffEdit = (files, edit, flags) => {
  const { write, system } = testRepository(files);
  write(edit);
  return runCommandLine(system(), ['diff', ...flags]);
};

/** Defines the same tests for both ways to compare. Mutation testing skips those "with Git". */
export function describeBothWays(title: string, define: (diff: DiffEdit) => void): void {
  describe(`${title}, in two folders`, () => {
    define(diffFolders);
  });
  describe(`${title}, with Git`, () => {
    define(diffWorkingTree);
  });
}

/** A review without the sentence that says what was compared, which depends on the way of comparing, and without the runs. */
export function withoutSides(review: string, keepsRuns = false): string {
  const runs =
    /^Affected runs .*\n(?: .*\n)+\n?|^\*\*Affected runs .*\n\n```diff\n[^]*?\n```\n\n?/m;
  return (keepsRuns ? review : review.replace(runs, ''))
    .replace(/^Compared .*?\.(?: |\n\n?)/m, '')
    .replace(/\n+$/, '\n');
}
