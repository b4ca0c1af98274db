/**
 * Turns a command line in Ansible's words, such as `--graph web`, into the one that works here.
 * Loads late: only incorrect usage needs it.
 */
import { resolve } from 'node:path';
import { parseArgs } from 'node:util';
import type { System } from '../../base/platform/system.js';
import { shellWord } from '../../base/text/shell-word.js';
import { suggestEnvironments } from '../../tools/discover/environments-below.js';
import { findEnvironment } from '../../tools/discover/find-environment.js';
import type { CommandUsage } from '../arguments/define-command.js';
import { flagsOf, knownFlags } from '../arguments/known-flags.js';
import { commandFor } from '../../base/text/own-command.js';
import { findFormat } from '../../ansible/environments/source-format.js';

interface Words {
  /** The last value of a flag, or true for a switch. */
  readonly flags: Readonly<Record<string, string | boolean | undefined>>;
  /** Without the name of the command. */
  readonly operands: readonly string[];
  readonly inventories: readonly string[];
}

/** `args` start with the name of the command, if it has one. Undefined if they have nothing of Ansible's. */
export function suggestOwnCommand(
  system: System,
  command: CommandUsage,
  args: readonly string[],
  commands: readonly CommandUsage[],
): string | undefined {
  // `-list` is a misspelled `--list`, and not `-l ist`.
  if (args.some((word) => /^-[^-]/.test(word) && flagsOf(command).has(word.slice(1))))
    return undefined;
  const words = readWords(system, command, args, commands);
  if (command.name === 'import') return suggestImport(system, words, args);
  const own = translate(system, command, words);
  if (own === undefined) return undefined;
  const [file, ...others] = words.inventories;
  const all = [...own, ...others.flatMap((source) => ['-i', source])];
  return `run \`${commandFor(file)(all.map(shellWord).join(' '))}\``;
}

function readWords(
  system: System,
  { name }: CommandUsage,
  args: readonly string[],
  commands: readonly CommandUsage[],
): Words {
  const options = Object.fromEntries(
    [...knownFlags(commands)].map(([flag, { kind, short }]) => {
      const type = kind === 'switch' ? 'boolean' : 'string';
      return [flag, { type, ...(short !== undefined && { short }) }] as const;
    }),
  );
  const parsed = parseArgs({ args: [...args], options, strict: false, tokens: true });
  const operands = parsed.positionals.slice(name === '' ? 0 : 1);
  const files = operands.filter((word) => name === '' && findFormat(system, [word]) !== 'unknown');
  const flagged = parsed.tokens.flatMap((token) =>
    token.kind === 'option' && token.name === 'inventory' ? (token.value ?? []) : [],
  );
  return {
    flags: parsed.values,
    operands: operands.filter((word) => !files.includes(word)),
    inventories: [...flagged, ...files],
  };
}

function translate(system: System, command: CommandUsage, words: Words): string[] | undefined {
  const { flags, operands } = words;
  const isForeign = (name: string): boolean =>
    flags[name] !== undefined && !flagsOf(command).has(name);
  const [first] = operands.filter((word) => !isPlaybook(word));
  const limit = typeof flags.limit === 'string' ? flags.limit : undefined;
  if (isForeign('graph') || (command.name === 'graph' && isForeign('limit')))
    return ['graph', ...present(first ?? limit), ...(flags.vars ? ['--vars'] : [])];
  if (isForeign('list-hosts')) return ['hosts', ...present(first), ...copy(words, 'limit')];
  if (['list-tasks', 'tags', 'skip-tags'].some(isForeign)) {
    const host = command.name === '' || 'HOST' in command.operands ? first : undefined;
    const playbooks = operands.filter(isPlaybook).flatMap((path) => ['--playbook', path]);
    const rest = copy(words, 'playbook', 'tags', 'skip-tags');
    return ['tasks', host ?? limit ?? 'HOST', ...playbooks, ...rest];
  }
  if (['yaml', 'y'].some(isForeign)) return listAsYaml(system, words);
  return isForeign('limit') && limit !== undefined
    ? listHosts(command, limit, operands)
    : undefined;
}

/** `hosts` is the command that takes a pattern, and it can show values too. */
function listHosts({ name }: CommandUsage, pattern: string, operands: Words['operands']): string[] {
  const [variable] = name === 'explain' && operands.length === 1 ? operands : [];
  if (variable !== undefined) return ['hosts', pattern, '--columns', `host,vars.${variable}`];
  return ['hosts', pattern, ...(name === '' || name === 'show' ? ['--vars'] : [])];
}

/** Only `show` prints YAML, and it needs a typed inventory. JSON is YAML too. */
function listAsYaml(system: System, words: Words): string[] {
  const located = findEnvironment(system, { files: words.inventories, scriptPath: '.' });
  const { host } = words.flags;
  return located.ok && located.value.typed.length > 0
    ? ['show', ...copy(words, 'host'), '--format', 'yaml']
    : ['hosts', ...present(typeof host === 'string' ? host : undefined), '--vars'];
}

/** The operand may be a source, or a whole project. */
function suggestImport(
  system: System,
  { operands: [word] }: Words,
  args: readonly string[],
): string | undefined {
  const path = resolve(system.cwd, word ?? '');
  if (word === undefined || system.kindOf(path) === undefined) return undefined;
  const commandLine = args.toSpliced(args.lastIndexOf(word), 1).map(shellWord).join(' ');
  const request = { scriptPath: '', takesUnconverted: true, commandLine };
  const below =
    system.kindOf(path) === 'folder' ? suggestEnvironments(system, path, request) : undefined;
  return below ?? `run \`${commandFor(word)(commandLine)}\``;
}

function isPlaybook(word: string): boolean {
  return /\.ya?ml$/.test(word);
}

function present(word: string | undefined): readonly string[] {
  return word === undefined ? [] : [word];
}

function copy({ flags }: Words, ...names: readonly string[]): readonly string[] {
  return names.flatMap((name) => {
    const value = flags[name];
    return typeof value === 'string' ? [`--${name}`, value] : [];
  });
}
