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
import { rawOfNode } from '../../inventory/expr/convert.js';
import { list, type Raw, type Unknown, type Value } from '../../inventory/expr/expressions.js';
import type { Obstacle } from './template-inventory.js';
import { isPlainSecret } from '../../base/secrecy/plain-secrets.js';

/** The keys and list indexes that lead to a value, beginning with the variable. */
export type Path = readonly (string | number)[];

export interface Placeholders {
  /** Called whenever an expression reads a sensitive value or an unencrypted password. */
  readonly mark: (flag: 'isSecret' | 'hasPassword') => void;
  readonly decrypt: (ciphertext: string) => Value;
  readonly isPasswordName: (path: Path) => boolean;
}

/** The templates in the scope of one host. */
export interface Templates {
  readonly resolve: (node: StringNode, path: Path) => Value;
  readonly mayFail: (node: StringNode, path: Path) => boolean;
}

export type Converter = (node: Node, path: Path, templates: Templates) => Raw;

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

/** A value that is computed each time an expression reads it. */
export function deferred(resolve: () => Value, mayFail = (): boolean => false): Raw {
  return { kind: 'template', text: '', resolve, mayFail };
}

/** Returns a function that tests once for each key whether it may hold a password. */
export function createPasswordTest(): (path: Path) => boolean {
  const answers = new Map<unknown, boolean>();
  const test = (key: unknown): boolean => isPlainSecret(String(key), { kind: 'int' });
  return (path) => memo(answers, path[path.length - 1], test);
}

/** Lists and maps without templates are converted once for all hosts. */
export function createConverter({ mark, decrypt, isPasswordName }: Placeholders): Converter {
  const shared = new WeakMap<Node, Raw>();
  const convertPublic: Converter = (node, path, templates) => {
    if (node.kind !== 'unset' && node.pythonType !== undefined)
      return convertPythonValue(node, node.pythonType);
    switch (node.kind) {
      case 'string':
        return holdsTemplate(node.value)
          ? deferred(
              () => templates.resolve(node, path),
              () => templates.mayFail(node, path),
            )
          : node.value;
      case 'vault':
        return deferred(() => decrypt(node.value));
      case 'unknown':
        return unknownBecause({ kind: 'upstream', message: unknownText(node).slice(1, -1) });
      case 'list':
        return list(node.items.map((item, index) => convert(item, [...path, index], templates)));
      case 'map':
        return convertMap(node, (entry) => convert(entry.value, [...path, entry.key], templates));
      default:
        return rawOfNode(node);
    }
  };
  const convertAny: Converter = (node, path, templates) => {
    const raw = convertPublic(node, path, templates);
    const isSecret = isSensitive(node) && node.kind !== 'unknown';
    if (!isSecret && !(isPasswordName(path) && isPlainSecret(String(path.at(-1)), node)))
      return raw;
    return deferred(() => {
      mark(isSecret ? 'isSecret' : 'hasPassword');
      // The engine resolves a placeholder that a placeholder returns.
      return raw as Value;
    });
  };
  const convert: Converter = (node, path, templates) =>
    (node.kind === 'map' || node.kind === 'list') && !containsTemplate(node)
      ? memo(shared, node, () => convertAny(node, path, templates))
      : convertAny(node, path, templates);
  return convert;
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

function convertMap(node: MapNode, convertValue: (entry: Entry) => Raw): Raw {
  const entries = new Map<string | bigint, { key: Value; value: Raw }>();
  for (const entry of node.entries) {
    const key = readKey(entry);
    if (key === undefined)
      return unknownBecause({
        kind: 'unsupported',
        message: `the key \`${entry.key}\` may not be a string for Ansible`,
      });
    entries.set(key, { key, value: convertValue(entry) });
  }
  return { kind: 'dict', entries };
}

/** All our keys are strings, but for Ansible `80:` is a number. Undefined if the type is in doubt. */
function readKey(entry: Entry): string | bigint | undefined {
  const { key } = entry;
  if (key === '' || plainType(key) === 'string') return key;
  const written = textAt(entry);
  if (written === `"${key}"` || written === `'${key}'`) return key;
  return written === key && /^(?:0|-?[1-9]\d*)$/.test(key) ? BigInt(key) : undefined;
}
