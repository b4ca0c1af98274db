/**
 * Applies the ignore comments of INI and YAML files. A finding about a whole file or folder is
 * silenced by a comment anywhere in it.
 */
import type { Diagnostic } from '../../../base/diagnostics/diagnostic.js';
import { findCode } from '../../../base/diagnostics/former-codes.js';
import { overlapTest } from '../../../base/source/ranges.js';
import { type Span, type Source, isNowhere } from '../../../base/source/source.js';
import {
  readIgnoreComments,
  withoutSilenced,
  type IgnoreComment,
} from '../../../formats/yaml/ignore-comments.js';
import { checkIgnoreComments, withSilencingHelp } from '../silencing.js';
import type { LintedFile } from './scanned-file.js';
import { pathAndParents } from '../../../base/source/path-and-parents.js';
import { oncePerObject, memo } from '../../../base/data/memo.js';
import type { System } from '../../../base/platform/system.js';

export interface Silencer {
  /** Returns the findings that no comment silences. */
  filter<T>(items: readonly T[], diagnosticOf: (item: T) => Diagnostic): readonly T[];
  /** Adds to a warning how to silence it. */
  readonly advise: (finding: Diagnostic) => Diagnostic;
  /** Reports the comments that are invalid, or have silenced nothing so far. */
  checkComments(isShared: (span: Span) => boolean): readonly Diagnostic[];
}

/** Findings and files may reach one file through different links. */
export function createSilencer(system: System, files: readonly LintedFile[]): Silencer {
  const realPath = oncePerObject(({ path }: Source) => system.realPath(path));
  const sources = new Map(files.map(({ root: { source } }) => [realPath(source), source]));
  const takingComments = new Set(
    [...sources.keys()].flatMap((path) => (path.endsWith('.json') ? [] : pathAndParents(path))),
  );
  const comments = files.flatMap(listIgnoreComments);
  const named = new Map<string, Span[]>();
  for (const ignored of comments.flatMap((comment) => comment.named))
    for (const path of pathAndParents(realPath(ignored.source)))
      memo(named, `${findCode(ignored.name) ?? ''} ${path}`, () => []).push(ignored);
  const used = new Set<Span>();
  const isSilencedWhole = ({ code, span, severity }: Diagnostic): boolean => {
    if (span.end > 0 || isNowhere(span) || severity === 'error') return false;
    const matches = named.get(`${code} ${realPath(span.source)}`) ?? [];
    for (const match of matches) used.add(match);
    return matches.length > 0;
  };
  const relocate = (finding: Diagnostic): Diagnostic => {
    const { span } = finding;
    return {
      ...finding,
      span: { ...span, source: sources.get(realPath(span.source)) ?? span.source },
    };
  };
  const filter: Silencer['filter'] = (items, diagnosticOf) =>
    withoutSilenced(items, (item) => relocate(diagnosticOf(item)), comments, used).filter(
      (item) => !isSilencedWhole(diagnosticOf(item)),
    );
  return {
    filter,
    advise: (finding) =>
      withSilencingHelp(
        finding,
        !isNowhere(finding.span) && takingComments.has(realPath(finding.span.source)),
      ),
    checkComments: (isShared) =>
      filter(
        checkIgnoreComments(comments, used, isShared).map(({ diagnostic }) => diagnostic),
        (diagnostic) => diagnostic,
      ),
  };
}

function listIgnoreComments({ root: { source }, comments }: LintedFile): readonly IgnoreComment[] {
  if (!source.text.includes('inventory-script:')) return [];
  const overlaps = overlapTest(
    comments.map(({ offset, text }) => ({ source, start: offset, end: offset + text.length })),
  );
  return readIgnoreComments(source, (start) => overlaps({ source, start, end: start + 1 }));
}
