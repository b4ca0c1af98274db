/**
 * Completes references after `${`: upstreams and sources, then exports and fields, then their parts.
 * Candidates of the expected type rank first.
 */
import { alternativesOf } from '../../inventory/host-sources/field-values.js';
import type { FileKind } from '../../inventory/schema/locate.js';
import { fits } from '../../inventory/types/fits.js';
import { builtIn, plainType, typeText, unionOf, type Type } from '../../inventory/types/type.js';
import { parseReferences } from '../../inventory/upstream/reference-text.js';
import { candidate, matches, type Candidate, type CompletionContext } from './candidate.js';
import { fieldDescription, paragraphs } from '../language/descriptions.js';
import { takesCode } from '../language/embedded-code.js';
import { expectedTypeAt } from '../language/expected-type.js';
import {
  findEachAt,
  listNamedSource,
  listUpstreams,
  type Referable,
} from '../language/referables.js';
import {
  partBelow,
  partFits,
  partOfExport,
  partsOf,
  partValueText,
  type Member,
  type ValuePart,
} from '../language/parts.js';
import type { CompletionTarget } from './completion-target.js';

/** The incomplete reference before the cursor. */
interface PartialReference {
  readonly target: CompletionTarget;
  /** The text of the file. */
  readonly text: string;
  readonly cursor: number;
  readonly analyses: CompletionContext['analyses'];
}

/** Undefined if the cursor is not in a reference. */
export function completeReference(
  context: CompletionContext,
  target: CompletionTarget,
  text: string,
): readonly Candidate[] | undefined {
  const open = target.slot === 'key' ? -1 : openReference(target.before);
  const referables = open < 0 ? [] : listReferables(context, target, text);
  if (referables.length === 0) return undefined;
  const partial: PartialReference = {
    target,
    text,
    analyses: context.analyses,
    cursor: target.start + target.before.length,
  };
  const [, upstream, exported, steps = ''] =
    /^([\w-]+)\.(?:([\w-]+)(.*))?$/s.exec(target.before.slice(open + 2)) ?? [];
  if (upstream === undefined)
    return referables.map(({ name, detail }) =>
      referenceCandidate(
        partial,
        { typed: target.before.slice(open + 2), label: name },
        {
          detail,
          insert: `${name}.`,
        },
      ),
    );
  const referable = referables.find(({ name }) => name === upstream);
  const exports = referable?.members ?? [];
  const isWhole = open === 0 && /^(?:[^}]*\}?)?$/.test(target.word.slice(target.before.length));
  const expected = !isWhole ? anyText : expectedTypeAt(context.located, target.path);
  if (exported === undefined || steps === '') {
    return exports.map((ownExport) =>
      referenceCandidate(
        partial,
        { typed: exported ?? '', label: ownExport.name },
        {
          ...insertion(partial, { name: ownExport.name }, ownExport, expected),
          documentation: paragraphs(
            referable?.describe(ownExport.name),
            partValueText(partOfExport(ownExport), ownExport.name),
          ),
        },
      ),
    );
  }
  const chosenExport = exports.find((declared) => declared.name === exported);
  return chosenExport === undefined ? [] : completePart(partial, chosenExport, steps, expected);
}

