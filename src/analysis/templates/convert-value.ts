/**
 * Converts the YAML nodes of a variable into a value for the Jinja engine. Templates and secrets in it become
 * *placeholders*, which are resolved only when an expression reads them:
 *
 *     db:
 *       host: db1                 # a plain text, which can be read without the other two
 *       url: "{{ base }}/app"     # a placeholder that evaluates the template
 *       password: !vault …        # a placeholder that decrypts
 *
 * In the engine's types, a `Raw` may be a placeholder, and a `Value` is resolved. `createConverter` and its helpers
 * come first. The small tests and constructors that other files share follow, from `isTemplate` on.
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
import {
  list,
  type Raw,
  type Unknown,
  type Value,
  stopAt,
} from '../../formats/jinja/expressions.js';
import type { Obstacle } from './template-inventory.js';
import { hidePlainSecrets } from '../../base/secrecy/hide-plain-secrets.js';
import { isPlainSecret } from '../../base/secrecy/plain-secrets.js';
import { originOfResult, type Origin } from './origin.js';
import { listParts } from '../../formats/yaml/walk.js';
import { entriesOf } from '../../formats/yaml/look-up.js';

/** The keys and list indexes that lead to a value, beginning with the variable. */
export type Path = readonly (string | number)[];

/** The field of an `Evaluation` that becomes true when a value is read. */
type SecrecyFlag = 'isSecret' | 'hasPassword' | 'readsHidden';

