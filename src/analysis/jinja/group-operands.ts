/**
 * Finds the part of an expression that names a group. In each of these it is `X`:
 *
 *     groups[X]          X in group_names                       group_names | intersect(X)
 *     groups.get(X)      X in hostvars[host].group_names        X | map('extract', groups)
 *     X in groups        query('inventory_hostnames', X)        selectattr('group_names', 'contains', X)
 */
import { oncePerObject } from '../../base/data/memo.js';
import { shortPluginName } from '../../base/text/ansible-names.js';
import { stringOf, partsOf } from '../../formats/jinja/expressions.js';
import {
  walkExpressions,
  walkStatements,
  type JinjaNode,
  type JinjaStatement,
} from '../../formats/jinja/template-files.js';
import {
  patternOfNode,
  anyName,
  patternsOfRegex,
  wildcard,
  type NamePattern,
} from './name-pattern.js';
import { findLookup, readAccess } from './read-access.js';

interface GroupOperand {
  /** The node that reads the groups. */
  readonly reader: JinjaNode;
  /** The expression that gives the names, or a pattern of hosts. Undefined if the read takes all groups that fit. */
  readonly operand?: JinjaNode;
  /** Any group that is read fits one of these patterns, such as `db_*` for `groups["db_" ~ stage]`. */
  readonly patterns: readonly NamePattern[];
}

/** A quick test: a text that does not match reads no groups. */
export const mayReadGroups = /\bgroup(?:s|_names)\b|inventory_(?:hostnames|tags)/;

/** Maps each node of a template's expressions to the node around it. */
type Parents = ReadonlyMap<JinjaNode, JinjaNode | undefined>;

/** Lists the reads of groups in a template. Each node of its expressions is tried as the reader. */
export const listGroupOperands = oncePerObject(
  (statements: readonly JinjaStatement[]): readonly GroupOperand[] => {
    const parents = new Map<JinjaNode, JinjaNode | undefined>();
    walkExpressions(statements, (node, parent) => parents.set(node, parent));
    return [...parents.keys()].flatMap((reader): readonly GroupOperand[] => {
      const args = reader.type === 'call' || reader.type === 'filter' ? reader.args.positional : [];
      // `query('inventory_hostnames', X)`
      if (findLookup(reader) === 'inventory_hostnames')
        return args.slice(1).map((operand) => ({
          reader,
          operand,
          patterns: splitHostPattern(describeHostPattern(operand)),
        }));
      // `selectattr('group_names', 'contains', X)`
      if (selectsByGroup(args)) return withPatterns(reader, args.slice(2));
      const variable = findGroupVariable(reader, statements);
      return variable === undefined ? [] : listOperandsAround(reader, variable, parents);
    });
  },
);

/** If the reader is a variable such as `groups`, the expression around it says which groups are read. */
function listOperandsAround(
  reader: JinjaNode,
  variable: string,
  parents: Parents,
): readonly GroupOperand[] {
  // Go outwards past whatever keeps the members. In `X in groups | list`, `list` becomes `groups | list`, and `outer`
  // the comparison.
  let list = reader;
  let outer = parents.get(list);
  while (outer && keepsMembers(outer, list)) {
    list = outer;
    outer = parents.get(list);
  }
  // In `groups.web`, the name is no node of its own, so a string is made for it. `groups.items()` names no group.
  if (
    variable === 'groups' &&
    outer?.type === 'attribute' &&
    !/^(?:items|values)$/.test(outer.name)
  )
    return withPatterns(reader, [{ ...outer, type: 'constant', value: outer.name }]);
  // `groups[X]`, `X in group_names` and the like.
  const compared = outer && listCompared(outer, list, variable);
  if (compared) return withPatterns(reader, compared);
  // `groups | select('match', '^web')`
  const selected = outer && readSelection(outer);
  // Any other use of `groups` may read every group. Any other use of `group_names` sees only the groups of its host,
  // and does not count.
  return selected || variable === 'groups' ? [{ reader, patterns: selected ?? [anyName] }] : [];
}

function withPatterns(reader: JinjaNode, operands: readonly JinjaNode[]): readonly GroupOperand[] {
  return operands.map((operand) => ({
    reader,
    operand,
    patterns: listBranches(operand).map(patternOfNode),
  }));
}

/** Whether these are the arguments of `selectattr('group_names', 'contains', X)`, or the same with `superset`. */
function selectsByGroup(args: readonly JinjaNode[]): boolean {
  return /(?:^|\.)group_names,(?:contains|superset)$/.test(args.slice(0, 2).map(stringOf).join());
}

/**
 * Returns `groups`, `group_names` or `inventory_tags` if the node is that variable, and `loop` if it is the variable of
 * a loop over one of them.
 */
function findGroupVariable(
  node: JinjaNode,
  statements: readonly JinjaStatement[],
): string | undefined {
  // `steps` are a variable and its keys, each named by a `word`. Only a variable without keys counts.
  const [only, second] = readAccess(node)?.steps ?? [];
  if (only === undefined || second !== undefined) return undefined;
  if (/^(?:groups|group_names|inventory_tags)$/.test(only.word ?? '')) return only.word;
  return node.type === 'name' && listLoopsOverGroups(statements).has(node.name)
    ? 'loop'
    : undefined;
}

