/**
 * Converts a value for the engine. Templates and secrets in it become placeholders that are resolved
 * when an expression reads them, so that `db.host` depends neither on `db.password` nor on `db.url`.
 */
import { holdsTemplate } from '@inventory-script/jinja/template-markers';
import { memo, oncePerObject } from '../../base/data/memo.js';
import { isSensitive } from '../../base/secrecy/secrecy.js';
import { textAt } from '../../base/source/source.js';
import {
  unknownText,
  type Entry,
  type MapNode,
  type Node,
  type StringNode,
} from '../../formats/yaml/node.js';
import { plainType } from '../../formats/yaml/read/plain-scalars.js';
import { convertKey, rawOfNode } from '../../inventory/expr/convert.js';
import { list, type Raw, type Unknown, type Value } from '../../formats/jinja/expressions.js';
import type { Obstacle } from './template-inventory.js';
import { hidePlainSecrets } from '../../base/secrecy/hide-plain-secrets.js';
import { isPlainSecret } from '../../base/secrecy/plain-secrets.js';
import { originOfResult, type Origin } from './origin.js';

/** The keys and list indexes that lead to a value, beginning with the variable. */
export type Path = readonly (string | number)[];

type Flag = 'isSecret' | 'hasPassword' | 'readsHidden';

export interface Placeholders {
  /** Called whenever an expression reads a sensitive value or an unencrypted secret. */
  readonly mark: (flag: Flag) => void;
  readonly decrypt: (ciphertext: string) => Value;
  readonly isPasswordName: (path: Path) => boolean;
  /** Called whenever an expression reads a value that a task has computed. */
  readonly noteOrigin: (origin: Origin) => void;
  /** Called whenever an expression reads a value that is a secret, or neither a list nor a map. */
  readonly noteRead?: ((node: Node, path: Path) => void) | undefined;
}

/** The templates in the scope of one host. */
export interface Templates {
  /** False in `hostvars`, where a template can read neither `hostvars` nor the variables of a play. */
  readonly isTask: boolean;
  readonly resolve: (node: StringNode, path: Path) => Value;
  readonly mayFail: (node: StringNode, path: Path) => boolean;
}

export type Converter = (node: Node, path: Path, templates: Templates) => Raw;

/** `shown` is the same value with its unencrypted secrets hidden. */
type PartConverter = (node: Node, shown: Node, path: Path, templates: Templates) => Raw;

export function isTemplate(node: Node): node is StringNode {
  return node.kind === 'string' && holdsTemplate(node.value);
}

/** Whether a value is a template or has one inside. */
export function containsTemplate(node: Node): boolean {
  return node.kind === 'map' || node.kind === 'list' ? hasTemplateInside(node) : isTemplate(node);
}

const hasTemplateInside = /* @__PURE__ */ oncePerObject(
  (node: Extract<Node, { kind: 'map' | 'list' }>): boolean =>
    node.kind === 'map'
      ? node.entries.some(({ value }) => containsTemplate(value))
      : node.items.some(containsTemplate),
);

export interface FoundTemplate {
  readonly node: StringNode;
  readonly path: Path;
}

/** The templates in a value. The keys of a sensitive value are secret, and do not extend the path. */
export function listTemplates(node: Node, path: Path): readonly FoundTemplate[] {
  if (isTemplate(node)) return [{ node, path }];
  if (!containsTemplate(node)) return [];
  const visit = (child: Node, key: string | number): readonly FoundTemplate[] =>
    listTemplates(child, isSensitive(node) ? path : [...path, key]);
  if (node.kind === 'list') return node.items.flatMap(visit);
  return node.kind === 'map' ? node.entries.flatMap(({ key, value }) => visit(value, key)) : [];
}

export function unknownBecause(obstacle: Obstacle): Unknown {
  return { kind: 'unknown', reason: obstacle.message, from: obstacle };
}

export function unknownFor(kind: Obstacle['kind'], message: string): Unknown {
  return unknownBecause({ kind, message });
}

