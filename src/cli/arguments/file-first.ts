/**
 * Converts a FILE before the command to `-i FILE`. A shebang produces this order, as in
 * `./inventory.yaml show --host gena`.
 */
import { join } from 'node:path';
import { oncePerObject } from '../../base/data/memo.js';
import type { System } from '../../base/platform/system.js';
import type { CommandUsage } from './define-command.js';
import { knownFlags } from './known-flags.js';

/** Flags, with dashes, whose value is the next argument. */
export const valueFlags = oncePerObject(
  (commands: readonly CommandUsage[]): ReadonlySet<string> =>
    new Set(
      [...knownFlags(commands)].flatMap(([name, flag]) => {
        if (flag.kind === 'boolean') return [];
        return flag.short === undefined ? [`--${name}`] : [`--${name}`, `-${flag.short}`];
      }),
    ),
);

/**
 * Reorders the arguments so that the command comes first. A FILE before the command becomes
 * `-i FILE`. `--` is removed, because our operands never start with a dash.
 */
export function commandFirst(
  rawArgs: readonly string[],
  commands: readonly CommandUsage[],
): readonly string[] {
  const commandNames: ReadonlySet<string> = new Set(commands.map(({ name }) => name));
  const args = rawArgs.filter((argument) => argument !== '--');
  const operands = operandIndexes(args, commands);
  const [file, command] = operands.map((index) => args[index] ?? '');
  const [fileIndex, commandIndex] = operands;
  if (file === undefined || fileIndex === undefined) return args;
  const others = args.filter((_, index) => index !== fileIndex);
  if (commands.some(({ name, yieldsToFile }) => name === file && yieldsToFile)) {
    if (command === undefined && args.some((argument) => /^--(?:list|host)(?:=|$)/.test(argument)))
      return [...others, '--inventory', file];
    if (command === undefined || !commandNames.has(command)) return [file, ...others];
  } else if (commandNames.has(file)) return [file, ...others];
  if (command === undefined || commandIndex === undefined || !commandNames.has(command))
    return args;
  const rest = args.filter((_, index) => index !== fileIndex && index !== commandIndex);
  return [command, ...rest, '--inventory', file];
}

/**
 * Drops the word `inventory` in `inventory validate -i FILE` and `inventory show -i FILE`. Without `-i`, or if
 * such a path exists, the word is a FILE.
 */
export function withoutInventoryWord(
  system: System,
  args: readonly string[],
  commands: readonly CommandUsage[],
): readonly string[] {
  const [word = -1, command = -1] = operandIndexes(args, commands);
  const isPrefix =
    args[word] === 'inventory' &&
    ['validate', 'show'].includes(args[command] ?? '') &&
    args.some((argument) => /^(?:-i|--inventory(?:=|$))/.test(argument)) &&
    system.kindOf(join(system.cwd, 'inventory')) === undefined;
  return isPrefix ? args.toSpliced(word, 1) : args;
}

/**
 * Finds the command in arguments reordered by `commandFirst`. Defaults to the unnamed command for
 * `--list` and `--host`.
 */
export function commandOf<C extends CommandUsage>(
  args: readonly string[],
  commands: readonly C[],
): C | undefined {
  const [index = -1] = operandIndexes(args, commands);
  return (
    commands.find(({ name }) => name !== '' && name === args[index]) ??
    commands.find(({ name }) => name === '')
  );
}

/** The first two operands: arguments that are neither flags nor their values. */
export function firstOperands(
  args: readonly string[],
  commands: readonly CommandUsage[],
): readonly string[] {
  return operandIndexes(args, commands).map((index) => args[index] ?? '');
}

/** The positions of the first two operands: arguments that are neither flags nor their values. */
function operandIndexes(args: readonly string[], commands: readonly CommandUsage[]): number[] {
  const takesValue = valueFlags(commands);
  const indexes: number[] = [];
  for (let index = 0; index < args.length && indexes.length < 2; index++) {
    const argument = args[index] ?? '';
    if (takesValue.has(argument)) index++;
    else if (!argument.startsWith('-')) indexes.push(index);
  }
  return indexes;
}
