/**
 * Adds the warnings that only `validate` and the editor compute, and applies ignore comments.
 * Loads late: `--list` prints none of them.
 */
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Span } from '../../base/source/source.js';
import type { Declarations } from '../check/types.js';
import type { Workspace } from '../load/load.js';
import type { ResolvedInventory } from './resolve.js';
import { oncePerObject } from '../../base/data/memo.js';
import type { Steps } from '../../base/data/steps.js';
import {
  type IgnoreComment,
  findIgnoreComments,
  withoutSilenced,
} from '../../formats/yaml/ignore-comments.js';
import { findDifferentReadings } from '../../formats/yaml/readings.js';
import { findCommentsBeside } from '../check/accept-mistakes.js';
import { oddBlanksOf } from '../check/slips.js';
import { findSimilarVariables } from '../check/similar-variables.js';
import { checkVaultValues } from '../check/vault-values.js';
import { findIdleMarkers } from './idle-markers.js';
import { findMergeOverlaps } from './merge-overlaps.js';
import type { OddBlank } from '../../formats/yaml/errors/odd-blanks.js';
import { withMistakeAsError } from '../../base/diagnostics/likely-mistakes.js';

/** The ignore comments, and the names in them that suppressed a warning. */
export interface Silencing {
  readonly comments: readonly IgnoreComment[];
  readonly used: ReadonlySet<Span>;
  /** The warnings before the comments were applied. */
  readonly unfiltered: readonly Diagnostic[];
}

/** These checks depend on a single file, so inventories that share the file also share the results. */
const readingsOf = oncePerObject(findDifferentReadings);
const commentsOf = oncePerObject(findIgnoreComments);

/** `whole` is the resolved inventory if it is valid and has all hosts. */
export function* addWarnings(
  {
    workspace,
    declarations,
  }: { readonly workspace: Workspace; readonly declarations: Declarations | undefined },
  whole: ResolvedInventory | undefined,
  diagnostics: readonly Diagnostic[],
  sort: (diagnostics: readonly Diagnostic[]) => readonly Diagnostic[],
): Steps<{ readonly diagnostics: readonly Diagnostic[]; readonly silencing: Silencing }> {
  const { documents, files } = workspace;
  const blanks = documents.flatMap(oddBlanksOf);
  const readings = documents.flatMap(readingsOf);
  yield;
  const sorted = sort([
    ...withoutOddNames(diagnostics, blanks),
    ...readings,
    ...documents.flatMap(findMergeOverlaps),
    ...documents.flatMap(checkVaultValues),
    ...findSimilarVariables(files, declarations?.variables),
    ...(whole === undefined ? [] : findIdleMarkers(files, whole)),
  ]);
  const comments = documents.flatMap(commentsOf);
  const used = new Set<Span>();
  const unfiltered = withoutFollowUps(sorted);
  const beside = findCommentsBeside(unfiltered, documents);
  return {
    diagnostics: withoutSilenced(unfiltered, (each) => each, [...comments, ...beside], used).map(
      withMistakeAsError,
    ),
    silencing: { comments, used, unfiltered },
  };
}

/** The warning about an unusual space replaces that about the name of a variable which contains it. */
function withoutOddNames(
  diagnostics: readonly Diagnostic[],
  blanks: readonly OddBlank[],
): readonly Diagnostic[] {
  if (blanks.length === 0) return diagnostics;
  const scalars = new Set(blanks.map(({ scalar }) => positionKey(scalar)));
  const isReplaced = ({ code, span }: Diagnostic): boolean =>
    code === 'check/variable-name' && scalars.has(positionKey(span));
  return diagnostics.filter((each) => !isReplaced(each));
}

function positionKey({ source, start }: Span): string {
  return `${start} ${source.path}`;
}

/**
 * Drops warnings at positions that already have an error. A warning about an unusual space is kept,
 * because it may explain the error.
 */
function withoutFollowUps(diagnostics: readonly Diagnostic[]): readonly Diagnostic[] {
  const errors = diagnostics.filter((diagnostic) => diagnostic.severity === 'error');
  const errorPositions = new Set(errors.map(({ span }) => positionKey(span)));
  const spaceErrorPositions = new Set(
    errors
      .filter(({ code }) => code === 'syntax/invalid-space')
      .map(({ span }) => positionKey(span)),
  );
  return errorPositions.size === 0
    ? diagnostics
    : diagnostics.filter(
        ({ severity, code, span }) =>
          severity === 'error' ||
          !(code === 'syntax/odd-space' ? spaceErrorPositions : errorPositions).has(
            positionKey(span),
          ),
      );
}
