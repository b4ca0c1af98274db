/**
 * Implements `inventory-script __complete SHELL WORD…`, which completes the word at the cursor. The
 * words run from the program's name up to the cursor. The first line of the output is the fallback
 * if no candidate matches: `files`, `folders` or `nothing`. Each following line has a candidate, a
 * tab and a description. Never fails and prints nothing else.
 */
import { basename, resolve } from 'node:path';
import { codes } from '../../base/diagnostics/codes.js';
import { safeName, serviceGroup } from '../../inventory/model/safe-name.js';
import type { System } from '../../base/platform/system.js';
import { findInventory } from '../../ansible/environments/find-inventory.js';
import type { CommandUsage, Flag, Offer as Offered } from '../arguments/define-command.js';
import { flagsOf, knownFlags } from '../arguments/known-flags.js';
import { usages as allUsages } from '../usage.js';
import { revisionsAround } from './revisions.js';
import { loadNames, loadOrdinaryGroups, type InventoryNames } from './load-names.js';
import { isUnsafe } from '../../base/text/terminal.js';
import { listTaskTags } from './task-tags.js';

interface ShellWord {
  readonly word: string;
  readonly description?: string;
}

interface ShellOffer {
  readonly fallback: 'files' | 'folders' | 'nothing';
  readonly candidates: readonly ShellWord[];
}

/** A flag with its name. */
interface NamedFlag {
  readonly name: string;
  readonly flag: Flag;
}

/** The words before the cursor, parsed. */
interface ShellContext {
  readonly system: System;
  readonly scriptPath: string;
  readonly usages: readonly CommandUsage[];
  /** The command on the line, or the unnamed default command if there is none yet. */
  readonly usage: CommandUsage;
  readonly file: string | undefined;
  /** The operands of the command so far. */
  readonly operandCount: number;
  readonly usedFlags: ReadonlySet<string>;
  /** The flag whose value is being completed. */
  readonly pendingFlag: NamedFlag | undefined;
}

const nothing: ShellOffer = { fallback: 'nothing', candidates: [] };

/** Completes the last of `words`, and returns the output for the shell script. */
export function complete(
  system: System,
  words: readonly string[],
  scriptPath: string,
  usages: readonly CommandUsage[] = allUsages,
): string {
  const [name = '', ...typed] = words;
  const current = typed.pop() ?? '';
  const executedInventory = /\.ya?ml$/.test(basename(name)) ? name : undefined;
  const context = { system, scriptPath, usages, ...readWords(usages, typed, executedInventory) };
  const { fallback, candidates } = offer(context, current);
  const lines = candidates.map(({ word, description }) =>
    description === undefined ? word : `${word}\t${description}`,
  );
  return [fallback, ...lines].map((line) => `${line}\n`).join('');
}

function readWords(
  usages: readonly CommandUsage[],
  words: readonly string[],
  executedInventory: string | undefined,
): Pick<ShellContext, 'usage' | 'file' | 'operandCount' | 'usedFlags' | 'pendingFlag'> {
  const program = usages.find(({ name }) => name === '');
  if (program === undefined) throw new Error('the command without a name is missing');
  let usage = program;
  let file = executedInventory;
  let operandCount = 0;
  let pendingFlag: NamedFlag | undefined;
  const usedFlags = new Set<string>();
  for (const word of words) {
    if (pendingFlag !== undefined) {
      if (pendingFlag.name === 'inventory') file = word;
      pendingFlag = undefined;
    } else if (word.startsWith('-')) {
      const [spelling = '', value] = word.split('=');
      const named = findFlag(usages, usage, spelling);
      if (named === undefined) continue;
      const { name, flag } = named;
      if (flag.kind !== 'names' && flag.kind !== 'texts') usedFlags.add(name);
      if (name === 'inventory' && value !== undefined) file = value;
      pendingFlag = flag.kind === 'boolean' || value !== undefined ? undefined : named;
    } else {
      const command = usage === program ? usages.find(({ name }) => name === word) : undefined;
      if (command !== undefined) usage = command;
      else {
        if (usage === program || operandAt(usage, operandCount)?.name === 'FILE') file = word;
        operandCount += usage === program ? 0 : 1;
      }
    }
  }
  return { usage, file, operandCount, usedFlags, pendingFlag };
}

/** Looks up a flag by its spelling, first in the current command and then in the others. */
function findFlag(
  usages: readonly CommandUsage[],
  usage: CommandUsage,
  spelling: string,
): NamedFlag | undefined {
  for (const [name, flag] of [...flagsOf(usage), ...knownFlags(usages)])
    if (spelling === `--${name}` || (flag.short !== undefined && spelling === `-${flag.short}`))
      return { name, flag };
  return undefined;
}

function offer(context: ShellContext, current: string): ShellOffer {
  const { usages, usage, pendingFlag, usedFlags } = context;
  if (pendingFlag !== undefined) return offerFlagValue(context, pendingFlag, current, '');
  const [, name, value] = /^(--[\w-]+)=(.*)$/.exec(current) ?? [];
  const assigned = name === undefined ? undefined : findFlag(usages, usage, name);
  if (assigned !== undefined && assigned.flag.kind !== 'boolean' && value !== undefined)
    return offerFlagValue(context, assigned, value, `--${assigned.name}=`);
  if (current.startsWith('-')) {
    const unusedFlags = [...flagsOf(usage)].filter(([flag]) => !usedFlags.has(flag));
    return {
      fallback: 'nothing',
      candidates: matchPrefix(
        unusedFlags.map(([flag, { description }]) => ({ word: `--${flag}`, description })),
        current,
      ),
    };
  }
  if (usage.name === '') {
    const named = usages
      .filter((command) => command.name !== '')
      .map((command) => ({ word: command.name, description: command.summary }));
    return {
      fallback: context.file === undefined ? 'files' : 'nothing',
      candidates: matchPrefix(named, current),
    };
  }
  return offerOperand(context, current);
}