/** Suggests the fields, keys or items of the value that the reference points to so far. */
function completePart(
  partial: PartialReference,
  exported: Member,
  steps: string,
  expected: Type | undefined,
): Candidate[] {
  const last = /(?:\.([\w-]*)|\[[ \t]*((?:\\?["'])?[^"'\]]*))$/.exec(steps);
  if (last === null) return [];
  const precedingSteps = steps.slice(0, last.index).replaceAll('\\"', '"');
  const [reference] = parseReferences(`\${x.${exported.name}${precedingSteps}}`).pieces;
  const rootPart = partOfExport(exported);
  const part = reference?.kind === 'reference' ? partBelow(rootPart, reference.steps) : undefined;
  if (part === undefined) return [];
  const [, field, key = ''] = last;
  const quote = partial.target.quote === '"' ? "'" : '"';
  return partsOf(part).map(([name, childPart]) => {
    const documentation = paragraphs(
      fieldDescription(part.type, name, partial.analyses),
      partValueText(childPart, `${exported.name}${precedingSteps}.${name}`),
    );
    if (field !== undefined && typeof name === 'string' && isWord(name))
      return referenceCandidate(
        partial,
        { typed: field, label: name },
        { ...insertion(partial, { name }, childPart, expected), documentation },
      );
    const bracketed = `${typeof name === 'number' ? name : quote + name + quote}]`;
    const rest = bracketEnd;
    const { insert, ...overrides } = insertion(
      partial,
      { name: bracketed, rest },
      childPart,
      expected,
    );
    const label = String(name);
    return field === undefined
      ? referenceCandidate(
          partial,
          { typed: key, label, rest },
          { ...overrides, documentation, insert, filter: bracketed },
        )
      : referenceCandidate(
          partial,
          { typed: `.${field}`, label },
          {
            ...overrides,
            documentation,
            insert: `[${insert}`,
            filter: `.${name}`,
          },
        );
  });
}

/** The rest of the word after the cursor, including the end of a key in brackets. */
const wordEnd = /(?:\w|-(?=\w))*/y;
const bracketEnd = /[\w.-]*(?:\\?["'])?\]?/y;

function isWord(name: string): boolean {
  return /^[A-Za-z0-9_][\w-]*$/.test(name);
}

function endOf({ text, cursor }: PartialReference, pattern: RegExp): number {
  pattern.lastIndex = cursor;
  return cursor + (pattern.exec(text)?.[0].length ?? 0);
}

/** The text that a candidate replaces: `typed` before the cursor, and the match of `rest` after it. */
interface ReplacedText {
  readonly typed: string;
  readonly label: string;
  readonly rest?: RegExp;
}

function referenceCandidate(
  partial: PartialReference,
  { typed, label, rest = wordEnd }: ReplacedText,
  overrides: Parameters<typeof candidate>[3],
): Candidate {
  return {
    ...candidate(partial.target, 'reference', label, overrides),
    start: partial.cursor - typed.length,
    end: endOf(partial, rest),
  };
}

/**
 * Returns a candidate's rank and text. The text ends with `}`, or with `.` if only a nested value
 * could fit.
 */
function insertion(
  partial: PartialReference,
  { name, rest = wordEnd }: { readonly name: string; readonly rest?: RegExp },
  part: ValuePart,
  expected: Type | undefined,
): { readonly detail: string; readonly rank: number; readonly insert: string } {
  const rank = rankOf(part, expected);
  const needsStep = rank > 0 && ['object', 'map'].includes(plainType(part.type).kind);
  const following = partial.text.slice(endOf(partial, rest));
  const isClosed = needsStep ? /^[}.[]/.test(following) : following.startsWith('}');
  const closing = needsStep ? '.' : '}';
  return { detail: typeText(part.type), rank, insert: isClosed ? name : name + closing };
}

/** 0 if the type fits, 1 if it may fit, else 2. */
function rankOf(whole: ValuePart, expected: Type | undefined): number {
  const { type, value } = whole;
  if (expected === undefined) return 0;
  if (type.kind === 'unknown-type') return 1;
  if (partFits(whole, expected)) return 0;
  return partsOf({ type, value }).some(([, part]) => fits(part.type, expected)) ? 1 : 2;
}

/** Types that can be part of a string. */
const anyText = unionOf([
  builtIn('string'),
  builtIn('number'),
  builtIn('boolean'),
  builtIn('null'),
]);

/** The start of the unclosed reference; -1 if there is none. */
function openReference(before: string): number {
  const open = before.lastIndexOf('${');
  const body = before.slice(open + 2).replace(/(?<=\[\s*)(\\?["']).*?(?:\1|$)/g, '');
  return open < 0 || before[open - 1] === '$' || /[}\s]/.test(body) ? -1 : open;
}

/** What a reference at the cursor can name. */
export function listReferables(
  { located, analyses }: CompletionContext,
  target: CompletionTarget,
  text: string,
): readonly Referable[] {
  const { path, start, siblings } = target;
  const { analysis, draft } = located;
  if (isLiteral(target, text)) return [];
  const written = path.length === 3 ? siblings.get('each') : undefined;
  const each = path[0] === 'hosts' ? (written ?? findEachAt(located, start)) : undefined;
  const sources = listNamedSource(analysis, each);
  if (takesCode(draft.kind, path)) return [...sources, ...listUpstreams(analysis, analyses)];
  if (matches(path, ['hosts', 0, 'name'])) return sources;
  if (!matches(path, ['hosts', 0, 'tags', 0])) return [];
  return sources.map((source) => ({
    ...source,
    members: source.members.filter(({ type }) => holdsEnum(type)),
  }));
}

function holdsEnum(type: Type): boolean {
  return alternativesOf(type).some((each) =>
    each.kind === 'list' ? holdsEnum(each.item) : each.kind === 'enum',
  );
}

/** Whether references are allowed here and the value has no tag that makes it literal text. */
export function takesReference(kind: FileKind, target: CompletionTarget, text: string): boolean {
  return takesCode(kind, target.path) && !isLiteral(target, text);
}

function isLiteral({ start, before }: CompletionTarget, text: string): boolean {
  return (
    /^!(?:unsafe|vault)\s/.test(before) ||
    /!(?:unsafe|vault)\s+["']?$/.test(text.slice(Math.max(0, start - 40), start))
  );
}
