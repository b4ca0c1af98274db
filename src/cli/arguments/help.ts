/**
 * Generates `--help` from the definitions of the commands, wrapped to the width of the terminal:
 * usage, summary, examples, operands, and flags under headings. The help of the whole program also
 * lists commands, environment variables and exit codes. `short-help.ts` builds `-h` from the same parts.
 */
import { maxOf } from '../../base/data/arrays.js';
import { plural } from '../../base/text/counted.js';
import type { CommandUsage, Flag } from './define-command.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { wrap } from '../../base/text/wrap.js';
import { environment, exitCodes } from './environment.js';
import { groupFlags } from './flag-headings.js';
import { commonFlagsOf, ownFlags } from './known-flags.js';

/** A flag, operand or command with its description. */
export interface HelpEntry {
  readonly term: string;
  readonly text: string;
}

const maxWidth = 100;
export const minWidth = 40;

/** The help of one command, or of the whole program if the command does not have a name. */
export function helpText(
  command: CommandUsage,
  commands: readonly CommandUsage[],
  columns: number = maxWidth,
): string {
  const width = Math.max(minWidth, Math.min(columns, maxWidth));
  const isProgram = command.name === '';
  return joinParts([
    usageText(command, width),
    ...(isProgram
      ? taskSections(commands, width)
      : [`${wrap(sentence(command.summary), width, '')}\n`]),
    examplesSection(command.examples, width),
    section('Arguments', operandEntries(command), width),
    ...groupFlags(command).map(({ heading, flags }) =>
      section(
        isProgram ? 'For Ansible' : heading,
        flags.map(([name, flag]) => flagEntry(name, flag, command)),
        width,
      ),
    ),
    section('Common flags', commonFlagEntries(command), width),
    ...(isProgram
      ? programSections(command, width)
      : [
          section(
            'Exit codes',
            Object.entries(command.exitCodes ?? {}).map(([term, text]) => ({ term, text })),
            width,
          ),
        ]),
  ]);
}

/** The end of the program's help. Internal flags and variables are only named, with the page that describes them. */
function programSections(program: CommandUsage, width: number): readonly string[] {
  const internalNames = [
    ...ownFlags(program).flatMap(([name, { isInternal }]) => (isInternal ? [`--${name}`] : [])),
    ...environment.flatMap(({ name, isInternal }) => (isInternal ? [name] : [])),
  ];
  const pointer = `The manual page and docs/commands.md also describe what only the plugin and tests use: ${internalNames.join(', ')}.`;
  return [
    section(
      'Environment',
      environment
        .filter(({ isInternal }) => isInternal !== true)
        .map(({ name, description }) => ({ term: name, text: description })),
      width,
    ),
    section(
      'Exit codes',
      exitCodes.map(({ code, description }) => ({ term: String(code), text: description })),
      width,
    ),
    `${wrap(pointer, width)}\n`,
  ];
}

/** Puts an empty line between the parts that are not empty. */
export function joinParts(parts: readonly string[]): string {
  return parts.filter((part) => part !== '').join('\n');
}

export function usageText(command: CommandUsage, width: number): string {
  return usageLines(command)
    .map((line) => `${wrap(line, width)}\n`)
    .join('');
}

export function examplesSection(examples: readonly string[], width: number): string {
  const lines = examples.map((example) => exampleText(example, width));
  return `${plural(examples.length, 'Example')}:\n${lines.join('')}`;
}

/** The commands by task, with all summaries in one column. */
function taskSections(commands: readonly CommandUsage[], width: number): readonly string[] {
  const named = commands.filter(({ name }) => name !== '');
  const nameWidth = maxOf(named.map(({ name }) => name.length));
  const sections = [...groupedBy(named, ({ task }) => task ?? 'Other commands')].map(
    ([task, members]) =>
      section(
        task,
        members.map(({ name, summary }) => ({ term: name.padEnd(nameWidth), text: summary })),
        width,
      ),
  );
  const hint = 'Run `inventory-script help COMMAND` for the flags and examples of a command.';
  const general = named.filter(({ flags }) => 'run-sources' in flags).map(({ name }) => name);
  const lead = `These commands work on any Ansible project, as it is: ${general.join(', ')}. The others need a typed inventory, or none.`;
  const leads = general.length === 0 ? [] : [`${wrap(lead, width, '')}\n`];
  return [...leads, ...sections, `${wrap(hint, width)}\n`];
}

