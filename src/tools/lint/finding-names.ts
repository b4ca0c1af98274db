/**
 * What a finding is about, for a reader who may see no value. Messages quote values and hosts, so a code has a
 * subject only if it is listed here.
 */
import type { Code } from '../../base/diagnostics/codes.js';
import { secretsOf } from '../../base/diagnostics/conceal.js';
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { findWrittenSecrets } from '../../base/secrecy/written-secrets.js';
import { oncePerObject } from '../../base/data/memo.js';
import { overlapTest } from '../../base/source/ranges.js';
import { textAt, type Source, type Span } from '../../base/source/source.js';
import type { RuleFinding } from './finding.js';

export interface FindingNames {
  /** The name that it is about, or else the text at its place, which may be a secret. */
  readonly text: string;
  readonly isName: boolean;
  /** The same as `text` if that may be shown. */
  readonly subject: string | undefined;
  readonly suggestion: string | undefined;
}

/** The codes whose place is the name of a variable, key, module, filter, handler, file, host or group. */
const pointingAtName: ReadonlySet<Code> = new Set<Code>([
  'import/unused-value',
  'lint/alias-wins',
  'lint/dead-setting',
  'lint/dotted-name',
  'lint/duplicate-host',
  'lint/ineffective-priority',
  'lint/missing-file',
  'lint/missing-group',
  'lint/missing-handler',
  'lint/missing-prefix',
  'lint/missing-template',
  'lint/missing-vars-file',
  'lint/misspelled-key',
  'lint/misspelled-setting',
  'lint/never-set',
  'lint/overridden-by-play',
  'lint/overwritten-result',
  'lint/read-without-host',
  'lint/replaced-by-ansible',
  'lint/self-reference',
  'lint/undefined-variable',
  'lint/unknown-argument',
  'lint/unknown-filter',
  'lint/unknown-module',
  'lint/unlisted-host',
  'lint/unmatched-name',
  'lint/unread-variable',
]);

/** The codes whose place is a value, and whose `fold` has the name. */
const foldedByName: ReadonlySet<Code> = new Set<Code>([
  'ansible/unfixed-order',
  'lint/disabled-host',
  'lint/false-as-string',
  'lint/wrong-fact-key',
]);

/** The codes without a subject whose suggestions are words of Ansible. */
const suggestingWords: ReadonlySet<Code> = new Set<Code>([
  'lint/refused-file',
  'lint/unknown-choice',
]);

/** Only the name of a handler has spaces. */
const nameShape = /^[\p{L}\p{N}_./-]{1,100}$/u;
const handlerShape = /^[\p{L}\p{N}_./ :|()-]{1,100}$/u;

const writtenSecretTest = oncePerObject((source: Source) =>
  overlapTest(findWrittenSecrets(source.text).map(({ start, end }) => ({ source, start, end }))),
);

/** `isSecret` tells the places that the caller knows to be secret. */
export function nameFinding(finding: RuleFinding, isSecret: (span: Span) => boolean): FindingNames {
  const { diagnostic, fold } = finding;
  const { code, span } = diagnostic;
  const ofFold = foldedByName.has(code) ? fold?.name : undefined;
  const text = ofFold ?? unquote(textAt(span)).replaceAll(/\s+/g, ' ');
  const shape = code === 'lint/missing-handler' ? handlerShape : nameShape;
  const isName = (ofFold !== undefined || pointsAtName(code, span)) && shape.test(text);
  const meant = findMeant(finding);
  const hasSuggestion = (isName || suggestingWords.has(code)) && shape.test(meant ?? '');
  const hidden = { text, isName, subject: undefined, suggestion: undefined };
  if (!(isName || hasSuggestion) || isSecret(span)) return hidden;
  if (ofFold === undefined && liesInSecret(diagnostic)) return hidden;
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

/** A key within a value may be a secret, so a repeated key counts only at the start of its line. */
function pointsAtName(code: Code, { source, start }: Span): boolean {
  return code === 'lint/duplicate-key' ? source.text[start - 1] === '\n' : pointingAtName.has(code);
}

function unquote(text: string): string {
  return text.trim().replace(/^(["'])(.*)\1$/s, '$2');
}
