/**
 * The exports of the inventory itself, with their written or inferred types and their values as far as they are known.
 * References must already have been replaced. Checks that each value matches its type.
 * Loads late: only inventories with exports need it.
 */
import { diagnostic, type Diagnostic, type Outcome } from '../../base/diagnostics/diagnostic.js';
import type { Export } from '../model/inventory.js';
import { asSensitive, holdsUnencrypted } from '../../base/secrecy/secrecy.js';
import type { Node } from '../../formats/yaml/node.js';
import { spanOf, type Span } from '../../base/source/source.js';
import { checkValue } from '../types/check-value.js';
import { inferType } from '../types/infer.js';
import { parseType } from '../types/parse.js';
import { noTypes, type TypeScope } from '../types/parse-text.js';
import { hasSecrets, inheritSensitivity, markSecrets } from '../types/sensitive-fields.js';
import { unknownType, type Type } from '../types/type.js';
import { asReferences, type ReferenceTypeOf } from './as-references.js';
import { typeOfUnknown } from './reference-result.js';
import { withEntries } from './substitute.js';

/** An export of the inventory itself; the span is that of its name. */
export interface OwnExport extends Span {
  readonly name: string;
  readonly type: Type;
  /** Where the type is written. */
  readonly typeSpan: Span | undefined;
  /** The value, parts of which may be unknown; undefined if it is set only by `apply`. */
  readonly value: Node | undefined;
  readonly sensitive: boolean;
}

/** The types that exports can depend on. */
interface ExportContext {
  /** The types of the inventory and of its upstreams. */
  readonly types?: TypeScope | undefined;
  /** The types of values that came from references. */
  readonly referenceTypeOf?: ReferenceTypeOf | undefined;
}

/** All exports in file order, with the errors in them. */
export function ownExports(
  exports: readonly Export[],
  { types = noTypes, referenceTypeOf = () => undefined }: ExportContext,
): Outcome<readonly OwnExport[]> {
  const diagnostics: Diagnostic[] = [];
  const value = exports.map((exported): OwnExport => {
    const { name, sensitive, type: typeSpan, value: declared } = exported;
    const type = typeOf(exported, types, referenceTypeOf, diagnostics);
    const original = { ...spanOf(exported), name, type, typeSpan, sensitive, value: declared };
    if (declared === undefined) return original;
    const ownExport = {
      ...original,
      ...inheritSensitivity(original, declared, (node) => referenceTypeOf(node)?.type),
    };
    const withReferences = asReferences(declared, referenceTypeOf);
    const faults = typeFaults(ownExport, withReferences);
    for (const fault of faults) diagnostics.push(fault);
    const written = markSecrets(literalPart(declared, referenceTypeOf), original);
    if (exported.isProtected !== true && holdsUnencrypted(written))
      diagnostics.push(plainSecret(ownExport));
    // In a value that does not match its type, any part may be the secret.
    const isUnclear = faults.length > 0 && hasSecrets(ownExport);
    return {
      ...ownExport,
      value: isUnclear ? asSensitive(declared) : markSecrets(declared, ownExport),
    };
  });
  return { value, diagnostics };
}

function typeFaults(ownExport: OwnExport, value: Node): readonly Diagnostic[] {
  const { name, type, typeSpan } = ownExport;
  if (typeSpan === undefined) return [];
  return checkValue(value, type, {
    field: 'value',
    name,
    declared: { label: `the type of \`${name}\``, span: spanOf(typeSpan) },
    redact: hasSecrets(ownExport),
  });
}

/** The value with null in place of each reference. */
function literalPart(node: Node, referenceTypeOf: ReferenceTypeOf): Node {
  const span = spanOf(node);
  if (referenceTypeOf(node) !== undefined) return { kind: 'null', ...span };
  if (node.kind === 'map')
    return withEntries(node, ({ value }) => literalPart(value, referenceTypeOf));
  if (node.kind !== 'list') return node;
  return {
    kind: 'list',
    items: node.items.map((item) => literalPart(item, referenceTypeOf)),
    ...span,
  };
}

function plainSecret(ownExport: OwnExport): Diagnostic {
  return diagnostic(
    'upstream/plain-secret',
    ownExport,
    `the export \`${ownExport.name}\` has a sensitive value that is not encrypted`,
    {
      help: `write a \`!vault\` value (\`ansible-vault encrypt_string\`), or remove \`value\` and use \`apply --set ${ownExport.name}=-\``,
    },
  );
}

function typeOf(
  { name, type, value, complete, ...key }: Export,
  types: TypeScope,
  referenceTypeOf: ReferenceTypeOf,
  diagnostics: Diagnostic[],
): Type {
  if (type !== undefined) {
    const parsed = parseType(type, types);
    for (const problem of parsed.diagnostics) diagnostics.push(problem);
    return parsed.value;
  }
  if (value === undefined) {
    if (!complete) return unknownType;
    diagnostics.push(
      diagnostic('upstream/export', key, `the export \`${name}\` has no type and no value`, {
        help: 'add `type` or `value`',
      }),
    );
    return unknownType;
  }
  const inferred = inferType(
    value,
    (node) =>
      referenceTypeOf(node)?.type ?? (node.kind === 'unknown' ? typeOfUnknown(node) : undefined),
  );
  if (inferred.ok) return inferred.value;
  diagnostics.push(
    diagnostic(
      'upstream/export',
      key,
      `the type of the export \`${name}\` cannot be inferred: ${inferred.error}`,
      { help: 'add `type`' },
    ),
  );
  return unknownType;
}
