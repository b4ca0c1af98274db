/**
 * Reads what an inventory's files alone reveal about its exports: their declared or inferred types,
 * and any values that do not refer to other inventories. An invalid export gets the unknown type.
 * Its errors are not reported here, but when that inventory itself is checked (`own-exports.ts`).
 */
import type { Export, FileDefinitions } from '../model/inventory.js';
import type { Node } from '../../formats/yaml/node.js';
import type { Span } from '../../base/source/source.js';
import { declareTypes, throughUpstream, type DeclaredTypes } from '../types/declare.js';
import { inferType } from '../types/infer.js';
import { parseType } from '../types/parse.js';
import type { TypeScope } from '../types/parse-text.js';
import { inheritSensitivity, markSecrets } from '../types/sensitive-fields.js';
import { unknownType, type Type } from '../types/type.js';
import type { Peer } from './graph.js';
import { parseReferences } from './reference-text.js';
import { listParts } from '../../formats/yaml/walk.js';

/** An export as other inventories see it. The span is that of its name. */
export interface DeclaredExport extends Span {
  readonly name: string;
  readonly type: Type;
  /** The value, if the files alone determine it. */
  readonly value: Node | undefined;
  readonly sensitive: boolean;
}

/** Replaces those references in a value of `peer` that can be resolved without a state. */
type SubstituteIn = (peer: Peer, value: Node) => Substituted;

/** A value with its references replaced, and the types of the replacements. */
interface Substituted {
  readonly value: Node;
  readonly typeOf: (node: Node) => Type | undefined;
}

/** Looks up exports and types of inventories, once for each inventory. */
interface PeerDeclarations {
  readonly exportsOf: (peer: Peer) => ReadonlyMap<string, DeclaredExport>;
  readonly typesOf: (peer: Peer) => DeclaredTypes;
}

export function declarations(substituteIn: SubstituteIn): PeerDeclarations {
  const exports = new Map<Peer, ReadonlyMap<string, DeclaredExport>>();
  const types = new Map<Peer, DeclaredTypes>();
  const typesOf = (peer: Peer): DeclaredTypes => {
    let declaredTypes = types.get(peer);
    if (declaredTypes === undefined) {
      // Store a placeholder first, so that a cycle of inventories cannot cause endless recursion.
      types.set(peer, nothingDeclared);
      types.set(
        peer,
        (declaredTypes = declareTypes(
          typeEntries(peer.files),
          scopeOfUpstreams(peer, typesOf),
        ).value),
      );
    }
    return declaredTypes;
  };
  const exportsOf = (peer: Peer): ReadonlyMap<string, DeclaredExport> => {
    let declaredExports = exports.get(peer);
    if (declaredExports === undefined) {
      const declared = new Map<string, DeclaredExport>();
      exports.set(peer, (declaredExports = declared));
      const definitions = peer.files.flatMap((file) => file.exports);
      for (const exported of definitions) declared.set(exported.name, untyped(exported));
      for (const exported of definitions)
        declared.set(exported.name, declare(peer, exported, typesOf(peer), substituteIn));
    }
    return declaredExports;
  };
  return { exportsOf, typesOf };
}

const nothingDeclared: DeclaredTypes = {
  types: new Map(),
  find: () => unknownType,
  names: () => [],
};

function untyped({ name, sensitive, source, start, end }: Export): DeclaredExport {
  return { name, type: unknownType, value: undefined, sensitive, source, start, end };
}

function declare(
  peer: Peer,
  definition: Export,
  scope: TypeScope,
  substituteIn: SubstituteIn,
): DeclaredExport {
  const substituted = definition.value && substituteIn(peer, definition.value);
  const type =
    definition.type === undefined
      ? inferredType(substituted)
      : parseType(definition.type, scope).value;
  if (substituted === undefined || definition.value === undefined)
    return { ...untyped(definition), type };
  const { value, typeOf } = substituted;
  const sensitivity = inheritSensitivity({ type, sensitive: definition.sensitive }, value, typeOf);
  return {
    ...untyped(definition),
    ...sensitivity,
    value: refers(definition.value, peer) ? undefined : markSecrets(value, sensitivity),
  };
}

function inferredType(substituted: Substituted | undefined): Type {
  if (substituted === undefined) return unknownType;
  const inferred = inferType(substituted.value, substituted.typeOf);
  return inferred.ok ? inferred.value : unknownType;
}

/** Whether a value contains references. Only inventories with upstreams have any. */
function refers(value: Node, peer: Peer): boolean {
  if (value.kind === 'string')
    return (
      peer.upstreams.size > 0 &&
      parseReferences(value.value).pieces.some((piece) => piece.kind === 'reference')
    );
  return listParts(value).some((part) => refers(part, peer));
}

/** The types of upstreams under their names: `network.VpcId`. */
export function scopeOfUpstreams(
  peer: Peer,
  typesOf: (peer: Peer) => DeclaredTypes,
  used?: Set<string>,
): TypeScope {
  let names: readonly string[] | undefined;
  return {
    find(name) {
      const dot = name.indexOf('.');
      const upstream = name.slice(0, dot);
      if (dot < 0 || !peer.upstreams.has(upstream)) return undefined;
      used?.add(upstream);
      const upstreamPeer = peer.upstreams.get(upstream);
      if (upstreamPeer === undefined) return unknownType;
      const type = typesOf(upstreamPeer).types.get(name.slice(dot + 1));
      return type && throughUpstream(type, upstream);
    },
    names: () =>
      (names ??= [...peer.upstreams].flatMap(([upstream, upstreamPeer]) =>
        upstreamPeer === undefined
          ? []
          : [...typesOf(upstreamPeer).types.keys()].map((name) => `${upstream}.${name}`),
      )),
  };
}

/** Every definition below `types`. */
function typeEntries(files: readonly FileDefinitions[]): FileDefinitions['types'] {
  return files.flatMap((file) => file.types);
}
