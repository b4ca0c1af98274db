/** Several inventories can read one variables folder, each for its own groups and hosts. */
import { basename, dirname, join } from 'node:path';
import { groupedBy } from '../base/data/grouped-by.js';
import { once } from '../base/data/memo.js';
import type { Code } from '../base/diagnostics/codes.js';
import type { Diagnostic } from '../base/diagnostics/diagnostic.js';
import type { System } from '../base/platform/system.js';
import { pathAndParents } from '../base/source/path-and-parents.js';
import { someNames } from '../base/text/some-names.js';
import { recordOf } from './records/all-records.js';
import { readCount } from './retired/counted-hint.js';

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
  const needed = spareNeededFiles(system, dropRepeatedFaults(system, reports));
  return keepHighestCounts(wordAlike(system, needed));
}

/** An inventory whose hosts get a broken variables file reports it with one of these codes. */
const ofUnreadFiles: readonly Code[] = ['import/ansible-failed', 'ansible/unread-vars-file'];

/** Drops the warnings about a broken file that another inventory has failed to read. */
function dropRepeatedFaults<Report extends EnvironmentFindings>(
  system: System,
  reports: readonly Report[],
): readonly Report[] {
  const locate = ({ span }: Diagnostic): string => system.realPath(span.source.path);
  const all = reports.flatMap(({ diagnostics }) => diagnostics);
  const unread = new Set(all.filter(({ code }) => ofUnreadFiles.includes(code)).map(locate));
  const isRepeated = (finding: Diagnostic): boolean =>
    finding.code === 'lint/broken-file' && unread.has(locate(finding));
  return reports.map((report) => ({
    ...report,
    diagnostics: report.diagnostics.filter((finding) => !isRepeated(finding)),
  }));
}

/**
 * Drops the findings that call a file unused although another inventory reads it. The rule knows
 * only the words in the files of the others, and not the hosts of their sources or scripts.
 */
function spareNeededFiles<Report extends EnvironmentFindings>(
  system: System,
  reports: readonly Report[],
): readonly Report[] {
  // A link to a file has a name, and so an owner, of its own.
  const locate = (path: string): string => join(system.realPath(dirname(path)), basename(path));
  const needed = once(() => {
    const paths = new Set(reports.flatMap(({ varsFiles = [] }) => varsFiles));
    return new Set([...paths].flatMap(pathAndParents).map(locate));
  });
  const isRefuted = ({ code, span }: Diagnostic): boolean =>
    code === 'import/unused-vars-file' && needed().has(locate(span.source.path));
  return reports.map((report) => ({
    ...report,
    diagnostics: report.diagnostics.filter((finding) => !isRefuted(finding)),
  }));
}

/** Gives the findings about the same lines the words of the first, so that they are printed once. */
function wordAlike<Report extends EnvironmentFindings>(
  system: System,
  reports: readonly Report[],
): readonly Report[] {
  const identify = ({ code, span, related }: Diagnostic): string =>
    [span, ...related.map((place) => place.span)]
      .map(({ source, start }) => `${code} ${start} ${system.realPath(source.path)}`)
      .join('\n');
  const all = reports.flatMap(({ file, diagnostics }) =>
    diagnostics
      .filter(({ code }) => recordOf(code).namesHosts)
      .map((finding) => ({ file, finding })),
  );
  const messages = new Map<Diagnostic, string>();
  for (const same of groupedBy(all, ({ finding }) => identify(finding)).values()) {
    const [{ file: firstFile, finding: first }] = same;
    const others = same.filter(
      ({ file, finding }) => file !== firstFile && finding.message !== first.message,
    );
    if (others.length === 0) continue;
    const message = `${first.message}; likewise in ${someNames(others.map(({ file }) => file))}`;
    for (const { file, finding } of same)
      if (file !== firstFile || finding === first) messages.set(finding, message);
  }
  return reports.map((report) => ({
    ...report,
    diagnostics: report.diagnostics.map((finding) => ({
      ...finding,
      message: messages.get(finding) ?? finding.message,
    })),
  }));
}

/** Each inventory counts its own variables too. Of the hints that count one thing, all get the highest, so that it is printed once. */
function keepHighestCounts<Report extends EnvironmentFindings>(
  reports: readonly Report[],
): readonly Report[] {
  const hints = reports.flatMap(({ diagnostics }) =>
    diagnostics.flatMap((finding) => {
      const counted = readCount(finding);
      return counted ? { ...counted, finding } : [];
    }),
  );
  const highest = new Map<Diagnostic, Diagnostic>();
  for (const same of groupedBy(hints, ({ kind }) => kind).values()) {
    const top = same.reduce((best, hint) => (hint.count > best.count ? hint : best));
    for (const { finding } of same) highest.set(finding, top.finding);
  }
  return reports.map((report) => ({
    ...report,
    diagnostics: report.diagnostics.map((finding) => highest.get(finding) ?? finding),
  }));
}
