/**
 * The full command line: parses the arguments as `commands.ts` defines them, runs the command and
 * returns its result. Incorrect usage exits with code 2.
 */
import { withSharedSessions } from '../ansible/ask/shared-sessions.js';
import { includingDisabled } from '../base/platform/include-disabled.js';
import { collectNotices } from '../base/platform/notices.js';
import type { System } from '../base/platform/system.js';
import { asVerbose } from '../base/platform/verbosity.js';
import { shellWord } from '../base/text/shell-word.js';
import { escapeControls } from '../base/text/terminal.js';
import type { Context } from './arguments/context.js';
import type { Command, CommandUsage } from './arguments/define-command.js';
import { markDashedFiles } from './arguments/dashed-files.js';
import {
  commandFirst,
  commandOf,
  valueFlags,
  withoutInventoryWord,
} from './arguments/file-first.js';
import { helpText } from './arguments/help.js';
import { checkCommand, Misuse, misuse } from './arguments/misuse.js';
import { readFiles, readOptions, type ParsedArguments } from './arguments/read-options.js';
import { shortHelpText } from './arguments/short-help.js';
import { yargsParse } from './arguments/yargs-parse.js';
import { withOutputFormat } from './arguments/output-format.js';
import { commands as allCommands } from './commands.js';
import type { TypedLine } from './inventory/suggest-command.js';
import { optimizeLate } from './optimize-late.js';
import { terminalWidth, type CommandResult } from './terminal/output.js';
import { outputKind, safeResult } from './terminal/safe-output.js';
import { withRelativeNames, withShortNames, wrapResult } from './terminal/prose.js';
import { withScreen } from './terminal/screen.js';
import { withProgress } from './terminal/progress.js';
import { expectWorkload } from '../base/platform/capacity.js';
import { versionText } from '../base/platform/version.js';
import { withReplyStore } from '../ansible/ordinary/reply-store.js';
import { rememberingGit } from '../base/git/run-git.js';

/** Like `runProgram`, but knows the terminal of this process, and shows progress during long runs. */
export async function runWithProgress(
  machine: System,
  args: readonly string[],
  scriptPath: string,
): Promise<CommandResult> {
  const system = withScreen(machine, terminalWidth);
  const ordered = commandFirst(withOwnSpellings(args), allCommands);
  const command = commandOf(ordered, allCommands);
  const isQuick = command?.isQuick === true;
  if (command !== undefined && 'extra-vars' in command.flags) optimizeLate();
  if (command?.workload !== undefined) expectWorkload(command.workload);
  if (isQuick || ordered.includes('--watch') || chooseHelp(ordered, valueFlags(allCommands)))
    return await runProgram(system, args, scriptPath);
  // The progress line would overwrite Ansible's password prompt.
  if (ordered.some((word) => /^--ask-vault-pass$|^-J$|(?:^|[@=])prompt$/.test(word)))
    return await runProgram(system, args, scriptPath);
  return await withProgress(system, (watched) => runProgram(watched, args, scriptPath), {
    logsProgress: command?.logsProgress === true,
  });
}

/**
 * Runs the command in `args`, one of `commands`. `scriptPath` is the path by which the program was
 * started. The command without a name runs if none is specified.
 */
