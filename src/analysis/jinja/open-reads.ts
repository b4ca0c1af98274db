/**
 * Finds the *open reads* of parsed Jinja: the places that read variables without spelling out their names. Nothing is
 * evaluated. Each read gets a pattern, so `lookup('vars', 'port_' ~ stage)` may read any name that starts with `port_`.
 */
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

/** Only a text with a lookup, `vars` or `hostvars` can have open reads. */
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
      // What remains is `vars[name]`. The `steps` of an access are its variable and then its keys, and a computed step
      // has no `word`.
      const { steps: [variable, firstKey] = [], root } = readAccess(node) ?? {};
      return root === 'vars' && variable && variable.word === undefined && firstKey === undefined
        ? [readByKey(variable.node, 'key')]
        : [];
    }),
    // `hostvars[host][name]`, in which the name of the variable is computed.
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

/** The open reads of one call of a lookup plugin. `terms` are its arguments after the name of the plugin. */
function listReadsOfLookup(
  plugin: string,
  call: JinjaNode,
  terms: readonly JinjaNode[],
): readonly OpenRead[] {
  const { variables } = describeLookup(plugin);
  // A list has the patterns of the variables from which the plugin takes its own settings.
  if (typeof variables !== 'string')
    return variables.map((pattern) => ({ node: call, pattern, through: 'option' }));
  // A plugin that renders a file, or that we do not know, may read any variable.
  if (variables === 'rendered' || variables === 'unknown')
    return [
      { node: call, pattern: anyName, through: variables === 'rendered' ? 'file' : 'plugin' },
    ];
  const starred = call.type === 'call' ? call.args.star : undefined;
  // The inner call of `lookup('vars', *q('varnames', …))` says which names these are.
  const allTerms = starred && findLookup(starred) !== 'varnames' ? [...terms, starred] : terms;
  return allTerms.flatMap((node): readonly OpenRead[] => {
    // The terms of `lookup('vars', …)` are names. A plain string spells out its name, and is no open read.
    if (variables === 'named') {
      const literal = stringOf(node);
      return literal === undefined || isTemplated(literal) ? [readByKey(node, 'key')] : [];
    }
    // Otherwise the terms are regular expressions, as in `q('varnames', '^db_')`.
    return patternsOfRegex(patternOfNode(node)).map((pattern) => ({
      node,
      pattern,
      through: 'selection',
    }));
  });
}

/**
 * Matches the lookups `vars`, `varnames` and `merge_variables`, and `vars[…]` or `vars.get`. It is narrower than
 * `mayReadOpenly`, which matches any lookup.
 */
export const picksVariables = /["'.](?:vars|varnames|merge_variables)["']|\bvars *(?:\[|\.get)/;
