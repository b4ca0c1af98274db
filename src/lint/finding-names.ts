/**
 * What a finding is about, for a reader who may see no value. Messages quote values and hosts, so a finding has a
 * subject only if it states one, or if the record of its code says where that is.
 */
import { secretsOf } from '../base/diagnostics/conceal.js';
import type { Diagnostic } from '../base/diagnostics/diagnostic.js';
import { findWrittenSecrets } from '../base/secrecy/written-secrets.js';
import { oncePerObject } from '../base/data/memo.js';
import { overlapTest } from '../base/source/ranges.js';
import { textAt, type Source, type Span } from '../base/source/source.js';
import type { RuleFinding } from './finding.js';
import { recordOf } from './records/all-records.js';
import type { Subject } from './records/record.js';

interface FindingNames {
  /** The name that it is about, or else the text at its place, which may be a secret. */
  readonly text: string;
  readonly isName: boolean;
  /** The same as `text` if that may be shown. */
  readonly subject: string | undefined;
  readonly suggestion: string | undefined;
}

/** Only the name of a handler has spaces. */
const nameShape = /^[\p{L}\p{N}_./-]{1,100}$/u;
const handlerShape = /^[\p{L}\p{N}_./ :|()-]{1,100}$/u;

const writtenSecretTest = oncePerObject((source: Source) =>
  overlapTest(findWrittenSecrets(source.text).map(({ start, end }) => ({ source, start, end }))),
);

/** `isSecret` tells the places that the caller knows to be secret. */
export function nameFinding(finding: RuleFinding, isSecret: (span: Span) => boolean): FindingNames {
  const { diagnostic, fold } = finding;
  const { code, span, forGate } = diagnostic;
  const { subject: kind } = recordOf(code);
  const stated = forGate?.subject ?? (kind === 'fold' ? fold?.name : undefined);
  const text = stated ?? unquote(textAt(span)).replaceAll(/\s+/g, ' ');
  const shape = kind === 'handler' ? handlerShape : nameShape;
  const isName = (stated !== undefined || pointsAtName(kind, span)) && shape.test(text);
  const meant = findMeant(finding);
  const hasSuggestion = (isName || kind === 'suggestion') && shape.test(meant ?? '');
  const hidden = { text, isName, subject: undefined, suggestion: undefined };
  if (!(isName || hasSuggestion) || isSecret(span)) return hidden;
  if (stated === undefined && liesInSecret(diagnostic)) return hidden;
  return {
    ...hidden,
    ...(isName && { subject: text }),
    ...(hasSuggestion && { suggestion: meant }),
  };
}

function findMeant({ diagnostic, pair, meant }: RuleFinding): string | undefined {
  const [suggested] = diagnostic.suggestions ?? [];
  return suggested ? unquote(suggested.replacement) : (pair?.meant ?? meant);
}

function liesInSecret(finding: Diagnostic): boolean {
  const { span } = finding;
  return overlapTest(secretsOf([finding]))(span) || writtenSecretTest(span.source)(span);
}

function pointsAtName(kind: Subject, { source, start }: Span): boolean {
  if (kind === 'top key') return source.text[start - 1] === '\n';
  return kind === 'place' || kind === 'handler';
}

function unquote(text: string): string {
  return text.trim().replace(/^(["'])(.*)\1$/s, '$2');
}
