/** The operands and flags that make a command work on several inventories. */
import type { Targets } from '../../analysis/discover/targets.js';
import type { Context } from '../arguments/context.js';
import type { Flags, Operand } from '../arguments/define-command.js';
import { Misuse } from '../arguments/misuse.js';

export const filesOperand = {
  description: 'one or more inventories: files, or folders that contain inventory.yaml',
  isOptional: true,
  isRepeated: true,
  offers: 'files',
} as const satisfies Operand;

export const targetFlags = {
  recursive: {
    kind: 'boolean',
    short: 'r',
    description:
      'use every inventory below the given folders or the working directory, except those that Git ignores; beside a named one, skip those that are encrypted or dynamic',
  },
  affected: {
    kind: 'text',
    value: 'REVISIONS',
    description:
      'only inventories that a change can affect: HEAD for uncommitted changes, main...HEAD for a branch',
    offers: 'revisions',
  },
  changed: {
    kind: 'boolean',
    description:
      'treat each FILE as a changed file and use the inventories that depend on it (for Git hooks)',
  },
} as const satisfies Flags;

/** For a command that shows what the environments have. */
export const acrossFlag = {
  recursive: {
    ...targetFlags.recursive,
    description:
      'answer for every environment below the working directory, or below the folders of -i',
  },
} as const satisfies Flags;

export interface TargetOptions {
  readonly FILE: readonly string[];
  readonly recursive: boolean;
  readonly affected?: string | undefined;
  readonly changed?: boolean;
}

/** For a command without FILE operands: the values of `-i`, or else the working directory, are searched. */
export function searchTargets({ files }: Context): Targets {
  return {
    operands: files.length === 0 ? ['.'] : files,
    flagCount: files.length,
    isRecursive: true,
  };
}

/** Returns undefined if the command line specifies a single inventory. */
export function targetsOf(
  { files }: Context,
  { FILE, recursive, affected, changed = false }: TargetOptions,
): Targets | undefined {
  if (changed && affected !== undefined)
    throw new Misuse('--affected and --changed cannot be used together');
  const isRecursive = recursive || changed || affected !== undefined;
  if (!isRecursive && files.length < 2) return undefined;
  // The values of `-i` come first in `files`.
  const flagCount = files.length - FILE.length;
  const operands = changed ? files.slice(0, flagCount) : files;
  return {
    operands: operands.length === 0 ? ['.'] : operands,
    flagCount,
    isRecursive,
    revisions: affected === undefined ? undefined : [affected],
    changed: changed ? FILE : undefined,
  };
}
