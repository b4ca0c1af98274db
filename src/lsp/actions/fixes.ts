/**
 * Quick fixes that apply a diagnostic's suggestion, change an order, add a missing definition or
 * restructure a field. A diagnostic can have several fixes.
 */
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { titleOf } from '../../base/diagnostics/suggestion.js';
import { pathAt } from '../../formats/yaml/path-at.js';
import { unquoted } from '../../base/yaml-tokens/scalars.js';
import { textAt, type Span } from '../../base/source/source.js';
import { addExport } from './add-export.js';
import type { Analysis, Draft } from '../session/analysis.js';
import {
  addToSection,
  entryIn,
  fileForSection,
  setOrder,
  withLineEnds,
  type QuickFix,
} from './edits.js';
import type { LocatedDocument } from '../session/session.js';
import { structureFixes } from './structure-fixes.js';

export function fixesFor(
  diagnostic: Diagnostic,
  analysis: Analysis,
  analyses: readonly Analysis[],
): readonly QuickFix[] {
  const draft = analysis.drafts.find(({ source }) => source === diagnostic.span.source);
  return [
    ...suggestionFixes(diagnostic),
    ...orderFixes(diagnostic, analysis),
    ...(draft === undefined
      ? []
      : [
          ...definitionFixes(diagnostic, { analysis, draft }, analyses),
          ...structureFixes(diagnostic, draft),
        ]),
  ].map((fix) => ({ ...fix, edits: fix.edits.map(withLineEnds) }));
}

export function suggestionFixes({ suggestions = [] }: Diagnostic): QuickFix[] {
  return suggestions.map((suggestion, index) => ({
    title: titleOf(suggestion),
    edits: [{ span: suggestion.span, text: suggestion.replacement }],
    isPreferred: index === 0,
  }));
}

const orderCodes: ReadonlySet<string> = new Set([
  'resolve/equal-service-order',
  'resolve/equal-order-conflict',
  'check/include-order',
]);

/** Fixes for two definitions of the same order: raises one of them to the next free order. */
function orderFixes(diagnostic: Diagnostic, { drafts, resolution }: Analysis): QuickFix[] {
  const { code, span, related } = diagnostic;
  const { tags, services } = resolution.loaded.inventory;
  const isService = code === 'resolve/equal-service-order';
  if (!orderCodes.has(code)) return [];
  const section = isService ? 'services' : 'tags';
  const definitions = isService ? services : tags;
  const spans =
    code === 'check/include-order' ? [span] : [span, ...related.map((note) => note.span)];
  const usedOrders = new Set([...definitions.values()].map((definition) => definition.order));
  const relatedTag =
    code === 'check/include-order' ? definitionAt(drafts, related[0]?.span, section) : undefined;
  const fixesByOwner = new Map<string, QuickFix>();
  for (const orderSpan of spans) {
    // A value may stand in an amendment, which cannot have an order.
    const name = definitionAt(drafts, orderSpan, section)?.name ?? '';
    const owner = definitionAt(drafts, definitions.get(name), section);
    const order = definitions.get((relatedTag ?? owner)?.name ?? '')?.order;
    if (owner === undefined || order === undefined || fixesByOwner.has(owner.name)) continue;
    let free = order + 1;
    while (usedOrders.has(free)) free++;
    const edit = setOrder(owner.entry, free);
    if (edit !== undefined)
      fixesByOwner.set(owner.name, {
        title: `Raise the order of the ${isService ? 'service' : 'tag'} \`${owner.name}\` to ${free}`,
        edits: [edit],
        isPreferred: false,
      });
  }
  return [...fixesByOwner.values()];
}

/** Finds the definition in `section` that contains `span`. */
function definitionAt(
  drafts: readonly Draft[],
  span: Span | undefined,
  section: string,
): { readonly name: string; readonly entry: NonNullable<ReturnType<typeof entryIn>> } | undefined {
  const draft = span && drafts.find((draft) => draft.source === span.source);
  const [first, second] =
    draft === undefined || span === undefined ? [] : pathAt(draft.root, span.start);
  return first?.key === section && second?.entry !== undefined
    ? { name: String(second.key), entry: second.entry }
    : undefined;
}

/** Fixes that add a missing definition. */
function definitionFixes(
  { code, span }: Diagnostic,
  located: LocatedDocument,
  analyses: readonly Analysis[],
): QuickFix[] {
  const { analysis } = located;
  const name = unquoted(textAt(span));
  if (!/^[A-Za-z0-9][A-Za-z0-9_-]*$/.test(name)) return [];
  const define = (noun: string, section: string, value: string): QuickFix[] => {
    const edit = addToSection(fileForSection(analysis, section), section, [`${name}: ${value}`]);
    return edit === undefined
      ? []
      : [{ title: `Add the ${noun} \`${name}\``, edits: [edit], isPreferred: false }];
  };
  switch (code) {
    case 'check/unknown-tag':
      return define('tag', 'tags', '{}');
    case 'check/unknown-service':
      return define(
        'service',
        'services',
        `{order: ${nextOrder(analysis)}, binaries: {${name}: {type: deb, package: ${name}}}}`,
      );
    case 'check/undeclared-variable':
      return define('declaration of', 'variables', '{type: any}');
    case 'types/unknown-type':
      return span.source.text[span.end] === '<' ? [] : define('type', 'types', '{type: string}');
    case 'upstream/unknown-export':
      return addExport(located, span, analyses);
    case 'schema/missing-field': {
      const service = entryIn(located.draft.root, 'services', name);
      const edit =
        service?.start === span.start ? setOrder(service, nextOrder(analysis)) : undefined;
      return edit === undefined
        ? []
        : [{ title: `Add \`order: ${nextOrder(analysis)}\``, edits: [edit], isPreferred: false }];
    }
    default:
      return [];
  }
}

/** Returns an order higher than that of any existing service. */
function nextOrder({ resolution }: Analysis): number {
  return (
    [...resolution.loaded.inventory.services.values()].reduce(
      (max, { order = 0 }) => Math.max(max, order),
      0,
    ) + 10
  );
}