export async function runProgram(
  system: System,
  args: readonly string[],
  scriptPath: string,
  commands: readonly Command[] = allCommands,
): Promise<CommandResult> {
  const takesValue = valueFlags(commands);
  const spelled = withoutInventoryWord(system, withOwnSpellings(args), commands);
  const ordered = commandFirst(markDashedFiles(system, spelled), commands);
  const selectedCommand = commandOf(ordered, commands);
  if (selectedCommand === undefined) throw new Error('the command without a name is missing');
  const writeHelp = chooseHelp(ordered, takesValue);
  if (writeHelp !== undefined)
    return {
      exitCode: 0,
      stdout: writeHelp(selectedCommand, commands, terminalWidth('stdout')),
      stderr: '',
    };
  try {
    const words = joinDashes(ordered, takesValue);
    const takesDash = Object.values(selectedCommand.operands).some((each) => each.takesDash);
    if (words.includes('-') && !takesDash)
      throw new Misuse(
        'cannot read an inventory from standard input; specify a file (included paths are relative to it)',
      );
    if (selectedCommand.name === '') checkCommand(system, words, commands);
    const parsed = withOutputFormat(selectedCommand, await yargsParse(selectedCommand, words));
    if (parsed.version === true) return { exitCode: 0, stdout: versionText(), stderr: '' };
    const context = {
      system: parsed.verbose === true ? asVerbose(system) : system,
      scriptPath,
      commandLine: describeCommandLine(selectedCommand, ordered),
      ...readCommon(selectedCommand, parsed, commands),
    };
    const answer = await runInFormat(selectedCommand, context, parsed);
    const result = await addPlaybookAdvice(answer, {
      system,
      command: selectedCommand,
      args: ordered,
      commands,
    });
    return safeResult(system, result, outputKind(selectedCommand, parsed), context.colour);
  } catch (error) {
    if (!(error instanceof Misuse)) throw error;
    const { suggestOwnCommand } = await import('./inventory/suggest-command.js');
    const help = suggestOwnCommand({ system, command: selectedCommand, args: ordered, commands });
    return misuse(error, selectedCommand, spelled, { commands, help });
  }
}

/**
 * Points to `--playbook` if a command has failed on a playbook among its operands. The command runs
 * first, because `site.yml` may also be a host, the path of a variable, or a file on a host.
 */
async function addPlaybookAdvice(result: CommandResult, line: TypedLine): Promise<CommandResult> {
  const hasFailed = result.exitCode === 1 && result.stdout === '';
  if (!hasFailed || !line.args.some((word) => /\.ya?ml$/.test(word))) return result;
  const { suggestPlaybookFlag } = await import('./inventory/suggest-command.js');
  const advice = suggestPlaybookFlag(line);
  return advice === undefined
    ? result
    : { ...result, stderr: `${result.stderr}inventory-script: ${escapeControls(advice)}\n` };
}

/** Ansible has two names for these flags. */
function withOwnSpellings(args: readonly string[]): readonly string[] {
  return args.map((word) =>
    word
      .replace(/^--vault-pass-file(?==|$)/, '--vault-password-file')
      .replace(/^--ask-vault-password$/, '--ask-vault-pass'),
  );
}

/** Only the format `text` is prose. The others are the same in a terminal and in a pipe. */
async function runInFormat(
  command: Command,
  given: Context,
  parsed: ParsedArguments,
): Promise<CommandResult> {
  const isJson = parsed.format === 'json' || parsed.json === true;
  const context =
    command.prose?.shortensInstalled && !isJson
      ? { ...given, system: withShortNames(given.system) }
      : given;
  const isText = (parsed.format ?? 'text') === 'text' && parsed.json !== true;
  if (command.prose === undefined || !(isText || parsed.format === 'markdown'))
    return await runWithNotices(command, context, parsed);
  const system = withRelativeNames(context.system);
  const result = await runWithNotices(command, { ...context, system }, parsed);
  return isText ? wrapResult(system, result, command.prose) : result;
}

interface DisabledOptions {
  readonly 'include-disabled'?: boolean;
  readonly disabled?: boolean;
}

/** Prints remarks such as the age of live snapshots, except to Ansible. */
async function runWithNotices(
  command: Command,
  context: Context,
  parsed: ParsedArguments,
): Promise<CommandResult> {
  const notices = new Set<string>();
  const system = command.name === '' ? context.system : collectNotices(context.system, notices);
  const options = readOptions(command, parsed);
  const withCaches = addReplyStore(addGitMemory(addDisabled(system, options), options), options);
  const prepared = await addExtraVars(withCaches, options);
  const run = async (forCommand: System): Promise<CommandResult> =>
    await command.run({ ...context, system: forCommand }, options);
  const result = await ('run-sources' in options
    ? withSharedSessions(prepared, run)
    : run(prepared));
  const lines = [...notices].map((notice) => `inventory-script: ${notice}\n`);
  return { ...result, stderr: lines.join('') + result.stderr };
}

