/**
 * Finds the expressions that give a local name of a template its value: through `set`, `for`, or the calls of a macro.
 * For the last `key` below, that is `'port_' ~ stage`:
 *
 *     {% set key = 'port_' ~ stage %}{{ vars[key] }}
 */
import type { ValueKeys } from '../../formats/jinja/scan-jinja.js';
import {
  walkStatements,
  type JinjaNode,
  type JinjaStatement,
} from '../../formats/jinja/template-files.js';
import { collectFromExpressions } from './parse-code.js';

interface Binding {
  readonly value: JinjaNode;
  /**
   * In `{% for name, value in map.items() %}`, `['key']` for the first name and `['value']` for the second. Empty for a
   * single name.
   */
  readonly part: ValueKeys;
}

type NameNode = JinjaNode & { type: 'name' };

/**
 * Lists what may give its value to one use of a name. Every `set` before the use counts, since each may stand in a
 * branch. A loop or macro that binds the name hides the earlier bindings.
 */
export function listBindings(
  statements: readonly JinjaStatement[],
  use: NameNode,
): readonly Binding[] {
  const { name, start } = use;
  let bindings: Binding[] = [];
  walkStatements(statements, (statement) => {
    if (statement.type === 'for' || statement.type === 'set') {
      const { names } = statement.targets;
      const value = statement.type === 'for' ? statement.iterable : statement.value;
      if (!names.includes(name) || value.end > start) return;
      if (statement.type === 'for') bindings = [];
      bindings.push({
        value,
        part: names.length === 1 ? [] : [names[0] === name ? 'key' : 'value'],
      });
    }
    bindings = bindParameter(statement, use, statements) ?? bindings;
  });
  return bindings;
}

/**
 * The values of a macro's parameter: its default, and what any call in `template` passes for it. Undefined unless the
 * statement is a macro that has the name as a parameter, and the use in its body.
 */
function bindParameter(
  outer: JinjaStatement,
  { name, start }: NameNode,
  template: readonly JinjaStatement[],
): Binding[] | undefined {
  // `of file` wraps the statements that mostly occur in template files, such as `macro`.
  const macro =
    outer.type === 'of file' && outer.statement.type === 'macro' ? outer.statement : undefined;
  const position = macro?.parameters.findIndex((parameter) => parameter.name === name) ?? -1;
  if (macro === undefined || position < 0) return undefined;
  const startsInBody = collectFromExpressions(macro.body, (node) => node.start);
  if (!startsInBody.includes(start)) return undefined;
  const passed = collectFromExpressions(template, (node) =>
    node.type === 'call' && node.callee.type === 'name' && node.callee.name === macro.name
      ? (node.args.positional[position] ??
        node.args.named.find((argument) => argument.name === name)?.value ??
        [])
      : [],
  );
  return [macro.parameters[position]?.fallback ?? [], passed]
    .flat()
    .map((value) => ({ value, part: [] }));
}
