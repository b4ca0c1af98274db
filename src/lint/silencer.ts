/**
 * Applies comments such as `# inventory-script: ignore lint/duplicate-key` to findings, and remembers which of them were
 * used. A finding about a whole file or folder is silenced by a comment anywhere in it. So is a syntax error, which may
 * lie inside a value, where no comment can stand.
 */
import type { Diagnostic } from '../base/diagnostics/diagnostic.js';
import { overlappingRanges } from '../base/source/ranges.js';
import { type Span, type Source, isNowhere } from '../base/source/source.js';
import {
  readIgnoreComments,
  withoutSilenced,
  type IgnoreComment,
} from '../formats/yaml/ignore-comments.js';
import { checkIgnoreComments } from './silencing.js';
import type { LintedFile } from './written/scanned-file.js';
import { pathAndParents } from '../base/source/path-and-parents.js';
import { oncePerObject, memo } from '../base/data/memo.js';
import type { Silencing } from '../inventory/resolve/add-warnings.js';
import type { RuleFinding } from './finding.js';

interface Silencer {
  /** Returns the findings that no comment silences. */
  filter(findings: readonly RuleFinding[]): readonly RuleFinding[];

  /** Reports the comments that are invalid, or have silenced nothing so far. */
  checkComments(mayBeUsedElsewhere: (code: Span) => boolean): readonly RuleFinding[];
}

/**
 * `files` are the files in Ansible's formats. `typed` has the comments of a typed inventory, and the codes in them that
 * have silenced a warning of `validate` already. `findTarget` resolves links, because a finding and its comment may
 * reach one file by different paths.
 */
export function createSilencer(
  findTarget: (path: string) => string,
  files: readonly LintedFile[],
  typed: Partial<Silencing>,
): Silencer {
  const realPath = oncePerObject(({ path }: Source) => findTarget(path));
  const sourcesByRealPath = new Map(
    files.map(({ root: { source } }) => [realPath(source), source]),
  );

  const inFiles = files.flatMap(listIgnoreComments);
  const inTyped = typed.comments ?? [];
  const comments = [...inTyped, ...inFiles];
  // Maps `CODE PATH` to the places where comments name that code: in the file, or anywhere below the folder.
  const codesByPath = new Map<string, Span[]>();
  for (const namedCode of inFiles.flatMap((comment) => comment.named))
    for (const path of pathAndParents(realPath(namedCode.source)))
      memo(codesByPath, `${namedCode.name} ${path}`, () => []).push(namedCode);
  // The codes in comments that have silenced a finding. `withoutSilenced` adds to them too.
  const usedCodes = new Set<Span>(typed.used);
  // Says whether comments silence a finding about a whole file or folder, and marks the codes that do so as used.
  const silenceWholeFile = ({ code, span, severity }: Diagnostic): boolean => {
    if (!isAboutFile(code, span) || isNowhere(span) || severity === 'error') return false;
    const matches = codesByPath.get(`${code} ${realPath(span.source)}`) ?? [];
    for (const match of matches) usedCodes.add(match);
    return matches.length > 0;
  };
  // Moves a finding to the copy of its file that has the comments, in case it came there through a link.
  const relocate = ({ span, ...finding }: Diagnostic): Diagnostic => ({
    ...finding,
    span: { ...span, source: sourcesByRealPath.get(realPath(span.source)) ?? span.source },
  });
  const filter: Silencer['filter'] = (findings) =>
    withoutSilenced(findings, ({ diagnostic }) => relocate(diagnostic), comments, usedCodes).filter(
      ({ diagnostic }) => !silenceWholeFile(diagnostic),
    );

  return {
    filter,

    checkComments: (mayBeUsedElsewhere) =>
      filter([
        ...checkIgnoreComments(inTyped, usedCodes, mayBeUsedElsewhere),
        // These findings lose their fix, because `--fix` edits only typed inventories.
        ...checkIgnoreComments(inFiles, usedCodes, mayBeUsedElsewhere).map(({ diagnostic }) => ({
          diagnostic,
        })),
      ]),
  };
}

/** A finding about a whole file or folder has an empty span at its start. A syntax error counts as one too. */
function isAboutFile(code: Diagnostic['code'], span: Span): boolean {
  return span.end === 0 || code === 'lint/broken-file';
}

/** Text that only looks like a comment, such as a line of a block scalar, does not count. */
function listIgnoreComments({ root: { source }, comments }: LintedFile): readonly IgnoreComment[] {
  if (!source.text.includes('inventory-script:')) return [];
  const ranges = comments.map(({ offset, text }) => ({ start: offset, end: offset + text.length }));
  return readIgnoreComments(
    source,
    (start) => overlappingRanges(ranges, { start, end: start + 1 }).length > 0,
  );
}
