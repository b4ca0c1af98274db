/**
 * Converts the arguments parsed by yargs to the options of a command. Incorrect usage throws a
 * `Misuse`.
 */
import type { CommandUsage, Flag, Flags, Operands, Options } from './define-command.js';
import { Misuse } from './misuse.js';

/** The arguments as parsed by yargs. */
export type ParsedArguments = Readonly<Record<string, unknown>>;

/** The options of a command, by the names of its flags and operands. */
export function readOptions<F extends Flags, O extends Operands>(
  { flags, operands }: CommandUsage<F, O>,
  parsed: ParsedArguments,
): Options<F, O> {
  const values = new Map<string, unknown>();
  for (const [name, flag] of Object.entries(flags)) values.set(name, readFlag(name, flag, parsed));
  for (const [name, { isRepeated }] of Object.entries(operands))
    values.set(name, isRepeated === true ? stringsOf(parsed[name]) : parsed[name]);
  return Object.fromEntries(values) as Options<F, O>;
}

function readFlag(name: string, flag: Flag, parsed: ParsedArguments): unknown {
  const strings = stringsOf(parsed[name]);
  switch (flag.kind) {
    case 'boolean':
      return parsed[name] === true;
    case 'text':
      return onlyOne(name, strings);
    case 'choice':
      return onlyOne(name, strings) ?? flag.choices[0];
    case 'names':
      return namesIn(name, strings);
    case 'texts':
      return strings;
  }
}

/** The inventories specified as FILE or with `-i`. */
export function readFiles({ flags }: CommandUsage, parsed: ParsedArguments): readonly string[] {
  // A command that redefines `--inventory` does not have an inventory.
  if (flags.inventory !== undefined) return [];
  const files = [...stringsOf(parsed.inventory), ...stringsOf(parsed.FILE)];
  if (files.includes('')) throw new Misuse('the inventory name is empty');
  if (files.length > 1 && (flags.recursive ?? flags['run-sources']) === undefined)
    throw new Misuse(`expected one inventory, got ${files.join(' and ')}`);
  return files;
}

function stringsOf(value: unknown): readonly string[] {
  return [value].flat().filter((item): item is string => typeof item === 'string');
}

function onlyOne(flag: string, values: readonly string[]): string | undefined {
  if (values.length > 1) throw new Misuse(`--${flag} can only be used once`);
  return values[0];
}

function namesIn(flag: string, values: readonly string[]): readonly string[] {
  const names = values.flatMap((value) => value.split(','));
  if (names.includes('')) throw new Misuse(`--${flag} requires a name, got an empty string`);
  return names;
}
