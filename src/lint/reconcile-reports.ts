/**
 * Reconciles the findings of several inventories, such as staging and production, that share variables files and
 * playbooks. Each was linted alone, so one may call a file unused that another needs, and two may report the same mistake
 * in different words. Findings with the same words are later printed only once.
 */
import { groupedBy } from '../base/data/grouped-by.js';
import { once } from '../base/data/memo.js';
import type { Code } from '../base/diagnostics/codes.js';
import type { Diagnostic } from '../base/diagnostics/diagnostic.js';
import type { System } from '../base/platform/system.js';
import { pathAndParents } from '../base/source/path-and-parents.js';
import { someNames } from '../base/text/some-names.js';
import { recordOf } from './records/all-records.js';
import { readCount } from './retired/counted-hint.js';
import { withRealFolder } from '../analysis/vars-use/vars-paths.js';

/** What `lint` has found in one inventory. */
export interface EnvironmentFindings {
  readonly file: string;
  readonly diagnostics: readonly Diagnostic[];
  /** The paths of the variables files that its hosts get. */
  readonly varsFiles?: readonly string[];
}

/** Makes the findings of the inventories agree about the files that they share. */
export function reconcileReports<Report extends EnvironmentFindings>(
  system: System,
  reports: readonly Report[],
): readonly Report[] {
  if (reports.length < 2) return reports;
  const isRepeatedFault = createRepeatTest(system, reports);
  const isNeededFile = createNeedTest(system, reports);
  const replacements = new Map([...wordAlike(system, reports), ...raiseCounts(reports)]);
  return reports.map((report) => ({
    ...report,
    diagnostics: report.diagnostics
      .filter((finding) => !isRepeatedFault(finding) && !isNeededFile(finding))
      .map((finding) => replacements.get(finding) ?? finding),
  }));
}

type Reports = readonly EnvironmentFindings[];

/** Findings, each with the one that takes its place. */
type Replacements = readonly (readonly [Diagnostic, Diagnostic])[];

/** An inventory whose hosts get a broken variables file reports it with one of these codes. */
const ofUnreadFiles: readonly Code[] = ['import/ansible-failed', 'ansible/unread-vars-file'];

/** Returns a test for the warnings about a broken file that an inventory has also reported as unreadable. */
function createRepeatTest(system: System, reports: Reports): (finding: Diagnostic) => boolean {
  const locate = ({ span }: Diagnostic): string => system.realPath(span.source.path);
  const all = reports.flatMap(({ diagnostics }) => diagnostics);
  const unread = new Set(all.filter(({ code }) => ofUnreadFiles.includes(code)).map(locate));
  return (finding) => finding.code === 'lint/broken-file' && unread.has(locate(finding));
}

/**
 * Returns a test for the findings that call a file unused although another inventory reads it. The rule that reports
 * them only searches the text of the other inventories, so it misses the hosts of their host sources and scripts.
 */
function createNeedTest(system: System, reports: Reports): (finding: Diagnostic) => boolean {
  const needed = once(() => {
    const paths = new Set(reports.flatMap(({ varsFiles = [] }) => varsFiles));
    return new Set([...paths].flatMap(pathAndParents).map((path) => withRealFolder(system, path)));
  });
  return ({ code, span }) =>
    code === 'import/unused-vars-file' && needed().has(withRealFolder(system, span.source.path));
}

/**
 * Two inventories may report the same lines with messages that list different hosts. Both findings then get one
 * message, so that they are printed once: that of the first inventory, followed by "likewise in" and the others.
 */
function wordAlike(system: System, reports: Reports): Replacements {
  const identify = ({ code, span, related }: Diagnostic): string =>
    [span, ...related.map((place) => place.span)]
      .map(({ source, start }) => `${code} ${start} ${system.realPath(source.path)}`)
      .join('\n');
  const all = reports.flatMap(({ file, diagnostics }) =>
    diagnostics
      .filter(({ code }) => recordOf(code).namesHosts)
      .map((finding) => ({ file, finding })),
  );
  return [...groupedBy(all, ({ finding }) => identify(finding)).values()].flatMap((same) => {
    const [{ file: firstFile, finding: first }] = same;
    const differing = same.filter(
      ({ file, finding }) => file !== firstFile && finding.message !== first.message,
    );
    if (differing.length === 0) return [];
    const message = `${first.message}; likewise in ${someNames(differing.map(({ file }) => file))}`;
    // If the first inventory has further findings at these lines, they keep their own messages.
    return same
      .filter(({ file, finding }) => file !== firstFile || finding === first)
      .map(({ finding }) => [finding, { ...finding, message }] as const);
  });
}

/**
 * Some hints count the uses of a deprecated word. The count differs between inventories, since it includes their own
 * variables. Replaces all hints about one word with the one that has the highest count.
 */
function raiseCounts(reports: Reports): Replacements {
  const hints = reports.flatMap(({ diagnostics }) =>
    diagnostics.flatMap((finding) => {
      const counted = readCount(finding);
      return counted ? { ...counted, finding } : [];
    }),
  );
  return [...groupedBy(hints, ({ kind }) => kind).values()].flatMap((same) => {
    const highest = same.reduce((best, hint) => (hint.count > best.count ? hint : best));
    return same.map(({ finding }) => [finding, highest.finding] as const);
  });
}