/** The names of the loop variables in loops such as `{% for name in group_names %}`. */
const listLoopsOverGroups = oncePerObject(
  (statements: readonly JinjaStatement[]): ReadonlySet<string | undefined> => {
    const names = new Set<string | undefined>();
    walkStatements(statements, (loop) => {
      // Without statements, `findGroupVariable` does not ask for the loops again.
      if (loop.type === 'for' && findGroupVariable(loop.iterable, []))
        names.add(loop.targets.names[0]);
    });
    return names;
  },
);

/** Whether `outer` gives the same names as `inner`, as `groups.keys()` and `groups | list` do. */
function keepsMembers(outer: JinjaNode, inner: JinjaNode): boolean {
  // `groups.get` counts too, so that `groups.get(X)` is a call of the list itself, which `listCompared` recognises.
  if (outer.type === 'attribute') return outer.name === 'keys' || outer.name === 'get';
  if (outer.type === 'call') return outer.callee === inner && outer.args.positional.length === 0;
  return (
    outer.type === 'filter' && outer.value === inner && /^(?:list|sort|d|default)$/.test(outer.name)
  );
}

/** The filters and tests that compare the members of a list with their operand, or look them up in it. */
const comparesMembers =
  /^(?:intersect|difference|extract|in|eq|equalto|==|contains|subset|superset)$/;

/**
 * The operands that `outer` looks up in `list`, or compares with it. `variable` is what `findGroupVariable` has said
 * about that list. Undefined if `outer` does something else.
 */
function listCompared(
  outer: JinjaNode,
  list: JinjaNode,
  variable: string,
): readonly JinjaNode[] | undefined {
  const operands = partsOf(outer).filter((part) => part !== list);
  if (outer.type === 'compare') return operands;
  // The variable of a loop is a single name, so only a comparison such as `name == 'web'` names a group.
  if (variable === 'loop') return [];
  // `groups[X]` or `groups.get(X)`. An index into `group_names` names no group.
  const isKey =
    (outer.type === 'item' && outer.object === list) ||
    (outer.type === 'call' && outer.callee === list);
  if (isKey) return variable === 'groups' ? operands.slice(0, 1) : undefined;
  if (outer.type !== 'filter' && outer.type !== 'test') return undefined;
  // `map`, `select` and `reject` name their filter or test in their first argument, as in `select('in', group_names)`.
  const pluginName = /^(?:map|select|reject)$/.test(outer.name)
    ? outer.args.positional[0]
    : undefined;
  return comparesMembers.test(shortPluginName(stringOf(pluginName) ?? outer.name))
    ? operands.filter((part) => part !== pluginName).slice(0, 1)
    : undefined;
}

/** The patterns of the names that `| select('match', REGEX)` lets through. With a further option, any name may pass. */
function readSelection(node: JinjaNode): readonly NamePattern[] | undefined {
  const [test, regex, option] =
    node.type === 'filter' && node.name === 'select' ? partsOf(node).slice(1) : [];
  if (regex === undefined || !/^(?:match|search|regex)$/.test(stringOf(test) ?? ''))
    return undefined;
  return option ? [anyName] : patternsOfRegex(patternOfNode(regex));
}

/** The expressions that `A if CONDITION else B`, `A or B` and `[A, B]` choose from. */
export function listBranches(node: JinjaNode): readonly JinjaNode[] {
  if (node.type === 'conditional')
    return [node.then, node.otherwise ?? []].flat().flatMap(listBranches);
  const isChoice =
    node.type === 'list' ||
    node.type === 'tuple' ||
    (node.type === 'logic' && node.operator === 'or');
  return isChoice ? partsOf(node).flatMap(listBranches) : [node];
}

/**
 * The pattern of hosts that an expression gives, with `wildcard` for what is computed. A branch such as `groups.web` is
 * left out, since it gives names of hosts and not of groups.
 */
export function describeHostPattern(expression: JinjaNode): string {
  return listBranches(expression)
    .filter((branch) => !givesMembers(branch))
    .map((branch) => patternOfNode(branch).join(wildcard))
    .join(',');
}

/** Whether a node gives the hosts of a group, as `groups.web | first` does. */
function givesMembers(node: JinjaNode): boolean {
  if (node.type === 'filter') return givesMembers(node.value);
  const { root, steps = [] } = readAccess(node) ?? {};
  return root === 'groups' && steps.length > 1;
}

/**
 * Splits a pattern of hosts such as `web*:!db[0]` into patterns of names. A regular expression, which starts with `~`,
 * may match any name.
 */
export function splitHostPattern(text: string): readonly NamePattern[] {
  if (text.includes('~')) return [anyName];
  return text
    .replaceAll(/\[[^[\]]*\]/g, '*')
    .split(/[\s,:&!]+/)
    .filter((part) => part !== '' && part !== '*')
    .map((part) => part.replaceAll(/[*?]/g, wildcard).split(wildcard));
}
