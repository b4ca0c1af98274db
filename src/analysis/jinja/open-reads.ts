/** The variables that a text may read without spelling out their names, as `lookup('vars', 'port_' ~ stage)` does. Nothing is evaluated. */
import { oncePerObject } from '../../base/data/memo.js';
import { stringOf } from '../../formats/jinja/expressions.js';
import type { JinjaNode, JinjaStatement } from '../../formats/jinja/template-files.js';
import { describeLookup } from '../../formats/jinja/template-files.js';
import {
  anyName,
  patternOfNode,
  patternsOfRegex,
  isTemplated,
  type NamePattern,
} from './name-pattern.js';
import { collectFromExpressions } from './parse-code.js';
import { findLookup, readAccess } from './read-access.js';
import { findHostvarsReads } from './read-hostvars.js';
export interface OpenRead {
  /** The expression that gives the name, or else the whole read. */
  readonly node: JinjaNode;
  readonly pattern: NamePattern;
  /**
   * - `key`: the node gives the name, as in `vars[name]` or `lookup('vars', name)`.
   * - `hostvars`: the node gives the name, as in `hostvars[host][name]`.
   * - `selection`: all variables that fit are read, as with `q('varnames', '^db_')` or `vars.items()`.
   * - `option`: a lookup reads its own settings from these variables.
   * - `file`: a lookup renders a template file, which may also read groups and other hosts.
   * - `plugin`: a lookup that we do not know may read anything.
   */
  readonly through: 'key' | 'hostvars' | 'selection' | 'option' | 'file' | 'plugin';
}

/** Only a text that matches has such reads. */
export const mayReadOpenly = /\b(?:lookup|query|q)\s*\(|\b(?:host)?vars\b/;

export const listOpenReads = oncePerObject(
  (statements: readonly JinjaStatement[]): readonly OpenRead[] => [
    ...collectFromExpressions(statements, (node, parent): readonly OpenRead[] => {
      const lookup = findLookup(node);
      if (lookup !== undefined && node.type === 'call')
        return listReadsOfLookup(lookup, node, node.args.positional.slice(1));
      // `vars` as a whole, as in `vars.items()`, reads every variable.
      if (node.type === 'name')
        return node.name === 'vars' && !takesOneKey(parent)
          ? [{ node, pattern: anyName, through: 'selection' }]
          : [];
      // The steps of an access are its variable and then its keys. `vars[name]` has one, without a `word` since it is
      // computed.
      const { steps: [only, second] = [], root } = readAccess(node) ?? {};
      return root === 'vars' && only && only.word === undefined && second === undefined
        ? [readByKey(only.node, 'key')]
        : [];
    }),
    ...findHostvarsReads(statements).reads.flatMap(({ name, node }) =>
      name === undefined && node ? readByKey(node, 'hostvars') : [],
    ),
  ],
);

function readByKey(node: JinjaNode, through: 'key' | 'hostvars'): OpenRead {
  return { node, pattern: patternOfNode(node), through };
}

/** Whether the expression around `vars` picks a single variable. */
function takesOneKey(node: JinjaNode | undefined): boolean {
  if (node?.type === 'attribute') return !/^(?:keys|items|values)$/.test(node.name);
  return node !== undefined && readAccess(node)?.root === 'vars';
}

/**
 * `variables` says which variables the plugin reads: those that fit a list of patterns (its settings), those of a file
 * (`rendered`), any (`unknown`), those that its terms name (`named`), or else those that its terms match as regular
 * expressions.
 */
function listReadsOfLookup(
  plugin: string,
  call: JinjaNode,
  terms: readonly JinjaNode[],
): readonly OpenRead[] {
  const { variables } = describeLookup(plugin);
  if (typeof variables !== 'string')
    return variables.map((pattern) => ({ node: call, pattern, through: 'option' }));
  if (variables === 'rendered' || variables === 'unknown')
    return [
      { node: call, pattern: anyName, through: variables === 'rendered' ? 'file' : 'plugin' },
    ];
  const spread = call.type === 'call' ? call.args.star : undefined;
  // The inner call of `lookup('vars', *q('varnames', …))` says which names these are.
  const all = spread && findLookup(spread) !== 'varnames' ? [...terms, spread] : terms;
  return all.flatMap((node): readonly OpenRead[] => {
    // A plain string spells out its name, and is no open read. `'{{'` makes any other expression count as computed.
    if (variables === 'named')
      return isTemplated(stringOf(node) ?? '{{') ? [readByKey(node, 'key')] : [];
    return patternsOfRegex(patternOfNode(node)).map((fitting) => ({
      node,
      pattern: fitting,
      through: 'selection',
    }));
  });
}

/**
 * Matches the lookups `vars`, `varnames` and `merge_variables`, and `vars[…]` or `vars.get`. It is narrower than
 * `mayReadOpenly`, which matches any lookup.
 */
export const picksVariables = /["'.](?:vars|varnames|merge_variables)["']|\bvars *(?:\[|\.get)/;
