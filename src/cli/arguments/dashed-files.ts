/** Git hooks append the names of changed files after the user's flags, without `--`, and a name can start with a dash. */
import { resolve } from 'node:path';
import type { System } from '../../base/platform/system.js';

/** After `--changed`, puts `./` before such a name if the file exists. An earlier, equal word stays a flag. */
export function markDashedFiles(system: System, args: readonly string[]): readonly string[] {
  const start = args.indexOf('--changed');
  if (start < 0) return args;
  const lastIndexes = new Map(args.map((word, index) => [word, index]));
  return args.map((word, index) =>
    index > start &&
    word.startsWith('-') &&
    lastIndexes.get(word) === index &&
    (system.kindOf(resolve(system.cwd, word)) !== undefined ||
      system.machine().linkTarget(resolve(system.cwd, word)) !== undefined)
      ? `./${word}`
      : word,
  );
}
