/** The expressions that give a name of a template its value: through `set`, `for`, or the calls of a macro. */
import type { JinjaToken, ValueKeys } from '../../formats/jinja/scan-jinja.js';
import type { Tokens } from '../playbooks/group-operands.js';
import { split } from '../jinja/lookup-reads.js';

export interface Binding {
  readonly tokens: Tokens;
  /** What the name gets of each entry in `{% for name, value in map.items() %}`. */
  readonly part: ValueKeys;
}

/**
 * `all` has the tokens of each `{{ }}` and `{% %}`. Every `set` counts, back to the loop or macro that binds the name,
 * since each may stand in a branch.
 */
export function listBindings(all: readonly Tokens[], local: JinjaToken): readonly Binding[] {
  const bindings: Binding[] = [];
  for (const [keyword, ...statement] of all.toReversed()) {
    if (keyword === undefined || keyword.start > local.start) continue;
    const ofMacro =
      keyword.text === 'macro' ? listArguments(all, statement, local.text) : undefined;
    if (ofMacro !== undefined)
      return [...bindings, ...ofMacro.map((tokens) => ({ tokens, part: [] }))];
    const binding = /^(?:for|set)$/.test(keyword.text)
      ? readBinding(keyword.text, statement, local)
      : undefined;
    if (binding === undefined) continue;
    bindings.push(binding);
    if (keyword.text === 'for') break;
  }
  return bindings;
}

function readBinding(keyword: string, statement: Tokens, local: JinjaToken): Binding | undefined {
  const [targets = []] = split(statement, /^(?:in|=)$/).parts;
  const value = statement.slice(targets.length + 1);
  const [tokens = []] = keyword === 'for' ? split(value, /^if$/).parts : [value];
  const position = targets.findIndex(({ text }) => text === local.text);
  if (position < 0 || (tokens.at(-1)?.end ?? Infinity) > local.start) return undefined;
  return { tokens, part: targets.length === 1 ? [] : [position === 0 ? 'key' : 'value'] };
}

/** The default of a parameter, and what the calls in the same text pass for it. Undefined if the macro has no such parameter. */
function listArguments(
  all: readonly Tokens[],
  header: Tokens,
  parameter: string,
): readonly Tokens[] | undefined {
  const [macro] = header;
  const parameters = split(header.slice(2), /^,$/).parts;
  const position = parameters.findIndex(([name]) => name?.text === parameter);
  if (position < 0) return undefined;
  const calls = all.flatMap((tokens) =>
    tokens.flatMap((token, index) =>
      token !== macro && token.text === macro?.text
        ? [split(tokens.slice(index + 2), /^,$/).parts]
        : [],
    ),
  );
  const passed = calls.flatMap((args) =>
    args.flatMap((argument, index) => {
      if (argument[1]?.text !== '=') return index === position ? [argument] : [];
      return argument[0]?.text === parameter ? [argument.slice(2)] : [];
    }),
  );
  return [parameters[position]?.slice(2) ?? [], ...passed].filter(({ length }) => length > 0);
}
