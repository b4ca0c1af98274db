/**
 * Makes one finding of a name that nothing reads and the similar name that is read. It stands at the rarer of
 * the two, which is more likely to be the mistake.
 */
import { findDefinitions } from '../../analysis/search/definitions.js';
import { findReads } from '../../analysis/names/reads.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Foldable } from '../../base/diagnostics/folding.js';
import { didYouMean } from '../../base/text/suggest.js';
import type { LintedFiles } from '../inputs.js';
import { asHint } from '../seriousness.js';
import { listNeverSet } from './never-set.js';

/** A finding at a place that sets a variable which nothing reads. */
export interface UnreadFinding extends Foldable {
  readonly pair?: Pair | undefined;
}

interface Pair {
  readonly unread: string;
  readonly meant: string;
  /** True if a role that is not installed may read the variable. */
  readonly mayBeRead: boolean;
}

type Findings = readonly [UnreadFinding, ...UnreadFinding[]];

export function joinPairs(
  files: LintedFiles,
  findings: readonly UnreadFinding[],
): readonly Foldable[] {
  const byPair = groupedBy(findings, (finding) =>
    finding.pair ? `${finding.pair.unread} ${finding.pair.meant}` : finding,
  );
  return [...byPair.values()].flatMap((same) => {
    const { pair } = same[0];
    if (pair === undefined) return same;
    const atRead = same.length === 1 ? undefined : reportAtRead(files, pair, same);
    const atSetters = same.length === 1 ? same : fold(pair, same);
    return atRead ?? atSetters.map((finding) => yieldToRead(files, pair, finding));
  });
}

/** A hint must not suggest a name that may be the slip, if a warning reports that name. */
function yieldToRead(files: LintedFiles, { unread, meant }: Pair, finding: Foldable): Foldable {
  if (finding.diagnostic.severity !== 'hint') return finding;
  const atRead = listNeverSet(files).get(meant);
  const isContrary = atRead?.meant === unread && atRead.diagnostic.severity !== 'hint';
  return isContrary ? { ...finding, yieldsTo: [atRead.diagnostic] } : finding;
}

function fold({ unread, meant }: Pair, same: Findings): readonly Foldable[] {
  // The finding that remains shows the lines of the others.
  const secrets = same.flatMap((finding) => finding.diagnostic.secrets ?? []);
  return same.map((finding) => ({
    ...finding,
    diagnostic: { ...finding.diagnostic, secrets },
    fold: { key: `${unread} ${meant}`, name: unread, describe: () => finding.diagnostic.message },
  }));
}

/** Undefined unless nothing sets the name that is read, and fewer places read it than set the other. */
function reportAtRead(
  files: LintedFiles,
  { unread, meant }: Pair,
  same: Findings,
): readonly Foldable[] | undefined {
  const {
    use: { project },
    sources,
  } = files;
  const reads = findReads(project, meant, sources);
  const [read] = reads;
  if (read === undefined || reads.length >= same.length) return undefined;
  if (findDefinitions(project, meant, sources).definitions.length > 0) return undefined;
  const isHint = same.some(
    (finding) => finding.pair?.mayBeRead === true || finding.diagnostic.severity === 'hint',
  );
  const neverSet = listNeverSet(files).get(meant)?.diagnostic;
  if (neverSet !== undefined && (isHint || neverSet.severity !== 'hint')) return [];
  const { span, secrets = [] } = same[0].diagnostic;
  const message = `nothing sets \`${meant}\`, while ${same.length} places set \`${unread}\`, which nothing reads${isHint ? ' unless a role that is not installed does' : ''}`;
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
