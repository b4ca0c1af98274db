/**
 * Explains incorrect usage in one line: the fault, a suggestion, and where to find help. Takes the
 * messages of yargs, or a `Misuse`. The exit code is 2.
 */
import { resolve } from 'node:path';
import type { System } from '../../base/platform/system.js';
import { plural } from '../../base/text/counted.js';
import { isSwap, nearest } from '../../base/text/suggest.js';
import { fileWord } from '../../base/text/shell-word.js';
import { escapeControls } from '../../base/text/terminal.js';
import type { CommandResult } from '../terminal/output.js';
import type { CommandRequest } from './context.js';
import type { CommandUsage } from './define-command.js';
import { firstOperands } from './file-first.js';
import { operandsText } from './help.js';
import { flagsOf, knownFlags } from './known-flags.js';

/** Incorrect usage of the command line; `message` is the reason. */
export class Misuse extends Error {
  override readonly name = 'Misuse';
}

/** An inventory in the position of another operand. */
export class MisplacedInventory extends Misuse {
  constructor(readonly operand: string) {
    super(
      operand === '' ? 'expected a name, got an empty string' : `${operand} is a file or folder`,
    );
  }
}

/** An unknown word in the position of a command. */
export class UnknownCommand extends Misuse {
  constructor(readonly word: string) {
    super(`unknown command \`${word}\``);
  }
}

const ansibleFlagNames: ReadonlySet<string> = new Set(['list', 'host']);

/** Commands of other tools, and their equivalents here. */
const commandEquivalents: Readonly<Record<string, string>> = {
  check: 'validate',
  fmt: 'format',
  inspect: 'show',
  ls: 'hosts',
  output: 'exports',
  plan: 'diff',
  preview: 'diff',
  test: 'validate',
  why: 'explain',
};

/**
 * Throws `UnknownCommand` for the first operand that is not a file name. Used if no command was
 * recognized.
 */
export function checkCommand(
  system: System,
  args: readonly string[],
  commands: readonly CommandUsage[],
): void {
  if (args.some((argument) => /^--(?:list|host)(?:=|$)/.test(argument))) return;
  const word = firstOperands(args, commands).find((operand) => !isFileName(system, operand));
  if (word === undefined || word === '') return;
  // A word after a misspelt flag may be its value. In that case, the flag is the error.
  const before = args[args.indexOf(word) - 1] ?? '';
  if (before.startsWith('--') && !knownFlags(commands).has(before.slice(2))) return;
  throw new UnknownCommand(word);
}

/** True if the word exists as a file or can only be a path. */
function isFileName(system: System, word: string): boolean {
  return /[/.]/.test(word) || system.kindOf(resolve(system.cwd, word)) !== undefined;
}

/** The result for incorrect usage of `command`, which is one of `commands`. Their `help` replaces the usual advice. */
export function misuse(
  error: Misuse,
  command: CommandUsage,
  args: readonly string[],
  {
    commands,
    help: own,
  }: { readonly commands: readonly CommandUsage[]; readonly help?: string | undefined },
): CommandResult {
  const { fault, help: usual } =
    explainTypedError(error, command, commands) ?? explain(error.message, command, args, commands);
  const help = own ?? usual;
  const hint = `see inventory-script ${command.name === '' ? '' : `${command.name} `}--help`;
  return {
    exitCode: 2,
    stdout: '',
    stderr: `${escapeControls(`inventory-script: ${fault}${help === undefined ? '' : `; ${help}`} (${hint})`)}\n`,
  };
}

interface UsageExplanation {
  readonly fault: string;
  readonly help: string | undefined;
}

function explainTypedError(
  error: Misuse,
  command: CommandUsage,
  commands: readonly CommandUsage[],
): UsageExplanation | undefined {
  if (error instanceof MisplacedInventory && error.operand !== '')
    return misplacedInventory(command, error.operand);
  return error instanceof UnknownCommand
    ? { fault: error.message, help: suggestCommand(error.word, commands) }
    : undefined;
}

