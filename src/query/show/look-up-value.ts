/** Looks up a host's value for `get`, in the form that Ansible receives, or with its templates evaluated. */
import type { Inventory } from '../../inventory/model/inventory.js';
import { nodeToJson } from '../../inventory/model/json.js';
import { variableName } from '../../inventory/model/safe-name.js';
import { valuesByAnsibleName } from '../../inventory/resolve/received-values.js';
import type { ResolvedHost } from '../../inventory/resolve/resolve.js';
import { holdsSensitive, isSensitive, holdsRedacted } from '../../base/secrecy/secrecy.js';
import { findEntry, unknownText, type Node } from '../../formats/yaml/node.js';
import { parsePath, pathText } from '../../base/text/path-text.js';
import { nearest, didYouMean } from '../../base/text/suggest.js';
import { layersOf } from '../../ansible/layers/host-layers.js';
import { fail, ok, type Result } from '../../base/data/result.js';
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { withoutUnsafeMarks } from '../../analysis/templates/evaluate-value.js';
import { isTemplate } from '../../analysis/templates/convert-value.js';
import type { Source } from '../../base/source/source.js';
import { listParts, collectFromNodes } from '../../formats/yaml/walk.js';

/** Why there is no value to print. */
export interface NoValue {
  readonly message: string;
  readonly help?: string | undefined;
  /** True if the host lacks the whole variable. */
  readonly isMissing?: boolean;
}

interface LookUpOptions {
  /** Unless it is true, the result does not disclose whether a path inside a sensitive value exists. */
  readonly reveals: boolean;
  /** Gives a value with the results of its templates; undefined for `omit`. Without it, templates stay as they are written. */
  readonly evaluate?: (value: Node) => Node | undefined;
}

/** Looks up `path`, which may start with `vars.` and may contain list indexes. Secrets are refused unless `reveals` is true. */
export function lookUpValue(
  host: ResolvedHost,
  inventory: Inventory,
  path: string,
  reveals: boolean,
): Result<Node, NoValue> {
  const variables = variablesOf(host, inventory);
  return lookUpIn(variables, { host: host.host.name, inventory, path }, { reveals });
}

export interface LookUp {
  readonly host: string;
  readonly inventory: Inventory;
  readonly path: string;
}

/** The keys of a path. The first is a variable, so a leading `vars.` is dropped unless `variables` have that name. */
export function splitPath(path: string, variables: { has(name: string): boolean }): string[] {
  const keys = keysOf(path) ?? [];
  return keys[0] === 'vars' && keys.length > 1 && !variables.has('vars') ? keys.slice(1) : keys;
}

/** Like `lookUpValue`, in variables that have their names in Ansible. */
export function lookUpIn(
  variables: ReadonlyMap<string, Node>,
  { host, inventory, path }: LookUp,
  options: LookUpOptions,
): Result<Node, NoValue> {
  let { evaluate } = options;
  let children = variables;
  const keys = splitPath(path, variables);
  let value: Node | undefined;
  for (const [depth, key] of keys.entries()) {
    value =
      children.get(key) ??
      (depth === 0 ? children.get(variableName(key, inventory.ansible)) : undefined);
    if (value === undefined) {
      const similar = /^\d+$/.test(key) ? undefined : nearest(key, children.keys());
      // A key such as `nginx.workers` is one variable, and not a part of `nginx`.
      const dotted = keys.join('.');
      const flat = [dotted, variableName(dotted, inventory.ansible)].find((name) =>
        variables.has(name),
      );
      const meant = flat === undefined ? similar && [...keys.slice(0, depth), similar] : [flat];
      return fail({
        message: `host \`${host}\` has no variable \`${path}\``,
        help: meant && didYouMean(pathText(meant)),
        isMissing: depth === 0,
      });
    }
    if (evaluate !== undefined && (isTemplate(value) || depth === keys.length - 1)) {
      value = evaluate(value);
      evaluate = undefined;
      if (value === undefined)
        return fail({
          message: `\`${path}\` has no value: its result is \`omit\``,
        });
    }
    if (value.kind === 'unknown' || (!options.reveals && isSensitive(value))) break;
    children = childrenOf(value);
  }
  if (value === undefined)
    return fail({
      message: `\`${path}\` is not a valid path`,
      help: 'join keys with dots, and put keys that contain dots in `["…"]`',
    });
  return checkPrintable(value, path, options);
}

function checkPrintable(value: Node, path: string, options: LookUpOptions): Result<Node, NoValue> {
  const [unknown] = collectFromNodes([value], (node) =>
    node.kind === 'unknown' ? node : undefined,
  );
  if (unknown?.obstacle !== undefined)
    return fail({
      message: `\`${path}\` cannot be evaluated: ${unknown.obstacle}`,
      help: '`explain` with the same host and path shows what it reads',
    });
  if (unknown !== undefined)
    return fail({
      message: `\`${path}\` has no value yet ${unknownText(unknown)}`,
      help: 'apply the upstream first',
    });
  if (holdsSopsValue(value))
    return fail({
      message: `\`${path}\` is set, but SOPS has encrypted ${value.kind === 'vault' ? 'it' : 'a part of it'}`,
      help: '`explain` with the same host and path names the file, which `sops decrypt` opens',
    });
  // A play sees the plain text of a `!vault` value, which is secret. Without a play, it is only ciphertext.
  const holdsSecret = options.evaluate ? holdsRedacted : holdsSensitive;
  if (!options.reveals && holdsSecret(value))
    return fail({
      message: `\`${path}\` contains a sensitive value`,
      help: 'add `--reveal` to print it',
    });
  return ok(value);
}

/** Drops the warnings about unread files that could not override the variable of `path`. */
export function dropOutranked(
  warnings: readonly Diagnostic[],
  host: ResolvedHost,
  inventory: Inventory,
  path: string,
): readonly Diagnostic[] {
  if (warnings.length === 0 || host.files?.mergesMaps === true) return warnings;
  const layers = layersOf(host, inventory);
  const name = keysOf(path)?.[0] ?? '';
  const top = layers.findLastIndex(({ vars }) => findEntry(vars, name) !== undefined);
  return withoutOutranked(
    warnings,
    layers.slice(0, top + 1).map(({ vars }) => vars.source),
  );
}

/** Drops the warnings that these files were not read. */
export function withoutOutranked(
  warnings: readonly Diagnostic[],
  outranked: readonly Source[],
): readonly Diagnostic[] {
  const paths = new Set(outranked.map(({ path }) => path));
  return warnings.filter(
    ({ code, span }) => code !== 'ansible/unread-vars-file' || !paths.has(span.source.path),
  );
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
export function variablesOf(host: ResolvedHost, inventory: Inventory): ReadonlyMap<string, Node> {
  const added = layersOf(host.files?.listed ?? host, inventory)
    .filter(({ kind }) => kind === 'tool')
    .flatMap(({ vars }) => [...childrenOf(vars)]);
  return new Map([...added, ...valuesByAnsibleName(host, inventory.ansible)]);
}

function childrenOf(node: Node): ReadonlyMap<string, Node> {
  if (node.kind === 'list') return new Map(node.items.map((item, index) => [String(index), item]));
  return new Map(node.kind === 'map' ? node.entries.map(({ key, value }) => [key, value]) : []);
}

function holdsSopsValue(node: Node): boolean {
  return node.kind === 'vault' ? node.sopsType !== undefined : listParts(node).some(holdsSopsValue);
}
