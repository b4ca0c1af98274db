/**
 * Finds the templates whose result may depend on whether a text is escaped. Filters such as `escape` and `tojson`
 * return Python's `Markup`, which this tool's engine treats as plain text. The two differ only in a few operations:
 *
 *     {{ (name | escape) + '<br>' }}    # `+` escapes the other operand too, and gives `&lt;br&gt;`
 *
 * The test may find too many templates.
 */
import {
  expressionsOf,
  bodiesOf,
  partsOf,
  shortName,
  type ExpressionNode,
  type Statement,
} from '../../formats/jinja/expressions.js';

interface EscapedUse {
  /** True if the result depends on whether some text is escaped. */
  readonly matters: boolean;
  /** True if the result may be escaped text, or contain some. */
  readonly isReturned: boolean;
  /** True if escaped text occurs anywhere. */
  readonly occurs: boolean;
}

const escapingFilters = new Set(['e', 'escape', 'forceescape', 'safe', 'tojson']);
/** The filters and tests that give another result for escaped text than for plain text. */
const pluginsThatNoticeEscaping = new Set(
  'e escape escaped format sum truncate type_debug wordwrap xmlattr'.split(' '),
);
/** The most common filters whose result is never escaped text. */
const plainTextFilters = new Set(
  'b64encode bool float from_json from_yaml hash int join length quote replace to_json'.split(' '),
);
/** The filters that take the name of another filter or test, as in `map('escape')`. */
const applyingFilters = new Set(['map', 'select', 'reject', 'selectattr', 'rejectattr']);

/** How the statements of a template use escaped text. With `inVariables`, any variable may hold some. */
export function findEscapedUse(statements: readonly Statement[], inVariables: boolean): EscapedUse {
  let matters = false;
  let occurs = inVariables;
  /** Becomes true once a statement such as `set` may have given escaped text a name. */
  let variablesMayBeEscaped = inVariables;
  /** Whether the value of an expression may be escaped text, or contain some. */
  const mayBeEscaped = (node: ExpressionNode): boolean => {
    // Every part is visited, since the visit also sets `matters` and `occurs`.
    const isInParts = partsOf(node).map(mayBeEscaped).includes(true);
    const plugins = listPlugins(node);
    matters ||=
      isInParts &&
      (noticesEscaping(node) || plugins.some((name) => pluginsThatNoticeEscaping.has(name)));
    if (plugins.some((name) => escapingFilters.has(name))) {
      occurs = true;
      return true;
    }
    if (node.type === 'name') return variablesMayBeEscaped;
    // `~` is taken to give plain text, and comparisons and tests give booleans.
    if (node.type === 'concat' || node.type === 'compare' || node.type === 'test') return false;
    return isInParts && !plainTextFilters.has(plugins[0] ?? '');
  };
  /** Whether the statements may output escaped text. */
  const mayOutputEscaped = (body: readonly Statement[]): boolean => {
    const outputs = body.map((statement) => {
      const isEscaped = expressionsOf(statement).map(mayBeEscaped).includes(true);
      if (statement.type === 'output') return isEscaped;
      // Any statement but `if`, such as `set` or `for`, may give the value of its expression a name.
      variablesMayBeEscaped ||= isEscaped && statement.type !== 'if';
      const isInBody = mayOutputEscaped(bodiesOf(statement));
      variablesMayBeEscaped ||= isInBody && statement.type === 'set block';
      return isInBody;
    });
    return outputs.includes(true);
  };
  // Together with fixed text, the output becomes one plain text.
  const isReturned =
    mayOutputEscaped(statements) && !statements.some(({ type }) => type === 'text');
  return { matters, isReturned, occurs };
}

/** Whether an operation may treat escaped text differently: any call, such as of `.format()`, and `+` and `%`. */
function noticesEscaping(node: ExpressionNode): boolean {
  return node.type === 'call' || (node.type === 'binary' && /[+%]/.test(node.operator));
}

/** The filter or test of a node, followed by the one that it may apply to each item. */
function listPlugins(node: ExpressionNode): readonly string[] {
  if (node.type !== 'filter' && node.type !== 'test') return [];
  const name = shortName(node.name);
  const applied = applyingFilters.has(name)
    ? node.args.positional[name.endsWith('attr') ? 1 : 0]
    : undefined;
  return applied?.type === 'constant' ? [name, shortName(String(applied.value))] : [name];
}

/** Whether a text may include a printed list or map, such as `['a', 'b']`, in which Python writes `Markup('…')`. */
export function mayPrintContainer(text: string): boolean {
  return /[[({]'|[,:] '/.test(text);
}
