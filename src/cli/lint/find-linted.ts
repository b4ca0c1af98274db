/** Reads the operands of `lint`, which may be inventories, or parts of the project that these belong to. */
import { displayName, runFolder } from '../../base/source/display-name.js';
import { listEnvironmentsBelow } from '../../tools/discover/environments-below.js';
import { findProjectAbove } from '../../tools/discover/project-above.js';
import { findProjectPart, type ProjectPart } from '../../tools/discover/project-parts.js';
import type { Targets } from '../../tools/discover/targets.js';
import type { Context } from '../arguments/context.js';
import { Misuse } from '../arguments/misuse.js';
import { detectUnconverted, type UnconvertedFlagValues } from '../inventory/unconverted-flags.js';
import { targetsOf, type TargetOptions } from '../several/targets.js';
import { findMissingSource } from '../../ansible/environments/configured-sources.js';

export interface Linted {
  readonly context: Context;
  /** Undefined for a single inventory, or for none. */
  readonly targets: Targets | undefined;
  /** The playbooks and roles among the operands. If there are any, only their findings are shown. */
  readonly parts: readonly ProjectPart[];
  /** True if there are parts, and their project neither has an inventory nor names one. */
  readonly lacksInventory?: boolean;
}

type Options = TargetOptions & UnconvertedFlagValues & { readonly fix: boolean };

export function findLinted(given: Context, options: Options): Linted {
  const isSearch = options.recursive || options.changed === true || options.affected !== undefined;
  const sorted = options.FILE.map((word) => ({
    word,
    part: isSearch ? undefined : findProjectPart(given.system, word),
  }));
  const parts = sorted.flatMap(({ part }) => part ?? []);
  if (parts.length > 0 && options.fix)
    throw new Misuse('--fix changes only inventories, and not a playbook or role');
  const FILE = sorted.flatMap(({ word, part }) => (part ? [] : word));
  // The values of `-i` come first in `files`.
  const files = [...given.files.slice(0, given.files.length - sorted.length), ...FILE];
  const named = { ...given, files, file: files[0] };
  const targets = targetsOf(named, { ...options, FILE });
  if (targets !== undefined) return { context: named, targets, parts };
  const guess = parts.length > 0 ? 'around' : 'below';
  const context = detectUnconverted(named, {
    ...options,
    guesses: options.fix ? undefined : guess,
  });
  return parts.length > 0 && context.isSearched === true && !findMissingSource(context.system)
    ? { ...findAll(context, options), parts }
    : { context, targets, parts };
}

/** A playbook or role serves every environment of its project. Sources that would run are never guessed. */
function findAll(context: Context, options: Options): Omit<Linted, 'parts'> {
  const { cwd } = context.system;
  const hasBelow = listEnvironmentsBelow(context.system, cwd).length > 0;
  const system = hasBelow ? context.system : findProjectAbove(context.system)?.system;
  if (system === undefined || options['run-sources'])
    return { context, targets: undefined, lacksInventory: system === undefined };
  const operands = [displayName(system, runFolder(system))];
  return { context: { ...context, system }, targets: { operands, isRecursive: true } };
}
