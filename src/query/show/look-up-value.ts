/**
 * Looks up a host's value for `get`, in the form that Ansible receives. Does not evaluate
 * templates.
 */
import type { Inventory } from '../../model/inventory.js';
import { nodeToJson } from '../../model/json.js';
import { variableName } from '../../model/safe-name.js';
import { receivedValues } from '../../resolve/received-values.js';
import type { ResolvedHost } from '../../resolve/resolve.js';
import { holdsSensitive, isSensitive } from '../../secrecy/secrecy.js';
import { unknownText, type Node, type UnknownNode } from '../../syntax/node.js';
import { parsePath, pathText } from '../../text/path-text.js';
import { nearest, didYouMean } from '../../text/suggest.js';
import { layersOf } from '../explain/layers.js';

/** Why there is no value to print. */
export interface NoValue {
  readonly problem: string;
  readonly help: string | undefined;
}

/**
 * Looks up `path`, which may start with `vars.` and may contain list indexes. Unless `reveals` is
 * true, the result does not disclose whether a path inside a sensitive value exists.
 */
export function lookUpValue(
  host: ResolvedHost,
  inventory: Inventory,
  path: string,
  reveals: boolean,
): Node | NoValue {
  let children = variablesOf(host, inventory);
  const keys = keysOf(path) ?? [];
  if (keys[0] === 'vars' && keys.length > 1 && !children.has('vars')) keys.shift();
  let value: Node | undefined;
  for (const [depth, key] of keys.entries()) {
    value = children.get(depth === 0 ? variableName(key, inventory.ansible) : key);
    if (value === undefined) {
      const similar = /^\d+$/.test(key) ? undefined : nearest(key, children.keys());
      return {
        problem: `host \`${host.host.name}\` has no variable \`${path}\``,
        help: similar && didYouMean(pathText([...keys.slice(0, depth), similar])),
      };
    }
    if (value.kind === 'unknown' || (!reveals && isSensitive(value))) break;
    children = childrenOf(value);
  }
  if (value === undefined)
    return {
      problem: `\`${path}\` is not a valid path`,
      help: 'join keys with dots, and put keys that contain dots in `["…"]`',
    };
  const unknown = findUnknown(value);
  if (unknown !== undefined)
    return {
      problem: `\`${path}\` has no value yet ${unknownText(unknown)}`,
      help: 'apply the upstream first',
    };
  if (!reveals && holdsSensitive(value))
    return {
      problem: `\`${path}\` contains a sensitive value`,
      help: 'add `--reveal` to print it',
    };
  return value;
}

/**
 * Formats a value as one line of JSON, with a final line break. Strings are printed verbatim unless
 * `asJson` is true.
 */
export function plainText(value: Node, asJson: boolean): string {
  const plain = withoutUnsafeMarks(value);
  const text =
    !asJson && (plain.kind === 'string' || plain.kind === 'vault')
      ? plain.value
      : nodeToJson(plain, { unit: '', redact: false, markTemplates: false }, '');
  return text.endsWith('\n') ? text : `${text}\n`;
}

/** `servers[0]` is the same as `servers.0`. */
function keysOf(path: string): string[] | undefined {
  return parsePath(
    path.replace(/"(?:[^"\\]|\\.)*"|\[(\d+)\]/g, (match, index?: string) =>
      index === undefined ? match : `.${index}`,
    ),
  );
}

/** Returns a host's variables under the names that Ansible receives. */
function variablesOf(host: ResolvedHost, inventory: Inventory): ReadonlyMap<string, Node> {
  const added = layersOf(host, inventory)
    .filter(({ kind }) => kind === 'tool')
    .flatMap(({ vars }) => [...childrenOf(vars)]);
  return new Map(
    [...receivedValues(host), ...added].map(([name, value]) => [
      variableName(name, inventory.ansible),
      value,
    ]),
  );
}

function childrenOf(node: Node): ReadonlyMap<string, Node> {
  if (node.kind === 'list') return new Map(node.items.map((item, index) => [String(index), item]));
  return new Map(node.kind === 'map' ? node.entries.map(({ key, value }) => [key, value]) : []);
}

function findUnknown(node: Node): UnknownNode | undefined {
  if (node.kind === 'unknown') return node;
  return [...childrenOf(node).values()].map(findUnknown).find((unknown) => unknown !== undefined);
}

/** Removes `!unsafe` marks, which only matter to Ansible. */
function withoutUnsafeMarks(node: Node): Node {
  if (node.kind === 'unsafe') return { ...node, kind: 'string' };
  if (node.kind === 'list') return { ...node, items: node.items.map(withoutUnsafeMarks) };
  if (node.kind !== 'map') return node;
  return {
    ...node,
    entries: node.entries.map((entry) => ({ ...entry, value: withoutUnsafeMarks(entry.value) })),
  };
}
