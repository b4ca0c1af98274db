/**
 * Replaces references in the fields of a file that allow them, and checks them against each field's
 * type.
 */
import { diagnostic } from '../../base/diagnostics/diagnostic.js';
import { holdsSensitive } from '../../base/secrecy/secrecy.js';
import { locate, type FileKind } from '../schema/locate.js';
import type { MapNode, Node, StringNode } from '../../formats/yaml/node.js';
import { builtIn } from '../types/type.js';
import { takesText } from '../types/takes-text.js';
import type { ReferenceType } from './as-references.js';
import { failedAt, type ReferenceResult } from './reference-result.js';
import { spanInScalar } from './span-in-scalar.js';
import { checkReceiver, receiverOf } from './receivers.js';
import { mayHoldReferences, referenceName, type Reference } from './reference-text.js';
import type { Consumer } from './resolve-reference.js';
import type { Scanned, ScannedMap } from '../schema/reference-fields.js';
import {
  mapped,
  substituteDeep,
  substituteText,
  withEntries,
  type Substitution,
} from './substitute.js';

export interface Walk extends Substitution {
  readonly done: Map<Node, Node>;
  /**
   * A separate cache, because an aliased string may embed a secret in a variable but not in an
   * export.
   */
  readonly doneInExports: Map<Node, Node>;
  readonly referenceTypes: Map<Node, ReferenceType>;
  readonly consumer: Consumer;
}

/** The current position, as a JSON pointer into a file. */
interface NodeLocation {
  readonly root: MapNode;
  readonly kind: FileKind;
  readonly pointer: string;
}

export function walkMap(walk: Walk, node: Node, fields: ScannedMap, location: NodeLocation): Node {
  if (node.kind === 'list') {
    const itemRule = fields.get('*');
    if (itemRule === undefined) return node;
    const items = mapped(node.items, (item, index) =>
      walkNode(walk, item, itemRule, childLocation(location, String(index))),
    );
    const { source, start, end, marker } = node;
    return items === node.items ? node : { kind: 'list', items, marker, source, start, end };
  }
  if (node.kind !== 'map') return node;
  return withEntries(node, (entry) => {
    const fieldRule = fields.get(entry.key) ?? fields.get('*');
    return fieldRule === undefined
      ? entry.value
      : walkNode(walk, entry.value, fieldRule, childLocation(location, entry.key));
  });
}

function childLocation(location: NodeLocation, key: string): NodeLocation {
  return {
    ...location,
    pointer: `${location.pointer}/${key.replaceAll('~', '~0').replaceAll('/', '~1')}`,
  };
}

/** The `vars` of roles are part of the definition of a service, which holds no secret of an upstream. */
const inRoles = /^(?:\/services\/[^/]*)?\/roles\//;

function walkNode(walk: Walk, node: Node, scanned: Scanned, location: NodeLocation): Node {
  if (scanned === 'deep') {
    const replaced = (by: Node, name: string, result: ReferenceResult): void => {
      if (result.kind !== 'failed')
        walk.referenceTypes.set(by, {
          name,
          type: result.type,
          isLiteral: result.kind === 'known' && result.isDeclared,
          exported: result.exported,
        });
    };
    if (inRoles.test(location.pointer)) {
      const resolve: Substitution['resolve'] = (reference, text) =>
        resolvePublic(walk, reference, text, location.pointer);
      return substituteDeep({ ...walk, replaced, resolve, secretName: undefined }, node, new Map());
    }
    return location.pointer.startsWith('/exports/')
      ? substituteDeep({ ...walk, replaced, secretName: undefined }, node, walk.doneInExports)
      : substituteDeep({ ...walk, replaced }, node, walk.done);
  }
  if (scanned !== 'field') return walkMap(walk, node, scanned, location);
  return node.kind === 'string' && mayHoldReferences(node.value)
    ? substituteField(walk, node, location)
    : node;
}

/** The reference must match the type of the field. Mismatches are reported only here. */
function substituteField(
  walk: Walk,
  node: StringNode,
  { root, kind, pointer }: NodeLocation,
): Node {
  let last: { readonly reference: Reference; readonly result: ReferenceResult } | undefined;
  const resolve: Substitution['resolve'] = (reference, span) =>
    (last = { reference, result: resolvePublic(walk, reference, span, pointer) }).result;
  const text = substituteText({ ...walk, resolve, secretName: undefined }, node);
  const value: Node = text.kind === 'unsafe' ? { ...text, hasForeignMarkers: true } : text;
  if (last === undefined || (value.kind === 'unknown' && value.isFailed)) return value;
  const { schema, name = '' } = locate(root, kind, pointer);
  const receiver = receiverOf(schema, name);
  const { reference, result } = last;
  if (receiver === undefined) return value;
  const textResult = value.kind === 'unknown' && !takesText(receiver) ? unknownText : undefined;
  const checkedResult = isOnlyReference(node, reference) ? result : textResult;
  if (checkedResult === undefined || checkedResult.kind === 'failed') return value;
  const fault = checkReceiver(
    checkedResult === unknownText ? 'interpolated text' : `\`${referenceName(reference)}\``,
    checkedResult,
    { field: name, type: receiver },
    node,
  );
  if (fault === undefined) return value;
  walk.report(fault);
  return failedAt(node, node.value);
}

/**
 * Rejects sensitive references: fields are checked and compared before the play runs, which is not
 * possible for a secret.
 */
function resolvePublic(
  walk: Walk,
  reference: Reference,
  node: StringNode,
  pointer: string,
): ReferenceResult {
  const result = walk.resolve(reference, node);
  if (result.kind === 'failed') return result;
  if (!result.sensitive && !(result.kind === 'known' && holdsSensitive(result.value)))
    return result;
  const { start, end } = reference;
  walk.report(
    diagnostic(
      'upstream/sensitive',
      spanInScalar(node, start, start, end),
      `\`${referenceName(reference)}\` is sensitive and cannot be used in \`${pointer.slice(pointer.lastIndexOf('/') + 1)}\``,
      {
        help: pointer.startsWith('/host')
          ? 'set the connection variable, such as `ansible_user`, in `vars` instead'
          : 'assign it to a variable, and use that variable in the template or the play',
      },
    ),
  );
  return { kind: 'failed' };
}

const unknownText: ReferenceResult = {
  kind: 'unknown',
  type: builtIn('string'),
  sensitive: false,
  exported: undefined,
  reason: '',
};

function isOnlyReference({ value }: StringNode, { start, end }: Reference): boolean {
  return start === 0 && end === value.length;
}
