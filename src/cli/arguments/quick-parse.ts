/**
 * Parses ordinary, correct command lines with Node's own parser, because loading yargs takes longer
 * than validating a small inventory. Everything else is left to `yargs-parse.ts`, which also
 * reports mistakes. A test checks that both agree.
 */
import { parseArgs } from 'node:util';
import type { CommandUsage, Flag } from './define-command.js';
import { flagsOf } from './known-flags.js';
import type { ParsedArguments } from './read-options.js';

/** Words that yargs treats specially: values of boolean flags, quotes, `-i=FILE`, and empty values. */
const unusualWord = /^(?:true|false|)$|^-[^-].|^(?:--[^=]*=)?["']|^--[^=]*=(?:-|$)/;

/**
 * Parses a command line that starts with the command's name; undefined if it is unusual or
 * incorrect.
 */
export function quickParse(
  command: CommandUsage,
  words: readonly string[],
): ParsedArguments | undefined {
  const [name, ...args] = words;
  if (name !== command.name || words.some((word) => unusualWord.test(word))) return undefined;
  const flags = flagsOf(command);
  const result = parseFlags(flags, args);
  if (result === undefined) return undefined;
  const parsed: Record<string, unknown> = {};
  for (const [flagName, values = []] of Object.entries(result.values)) {
    const flag = flags.get(flagName);
    const isList =
      flag?.kind === 'names' ||
      flag?.kind === 'texts' ||
      (flagName === 'inventory' && values.length > 1);
    if (!isList && values.length > 1) return undefined;
    if (flag?.kind === 'choice' && !flag.choices.includes(String(values[0]))) return undefined;
    parsed[flagName] = isList ? values : values[0];
  }
  const operands = readOperands(command, result.positionals);
  return operands && { ...parsed, ...operands };
}

interface ParsedFlags {
  readonly values: Readonly<Record<string, readonly (string | boolean)[] | undefined>>;
  readonly positionals: readonly string[];
}

function parseFlags(flags: ReadonlyMap<string, Flag>, args: string[]): ParsedFlags | undefined {
  const options = Object.fromEntries(
    [...flags].map(([name, { kind, short }]) => {
      const type = kind === 'boolean' ? 'boolean' : 'string';
      return [name, { type, multiple: true, ...(short === undefined ? {} : { short }) }] as const;
    }),
  );
  try {
    return parseArgs({ args, options, allowPositionals: true });
  } catch {
    return undefined;
  }
}

function readOperands(
  { operands }: CommandUsage,
  words: readonly string[],
): ParsedArguments | undefined {
  const remaining = [...words];
  const parsed: Record<string, unknown> = {};
  for (const [name, { isOptional, isRepeated, values }] of Object.entries(operands)) {
    const operandWords = remaining.splice(0, isRepeated === true ? remaining.length : 1);
    if (operandWords.length === 0 && isOptional !== true) return undefined;
    if (values !== undefined && !operandWords.every((word) => Object.hasOwn(values, word)))
      return undefined;
    parsed[name] = isRepeated === true ? operandWords : operandWords[0];
  }
  return remaining.length === 0 ? parsed : undefined;
}