/** A value that is computed each time an expression reads it. `text` is its template, if the task itself could evaluate that. */
export function deferred(
  resolve: () => Value,
  mayFail = (): boolean => false,
  text = '',
): Extract<Raw, { kind: 'template' }> {
  return { kind: 'template', text, resolve, mayFail };
}

/** Maps the conversion of a computed value back to that value. */
export const computedNodes = /* @__PURE__ */ new WeakMap<object, Node>();

/** Returns a function that tests once for each key whether it may hold a password. */
export function createPasswordTest(): (path: Path) => boolean {
  const answers = new Map<unknown, boolean>();
  const test = (key: unknown): boolean => isPlainSecret(String(key), { kind: 'int' });
  return (path) => memo(answers, path[path.length - 1], test);
}

/** Lists and maps without templates are converted once for all hosts. */
export function createConverter(placeholders: Placeholders): Converter {
  const { decrypt, isPasswordName, noteRead } = placeholders;
  const keep = createKeeper(noteRead !== undefined);
  const convertPublic: PartConverter = (node, shown, path, templates) => {
    if (node.kind !== 'unset' && node.pythonType !== undefined)
      return convertPythonValue(node, node.pythonType);
    const convertPart = (part: Node, index: number, key: string | number): Raw =>
      convert(
        part,
        shown === node ? part : (partAt(shown, index) ?? part),
        [...path, key],
        templates,
      );
    switch (node.kind) {
      case 'string':
        return holdsTemplate(node.value)
          ? deferred(
              () => templates.resolve(node, path),
              () => templates.mayFail(node, path),
              templates.isTask && !isSensitive(node) ? node.value : '',
            )
          : node.value;
      case 'vault':
        return deferred(() => decrypt(node.value));
      case 'unknown':
        return unknownBecause({
          kind: node.obstacle === undefined ? 'upstream' : 'input',
          message: node.obstacle ?? unknownText(node).slice(1, -1),
        });
      case 'list':
        return list(node.items.map((item, index) => convertPart(item, index, index)));
      case 'map':
        return convertMap(node, (entry, index) => convertPart(entry.value, index, entry.key));
      default:
        return rawOfNode(node);
    }
  };
  const convertAny: PartConverter = (node, shown, path, templates) => {
    const raw = convertPublic(node, shown, path, templates);
    return watchReads(
      placeholders,
      raw,
      { node, path },
      findFlag(node, shown, path, isPasswordName),
    );
  };
  // Whether a scalar is a secret depends on the key under which it is read.
  const convert: PartConverter = (node, shown, path, templates) =>
    (originOfResult(node) !== undefined && shown === node) ||
    ((node.kind === 'map' || node.kind === 'list') && !containsTemplate(node))
      ? keep(node, path, () => convertAny(node, shown, path, templates))
      : convertAny(node, shown, path, templates);
  return (node, path, templates) => convert(node, hidePlainSecrets(node, path), path, templates);
}

/** Makes a converted value tell its reader what it is, or what it was computed from. */
function watchReads(
  { mark, noteRead, noteOrigin }: Placeholders,
  raw: Raw,
  { node, path }: { readonly node: Node; readonly path: Path },
  flag: Flag | undefined,
): Raw {
  const origin = originOfResult(node);
  // A template is noted when it is evaluated.
  const note =
    flag || (node.kind !== 'map' && node.kind !== 'list' && !isTemplate(node))
      ? noteRead
      : undefined;
  if (flag === undefined && note === undefined && origin === undefined) return raw;
  const read = (): Value => {
    if (origin?.inputs === undefined) note?.(node, path);
    if (origin !== undefined) noteOrigin(origin);
    if (flag !== undefined) mark(flag);
    // The engine resolves a placeholder that a placeholder returns.
    return raw as Value;
  };
  const watched = deferred(read, undefined, flag === undefined ? templateOf(raw) : '');
  if (origin !== undefined && flag === undefined) computedNodes.set(watched, node);
  return watched;
}

