/**
 * Marks the sensitive values of a Terraform state. Terraform does not mark every copy of a secret, so
 * each string is also compared with the marked strings of all resources and outputs.
 */
import { memo } from '../../base/data/memo.js';
import { asSensitive } from '../../base/secrecy/secrecy.js';
import { findEntry, type MapNode, type Node } from '../../formats/yaml/node.js';
import { nullNode } from './field-values.js';
import { followKeys } from './key-path.js';
import { boolOf, childMap, entriesOf, itemsOf, textAt, textOf } from '../model/read.js';
import { formats } from '../types/formats.js';
import { mapParts } from '../../formats/yaml/walk.js';

/** Whether a string is a secret of the state, or contains one. */
export type HoldsSecret = (text: string) => boolean;

/** Strings that are shorter, or one of these words, are equal by chance. */
const minSecretLength = 4;
const commonWords = /^(?:true|false|none|null|production|staging|development|testing)$/i;

/** A secret is searched inside other text from this length on, unless it is a short plain word. */
const minPartLength = 6;

/** One password makes a whole output sensitive, but the names and addresses in it are not secrets. */
const labelKeys =
  /(?:^|_)(?:(?:host)?name|fqdn|host|id|dns|role|group|env|environment|region|zone|site|location|type|size|os|status|user(?:name)?|port)s?$/i;

/** The address of a resource, such as `module.app.data.vault_secret.db`, without the key of an instance. */
export function addressOf(resource: MapNode): string {
  const [module, mode, type, name] = ['module', 'mode', 'type', 'name'].map(
    (key) => textAt(resource, key)?.value,
  );
  return [module, mode === 'data' ? mode : undefined, type, name].filter(Boolean).join('.');
}

/** Each marked value, with the address of its resource or output. */
function listOrigins(root: MapNode): { readonly origin: string; readonly node: Node }[] {
  const ofResources = itemsOf(root, 'resources')
    .filter((resource) => resource.kind === 'map')
    .flatMap((resource) =>
      itemsOf(resource, 'instances')
        .filter((instance) => instance.kind === 'map')
        .flatMap((instance) => listMarked(unwrapAttributes(instance), instance))
        .map((node) => ({ origin: addressOf(resource), node })),
    );
  const ofOutputs = entriesOf(root, 'outputs').flatMap(({ key, value: output }) => {
    const node = isSensitiveOutput(output) ? followKeys(output, ['value']) : undefined;
    return node === undefined ? [] : { origin: `output.${key}`, node };
  });
  return [...ofResources, ...ofOutputs];
}

/**
 * Returns a function that names the resource or output whose secret a string is or contains. The values of those
 * in `plain`, the option `not_secret`, are not searched for.
 */
export function findSecrets(
  root: MapNode,
  plain: readonly string[],
): (text: string) => string | undefined {
  const isLabel = (text: string, key: string): boolean =>
    formats.get('ip')?.accepts(text) === true ||
    (labelKeys.test(key) && formats.get('hostname')?.accepts(text) === true);
  const secrets = new Map<string, string>();
  for (const { origin, node } of listOrigins(root).filter((each) => !plain.includes(each.origin)))
    for (const text of listTexts(node, '', node.kind === 'string' ? undefined : isLabel))
      if (text.length >= minSecretLength && !commonWords.test(text))
        memo(secrets, text, () => origin);
  const lengthsByStart = new Map<string, Set<number>>();
  for (const secret of secrets.keys())
    if (secret.length >= minPartLength && !/^[a-z]{1,7}$/.test(secret))
      memo(lengthsByStart, secret.slice(0, minPartLength), () => new Set<number>()).add(
        secret.length,
      );
  return (text) => {
    for (let at = 0; lengthsByStart.size > 0 && at + minPartLength <= text.length; at++)
      for (const length of lengthsByStart.get(text.slice(at, at + minPartLength)) ?? []) {
        const origin = secrets.get(text.slice(at, at + length));
        if (origin !== undefined) return origin;
      }
    return secrets.get(text);
  };
}

/** A flag that is no boolean, such as `"true"` in an edited file, counts as true. */
export function isSensitiveOutput(output: Node): boolean {
  const flag = followKeys(output, ['sensitive']);
  return flag !== undefined && flag.kind !== 'null' && boolOf(flag) !== false;
}

/** Marks the value of each sensitive output in any JSON, such as that of `terraform output -json` or `show -json`. */
export function markSensitiveOutputs(node: Node): Node {
  const isMarked = node.kind === 'map' && boolOf(findEntry(node, 'sensitive')?.value) === true;
  const value = isMarked ? findEntry(node, 'value')?.value : undefined;
  return mapParts(node, (part) =>
    part === value ? asSensitive(part) : markSensitiveOutputs(part),
  );
}

/** The attributes of an instance. Within it, even a short copy of a marked string is marked. */
export function readAttributes(instance: MapNode, holdsSecret: HoldsSecret): Node {
  const attributes = unwrapAttributes(instance);
  const marked = listMarked(attributes, instance);
  const own = new Set(marked.flatMap((node) => listTexts(node, '')));
  return markSecrets(attributes, (text) => own.has(text) || holdsSecret(text), new Set(marked));
}

export function markSecrets(
  node: Node,
  holdsSecret: HoldsSecret,
  marked?: ReadonlySet<Node>,
): Node {
  const mark = (part: Node): Node => markSecrets(part, holdsSecret, marked);
  if (node.kind === 'null') return node;
  if (marked?.has(node) === true || (node.kind === 'string' && holdsSecret(node.value)))
    return asSensitive(node);
  return mapParts(node, mark);
}

function unwrapAttributes(instance: MapNode): Node {
  return unwrap(childMap(instance, 'attributes') ?? nullNode, true);
}

function listMarked(attributes: Node, instance: MapNode): Node[] {
  return itemsOf(instance, 'sensitive_attributes').flatMap(
    (path) => findMarked(attributes, path) ?? [],
  );
}

function listTexts(
  node: Node,
  key: string,
  skips?: (text: string, key: string) => boolean,
): string[] {
  if (node.kind === 'list') return node.items.flatMap((item) => listTexts(item, key, skips));
  if (node.kind === 'map')
    return node.entries.flatMap((entry) => listTexts(entry.value, entry.key, skips));
  return node.kind === 'string' && node.value !== '' && skips?.(node.value, key) !== true
    ? [node.value]
    : [];
}

/** An attribute without a fixed type is stored as `{value, type}`. What is inside is not wrapped again. */
function unwrap(node: Node, isInstance = false): Node {
  if (node.kind !== 'map') return mapParts(node, (part) => unwrap(part));
  const [value, type] = ['value', 'type'].map((key) => findEntry(node, key)?.value);
  const isType = /^(?:string|number|bool|list|set|map|object|tuple)$/.test(
    textOf(type?.kind === 'list' ? type.items[0] : type) ?? '',
  );
  if (!isInstance && node.entries.length === 2 && value !== undefined && isType) return value;
  return mapParts(node, (part) => unwrap(part));
}

/** Follows a path of `sensitive_attributes`. A step into a set has no key, so the whole set counts. */
function findMarked(attributes: Node, path: Node): Node | undefined {
  let node: Node | undefined = attributes;
  for (const step of path.kind === 'list' ? path.items : []) {
    const written = followKeys(step, ['value']);
    const key = written?.kind === 'map' ? followKeys(written, ['value']) : written;
    if (key?.kind !== 'int' && (key?.kind !== 'string' || node?.kind === 'list')) return node;
    node = followKeys(node, [String(key.value)]);
  }
  return node;
}
