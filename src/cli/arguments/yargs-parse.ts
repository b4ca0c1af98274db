/** Parses a command line with yargs. The only module that imports `yargs`. */
import yargs, { type Argv, type Options } from 'yargs';
import type { CommandUsage, Flag } from './define-command.js';
import { flagsOf } from './known-flags.js';
import { Misuse } from './misuse.js';
import type { ParsedArguments } from './read-options.js';

/** Stands for the word `-`, which yargs drops if it is an operand. No argument can contain NUL. */
const dash = '\0dash';

/** The flags and operands in `words`, which start with the command. Rejects with a `Misuse`. */
export async function yargsParse(
  command: CommandUsage,
  words: readonly string[],
): Promise<ParsedArguments> {
  const parsed = await describeProgram(command).parseAsync(
    words.map((word) => (word === '-' ? dash : word)),
  );
  const restore = (value: unknown): unknown => {
    if (Array.isArray(value)) return value.map(restore);
    return value === dash ? '-' : value;
  };
  return {
    ...parsed,
    ...Object.fromEntries(Object.entries(parsed).map(([name, value]) => [name, restore(value)])),
  };
}

function describeProgram(command: CommandUsage): Argv {
  const program = yargs([])
    .scriptName('inventory-script')
    .locale('en')
    .parserConfiguration({
      'greedy-arrays': false,
      'parse-positional-numbers': false,
      'parse-numbers': false,
      'boolean-negation': false,
    })
    .exitProcess(false)
    .version(false)
    .help(false)
    // Yargs lays out its own help for each line that it parses. It is never shown, so it is not wrapped and lists no flags.
    .wrap(null)
    .strict()
    .fail((message: string | null, error: Error | undefined) => {
      if (error instanceof Misuse || (error !== undefined && message === null)) throw error;
      throw new Misuse(
        message?.replaceAll(dash, '-').replaceAll(JSON.stringify(dash), '"-"') ?? '',
      );
    });
  return program.command(lineOf(command), command.summary, (parser) =>
    describeCommand(parser, command),
  );
}

/** `explain [HOST] [PATH]`, `cache <ACTION>`: a command as yargs reads it. */
function lineOf(command: CommandUsage): string {
  const operands = Object.entries(command.operands)
    .map(([name, { isOptional, isRepeated }]) => {
      const word = isRepeated === true ? `${name}..` : name;
      return isOptional === true ? `[${word}]` : `<${word}>`;
    })
    .join(' ');
  return `${command.name === '' ? '$0' : command.name} ${operands}`.trim();
}

function describeCommand(parser: Argv, command: CommandUsage): Argv {
  for (const [name, flag] of flagsOf(command))
    parser.option(name, { ...optionOf(flag), hidden: true });
  for (const [name, { values }] of Object.entries(command.operands))
    if (values !== undefined) parser.positional(name, { choices: Object.keys(values) });
  return parser;
}

function optionOf(flag: Flag): Options {
  const alias = flag.short === undefined ? {} : { alias: flag.short };
  if (flag.kind === 'boolean') return { type: 'boolean', ...alias };
  return {
    type: 'string',
    ...alias,
    requiresArg: true,
    array: flag.kind === 'names' || flag.kind === 'texts',
    nargs: 1,
    ...(flag.kind === 'choice' ? { choices: flag.choices } : {}),
  };
}
