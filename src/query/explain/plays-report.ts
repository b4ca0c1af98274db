/** Chooses what `explain HOST VARIABLE` shows of the answers of the plays. The short text, the long one and JSON all print this. */
import { isReadByAnsible } from '../../analysis/answers/at-readers.js';
import { joinAnswers } from '../../analysis/answers/join-answers.js';
import type { Answer, Read, Result } from '../../analysis/answer-model/model.js';
import type { PreferredAlias } from '../../analysis/answers/preferred-aliases.js';
import type { Project } from '../../analysis/playbooks/model.js';
import type { Gap } from '../../analysis/playbooks/project-files.js';
import { oncePerObject } from '../../base/data/memo.js';
import type { Span } from '../../base/source/source.js';
import { resultText } from './result-text.js';
import { firstOfEach } from '../../base/data/distinct.js';

export interface PlaysReport {
  readonly host: string;
  /** Its groups in the inventory, without `all`. */
  readonly groups: readonly string[];
  readonly keys: readonly string[];
  /** The explanation above the plays. It is empty if named plays disagree, so that each matters. */
  readonly head: Pick<Answer, 'leaves' | 'written'>;
  /** What its templates give, in the words of `describeResult`. Set if a reader has a result. */
  readonly headResult: string | undefined;
  /** True if the plays of the named playbooks start with different values. */
  readonly isDisputed: boolean;
  /** What the plays see that read the variable. Those with the same result are joined. */
  readonly results: readonly Answer[];
  /** The plays that do not visibly read it. */
  readonly others: readonly Answer[];
  readonly gaps: readonly Gap[];
  /** Where files set the variable that neither the inventory nor a play reads for the host. */
  readonly elsewhere: readonly Span[];
  /** The variables that the host's connection takes in place of this one. */
  readonly aliases: readonly PreferredAlias[];
  readonly project: Project;
}

/**
 * Divides the answers into those that are shown (`results`), because a task reads the variable, and those that are only
 * counted (`others`). If the host has no value and no task reads one, the plays that may set it are shown instead.
 */
export function sortAnswers(
  answers: readonly Answer[],
  hasOwnValue: boolean,
): Pick<PlaysReport, 'results' | 'others'> {
  const results = joinAnswers(answers.filter(({ isUsed }) => isUsed));
  const reading = new Set(results.flatMap(({ places }) => places.map(({ play }) => play)));
  const others = joinAnswers(
    answers.filter(
      ({ isUsed, places }) =>
        !isUsed && !places.some(({ play }) => play.service && reading.has(play)),
    ),
  );
  if (hasOwnValue || results.length > 0) return { results, others };
  return { results: others.filter(maySet), others: others.filter((one) => !maySet(one)) };
}

function maySet({ leaves, possible }: Answer): boolean {
  return leaves.length + possible.length > 0;
}

/**
 * Shortens a report for the text forms. If some plays read the variable, the rest move to `others`.
 * If `head` has no value, the answers with a certain value come first.
 */
export function focus(report: PlaysReport): PlaysReport {
  const { results, others, head, keys } = report;
  const readers = new Set(results.flatMap(({ reads }) => reads.map(({ place }) => place.play)));
  const isAll = readers.size === 0 || report.isDisputed || isReadByAnsible(keys[0] ?? '');
  const select = (isRead: boolean): readonly Answer[] =>
    results
      .map((result) => ({
        ...result,
        places: result.places.filter(({ play }) => (isAll || readers.has(play)) === isRead),
      }))
      .filter(({ places }) => places.length > 0);
  const isOpen = ({ possible, leaves }: Answer): number =>
    Number(head.leaves.length === 0 && (possible.length > 0 || leaves.length === 0));
  return {
    ...report,
    results: select(true).toSorted((a, b) => isOpen(a) - isOpen(b)),
    others: [...others, ...select(false)],
  };
}

/** Keeps one read for each file and result. A read through `hostvars` counts apart. */
export function listDistinctReads({ reads }: Answer): readonly Read[] {
  return firstOfEach(
    reads,
    ({ span, through, result }) =>
      `${span.source.path}\n${through === 'hostvars'}\n${result ? describeResult(result) : ''}`,
  );
}

/** What the templates of a value give one reader. */
export const describeResult = oncePerObject((result: Result): string => {
  const isOpen =
    result.notes.some(({ kind }) => kind === 'setter') && result.obstacles.length === 0;
  return resultText(result) + (isOpen ? ', unless a task sets what it reads' : '');
});