function explain(
  message: string,
  command: CommandUsage,
  args: readonly string[],
  commands: readonly CommandUsage[],
): UsageExplanation {
  const foreignFlag = /^(?:Unknown|Not enough) argument/.test(message)
    ? explainForeignFlag(command, args)
    : undefined;
  if (foreignFlag !== undefined) return foreignFlag;
  const unknown = /^Unknown arguments?: (.+)$/m.exec(message)?.[1]?.split(', ');
  if (unknown !== undefined) return explainUnknown(unknown, command, args, commands);
  const choice = /Argument: (\S+), Given: "?([^",]*)"?, Choices: (.*)/.exec(message);
  if (choice !== null) return explainChoice(choice);
  const bare = /^Not enough arguments following: (\S+)/.exec(message)?.[1];
  if (bare !== undefined) {
    const [name, flag] = [...flagsOf(command)].find(
      ([longName, { short }]) => longName === bare || short === bare,
    ) ?? [bare];
    const value = flag === undefined || flag.kind === 'boolean' ? '' : flag.value;
    return { fault: `--${name} requires a value: ${value}`, help: undefined };
  }
  if (!message.startsWith('Not enough non-option arguments'))
    return { fault: message.split('\n')[0] ?? '', help: undefined };
  // yargs takes the word after an unknown flag for its value, and then misses that operand.
  const stray = listUnknownFlags(command, args);
  return stray.length > 0
    ? explainUnknown(stray, command, args, commands)
    : { fault: `${command.name} requires ${operandsText(command)}`, help: undefined };
}

/** The names of the plain flags, such as `-r` and `--all`, that the command does not have. */
function listUnknownFlags(command: CommandUsage, args: readonly string[]): readonly string[] {
  const flagNames = new Set([...flagsOf(command)].flatMap(([name, { short }]) => [name, short]));
  return args
    .flatMap((word) => /(?<=^-)[a-z]$|(?<=^--)(?!no-)[a-z-]+$/.exec(word)?.[0] ?? [])
    .filter((name) => !flagNames.has(name));
}

/** Flags of other tools, and their equivalents here. */
const flagEquivalents: ReadonlyMap<string, string> = new Map([
  ['-chdir', 'inventory'],
  ['-f', 'format'],
  ['--max-warnings', 'strict'],
]);

/** Recognizes flags from other tools, including Terraform-style long names with one dash. */
function explainForeignFlag(
  command: CommandUsage,
  args: readonly string[],
): UsageExplanation | undefined {
  for (const argument of args) {
    const [spelling = ''] = argument.split('=');
    const name = flagEquivalents.get(spelling) ?? spelling.slice(1);
    if (spelling.startsWith('-') && flagsOf(command).has(name))
      return { fault: `unknown flag ${spelling}`, help: `did you mean --${name}?` };
  }
  return undefined;
}

function explainChoice([
  ,
  name = '',
  value = '',
  choices = '',
]: readonly string[]): UsageExplanation {
  const allowedValues = choices.replaceAll('"', '');
  const near = nearest(value, allowedValues.split(', '));
  return {
    fault: `${/^[A-Z]+$/.test(name) ? name : `--${name}`} does not accept ${value}; expected one of ${allowedValues}`,
    help: near && `did you mean ${near}?`,
  };
}

/**
 * Explains unknown arguments. yargs reports flags without their leading dashes, and repeats
 * hyphenated names in camel case.
 */
function explainUnknown(
  names: readonly string[],
  command: CommandUsage,
  args: readonly string[],
  commands: readonly CommandUsage[],
): UsageExplanation {
  const words = [...new Set(names.flatMap((name) => originalSpelling(name, args)))];
  const [first = names[0] ?? ''] = words;
  if (first.startsWith('--')) {
    const owners = commands.filter((command) => Object.hasOwn(command.flags, first.slice(2)));
    if (owners.length > 0)
      return {
        fault: `${first} is not a flag of ${titleOf(command)}`,
        help: `it is a flag of ${owners.map(titleOf).join(', ')}`,
      };
  }
  const fault = `unknown ${plural(words.length, first.startsWith('-') ? 'flag' : 'argument')} ${words.join(', ')}`;
  if (first.startsWith('--'))
    return { fault, help: suggestFlag(first.slice(2), command, commands) };
  if (!first.startsWith('-') && takesFileFirst(command))
    return {
      fault,
      help: namesInventory(args)
        ? `${command.name} takes ${operandsText(command)}`
        : inventoryFirst(command),
    };
  if (!first.startsWith('-') && command.operands.FILE !== undefined)
    return {
      fault: `${command.name} accepts only one inventory; unexpected ${first}`,
      help: undefined,
    };
  return { fault, help: first.startsWith('-') ? undefined : suggestCommand(first, commands) };
}