/** `hosts --disabled` needs the disabled hosts too. */
function addDisabled(system: System, options: DisabledOptions): System {
  const isAsked = options['include-disabled'] === true || options.disabled === true;
  return isAsked ? includingDisabled(system) : system;
}

/** The commands that read ordinary inventories ask Git the same about each. With `--watch`, the answers may change. */
function addGitMemory(system: System, options: { readonly watch?: boolean }): System {
  return 'run-sources' in options && options.watch !== true ? rememberingGit(system) : system;
}

/** The commands that read ordinary inventories keep Ansible's replies. */
function addReplyStore(system: System, options: { readonly 'no-cache'?: boolean }): System {
  if (!('run-sources' in options) || options['no-cache'] === true) return system;
  return withReplyStore(system, async (scope) => {
    const { openReplies } = await import('../ansible/cache/replies.js');
    return openReplies(system, scope);
  });
}

async function addExtraVars(system: System, options: object): Promise<System> {
  const { 'extra-vars': args = [] }: { readonly 'extra-vars'?: readonly string[] } = options;
  if (args.length === 0) return system;
  const { findExtraVarsFault, withExtraVars } = await import('../ansible/vars-files/extra-vars.js');
  const own = withExtraVars(system, args);
  const fault = findExtraVarsFault(own);
  if (fault !== undefined) throw new Misuse(fault);
  return own;
}

/**
 * Converts `--set-file -` to `--set-file=-`, because yargs does not treat a single dash as a value.
 */
function joinDashes(args: readonly string[], takesValue: ReadonlySet<string>): string[] {
  return args.flatMap((argument, index) => {
    if (argument === '-' && takesValue.has(args[index - 1] ?? '')) return [];
    return args[index + 1] === '-' && takesValue.has(argument) ? [`${argument}=-`] : [argument];
  });
}

/** The help that `--help` or `-h` asks for; undefined if neither is given, other than as the value of a flag. */
function chooseHelp(
  args: readonly string[],
  takesValue: ReadonlySet<string>,
): typeof helpText | undefined {
  const flags = args.filter((_, index) => !takesValue.has(args[index - 1] ?? ''));
  if (flags.includes('--help')) return helpText;
  return flags.includes('-h') ? shortHelpText : undefined;
}

/** The part of the context that comes from the common flags and the list of commands. */
function readCommon(
  command: CommandUsage,
  parsed: ParsedArguments,
  commands: readonly CommandUsage[],
): Omit<Context, 'system' | 'scriptPath'> {
  const files = readFiles(command, parsed);
  return {
    files,
    file: files[0],
    canRecurse: command.flags.recursive !== undefined,
    mergesInventories: command.mergesInventories,
    takesOrdinary: command.flags['run-sources'] !== undefined,
    takesHosts: command.name !== '' && command.flags.host !== undefined,
    colour: colourOf(parsed),
    commandNames: commands.map(({ name }) => name),
    helpFor(name) {
      const usage = commands.find((candidate) => candidate.name === name);
      return usage && helpText(usage, commands, terminalWidth('stdout'));
    },
  };
}

/** The arguments of `-e` may be secrets. */
function describeCommandLine({ name }: CommandUsage, args: readonly string[]): string {
  const hasValues = args.some((word) => /^(?:-e|--extra-vars)/.test(word));
  return hasValues ? `${name} …` : args.map(shellWord).join(' ');
}

/** `--color`, `--no-color`, or neither. */
function colourOf(parsed: ParsedArguments): boolean | undefined {
  if (parsed['no-color'] === true) return false;
  return parsed.color === true ? true : undefined;
}
