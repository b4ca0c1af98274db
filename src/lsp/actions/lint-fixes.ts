/** Quick fixes for lint findings: the changes that `--fix` would make, and an ignore comment. */
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { fixOfAdopted } from '../../lint/adopted.js';
import type { Finding } from '../../lint/finding.js';
import { editsFor } from '../../lint/removal-edits.js';
import { mayBeSilenced } from '../../formats/yaml/ignore-comments.js';
import { readLine } from '../../base/yaml-tokens/lines.js';
import { positionAt, lineRange } from '../../base/source/position.js';
import type { Analysis } from '../session/analysis.js';
import type { QuickFix } from './edits.js';

export function removalsFor(
  diagnostic: Diagnostic,
  { resolution }: Pick<Analysis, 'resolution'>,
  findings: readonly Finding[],
): QuickFix[] {
  const { documents } = resolution.loaded.workspace;
  const fix =
    findings.find((finding) => finding.diagnostic === diagnostic)?.fix ??
    fixOfAdopted(diagnostic, documents);
  const edits = fix && editsFor(fix.removals, documents);
  if (fix === undefined || edits === undefined) return [];
  return [
    {
      title: fix.title,
      edits: edits.map(({ source, start, end, text }) => ({ span: { source, start, end }, text })),
      isPreferred: true,
    },
  ];
}

/** Offers an ignore comment, which can only go above a line that starts with a key or a dash. */
export function ignoreFixesFor({ code, span }: Diagnostic): QuickFix[] {
  const { source } = span;
  if (!mayBeSilenced(code) || code === 'lint/unused-ignore' || code === 'lint/unknown-code')
    return [];
  const { start } = lineRange(source, positionAt(source, span.start).line);
  const { key, dashes } = readLine(source.text, start);
  const [column] = [...dashes, ...(key === undefined ? [] : [key.column])];
  if (column === undefined || (dashes.length === 0 && (key?.column ?? 0) > span.start - start))
    return [];
  const lineBreak = source.text.includes('\r\n') ? '\r\n' : '\n';
  const text = `${source.text.slice(start, start + column)}# inventory-script: ignore ${code}${lineBreak}`;
  return [
    {
      title: `Ignore \`${code}\` here`,
      edits: [{ span: { source, start, end: start }, text }],
      isPreferred: false,
    },
  ];
}
