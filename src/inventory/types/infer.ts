/**
 * Infers the type of a value that has no declared type. Scalars get their basic type, never a
 * refined one. The items of a list or values of a map must share a type (integers also count as
 * numbers). Nothing can be inferred from an empty collection.
 */
import type { Node } from '../../formats/yaml/node.js';
import { fits } from './fits.js';
import { builtIn, typeText, type Type } from './type.js';
import { fail, ok, type Result } from '../../base/data/result.js';

/** The type, or a phrase that explains why it cannot be inferred. */
type Inferred = Result<Type>;

/**
 * Infers the type of `node`. `typeOfReference` supplies the types of values that came from
 * references.
 */
export function inferType(node: Node, typeOfReference: (node: Node) => Type | undefined): Inferred {
  const referenceType = typeOfReference(node);
  if (referenceType !== undefined) return ok(referenceType);
  switch (node.kind) {
    case 'string':
    case 'unsafe':
    case 'vault':
      return ok(builtIn('string'));
    case 'int':
      return ok(builtIn('integer'));
    case 'float':
      return ok(builtIn('number'));
    case 'bool':
      return ok(builtIn('boolean'));
    case 'unknown':
      return ok(node.type as Type);
    case 'null':
    case 'unset':
      return ok(builtIn('null'));
    case 'list': {
      const inferred = inferCommon(node.items, 'list', 'items', typeOfReference);
      return inferred.ok ? ok({ kind: 'list', item: inferred.value }) : inferred;
    }
    case 'map': {
      const inferred = inferCommon(
        node.entries.map((entry) => entry.value),
        'map',
        'values',
        typeOfReference,
      );
      return inferred.ok ? ok({ kind: 'map', value: inferred.value }) : inferred;
    }
  }
}

/** Finds a common type for `nodes`: one of their types to which all the others are assignable. */
function inferCommon(
  nodes: readonly Node[],
  collection: string,
  parts: string,
  typeOfReference: (node: Node) => Type | undefined,
): Inferred {
  let common: Type | undefined;
  for (const node of nodes) {
    const inferred = inferType(node, typeOfReference);
    if (!inferred.ok) return inferred;
    const type = inferred.value;
    if (common === undefined || fits(common, type)) common = type;
    else if (!fits(type, common))
      return fail(
        `the ${parts} of the ${collection} have different types: \`${typeText(common)}\` and \`${typeText(type)}\``,
      );
  }
  return common === undefined
    ? fail(`an empty ${collection} does not determine the type of its ${parts}`)
    : ok(common);
}
