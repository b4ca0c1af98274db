/**
 * The quick fix that adds a missing export to an upstream, with the type expected at the reference.
 */
import { pathAt } from '../../formats/yaml/path-at.js';
import type { Span } from '../../base/source/source.js';
import { builtIn, isAny, typeText, type Type } from '../../inventory/types/type.js';
import { parseReferences } from '../../inventory/upstream/reference-text.js';
import type { InventoryIndex } from '../session/analysis.js';
import { addToSection, fileForSection, type QuickFix } from './edits.js';
import { expectedTypeAt } from '../language/expected-type.js';
import { nameAt } from '../navigate/navigate.js';
import type { LocatedDocument } from '../session/session.js';
import { nodeAt } from '../../formats/yaml/look-up.js';

/** `span` is the name of the export in a reference. */
export function addExport(
  located: LocatedDocument,
  span: Span,
  inventories: readonly InventoryIndex[],
): QuickFix[] {
  const mention = nameAt(located, span.start);
  const upstream = inventories.find(({ path }) => path === mention?.scope);
  if (mention?.kind !== 'export' || upstream === undefined) return [];
  // A named type is compatible only with itself, so the upstream needs the same definition.
  const definitions = new Map<string, Type>();
  const type = withLocalNames(inferExportType(located, span, mention.name), definitions);
  for (const { key } of upstream.definitions.flatMap((file) => file.types)) definitions.delete(key);
  const sections = {
    exports: [`${mention.name}: {type: ${typeText(type)}}`],
    types: [...definitions].map(([name, definition]) => `${name}: ${typeText(definition)}`),
  };
  // Both edits may insert at the end of the file, so extend an existing section before adding a new
  // one.
  const isNew = (section: string): number =>
    Number(nodeAt(fileForSection(upstream, section)?.root, section) === undefined);
  const edits = Object.entries(sections)
    .filter(([, entries]) => entries.length > 0)
    .sort(([a], [b]) => isNew(a) - isNew(b))
    .map(([section, entries]) => addToSection(fileForSection(upstream, section), section, entries));
  return edits.every((edit) => edit !== undefined)
    ? [{ title: `Add the export \`${mention.name}\``, edits, isPreferred: false }]
    : [];
}

function inferExportType(located: LocatedDocument, span: Span, name: string): Type {
  const steps = pathAt(located.draft.root, span.start);
  const node = steps.at(-1)?.node;
  const pieces = node?.kind === 'string' ? parseReferences(node.value).pieces : [];
  const reference = pieces
    .filter((piece) => piece.kind === 'reference')
    .find((piece) => piece.export.name === name);
  const expected =
    pieces.length === 1
      ? expectedTypeAt(
          located,
          steps.map(({ key }) => key),
        )
      : undefined;
  const isOpen = expected === undefined || isAny(expected) || expected.kind === 'unknown-type';
  return (reference?.steps ?? []).reduceRight(
    (type, step): Type => {
      if (step.kind !== 'index')
        return { kind: 'object', fields: [{ name: step.name, required: true, type }] };
      // A list's item type cannot be written inline as a map, so give it a name.
      return {
        kind: 'list',
        item: typeText(type).startsWith('{')
          ? { kind: 'named', name: `${name}_item`, shown: '', type }
          : type,
      };
    },
    isOpen ? builtIn('string') : expected,
  );
}

/**
 * Strips upstream prefixes (`network.VpcId` becomes `VpcId`) and collects all named types in
 * `definitions`.
 */
function withLocalNames(type: Type, definitions: Map<string, Type>): Type {
  const convert = (part: Type): Type => withLocalNames(part, definitions);
  switch (type.kind) {
    case 'named':
      if (!definitions.has(type.name)) definitions.set(type.name, convert(type.type));
      return { ...type, shown: type.name };
    case 'list':
      return { ...type, item: convert(type.item) };
    case 'map':
      return { ...type, value: convert(type.value) };
    case 'refined':
      return { ...type, base: convert(type.base) };
    case 'union':
      return { ...type, members: type.members.map(convert) };
    case 'object':
      return {
        ...type,
        fields: type.fields.map((field) => ({ ...field, type: convert(field.type) })),
      };
    default:
      return type;
  }
}
