/**
 * Defines a command. The parser, `--help`, the manual, the reference, completion and suggestions
 * are all generated from this one definition. Everything except `run` is plain data, so that
 * completion can use it without loading the code. Options are typed by the definitions of flags and
 * operands, so `run` does not need to parse them.
 */
import type { Workload } from '../../base/platform/capacity.js';
import type { CommandResult } from '../terminal/output.js';
import type { Context } from './context.js';

/** The completion candidates for a value: names in the inventory, paths, or fixed words. */
export type Offer =
  | 'hosts'
  /** Hosts, or diagnostic codes if the word contains a slash. */
  | 'hosts-or-codes'
  | 'tags'
  | 'services'
  | 'exports'
  | 'sources'
  | 'groups'
  /** An Ansible host pattern. */
  | 'pattern'
  /** Hosts, tags and services. */
  | 'members'
  /** The tags of plays and tasks. */
  | 'task-tags'
  | 'revisions'
  | 'commands'
  | 'files'
  | 'folders'
  /** Fixed words, which can be combined with commas. */
  | readonly string[];

interface FlagText {
  /** The one-letter form, without its `-`. */
  readonly short?: string;
  readonly description: string;
  /** The values of `--format` that the flag works with. Without `--format`, it implies the first. */
  readonly formats?: readonly [string, ...string[]];
  /** True if only the inventory plugin passes it. The reference describes it, but the help does not. */
  readonly isInternal?: true;
}

interface ValueFlagText extends FlagText {
  /** The placeholder for the value in the help. */
  readonly value: string;
  readonly offers?: Offer;
}

export type Flag =
  | (FlagText & { readonly kind: 'boolean' })
  /** Takes a value and cannot be repeated. */
  | (ValueFlagText & { readonly kind: 'text' })
  /** One of several words; the first is the default. */
  | (ValueFlagText & { readonly kind: 'choice'; readonly choices: readonly [string, ...string[]] })
  /** Repeatable; each value can contain several names, separated by commas. */
  | (ValueFlagText & { readonly kind: 'names' })
  /** Repeatable; values are used literally. */
  | (ValueFlagText & { readonly kind: 'texts' });

/** Flags keyed by name, without the leading `--`, in the order in which the help lists them. */
export type Flags = Readonly<Record<string, Flag>>;

export interface Operand {
  readonly description: string;
  readonly isOptional?: true;
  /** True for a last operand that takes any number of words. */
  readonly isRepeated?: true;
  /** True if `-` stands for standard input or output. */
  readonly takesDash?: boolean;
  /** The allowed words, each with its description. */
  readonly values?: Readonly<Record<string, string>>;
  readonly offers?: Offer;
  /**
   * A noun phrase for the first operand, such as "a host". Used in the error message if an
   * inventory is passed instead.
   */
  readonly names?: string;
}

/** Operands in order, keyed by upper-case name. FILE, the inventory, is passed in the context. */
export type Operands = Readonly<Record<string, Operand>>;

/**
 * The kind of standard output. `text` is for people. `json` is for programs, but people may read it
 * too, so control characters are escaped in both kinds. `verbatim` is for programs only: scripts,
 * configuration files, pages and Ansible's input. `tree` is identical to Ansible's own tree. Output
 * to a terminal is also escaped when it is written (`terminal/output.ts`).
 */
export type OutputKind = 'text' | 'json' | 'tree' | 'verbatim';

/** The kind of output if `flag` has a certain value. A case without a flag always matches. */
export interface PrintCase<Name extends string = string> {
  readonly kind: OutputKind;
  readonly flag?: Name;
  /** The value of the flag: true for a boolean flag, false for a flag that is not set. */
  readonly is?: string | boolean;
}

export type Prints<Name extends string = string> = OutputKind | readonly PrintCase<Name>[];

type FlagValue<F extends Flag> = F extends { readonly kind: 'boolean' }
  ? boolean
  : F extends { readonly kind: 'text' }
    ? string | undefined
    : F extends { readonly kind: 'choice'; readonly choices: readonly (infer Choice)[] }
      ? Choice
      : readonly string[];

type OperandValue<O extends Operand> = O extends { readonly isRepeated: true }
  ? readonly string[]
  : | (O extends { readonly values: infer Values } ? keyof Values & string : string)
    | (O extends { readonly isOptional: true } ? undefined : never);

/** The options of a command, by the names of its flags and operands. */
export type Options<F extends Flags, O extends Operands> = {
  readonly [Name in keyof F]: FlagValue<F[Name]>;
} & { readonly [Name in keyof O]: OperandValue<O[Name]> };

export interface CommandUsage<F extends Flags = Flags, O extends Operands = Operands> {
  /** The name of the command in lower case, with dashes; empty for `--list` and `--host`. */
  readonly name: string;
  /** A short description, in lower case without a final period. */
  readonly summary: string;
  /** The heading that the help lists it under; set in `commands.ts`. */
  readonly task?: string;
  readonly operands: O;
  /** Its own flags; can override common flags. */
  readonly flags: F;
  /** Exit codes that need more than the general meaning, each with a description in lower case. */
  readonly exitCodes?: Readonly<Record<number, string>>;
  readonly examples: readonly [string, ...string[]];
  /**
   * The kind of output, or a list of cases of which the first match applies. The default is text.
   */
  readonly prints: Prints;
  /** False if the command does not use an inventory, except as an operand. */
  readonly isAboutInventory?: false;
  /** True if several `-i` are one environment although the command has `--recursive`, unless that is given. */
  readonly mergesInventories?: true;
  /** Set if the command needs more memory than the inventory itself, and so has lower limits. */
  readonly workload?: Workload;
  /** True for commands that finish quickly and do not show progress. */
  readonly isQuick?: true;
  /** True for commands that can take minutes, and so show progress even without a terminal. */
  readonly logsProgress?: true;
  /** True if the name is read as FILE before `--list`, `--host` or a command. Not for a command that takes a name. */
  readonly yieldsToFile?: true;
}

/** How the text of a command wraps in a terminal. */
export interface Prose {
  /** Matches the lines that are never broken, such as the contents of files. */
  readonly keeps?: RegExp;
  /** True if the paths of installed roles and collections are shortened, in Markdown too. */
  readonly shortensInstalled?: boolean;
}

export interface Command<
  F extends Flags = Flags,
  O extends Operands = Operands,
> extends CommandUsage<F, O> {
  /** Set if its text is for reading only. It then has relative paths, and wraps in a terminal. */
  readonly prose?: Prose;
  /** Throws a `Misuse` if options cannot be combined. */
  run(context: Context, options: Options<F, O>): CommandResult | Promise<CommandResult>;
}

/**
 * Returns the definition with its options typed by its flags and operands. A command that defines
 * either `--json` or `--format json` accepts both, and `run` can read the one that it defines.
 */
export function defineCommand<const F extends Flags, const O extends Operands>(
  command: Command<F, O> & { readonly prints: Prints<keyof NoInfer<F> & string> },
): Command<F, O> {
  return { ...command, flags: { ...command.flags, ...jsonFlags(command.flags) } };
}

function jsonFlags({ format, json }: Flags): Flags {
  const hasJson =
    json === undefined
      ? format?.kind === 'choice' && format.choices.includes('json')
      : json.kind === 'boolean';
  if (!hasJson) return {};
  return {
    format: format ?? {
      kind: 'choice',
      value: 'FORMAT',
      description: 'output format',
      choices: ['text', 'json'],
    },
    json: { kind: 'boolean', description: 'short for --format json', formats: ['json'] },
  };
}