function offerOperand(context: ShellContext, current: string): ShellOffer {
  const operand = operandAt(context.usage, context.operandCount);
  if (operand === undefined) return nothing;
  const { values, offers } = operand;
  if (values === undefined) return offerValue(context, offers, current, '');
  const words = Object.entries(values).map(([word, description]) => ({ word, description }));
  return { fallback: 'nothing', candidates: matchPrefix(words, current) };
}

/** Completes the value of a flag; `prefix` is the text before it in the same word. */
function offerFlagValue(
  context: ShellContext,
  { name, flag }: NamedFlag,
  current: string,
  prefix: string,
): ShellOffer {
  if (flag.kind === 'boolean') return nothing;
  if (flag.kind === 'choice') {
    // The choices of another command do not apply here.
    const choices = flagsOf(context.usage).has(name) ? flag.choices : [];
    return offerWords(choices, current, prefix);
  }
  return flag.kind === 'names'
    ? offerListed(context, flag.offers, current, prefix)
    : offerValue(context, flag.offers, current, prefix);
}

/** Completes the last of several comma-separated names, without repeating names. */
function offerListed(
  context: ShellContext,
  offers: Offered | undefined,
  current: string,
  prefix: string,
): ShellOffer {
  const lead = /^.*,/.exec(current)?.[0] ?? '';
  const chosen = typeof offers === 'string' ? lead.split(',') : [];
  const { fallback, candidates } = offerValue(
    context,
    offers,
    current.slice(lead.length),
    prefix + lead,
  );
  const isChosen = (word: string): boolean =>
    chosen.includes(word.slice(prefix.length + lead.length));
  return { fallback, candidates: candidates.filter(({ word }) => !isChosen(word)) };
}

function offerValue(
  context: ShellContext,
  offers: Offered | undefined,
  current: string,
  prefix: string,
): ShellOffer {
  switch (offers) {
    case undefined:
      return nothing;
    case 'files':
    case 'folders':
      return { fallback: offers, candidates: [] };
    case 'revisions': {
      const { system } = context;
      const words = revisionsAround(system, system.cwd);
      return { ...offerWords(words, current, prefix), fallback: 'files' };
    }
    case 'task-tags':
      return offerWords(listTaskTags(context.system), current, prefix);
    case 'commands':
      return offerWords(
        context.usages.map(({ name }) => name).filter((name) => name !== ''),
        current,
        prefix,
      );
    case 'groups':
      return offerWords(groupsFor(context), current, prefix);
    case 'pattern': {
      const names = namesFor(context);
      const lead = /^(?:.*[,:])?[&!]?/.exec(current)?.[0] ?? '';
      const words = [...groupsOf(names), ...names.hosts];
      return offerWords(words, current.slice(lead.length), prefix + lead);
    }
    case 'members': {
      const { hosts, tags, services } = namesFor(context);
      return offerWords([...tags, ...services, ...hosts], current, prefix);
    }
    case 'hosts-or-codes':
      return offerWords(
        current.includes('/') ? Object.keys(codes) : namesFor(context).hosts,
        current,
        prefix,
      );
    case 'hosts':
    case 'tags':
    case 'services':
    case 'exports':
    case 'sources':
      return offerWords(namesFor(context)[offers] ?? [], current, prefix);
    default:
      return offerWords(offers, current, prefix);
  }
}

function offerWords(words: readonly string[], current: string, prefix: string): ShellOffer {
  return {
    fallback: 'nothing',
    candidates: matchPrefix(
      [...new Set(words)].map((word) => ({ word: prefix + word })),
      prefix + current,
    ),
  };
}

/** The groups of all tags and services, plus Ansible's built-in groups. */
function groupsOf({ tags, services }: InventoryNames): readonly string[] {
  return ['all', 'ungrouped', ...tags.map(safeName), ...services.map((name) => serviceGroup(name))];
}

function operandAt(
  { operands }: CommandUsage,
  index: number,
): (CommandUsage['operands'][string] & { readonly name: string }) | undefined {
  const entries = Object.entries(operands);
  const [name, operand] =
    entries[index] ?? entries.find(([, { isRepeated }]) => isRepeated === true) ?? [];
  return name === undefined || operand === undefined ? undefined : { ...operand, name };
}

const noNames: InventoryNames = { hosts: [], tags: [], services: [], exports: [] };

function groupsFor(context: ShellContext): readonly string[] {
  const file = expandFile(context);
  const ordinary = loadOrdinaryGroups(
    context.system,
    file === undefined ? [] : [file],
    context.scriptPath,
  );
  return ordinary ? [...groupsOf(noNames), ...ordinary] : groupsOf(namesFor(context));
}

function expandFile({ system, file }: ShellContext): string | undefined {
  return file?.replace(/^~(?=\/)/, system.env.HOME ?? '');
}

function namesFor(context: ShellContext): InventoryNames {
  const { system, scriptPath } = context;
  const located = findInventory(system, { file: expandFile(context), scriptPath });
  return 'path' in located ? loadNames(system, resolve(system.cwd, located.path)) : noNames;
}

function matchPrefix(candidates: readonly ShellWord[], current: string): readonly ShellWord[] {
  return candidates.filter(
    ({ word }) => word.startsWith(current) && !/\s/.test(word) && !isUnsafe(word),
  );
}
