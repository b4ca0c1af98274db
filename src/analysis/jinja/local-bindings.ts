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

/**
 * Every `set` before the name counts, since each may stand in a branch. A loop or macro that binds the name hides the
 * earlier ones.
 */
export function listBindings(
  statements: readonly JinjaStatement[],
  { name, start }: JinjaNode & { type: 'name' },
): readonly Binding[] {
  let bindings: Binding[] = [];
  walkStatements(statements, (outer) => {
    if (outer.type === 'for' || outer.type === 'set') {
      const { names } = outer.targets;
      const value = outer.type === 'for' ? outer.iterable : outer.value;
      if (!names.includes(name) || value.end > start) return;
      if (outer.type === 'for') bindings = [];
      bindings.push({
        value,
        part: names.length === 1 ? [] : [names[0] === name ? 'key' : 'value'],
      });
    }
    // `of file` wraps the statements that mostly occur in template files, such as `macro`.
    const macro =
      outer.type === 'of file' && outer.statement.type === 'macro' ? outer.statement : undefined;
    const position = macro?.parameters.findIndex((parameter) => parameter.name === name) ?? -1;
    if (macro === undefined || position < 0) return;
    // The parameter counts only if the name stands in the body of this macro.
    if (!collectFromExpressions(macro.body, (node) => node.start).includes(start)) return;
    const passed = collectFromExpressions(statements, (node) =>
      node.type === 'call' && node.callee.type === 'name' && node.callee.name === macro.name
        ? (node.args.positional[position] ??
          node.args.named.find((argument) => argument.name === name)?.value ??
          [])
        : [],
    );
    // A parameter gets its default value, or what any call of the macro passes for it.
    bindings = [macro.parameters[position]?.fallback ?? [], passed]
      .flat()
      .map((value) => ({ value, part: [] }));
  });
  return bindings;
}
