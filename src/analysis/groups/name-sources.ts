/**
 * Splits an expression into what its result may be made of, without evaluating it. The result of
 * `(services.api.group | default('web')) if split else 'db_' ~ site` is the variable `services` with two keys,
 * the string `web`, or a text that starts with `db_`.
 */
import { shortPluginName } from '../../base/text/ansible-names.js';
import { stringOf, partsOf } from '../../formats/jinja/expressions.js';
import type { ValueKeys } from '../../formats/jinja/scan-jinja.js';
import type { JinjaNode } from '../../formats/jinja/template-files.js';
import { listBranches } from '../jinja/group-operands.js';
import { anyName, patternOfNode, type NamePattern } from '../jinja/name-pattern.js';
type NameSource =
  | { readonly kind: 'string'; readonly node: JinjaNode; readonly text: string }
  | {
      readonly kind: 'variable';
      readonly node: JinjaNode & { type: 'name' };
      readonly name: string;
      readonly keys: ValueKeys;
    }
  | { readonly kind: 'computed'; readonly pattern: NamePattern };

const unknown: NameSource = { kind: 'computed', pattern: anyName };

/** The filters whose results are made of their input alone. */
const keepsInput =
  /^(?:list|sort|unique|reverse|flatten|first|last|random|select|reject|selectattr|rejectattr|difference|intersect|dict2items|join|split|trim|string|mandatory)$/;
/** The filters whose results may also have their first argument. */
const addsArguments = /^(?:default|d|union|combine)$/;

/** How many parts come before the name of the variable in `vars.name` and `hostvars[host].name`. */
const ownerLengths: ReadonlyMap<string, number> = new Map([
  ['vars', 1],
  ['hostvars', 2],
]);

/**
 * `keys` lead from the result of the expression to the part that is wanted. `null` stands for any key or index. The
 * keys grow on the way inwards: `services.api.group` with `[]` asks for `services.api` with `['group']`, and then for
 * `services` with `['api', 'group']`.
 */
export function listNameSources(expression: JinjaNode, keys: ValueKeys): readonly NameSource[] {
  // The branches are the `A` and `B` of `A if … else B`, `A or B` and `[A, B]`, or else the expression itself.
  return listBranches(expression).flatMap((node): readonly NameSource[] => {
    const inKey = (object: JinjaNode, key: string | undefined): readonly NameSource[] =>
      listNameSources(object, [key ?? null, ...keys]);
    const pattern = patternOfNode(node);
    const text = stringOf(node);
    // `pattern` has the fixed texts around the computed parts: `['db_', '']` for `'db_' ~ site`, and `['web']` for the
    // plain string `'web'`. A plain string has no part such as `.group`, so it gives nothing for a named key.
    if (text !== undefined && pattern.length === 1)
      return keys.some((key) => key !== null) ? [] : [{ kind: 'string', node, text }];
    // A number, a boolean or `none` is no name.
    if (node.type === 'constant' && text === undefined) return [];
    if (pattern.join('') !== '' || node.type === 'concat') return [{ kind: 'computed', pattern }];
    if (node.type === 'name') {
      // In `vars.name` and `hostvars[host].name`, the variable is one of the keys.
      const [name, ...rest] = [node.name, ...keys].slice(ownerLengths.get(node.name) ?? 0);
      return [typeof name === 'string' ? { kind: 'variable', node, name, keys: rest } : unknown];
    }
    if (node.type === 'attribute') return inKey(node.object, node.name);
    if (node.type === 'item') return inKey(node.object, stringOf(node.key));
    // `a + b` is made of its operands, and `{}` of nothing.
    if (node.type === 'binary' || (node.type === 'dict' && node.pairs.length === 0))
      return listInParts(keys, partsOf(node));
    if (node.type === 'call') return listInCall(node, keys);
    return node.type === 'filter' ? listInFilter(node, keys) : [unknown];
  });
}

function listInFilter(
  node: Extract<JinjaNode, { type: 'filter' | 'test' }>,
  keys: ValueKeys,
): readonly NameSource[] {
  const name = shortPluginName(node.name);
  const attribute = stringOf(
    node.args.named.find((argument) => argument.name === 'attribute')?.value,
  );
  if (name === 'map' && attribute !== undefined)
    return listNameSources(node.value, [...attribute.split('.'), ...keys]);
  if (name === 'ternary') return listInParts(keys, node.args.positional);
  if (addsArguments.test(name)) return listInParts(keys, partsOf(node).slice(0, 2));
  return keepsInput.test(name) ? listInParts(keys, [node.value]) : [unknown];
}

function listInParts(keys: ValueKeys, parts: readonly JinjaNode[]): readonly NameSource[] {
  return parts.flatMap((part) => listNameSources(part, keys));
}

function listInCall(
  { callee, args }: Extract<JinjaNode, { type: 'call' }>,
  keys: ValueKeys,
): readonly NameSource[] {
  if (callee.type !== 'attribute') return [unknown];
  const { name, object } = callee;
  const [key, ...fallback] = args.positional;
  // `map.get('a', fallback)` takes the key `a`. `map.values()` has no argument, and so takes any key.
  if (name === 'get' || name === 'values')
    return [
      ...listNameSources(object, [stringOf(key) ?? null, ...keys]),
      ...listInParts(keys, fallback),
    ];
  return /^(?:keys|items|split)$/.test(name) ? listNameSources(object, keys) : [unknown];
}
