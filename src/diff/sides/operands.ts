/**
 * Parses the operands of `diff`: paths and Git revisions. An existing path wins over a revision
 * with the same name, except with `--git`. `A..B` and `A...B` are two revisions, and
 * `REVISION:PATH` is an inventory at another path.
 */
import { resolve } from 'node:path';
import type { System } from '../../base/platform/system.js';

/** One side of the comparison, as specified on the command line. */
export type DiffOperand =
  | { readonly kind: 'path'; readonly argument: string }
  /**
   * `path` is relative to the repository root, or to the working directory if it starts with `./`
   * or `../`.
   */
  | { readonly kind: 'revision'; readonly revision: string; readonly path: string | undefined }
  | { readonly kind: 'working tree' };

export interface Comparison {
  readonly old: DiffOperand;
  readonly new: DiffOperand;
  /** True to compare with the merge base. */
  readonly fromMergeBase: boolean;
}

const head: DiffOperand = { kind: 'revision', revision: 'HEAD', path: undefined };
const workingTree: DiffOperand = { kind: 'working tree' };

/** The operands that are paths, as the user wrote them. */
export function listPathOperands({ old, new: current }: Comparison): readonly string[] {
  return [old, current].flatMap((operand) => (operand.kind === 'path' ? operand.argument : []));
}

/** Matches `A..B` and `A...B`, in which either revision may be empty, but not a path such as `../a` or `a/../b`. */
const rangePattern = /^(?!\.{0,2}\/)(.*?)(\.\.\.?)(?!\/)(.*)$/;

/** Parses at most two operands. A missing old side is `HEAD`, and a missing new side is the working tree. */
export function comparisonOf(
  system: System,
  words: readonly string[],
  onlyRevisions: boolean,
): Comparison {
  const [first, second] = words;
  if (first === undefined) return { old: head, new: workingTree, fromMergeBase: false };
  const isPath = (operand: string): boolean => !onlyRevisions && isExistingPath(system, operand);
  // An operand that starts with `/`, `./` or `../` is a path even if it does not exist.
  const operandOf = (operand: string): DiffOperand =>
    isPath(operand) || (!onlyRevisions && /^\.{0,2}\//.test(operand))
      ? { kind: 'path', argument: operand }
      : revisionOf(operand);
  if (second !== undefined)
    return { old: operandOf(first), new: operandOf(second), fromMergeBase: false };
  const range = isPath(first) ? null : rangePattern.exec(first);
  if (range !== null) {
    const [, from = '', dots, to = ''] = range;
    return {
      old: revisionOf(from === '' ? 'HEAD' : from),
      new: revisionOf(to === '' ? 'HEAD' : to),
      fromMergeBase: dots === '...',
    };
  }
  const soleOperand = operandOf(first);
  return soleOperand.kind === 'path'
    ? { old: head, new: soleOperand, fromMergeBase: false }
    : { old: soleOperand, new: workingTree, fromMergeBase: false };
}

/**
 * Splits `REVISION:PATH`. A colon in braces, as in `main@{10:30}`, and a leading one, as in `:/fix`, belong to the
 * revision.
 */
function revisionOf(argument: string): Extract<DiffOperand, { kind: 'revision' }> {
  const [, revision, path] = /^((?:[^:{}]|\{[^{}]*\}?|\})+):(.*)$/s.exec(argument) ?? [];
  return { kind: 'revision', revision: revision ?? argument, path };
}

/** Whether a word of the command line is an existing file or folder. */
export function isExistingPath(system: System, word: string): boolean {
  return word !== '' && system.kindOf(resolve(system.cwd, word)) !== undefined;
}