function titleOf({ name }: CommandUsage): string {
  return name === '' ? 'inventory-script itself' : name;
}

/** Finds the argument that yargs reported as `name`, and restores its dashes. */
function originalSpelling(name: string, args: readonly string[]): string[] {
  if (args.some((arg) => arg === `--${name}` || arg.startsWith(`--${name}=`))) return [`--${name}`];
  if (args.includes(name)) return [name];
  return name.length === 1 && args.some((arg) => /^-[^-]/.test(arg) && arg.includes(name))
    ? [`-${name}`]
    : [];
}

/**
 * Suggests a similar flag for an unknown one. If this command has none, names the commands that do.
 */
function suggestFlag(
  name: string,
  command: CommandUsage,
  commands: readonly CommandUsage[],
): string | undefined {
  const near = nearest(name, flagsOf(command).keys());
  if (near !== undefined) return `did you mean --${near}?`;
  const otherFlag = nearest(name, knownFlags(commands).keys());
  if (otherFlag === undefined) return undefined;
  const owners = commands.filter((owner) => Object.hasOwn(owner.flags, otherFlag));
  return `--${otherFlag} is a flag of ${owners.map(titleOf).join(', ')}`;
}

/**
 * True if the command has no FILE operand, so the inventory must precede the command or be passed
 * with `-i`.
 */
function takesFileFirst({ operands, isAboutInventory }: CommandUsage): boolean {
  return isAboutInventory !== false && operands.FILE === undefined;
}

function namesInventory(args: readonly string[]): boolean {
  return args.some((argument) => /^(?:-i|--inventory(?:=|$))/.test(argument));
}

function inventoryFirst(command: CommandUsage): string {
  return `put the inventory before the command: inventory-script FILE ${command.name} ${operandsText(command)}`;
}

function misplacedInventory(command: CommandUsage, operand: string): UsageExplanation {
  const [expected] = Object.values(command.operands);
  return {
    fault: `expected ${expected?.names ?? 'an operand'}, got the file or folder ${operand}`,
    help: `use -i ${fileWord(operand)}`,
  };
}

/** True if an operand looks like a file and exists, and no inventory was specified. */
export function isMisplaced(
  system: System,
  request: CommandRequest,
  operand: string | undefined,
): operand is string {
  return (
    request.file === undefined &&
    operand !== undefined &&
    /\/|\.ya?ml$|^\.\.?$/.test(operand) &&
    system.kindOf(resolve(system.cwd, operand)) !== undefined
  );
}

/** A suggestion for an unknown word: a flag without its dashes, or a similar command. */
function suggestCommand(word: string, commands: readonly CommandUsage[]): string | undefined {
  if (ansibleFlagNames.has(word)) return `did you mean \`--${word}\`?`;
  const names = commands.map(({ name }) => name).filter((name) => name !== '');
  const equivalent = Object.hasOwn(commandEquivalents, word) ? commandEquivalents[word] : undefined;
  const suggestion = equivalent ?? names.find((name) => isSwap(word, name)) ?? nearest(word, names);
  if (suggestion === undefined) return undefined;
  const apply = commands.find(({ name }) => name === 'apply');
  const isAboutState = equivalent === 'diff' && Object.hasOwn(apply?.flags ?? {}, 'dry-run');
  return `did you mean \`${suggestion}\`${isAboutState ? ' or `apply --dry-run`' : ''}?`;
}
