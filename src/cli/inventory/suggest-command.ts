/**
 * Turns a command line in Ansible's words, such as `--graph web` or `tasks web1 site.yml`, into
 * the one that works here.
 * Loads late: only incorrect usage and failed commands need it.
 */
import { resolve } from 'node:path';
import { parseArgs } from 'node:util';
import type { System } from '../../base/platform/system.js';
import { shellWord } from '../../base/text/shell-word.js';
import { suggestEnvironments } from '../../ansible/environments/suggest-environments.js';
import { findEnvironment } from '../../ansible/environments/find-environment.js';
import type { CommandUsage } from '../arguments/define-command.js';
import { flagsOf, knownFlags } from '../arguments/known-flags.js';
import { commandFor } from '../../base/text/own-command.js';
import { findFormat, readLeniently } from '../../ansible/environments/source-format.js';
import { looksLikePlaybook } from '../../ansible/files/file-kind.js';

/** A command line as the user typed it. */
export interface TypedLine {
  readonly system: System;
  readonly command: CommandUsage;
  /** They start with the name of the command, if it has one. */
  readonly args: readonly string[];
  readonly commands: readonly CommandUsage[];
}

interface TypedFlag {
  readonly name: string;
  readonly value: string | undefined;
}

interface Words {
  /** The last value of a flag, or true for a boolean flag. */
  readonly flags: Readonly<Record<string, string | boolean | undefined>>;
  /** Each flag in order, except `-i`. */
  readonly typedFlags: readonly TypedFlag[];
  /** Without the name of the command. */
  readonly operands: readonly string[];
  readonly inventories: readonly string[];
}

/** Undefined if the line has nothing of Ansible's. */
export function suggestOwnCommand(line: TypedLine): string | undefined {
  const { system, command, args } = line;
  // `-list` is a misspelled `--list`, and not `-l ist`.
  if (args.some((word) => /^-[^-]/.test(word) && flagsOf(command).has(word.slice(1))))
    return undefined;
  const words = readWords(line);
  if (command.name === 'import') return suggestImport(system, words, args);
  const ofSlip = suggestPlaybookFlag(line) ?? suggestTagFlag(command, words);
  if (ofSlip !== undefined) return ofSlip;
  const translated = translate(system, command, words);
  return translated && suggestRun(translated, words.inventories);
}

/** The command that does with a playbook what the user wants. `hosts` reads one only for the values that it uses. */
function choosePlaybookCommand(
  { name, operands }: CommandUsage,
  { flags }: Words,
): string | undefined {
  const usesValues = (flags.vars ?? flags.where ?? flags.columns) !== undefined;
  if ('HOST' in operands || (name === 'hosts' && usesValues)) return name;
  if (name === 'show') return 'explain';
  return name === 'hosts' || name === 'graph' ? 'tasks' : undefined;
}

/** For a playbook in the place of an operand or of the inventory. Undefined if there is none, or a flag is wrong too. */
export function suggestPlaybookFlag(line: TypedLine): string | undefined {
  const { system, command, commands } = line;
  const words = readWords(line);
  const target = commands.find(({ name }) => name === choosePlaybookCommand(command, words));
  if (target === undefined) return undefined;
  const playbooks = [...words.operands, ...words.inventories].filter(
    (word) => isPlaybook(word) && holdsPlays(system, word),
  );
  const typedFlags = words.typedFlags.map((flag) => withTagSpelling(command, flag));
  const [first] = playbooks;
  if (first === undefined || !hasFlags(command, typedFlags)) return undefined;
  // These two forms of `explain` take no playbook.
  if ((words.flags.group ?? words.flags.at) !== undefined) return undefined;
  const isOther = (word: string): boolean => !playbooks.includes(word);
  // A command that lacks HOST may have the inventory as its operand.
  const files = words.operands.filter(
    (word) => target !== command && isOther(word) && findFormat(system, [word]) !== 'unknown',
  );
  // The operand of `hosts` and `graph` may be a group, which `tasks` does not take.
  const keepsOperands = target === command || command.name === 'show';
  const operands = words.operands.filter(
    (word) => keepsOperands && isOther(word) && !files.includes(word),
  );
  const suggested = [
    target.name,
    ...fillOperands(target, { ...words, operands }),
    ...playbooks.flatMap((path) => ['--playbook', path]),
    ...(target === command ? typedFlags.flatMap(spellFlag) : []),
  ];
  return `${first} is a playbook: ${suggestRun(suggested, [...words.inventories.filter(isOther), ...files])}`;
}

function holdsPlays(system: System, word: string): boolean {
  const path = resolve(system.cwd, word);
  return system.kindOf(path) === 'file' && looksLikePlaybook(readLeniently(system, path).text);
}

/** A missing HOST is that of `--host` or `--limit`. Any other missing operand is shown by its name. */
function fillOperands(command: CommandUsage, { operands, flags }: Words): readonly string[] {
  const host = [flags.host, flags.limit].find(
    (value): value is string => typeof value === 'string' && /^[\w.-]+$/.test(value),
  );
  return Object.entries(command.operands).flatMap(([name, { isOptional }], index) => {
    if (name === 'HOST') return [operands[index] ?? host ?? name];
    return isOptional ? present(operands[index]) : [operands[index] ?? name];
  });
}

/** For `--tags` in place of `--tag`, or the reverse. */
function suggestTagFlag(command: CommandUsage, words: Words): string | undefined {
  const typedFlags = words.typedFlags.map((flag) => withTagSpelling(command, flag));
  if (hasFlags(command, words.typedFlags) || !hasFlags(command, typedFlags)) return undefined;
  if (command.name === '' && words.flags.list === undefined) return undefined;
  const name = command.name === '' ? [] : [command.name];
  return suggestRun(
    [...name, ...words.operands, ...typedFlags.flatMap(spellFlag)],
    words.inventories,
  );
}

/** Gives `--tag` and `--tags` the spelling that the command has. */
function withTagSpelling({ flags }: CommandUsage, flag: TypedFlag): TypedFlag {
  const spellings = ['tag', 'tags'];
  const name = spellings.includes(flag.name) ? spellings.find((each) => each in flags) : undefined;
  return name === undefined ? flag : { ...flag, name };
}

function hasFlags(command: CommandUsage, flags: readonly TypedFlag[]): boolean {
  return flags.every(({ name }) => flagsOf(command).has(name));
}

/** The values of `-e` may be secrets, so only the name of a file is repeated. */
function spellFlag({ name, value }: TypedFlag): readonly string[] {
  const isHidden = name === 'extra-vars' && value?.startsWith('@') !== true;
  return [`--${name}`, ...present(isHidden ? 'VARS' : value)];
}

function suggestRun(words: readonly string[], [file, ...others]: readonly string[]): string {
  const all = [...words, ...others.flatMap((source) => ['-i', source])];
  return `run \`${commandFor(file)(all.map(shellWord).join(' '))}\``;
}

function readWords({ system, command: { name }, args, commands }: TypedLine): Words {
  const options = Object.fromEntries(
    [...knownFlags(commands)].map(([flag, { kind, short }]) => {
      const type = kind === 'boolean' ? 'boolean' : 'string';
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
    typedFlags: parsed.tokens.flatMap((token) =>
      token.kind === 'option' && token.name !== 'inventory'
        ? [{ name: token.name, value: token.value }]
        : [],
    ),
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
  if (command.name === 'show' && isForeign('playbook'))
    return [
      'explain',
      typeof flags.host === 'string' ? flags.host : 'HOST',
      ...copy(words, 'playbook'),
    ];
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
  const request = { scriptPath: '', takesOrdinary: true, commandLine };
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