/** The text that `deferred` was given. It is empty for any other value. */
export function templateOf(raw: Raw): string {
  return typeof raw === 'object' && raw?.kind === 'template' ? raw.text : '';
}

/** With `byPath`, a value is converted again under another name. */
function createKeeper(byPath: boolean): (node: Node, path: Path, convert: () => Raw) => Raw {
  const [shared, named] = [new WeakMap<Node, Raw>(), oncePerObject(() => new Map<string, Raw>())];
  return (node, path, convert) =>
    byPath ? memo(named(node), path.join('\n'), convert) : memo(shared, node, convert);
}

function findFlag(
  node: Node,
  shown: Node,
  path: Path,
  isPasswordName: Placeholders['isPasswordName'],
): Flag | undefined {
  if (isSensitive(node)) return node.kind === 'unknown' ? undefined : 'isSecret';
  if (shown === node || node.kind === 'map' || node.kind === 'list') return undefined;
  const isPassword = isPasswordName(path) && isPlainSecret(String(path.at(-1)), node);
  return isPassword ? 'hasPassword' : 'readsHidden';
}

function partAt(node: Node, index: number): Node | undefined {
  if (node.kind === 'map') return node.entries[index]?.value;
  return node.kind === 'list' ? node.items[index] : undefined;
}

/** Of the types that YAML has beyond those of JSON, the engine only models dates. */
function convertPythonValue(node: Node, pythonType: string): Raw {
  if (node.kind === 'string' && pythonType === 'date')
    return { kind: 'datetime', ms: Date.parse(node.value), micros: 0, isDate: true };
  const message =
    pythonType === 'datetime'
      ? 'unquoted timestamps are not supported'
      : `values of the type \`${pythonType}\` are not supported`;
  return unknownBecause({ kind: 'unsupported', message });
}

function convertMap(node: MapNode, convertValue: (entry: Entry, index: number) => Raw): Raw {
  const entries = new Map<ReturnType<typeof convertKey>['hash'], { key: Value; value: Raw }>();
  for (const [index, entry] of node.entries.entries()) {
    if (isInDoubt(entry))
      return unknownBecause({
        kind: 'unsupported',
        message: `the key \`${entry.key}\` may not be a string for Ansible`,
      });
    const { key, hash } = convertKey(entry);
    entries.set(hash, { key, value: convertValue(entry, index) });
  }
  return { kind: 'dict', entries };
}

/** The engine has no dates as keys, and an `80` that is not written in quotes may have been a number. */
function isInDoubt(entry: Entry): boolean {
  const { key, keyType } = entry;
  if (keyType !== undefined)
    return keyType === 'date' || (keyType === 'float' && !Number.isFinite(Number(key)));
  if (key === '' || plainType(key) === 'string') return false;
  const written = textAt(entry);
  return written !== `"${key}"` && written !== `'${key}'`;
}

/** A list or map of the engine, with its parts as they are. The keys of a list are empty. */
export interface Container {
  readonly kind: 'list' | 'map';
  readonly parts: readonly (readonly [key: string, Raw])[];
}

/** Undefined for a scalar, for a map that is read lazily, such as `hostvars`, and for one with other keys than texts. */
export function openContainer(value: Value): Container | undefined {
  if (typeof value !== 'object' || value === null) return undefined;
  if (value.kind === 'list' || value.kind === 'tuple')
    return { kind: 'list', parts: value.items.map((item) => ['', item]) };
  const isMap: boolean = value.kind === 'dict' && value.entries instanceof Map;
  if (value.kind !== 'dict' || !isMap) return undefined;
  const parts = [...value.entries.values()].flatMap(({ key, value: part }) =>
    typeof key === 'string' ? [[key, part] as const] : [],
  );
  return parts.length === value.entries.size ? { kind: 'map', parts } : undefined;
}