/** What the placeholders call when an expression reads them. */
export interface ReadListeners {
  /** Called whenever an expression reads a sensitive value or an unencrypted secret. */
  readonly mark: (flag: SecrecyFlag) => void;
  readonly decrypt: (ciphertext: string) => Value;
  readonly isPasswordName: (path: Path) => boolean;
  /** Called whenever an expression reads a value that a task has computed. `origin` says what it was made from. */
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

/** `masked` is a copy of `node` with its unencrypted secrets hidden. It is `node` itself if that has none. */
type PartConverter = (node: Node, masked: Node, path: Path, templates: Templates) => Raw;

/**
 * Returns the function that converts a value. It walks the value and a copy with masked secrets side by side, and so
 * learns which parts are secrets:
 *
 *     node:    {user: app, password: abc}
 *     masked:  {user: app, password: abc}    # with `abc` marked as sensitive
 *
 * `user` is the same node in both, and becomes a plain text. `password` is not, and becomes a placeholder that calls
 * `mark` when it is read. A list or map without templates is the same for all hosts, and is converted once.
 */
export function createConverter(listeners: ReadListeners): Converter {
  const { decrypt, isPasswordName, noteRead } = listeners;
  const byNode = new WeakMap<Node, Raw>();
  const byPath = oncePerObject((_node: Node) => new Map<string, Raw>());
  const convertByKind: PartConverter = (node, masked, path, templates) => {
    // `pythonType` is set for a value that has no type of JSON, such as a date.
    if (node.kind !== 'unset' && node.pythonType !== undefined)
      return convertPythonValue(node, node.pythonType);
    const convertPart = (part: Node, index: number, key: string | number): Raw =>
      convertAndWatch(
        part,
        masked === node ? part : (partAt(masked, index) ?? part),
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
        // Without an obstacle, the value is one that another inventory has yet to export. `unknownText` describes it
        // between brackets, which are cut off.
        return node.obstacle === undefined
          ? unknownFor('upstream', unknownText(node).slice(1, -1))
          : unknownFor('input', node.obstacle);
      case 'list':
        return list(node.items.map((item, index) => convertPart(item, index, index)));
      case 'map':
        return convertMap(node, (entry, index) => convertPart(entry.value, index, entry.key));
      default:
        return rawOfNode(node);
    }
  };
  // Adds the listeners and the cache to `convertByKind`, which comes back here for each part of a list or map.
  const convertAndWatch: PartConverter = (node, masked, path, templates) => {
    const compute = (): Raw =>
      watchReads(
        listeners,
        convertByKind(node, masked, path, templates),
        { node, path },
        findSecrecyFlag(node, masked, path, isPasswordName),
      );
    const isComputedByTask = originOfResult(node) !== undefined && masked === node;
    const isConstantContainer = isListOrMap(node) && !containsTemplate(node);
    // A scalar is converted each time, because the key under which it is read decides whether it is a secret.
    if (!isComputedByTask && !isConstantContainer) return compute();
    // `noteRead` gets the path, so with it a value is converted again under another name.
    return noteRead ? memo(byPath(node), path.join('\n'), compute) : memo(byNode, node, compute);
  };
  return (node, path, templates) =>
    convertAndWatch(node, hidePlainSecrets(node, path), path, templates);
}

/**
 * Wraps a converted value in a placeholder that tells the listeners when it is read. Returns `raw` itself if there is
 * nothing to tell.
 */
function watchReads(
  { mark, noteRead, noteOrigin }: ReadListeners,
  raw: Raw,
  { node, path }: { readonly node: Node; readonly path: Path },
  flag: SecrecyFlag | undefined,
): Raw {
  // A value that a task has computed has an origin, which says what it was made from.
  const origin = originOfResult(node);
  // `noteRead` is told only of secrets, which have a `flag`, and of plain scalars. The evaluator notes a template when
  // it evaluates it, and a list or map is noted through its parts.
  const isPlainScalar = !isListOrMap(node) && !isTemplate(node);
  const note = flag || isPlainScalar ? noteRead : undefined;
  if (flag === undefined && note === undefined && origin === undefined) return raw;
  const read = (): Value => {
    // If the origin lists what the value was computed from, those inputs are noted instead of the value itself.
    if (origin?.inputs === undefined) note?.(node, path);
    if (origin !== undefined) noteOrigin(origin);
    if (flag !== undefined) mark(flag);
    // The engine resolves a placeholder that a placeholder returns.
    return raw as Value;
  };
  // The wrapper of a secret gives away neither the text of its template nor its node.
  const watched = deferred(read, undefined, flag === undefined ? templateOf(raw) : '');
  if (origin !== undefined && flag === undefined) computedNodes.set(watched, node);
  return watched;
}

/**
 * The flag that an evaluation gets when it reads a value: `isSecret` if it is marked as sensitive, `hasPassword` for an
 * unencrypted secret under the name of a password, and `readsHidden` for any other unencrypted secret.
 */
function findSecrecyFlag(
  node: Node,
  masked: Node,
  path: Path,
  isPasswordName: ReadListeners['isPasswordName'],
): SecrecyFlag | undefined {
  if (isSensitive(node)) return node.kind === 'unknown' ? undefined : 'isSecret';
  if (masked === node || isListOrMap(node)) return undefined;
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
  return unknownFor('unsupported', message);
}

function convertMap(node: MapNode, convertValue: (entry: Entry, index: number) => Raw): Raw {
  const entries = new Map<ReturnType<typeof convertKey>['hash'], { key: Value; value: Raw }>();
  for (const [index, entry] of node.entries.entries()) {
    if (hasDoubtfulKey(entry))
      return unknownFor('unsupported', `the key \`${entry.key}\` may not be a string for Ansible`);
    const { key, hash } = convertKey(entry);
    entries.set(hash, { key, value: convertValue(entry, index) });
  }
  return { kind: 'dict', entries };
}

/**
 * Whether we cannot give the engine the key that Ansible has. The engine has no dates or infinite numbers as keys, and
 * an `80` that is not written in quotes may have been a number.
 */
function hasDoubtfulKey(entry: Entry): boolean {
  const { key, keyType } = entry;
  if (keyType !== undefined)
    return keyType === 'date' || (keyType === 'float' && !Number.isFinite(Number(key)));
  if (key === '' || plainType(key) === 'string') return false;
  const written = textAt(entry);
  return written !== `"${key}"` && written !== `'${key}'`;
}

export function isTemplate(node: Node): node is StringNode {
  return node.kind === 'string' && holdsTemplate(node.value);
}

/** Whether a value is a template or has one inside. */
export function containsTemplate(node: Node): boolean {
  return isListOrMap(node) ? hasTemplateInside(node) : isTemplate(node);
}

export function isListOrMap(node: Node): boolean {
  return node.kind === 'map' || node.kind === 'list';
}

const hasTemplateInside = /* @__PURE__ */ oncePerObject((node: Node): boolean =>
  listParts(node).some(containsTemplate),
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
  return entriesOf(node).flatMap(({ key, value }) => visit(value, key));
}

/** The engine's value for something that cannot be known before a run. The `obstacle` says why. */
export function unknownBecause(obstacle: Obstacle): Unknown {
  return { kind: 'unknown', reason: obstacle.message, from: obstacle };
}

/** Ends the evaluation, whose result is then unknown. */
export function stopFor(kind: Obstacle['kind'], message: string): never {
  return stopAt(unknownFor(kind, message));
}

export function unknownFor(kind: Obstacle['kind'], message: string): Unknown {
  return unknownBecause({ kind, message });
}

/**
 * A placeholder: a value that is computed each time an expression reads it. `text` is the template that it stands for,
 * or empty if a task could not evaluate that text itself, as for a secret or a template of another host.
 */
export function deferred(
  resolve: () => Value,
  mayFail = (): boolean => false,
  text = '',
): Extract<Raw, { kind: 'template' }> {
  return { kind: 'template', text, resolve, mayFail };
}

/** Maps the placeholder for a value that a task has computed, as `set_fact` does, back to the node of that value. */
export const computedNodes = /* @__PURE__ */ new WeakMap<object, Node>();

/** Returns a function that says whether the last key of a path is a name for a password. It tests each key once. */
export function createPasswordTest(): (path: Path) => boolean {
  const answers = new Map<unknown, boolean>();
  // The test needs a value too. A number stands for any, so that only the key decides.
  const test = (key: unknown): boolean => isPlainSecret(String(key), { kind: 'int' });
  return (path) => memo(answers, path[path.length - 1], test);
}

/** The text that `deferred` was given. It is empty for any other value. */
export function templateOf(raw: Raw): string {
  return isKind(raw, 'template') ? raw.text : '';
}

type RawObject = Extract<Raw, object>;

/** Whether a value of the engine is of a kind such as `dict` or `omit`. Scalars have no kind. */
export function isKind<Kind extends RawObject['kind']>(
  raw: Raw | undefined,
  kind: Kind,
): raw is RawObject & { readonly kind: Kind } {
  return typeof raw === 'object' && raw?.kind === kind;
}

/** A list or map of the engine, with its parts as they are. The keys of a list are empty. */
export interface Container {
  readonly kind: 'list' | 'map';
  readonly parts: readonly (readonly [key: string, Raw])[];
}

/**
 * The parts of a list or map. Undefined for a scalar, for a map that is read lazily, such as `hostvars`, and for a map
 * with keys that are not texts.
 */
export function openContainer(value: Value): Container | undefined {
  if (isKind(value, 'list') || isKind(value, 'tuple'))
    return { kind: 'list', parts: value.items.map((item) => ['', item]) };
  if (!isKind(value, 'dict')) return undefined;
  const isLoaded: boolean = value.entries instanceof Map;
  if (!isLoaded) return undefined;
  const parts = [...value.entries.values()].flatMap(({ key, value: part }) =>
    typeof key === 'string' ? [[key, part] as const] : [],
  );
  return parts.length === value.entries.size ? { kind: 'map', parts } : undefined;
}

/**
 * Whether a value has a template that may be shown. The text of a sensitive value is secret,
 * and so is whether it is a template.
 */
export function hasPublicTemplate(node: Node | undefined): node is Node {
  return node !== undefined && !isSensitive(node) && containsTemplate(node);
}
