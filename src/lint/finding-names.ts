/**
 * Picks the names that the gate (`diff --fail-on`) may print for a finding, such as a misspelled variable and the name
 * that was meant. The gate prints no message, since that may quote values and hosts. So a finding has a subject only if
 * it states one in `forGate`, or if the record of its code says where to find it (`Subject` in `records/record.ts`).
 */
import { secretsOf } from '../base/diagnostics/conceal.js';
import type { Diagnostic } from '../base/diagnostics/diagnostic.js';
import { findWrittenSecrets } from '../base/secrecy/written-secrets.js';
import { oncePerObject } from '../base/data/memo.js';
import { overlapTest, overlappingRanges } from '../base/source/ranges.js';
import { textAt, type Source, type Span } from '../base/source/source.js';
import type { RuleFinding } from './finding.js';
import { recordOf } from './records/all-records.js';
import type { Subject } from './records/record.js';
import { unquote } from '../analysis/playbooks/split-arguments.js';

interface FindingNames {
  /** The name that the finding is about, or else the text that it points at, which may be a secret. */
  readonly text: string;
  /** Whether `text` is known to be a name. */
  readonly isName: boolean;
  /** Equal to `text` if that may be shown. */
  readonly subject: string | undefined;
  /** The name that was probably meant, if it may be shown. */
  readonly suggestion: string | undefined;
}

/** Matches `app_port` and `tasks/main.yml`. */
const nameShape = /^[\p{L}\p{N}_./-]{1,100}$/u;
/** Also matches `web : restart (soft)`. */
const handlerShape = /^[\p{L}\p{N}_./ :|()-]{1,100}$/u;

const listWrittenSecrets = oncePerObject(({ text }: Source) => findWrittenSecrets(text));

/** `isSecret` is true for the places that the caller knows to be secret. */
export function nameFinding(finding: RuleFinding, isSecret: (span: Span) => boolean): FindingNames {
  const { diagnostic, fold } = finding;
  const { code, span, forGate } = diagnostic;
  const { subject: subjectKind } = recordOf(code);
  // The subject that the rule itself has given, perhaps as the name by which similar findings are folded into one.
  // Without it, the text at the place of the finding is tried.
  const statedSubject = forGate?.subject ?? (subjectKind === 'fold' ? fold?.name : undefined);
  const text = statedSubject ?? unquote(textAt(span).trim()).replaceAll(/\s+/g, ' ');
  const shape = subjectKind === 'handler' ? handlerShape : nameShape;
  const isName =
    (statedSubject !== undefined || pointsAtName(subjectKind, span)) && shape.test(text);
  const meant = findMeant(finding);
  const hasSuggestion = (isName || subjectKind === 'suggestion') && shape.test(meant ?? '');
  // A subject that the rule has stated is not copied from the place, so a secret that is written there does not count.
  const mayShow =
    (isName || hasSuggestion) &&
    !isSecret(span) &&
    (statedSubject !== undefined || !liesInSecret(diagnostic));
  return {
    text,
    isName,
    subject: mayShow && isName ? text : undefined,
    suggestion: mayShow && hasSuggestion ? meant : undefined,
  };
}

/** The name that was probably meant: the text of the first suggested edit, or else what the rule has noted. */
function findMeant({ diagnostic, pair, meant }: RuleFinding): string | undefined {
  const [suggested] = diagnostic.suggestions ?? [];
  return suggested ? unquote(suggested.replacement.trim()) : (pair?.meant ?? meant);
}

function liesInSecret(finding: Diagnostic): boolean {
  const { span } = finding;
  return (
    overlapTest(secretsOf([finding]))(span) ||
    overlappingRanges(listWrittenSecrets(span.source), span).length > 0
  );
}

/** Whether the record of the code promises that the text at the span is a name. A `top key` must start its line. */
function pointsAtName(kind: Subject, { source, start }: Span): boolean {
  if (kind === 'top key') return source.text[start - 1] === '\n';
  return kind === 'place' || kind === 'handler';
}
