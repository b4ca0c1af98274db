/**
 * Finds the secret parts of a value from the `sensitive` fields of its type, and propagates them to
 * re-exports.
 */
import { asSensitive, isSensitive } from '../../base/secrecy/secrecy.js';
import type { Node } from '../../formats/yaml/node.js';
import { memo } from '../../base/data/memo.js';
import { plainType, type Type } from './type.js';

/** The path to a part of a value. Undefined matches every key of a map or item of a list. */
export type PartPath = readonly (string | undefined)[];

/** What an export declares about its secrets. */
export interface Sensitivity {
  readonly type: Type;
  /** True if the whole value is sensitive. */
  readonly sensitive: boolean;
}

/** The paths of the outermost sensitive parts; the empty path is the whole value. */
export function sensitivePaths({ type, sensitive }: Sensitivity): readonly PartPath[] {
  return sensitive ? [[]] : fieldPaths(type);
}

/** Whether the export or any field of it is sensitive. */
export function hasSecrets(sensitivity: Sensitivity): boolean {
  return sensitivePaths(sensitivity).length > 0;
}

/** Whether the part at `path` is one of `paths`, or inside one. */
export function isCovered(path: PartPath, paths: readonly PartPath[]): boolean {
  return path.reduce(pathsBelow, paths).some(({ length }) => length === 0);
}

/** Returns the remainder of each path that matches `key`. */
export function pathsBelow(
  paths: readonly PartPath[],
  key: string | undefined,
): readonly PartPath[] {
  return paths
    .filter(([first]) => first === undefined || first === key)
    .map((path) => path.slice(1));
}

/** The value with its sensitive parts marked; the same node if it has none. */
export function markSecrets(value: Node, sensitivity: Sensitivity): Node {
  return markParts(value, sensitivePaths(sensitivity));
}

/** Extends an export's sensitivity just enough to cover the secrets that its value refers to. */
export function inheritSensitivity(
  declared: Sensitivity,
  value: Node,
  typeOfReference: (node: Node) => Type | undefined,
): Sensitivity {
  let { type } = declared;
  for (const path of declared.sensitive ? [] : pathsInValue(value, typeOfReference)) {
    const marked = isCovered(path, fieldPaths(type)) ? type : markField(type, path);
    if (marked === undefined) return { type: declared.type, sensitive: true };
    type = marked;
  }
  return { type, sensitive: declared.sensitive };
}

const pathsByType = new WeakMap<Type, readonly PartPath[]>();

function fieldPaths(type: Type): readonly PartPath[] {
  return memo(pathsByType, plainType(type), findFieldPaths);
}

function findFieldPaths(type: Type): readonly PartPath[] {
  if (type.kind === 'union') return type.members.flatMap(fieldPaths);
  if (type.kind === 'list') return prefixed(undefined, fieldPaths(type.item));
  if (type.kind === 'map') return prefixed(undefined, fieldPaths(type.value));
  if (type.kind !== 'object') return [];
  return type.fields.flatMap((field) =>
    prefixed(field.name, field.sensitive ? [[]] : fieldPaths(field.type)),
  );
}

function prefixed(key: string | undefined, paths: readonly PartPath[]): readonly PartPath[] {
  return paths.map((path) => [key, ...path]);
}

function markParts(value: Node, paths: readonly PartPath[]): Node {
  if (paths.length === 0) return value;
  if (isCovered([], paths)) return asSensitive(value);
  if (value.kind === 'map')
    return {
      ...value,
      entries: value.entries.map((entry) => ({
        ...entry,
        value: markParts(entry.value, pathsBelow(paths, entry.key)),
      })),
    };
  if (value.kind !== 'list') return value;
  return {
    ...value,
    items: value.items.map((item) => markParts(item, pathsBelow(paths, undefined))),
  };
}

/**
 * Finds the sensitive paths in a value. It also inspects the types of references, so the result
 * does not depend on whether the upstream has been applied.
 */
function pathsInValue(
  value: Node,
  typeOfReference: (node: Node) => Type | undefined,
): readonly PartPath[] {
  if (isSensitive(value)) return [[]];
  const type = typeOfReference(value);
  const pathsInChild = (key: string | undefined, part: Node): readonly PartPath[] =>
    prefixed(key, pathsInValue(part, typeOfReference));
  return [
    ...(type === undefined ? [] : fieldPaths(type)),
    ...(value.kind === 'map'
      ? value.entries.flatMap((entry) => pathsInChild(entry.key, entry.value))
      : []),
    ...(value.kind === 'list' ? value.items.flatMap((item) => pathsInChild(undefined, item)) : []),
  ];
}

/**
 * Marks the deepest field on `path`; returns undefined if there is none. Named types are not
 * entered, because marking a field would change their identity.
 */
function markField(type: Type, path: PartPath): Type | undefined {
  const [key, ...rest] = path;
  if (type.kind === 'list') {
    const item = markField(type.item, rest);
    return item && { ...type, item };
  }
  if (type.kind === 'map') {
    const value = markField(type.value, rest);
    return value && { ...type, value };
  }
  if (type.kind !== 'object' || !type.fields.some(({ name }) => name === key)) return undefined;
  const fields = type.fields.map((field) => {
    if (field.name !== key) return field;
    const inner = markField(field.type, rest);
    return inner === undefined ? { ...field, sensitive: true as const } : { ...field, type: inner };
  });
  return { ...type, fields };
}
