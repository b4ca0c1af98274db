/**
 * Joins the findings on a pair of names: one that nothing reads, and the similar one that is read. If three files set
 * `max_clients` and one template reads `max_client`, the read is more likely to be the mistake. So the one finding for
 * the pair stands at the name that fewer places have.
 *
 * `never-set.ts` may report the same mistake at the read ("nothing sets `max_client`"), and only one of the two
 * findings should be printed. So a finding lists its rivals in `yieldsTo` or `explainedBy`, and is dropped if a rival
 * is printed that is at least as severe.
 */
import { groupedBy } from '../../base/data/grouped-by.js';
import { diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Foldable } from '../../base/diagnostics/folding.js';
import { didYouMean } from '../../base/text/suggest.js';
import type { LintedFiles } from '../inputs.js';
import { asHint } from '../seriousness.js';
import { listNeverSet } from './never-set.js';
import { isSetAnywhere, readsOf } from './ask-project.js';
import { foldRepeats } from './shape-findings.js';

/** A finding at a place that sets a variable which nothing reads. */
export interface UnreadFinding extends Foldable {
  readonly pair?: Pair | undefined;
}

interface Pair {
  /** The name that is set, and that nothing reads. */
  readonly unread: string;
  /** The similar name that is read. */
  readonly meant: string;
  /** True if a role that is not installed may read the variable. */
  readonly mayBeRead: boolean;
}

type Findings = readonly [UnreadFinding, ...UnreadFinding[]];

export function joinPairs(
  files: LintedFiles,
  findings: readonly UnreadFinding[],
): readonly Foldable[] {
  // A finding without a pair is its own key, and so stays alone.
  const byPair = groupedBy(findings, (finding) =>
    finding.pair ? `${finding.pair.unread} ${finding.pair.meant}` : finding,
  );
  return [...byPair.values()].flatMap((atSetters) => {
    const { pair } = atSetters[0];
    if (pair === undefined) return atSetters;
    if (atSetters.length === 1) return yieldToRead(files, pair, atSetters[0]);
    return (
      reportAtRead(files, pair, atSetters) ??
      printAsOne(pair, atSetters).map((finding) => yieldToRead(files, pair, finding))
    );
  });
}

/**
 * Lets the hint "rename `max_clients` to `max_client`" give way to a warning of `never-set.ts` at the read, which
 * suggests the opposite.
 */
function yieldToRead(files: LintedFiles, { unread, meant }: Pair, finding: Foldable): Foldable {
  if (finding.diagnostic.severity !== 'hint') return finding;
  const atRead = listNeverSet(files).get(meant);
  const isContrary = atRead?.meant === unread && atRead.diagnostic.severity !== 'hint';
  return isContrary ? { ...finding, yieldsTo: [atRead.diagnostic] } : finding;
}

/** Makes the findings at several places that set the name print as one. */
function printAsOne({ unread, meant }: Pair, atSetters: Findings): readonly Foldable[] {
  // The finding that remains shows the lines of the others, so it must hide their secrets too.
  const secrets = atSetters.flatMap((finding) => finding.diagnostic.secrets ?? []);
  return atSetters.map((finding) => ({
    ...finding,
    ...foldRepeats({ ...finding.diagnostic, secrets }, { key: `${unread} ${meant}`, name: unread }),
  }));
}

/**
 * Reports the pair at its read, in place of the findings at the places that set the unread name.
 * The read of `max_client` is the likely mistake if nothing sets `max_client`, and fewer places read it than set
 * `max_clients`. Otherwise the result is undefined, and the caller keeps the findings at the setters.
 * The result is empty if `never-set.ts` already has a finding at the read that is at least as severe.
 */
function reportAtRead(
  files: LintedFiles,
  { unread, meant }: Pair,
  atSetters: Findings,
): readonly Foldable[] | undefined {
  const reads = readsOf(files, meant);
  const [read] = reads;
  if (read === undefined || reads.length >= atSetters.length || isSetAnywhere(files, meant))
    return undefined;
  const isHint = atSetters.some(
    (finding) => finding.pair?.mayBeRead === true || finding.diagnostic.severity === 'hint',
  );
  const neverSet = listNeverSet(files).get(meant)?.diagnostic;
  const isAlreadyReported = neverSet !== undefined && (isHint || neverSet.severity !== 'hint');
  if (isAlreadyReported) return [];
  const { span, secrets = [] } = atSetters[0].diagnostic;
  const message = `nothing sets \`${meant}\`, while ${atSetters.length} places set \`${unread}\`, which nothing reads${isHint ? ' unless a role that is not installed does' : ''}`;
  const finding = {
    ...diagnostic('lint/unread-variable', neverSet?.span ?? read.span, message, {
      help: didYouMean(unread),
      related: [{ span, message: `\`${unread}\` is set here` }],
    }),
    secrets,
  };
  if (isHint) return [{ diagnostic: asHint(finding) }];
  return [{ diagnostic: finding, explainedBy: [{ ...finding, code: 'lint/undefined-variable' }] }];
}
