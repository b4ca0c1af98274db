/**
 * Completion: fields with their descriptions, names, references, paths and enum values. Works from the text and the last known
 * state of the inventory, so the text does not have to parse.
 */
import { summarizeCode } from '../../base/diagnostics/catalogue.js';
import { lintCodes } from '../../base/diagnostics/lint-codes.js';
import type { Schema } from '../../inventory/schema/locate.js';
import { candidate, keyed, matches, type Candidate, type CompletionContext } from './candidate.js';
import { completeExpression } from './complete-expression.js';
import { completeFitting } from './complete-fitting.js';
import { completeNames } from './complete-names.js';
import { completePaths } from './complete-paths.js';
import { completeReference } from './complete-reference.js';
import { completeTypes } from './complete-types.js';
import { completeVariables } from './complete-variables.js';
import { fieldsAt, schemasAt, takes, wordsAt } from '../language/schema-at.js';
import type { LocatedDocument } from '../session/session.js';
import { completeDefinition, fieldSnippet } from './snippets.js';
import { typeFieldsAt } from './type-fields.js';
import { completionTargetAt, type CompletionTarget } from './completion-target.js';
import { completeYamlTag } from './yaml-tags.js';
import { lastOfEach } from '../../base/data/distinct.js';

export function complete(
  context: CompletionContext,
  text: string,
  offset: number,
): readonly Candidate[] {
  const target = completionTargetAt(text, offset);
  if (target === undefined) return [];
  const candidates = candidatesAt(context, target, text);
  const lacksSpace =
    target.slot === 'value' && target.word === '' && /[:-]/.test(text[target.start - 1] ?? '');
  return lacksSpace
    ? candidates.map((offer) => ({ ...offer, insert: ` ${offer.insert}` }))
    : candidates;
}

function candidatesAt(
  context: CompletionContext,
  target: CompletionTarget,
  text: string,
): readonly Candidate[] {
  const { draft } = context.located;
  const exclusiveCandidates =
    completeReference(context, target, text) ??
    completeYamlTag(context, target) ??
    completeExpression(context, target, text);
  if (exclusiveCandidates !== undefined) return exclusiveCandidates;
  const offers = [
    ...completeNames(context, target),
    ...completePaths(context, target),
    ...completeTypes(context, target),
    ...completeVariables(context, target),
    ...completeFields(draft.kind, target),
    ...completeFitting(context, target, text),
    ...completeDefinition(draft.kind, target),
  ];
  return lastOfEach(offers, (offer) => `${offer.label} ${offer.kind}`);
}

function completeFields(
  kind: LocatedDocument['draft']['kind'],
  target: CompletionTarget,
): Candidate[] {
  const { path, slot, siblings } = target;
  const schemas = schemasAt(kind, path);
  if (slot === 'key')
    return [
      ...fieldCandidates(schemas, target, siblings),
      ...typeFields(kind, target),
      ...lintCodesAt(kind, target),
    ];
  if (matches(path, ['plugin']) && kind === 'inventory')
    return [candidate(target, 'value', 'inventory-script')];
  const parents = schemasAt(kind, path.slice(0, -1));
  const last = path.at(-1);
  const words =
    typeof last === 'string' &&
    last === 'required' &&
    typeFieldsAt(kind, path.slice(0, -1)).has(last)
      ? ['true', 'false']
      : wordsAt(schemas, typeof last === 'string' ? last : undefined, parents);
  const values = words.map((word) =>
    candidate(target, 'value', word, { documentation: schemas[0]?.description, rank: 0 }),
  );
  return typeof last === 'number' && !target.isClosed
    ? [...values, ...fieldCandidates(schemas, target, siblings)]
    : values;
}

function fieldCandidates(
  schemas: readonly Schema[],
  target: CompletionTarget,
  siblings: ReadonlyMap<string, string>,
): Candidate[] {
  const fields = fieldsAt(schemas, siblings.get('type'));
  const required = new Set(
    schemas.flatMap((schema) => [schema, schema.else].flatMap((part) => part?.required ?? [])),
  );
  const amendsTag = matches(target.path, ['tags', '*']) && siblings.get('amends') === 'true';
  return [...fields]
    .filter(([name]) => !amendsTag || name !== 'services')
    .filter(([name]) => !siblings.has(name) || name === target.word)
    .map(([name, schema]) =>
      candidate(target, 'field', name, {
        documentation: schema.description,
        insert: keyed(target, name),
        snippet: fieldSnippet(target, name, schema),
        rank: required.has(name) ? 0 : 1,
        detail: collectionName(schema),
      }),
    );
}

function collectionName(schema: Schema): 'map' | 'list' | undefined {
  if (takes(schema, 'object')) return 'map';
  return takes(schema, 'array') ? 'list' : undefined;
}

/** Suggests the codes that `ansible.lint` can configure. */
function lintCodesAt(
  kind: LocatedDocument['draft']['kind'],
  target: CompletionTarget,
): Candidate[] {
  if (kind !== 'inventory' || !matches(target.path, ['ansible', 'lint'])) return [];
  return lintCodes()
    .filter((code) => !target.siblings.has(code))
    .map((code) =>
      candidate(target, 'field', code, {
        documentation: summarizeCode(code),
        insert: keyed(target, code),
        rank: 1,
      }),
    );
}

/** The fields that can be added to a type. */
function typeFields(kind: LocatedDocument['draft']['kind'], target: CompletionTarget): Candidate[] {
  const fields = typeFieldsAt(kind, target.path);
  return [...fields]
    .filter(([name]) => !target.siblings.has(name))
    .map(([name, documentation], index) =>
      candidate(target, 'field', name, {
        documentation,
        insert: keyed(target, name),
        rank: index === 0 ? 0 : 1,
      }),
    );
}
