/** The parts of a reference after the export: `.field`, `["key"]`, `[0]`, each with its type, value and location. */
import { pathAt } from '../../formats/yaml/path-at.js';
import type { Span } from '../../base/source/source.js';
import type { TypeStep } from '../../inventory/types/narrow.js';
import { spanInScalar } from '../../inventory/upstream/span-in-scalar.js';
import { mayHoldReferences, parseReferences } from '../../inventory/upstream/reference-text.js';
import type { Analysis } from '../session/analysis.js';
import { fieldDescription } from '../language/descriptions.js';
import { findEachAt, listNamedSource, listUpstreams } from '../language/referables.js';
import { partBelow, partOfExport, type Member, type ValuePart } from '../language/parts.js';
import type { LocatedDocument } from '../session/session.js';
import { entriesOf } from '../../formats/yaml/look-up.js';

export interface ReferencePart extends ValuePart {
  /** The text of the reference up to this part. */
  readonly name: string;
  readonly span: Span;
  readonly description: string | undefined;
  /** The location of the part in the export's value, or else of the export itself. */
  readonly definition: Span;
}

export function referencePartAt(
  located: LocatedDocument,
  offset: number,
  analyses: readonly Analysis[],
): ReferencePart | undefined {
  const { analysis, draft } = located;
  const path = pathAt(draft.root, offset);
  const node = path.at(-1)?.node;
  if (node?.kind !== 'string' || !mayHoldReferences(node.value)) return undefined;
  const each = path[0]?.key === 'hosts' ? findEachAt(located, offset) : undefined;
  const referables = [...listNamedSource(analysis, each), ...listUpstreams(analysis, analyses)];
  for (const piece of parseReferences(node.value).pieces) {
    if (piece.kind !== 'reference') continue;
    const exported = referables
      .find(({ name }) => name === piece.upstream.name)
      ?.members.find((declared) => declared.name === piece.export.name);
    for (const [index, step] of piece.steps.entries()) {
      const span = spanInScalar(node, piece.start, step.start, step.end);
      if (exported === undefined || offset < span.start || offset > span.end) continue;
      const part = partAt(exported, piece.steps.slice(0, index), step, analyses);
      return part && { ...part, name: node.value.slice(piece.upstream.start, step.end), span };
    }
  }
  return undefined;
}

function partAt(
  exported: Member,
  parentSteps: readonly TypeStep[],
  step: TypeStep,
  analyses: readonly Analysis[],
): Omit<ReferencePart, 'name' | 'span'> | undefined {
  const parent = partBelow({ ...partOfExport(exported), value: exported.value }, parentSteps);
  const part = parent && partBelow(parent, [step]);
  if (parent === undefined || part === undefined) return undefined;
  if (step.kind === 'index')
    return { ...part, description: undefined, definition: part.value ?? exported };
  return {
    ...part,
    description: fieldDescription(parent.type, step.name, analyses),
    definition: entriesOf(parent.value).find(({ key }) => key === step.name) ?? exported,
  };
}
