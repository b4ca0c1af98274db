/**
 * Finds expressions that can read a sensitive value, directly or through templates in variables.
 * Only a play can decrypt such a value, and groups that depend on it would be visible to everyone.
 * Nothing is evaluated, so the result is the same whether the value is encrypted, unencrypted or
 * not applied yet.
 * Loads late: only inventories with expressions and upstreams need it.
 */
import { holdsTemplate } from '@inventory-script/jinja/template-markers';
import { conditionAt, expressionAt } from '../../formats/jinja/expressions.js';
import {
  readsOfExpression,
  readsOfTemplate,
  type VariableRead,
} from '../../formats/jinja/read-variables.js';
import type { Inventory } from '../model/inventory.js';
import { isSensitive } from '../../base/secrecy/secrecy.js';
import { findEntry, type Node } from '../../formats/yaml/node.js';
import { memo } from '../../base/data/memo.js';
import { spanWithin } from '../../base/source/span-within.js';
import { spanOf, type Spanned } from '../../base/source/source.js';
import { pathsBelow, sensitivePaths } from '../types/sensitive-fields.js';
import { typeOfUnknown } from '../upstream/reference-result.js';
import type { ExpressionFault } from './expression-faults.js';
import { valuesByAnsibleName } from './received-values.js';
import type { ResolvedHost } from './resolved-host.js';

/** A function that returns the faults on a host: at most one for each expression. The values in `unlocked`, the files of git-crypt, may be read. */
export function sensitiveReadFinder(
  ansible: Inventory['ansible'],
  unlocked: ReadonlySet<string>,
): (host: ResolvedHost) => readonly ExpressionFault[] {
  const { compose, groups, keyedGroups } = ansible;
  const parse = (text: Spanned<string>, parser: typeof expressionAt): ReadingExpression => {
    const parsed = parser(text);
    return { text, reads: parsed.ok ? readsOfExpression(parsed.value.node) : [] };
  };
  const readers = [
    ...compose.map(({ expression }) => parse(expression, expressionAt)),
    ...groups.map(({ expression }) => parse(expression, conditionAt)),
    ...keyedGroups.map(({ key }) => parse(key, expressionAt)),
    ...keyedGroups.flatMap(({ parentGroup: text }) =>
      text === undefined ? [] : [{ text, reads: readsOfTemplate(text.value) }],
    ),
  ];
  const contents = new WeakMap<Node, Content>();
  return (host) => {
    const values = valuesByAnsibleName(host, ansible);
    return readers.flatMap(({ text, reads }) => {
      for (const read of reads) {
        const secret = findSecret(read, values, contents, unlocked);
        if (secret !== undefined) return [faultOf(text, read, secret)];
      }
      return [];
    });
  };
}

interface ReadingExpression {
  readonly text: Spanned<string>;
  readonly reads: readonly VariableRead[];
}

/** The sensitive parts of a value, and the variables that its templates read. */
type Content = readonly (Node | VariableRead)[];

function findSecret(
  first: VariableRead,
  values: ReadonlyMap<string, Node>,
  contents: WeakMap<Node, Content>,
  unlocked: ReadonlySet<string>,
): Node | undefined {
  const reached = new Set<Content[number]>([first]);
  for (const step of reached) {
    if ('kind' in step && unlocked.has(step.source.path)) continue;
    if ('kind' in step) return step;
    const part = partAt(values.get(step.name), step.keys);
    if (part !== undefined) for (const next of memo(contents, part, contentOf)) reached.add(next);
  }
  return undefined;
}

/** Follows `keys` as far as possible. Returns undefined if the target cannot be sensitive. */
function partAt(value: Node | undefined, keys: readonly string[]): Node | undefined {
  const [key, ...rest] = keys;
  if (value === undefined || key === undefined || isSensitive(value)) return value;
  if (value.kind === 'map') return partAt(findEntry(value, key)?.value, rest);
  if (value.kind === 'list')
    return /^\d+$/.test(key) ? partAt(value.items[Number(key)], rest) : value;
  return value.kind !== 'unknown' || awaitsSecret(value, keys) ? value : undefined;
}

/** Whether an unknown value will have a sensitive field at, above or below `keys`. */
function awaitsSecret(value: Node, keys: readonly string[]): boolean {
  if (value.kind !== 'unknown') return false;
  return (
    keys.reduce(pathsBelow, sensitivePaths({ type: typeOfUnknown(value), sensitive: false }))
      .length > 0
  );
}

function contentOf(value: Node): Content {
  if (isSensitive(value) || awaitsSecret(value, [])) return [value];
  if (value.kind === 'map') return value.entries.flatMap((entry) => contentOf(entry.value));
  if (value.kind === 'list') return value.items.flatMap(contentOf);
  return value.kind === 'string' && holdsTemplate(value.value) ? readsOfTemplate(value.value) : [];
}

function faultOf(text: Spanned<string>, read: VariableRead, secret: Node): ExpressionFault {
  return {
    code: 'upstream/sensitive',
    span: spanWithin(text, read),
    before: `an expression cannot use \`${text.value.slice(read.start, read.end)}\`, which contains a sensitive value on `,
    related: [{ span: spanOf(secret), message: 'the sensitive value is set here' }],
    help: 'only a play can decrypt it: use a template in `vars`, or use `group_by` in the play',
  };
}
