/** Folds findings that have the same cause into one, such as all values that one file loses to another. */
import { groupedBy } from '../data/grouped-by.js';
import type { Diagnostic } from './diagnostic.js';

export interface Explainable {
  readonly diagnostic: Diagnostic;
  /** Findings about the same mistake. This one is needless if one of them is printed, and is as severe. */
  readonly explainedBy?: readonly Diagnostic[];
  /** Like `explainedBy`, for findings that may not exist at all. Only one that is printed makes this one needless. */
  readonly yieldsTo?: readonly Diagnostic[];
}

/** Equal for a finding and its mention in `explainedBy`. */
export function identify({ code, span }: Diagnostic): string {
  return `${code} ${span.start} ${span.source.path}`;
}

export interface Foldable extends Explainable {
  readonly fold?: {
    /** Findings with the same code, severity and key are folded. */
    readonly key: string;
    /** What this finding is about, such as a variable. */
    readonly name: string;
    readonly hosts?: readonly string[];
    /** True if the other places are not worth listing. */
    readonly isBrief?: boolean;
    readonly describe: (names: readonly string[], hosts: readonly string[]) => string;
  };
}

const maxRelated = 10;

/** The first finding of each kind stands for the others, and points at them. Levels must be applied first. */
export function foldFindings(findings: readonly Foldable[]): readonly Diagnostic[] {
  const kinds = groupedBy(findings, (finding) => {
    const { diagnostic, fold } = finding;
    return fold === undefined ? finding : `${diagnostic.code} ${diagnostic.severity} ${fold.key}`;
  });
  return [...kinds.values()].map((kind) => {
    const [first = kind[0], ...others] = kind.toSorted((a, b) =>
      a.diagnostic.span.source.path === b.diagnostic.span.source.path
        ? a.diagnostic.span.start - b.diagnostic.span.start
        : 0,
    );
    const { diagnostic, fold } = first;
    if (fold === undefined || others.length === 0) return diagnostic;
    const folds = [first, ...others].flatMap((finding) => finding.fold ?? []);
    const message = fold.describe(
      folds.map(({ name }) => name),
      folds.flatMap(({ hosts = [] }) => hosts),
    );
    const places = others
      .filter(
        ({ diagnostic: { span } }) =>
          span.end > 0 &&
          (span.start !== diagnostic.span.start ||
            span.source.path !== diagnostic.span.source.path),
      )
      .slice(0, fold.isBrief ? 0 : maxRelated)
      .map((other) => ({
        span: other.diagnostic.span,
        message: `also \`${other.fold?.name ?? ''}\``,
      }));
    return { ...diagnostic, message, related: [...diagnostic.related, ...places] };
  });
}