/** Wraps an example with backslashes, so that it can still be pasted into a shell. */
function exampleText(example: string, width: number): string {
  if (example.length + 2 <= width) return `  ${example}\n`;
  const lines: string[] = [];
  let line = ' ';
  for (const word of example.match(/(?:'[^']*'|"[^"]*"|\S)+/g) ?? []) {
    if (`${line} ${word} \\`.length > width) {
      lines.push(line);
      line = '   ';
    }
    line += ` ${word}`;
  }
  return `${[...lines, line].join(' \\\n')}\n`;
}

/** The usage of a command, in one or more lines. */
export function usageLines(command: CommandUsage): readonly string[] {
  if (command.name === '')
    return [
      'inventory-script [FILE] --list | --host NAME',
      'inventory-script [FILE] COMMAND [FLAG …]',
    ];
  const flags = ownFlags(command).length === 0 ? '' : '[FLAG …]';
  return [
    ['inventory-script', command.name, operandsText(command), flags]
      .filter((part) => part !== '')
      .join(' '),
  ];
}

/** The operands of a command: `HOST [PATH]`. */
export function operandsText({ operands }: CommandUsage): string {
  return Object.entries(operands)
    .map(([name, { isOptional, isRepeated }]) => {
      const word = isRepeated === true ? `${name} …` : name;
      return isOptional === true ? `[${word}]` : word;
    })
    .join(' ');
}

/** The commands that have a name. */
export function commandEntries(commands: readonly CommandUsage[]): readonly HelpEntry[] {
  return commands
    .filter(({ name }) => name !== '')
    .map((command) => ({
      term: `${command.name} ${operandsText(command)}`.trim(),
      text: command.summary,
    }));
}

/** The operands of a command, with their allowed words. */
export function operandEntries({ operands }: CommandUsage): readonly HelpEntry[] {
  return Object.entries(operands).flatMap(([name, { description, values = {} }]) => [
    { term: name, text: description },
    ...Object.entries(values).map(([value, meaning]) => ({ term: `  ${value}`, text: meaning })),
  ]);
}

/** The flags of a command, without common flags. */
export function ownFlagEntries(command: CommandUsage): readonly HelpEntry[] {
  return ownFlags(command).map(([name, flag]) => flagEntry(name, flag, command));
}

/** The common flags, as this command defines them. */
export function commonFlagEntries(command: CommandUsage): readonly HelpEntry[] {
  return commonFlagsOf(command).map(([name, flag]) => flagEntry(name, flag, command));
}

export function flagEntry(name: string, flag: Flag, command: CommandUsage): HelpEntry {
  const short = flag.short === undefined ? '' : `-${flag.short}, `;
  const isRepeatable = flag.kind === 'names' || flag.kind === 'texts';
  const [format = name] = flag.formats ?? [];
  const implication = format === name ? '' : `; implies --format ${format}`;
  return {
    term: `${short}--${name}${flag.kind === 'boolean' ? '' : ` ${flag.value}`}`,
    text: `${meaningOf(flag)}${implication}${isRepeatable && command.name !== '' ? '; may be repeated' : ''}`,
  };
}

function meaningOf(flag: Flag): string {
  if (flag.kind !== 'choice') return flag.description;
  const [first, ...alternatives] = flag.choices;
  return `${flag.description}: ${[`${first} (default)`, ...alternatives].join(', ')}`;
}

export function section(title: string, entries: readonly HelpEntry[], width: number): string {
  if (entries.length === 0) return '';
  const indent = Math.min(maxOf(entries.map(({ term }) => term.length)) + 4, Math.floor(width / 2));
  const lines = entries.map(({ term, text }) => {
    const body = wrap(text, width, ' '.repeat(indent));
    const head = `  ${term}`;
    return head.length + 2 > indent ? `${head}\n${body}` : `${head}${body.slice(head.length)}`;
  });
  return `${title}:\n${lines.map((line) => `${line}\n`).join('')}`;
}

export function sentence(description: string): string {
  return `${description.charAt(0).toUpperCase()}${description.slice(1)}.`;
}
