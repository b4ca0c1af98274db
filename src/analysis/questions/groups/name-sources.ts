/**
 * Splits an expression into what its result may be made of, without evaluating it. The result of
 * `(services.api.group | default('web')) if split else 'db_' ~ site` is the variable `services` with two keys, the
 * string `web`, or a text that starts with `db_`.
 */
import type { JinjaToken, ValueKeys } from '../../../formats/jinja/scan-jinja.js';
import { anyName, listBranches, type Tokens } from '../../playbooks/group-operands.js';
import type { NamePattern } from '../../playbooks/name-pattern.js';
import { patternOfArgument, split, textOf } from '../../templates/lookup-reads.js';

export type NameSource =
  | { readonly kind: 'string'; readonly token: JinjaToken; readonly text: string }
  | { readonly kind: 'variable'; readonly token: JinjaToken; readonly keys: ValueKeys }
  | { readonly kind: 'computed'; readonly pattern: NamePattern };

const unknown: NameSource = { kind: 'computed', pattern: anyName };

/** The filters whose results are made of their input alone, and those that add their arguments. */
const keepsInput =
  /^(?:list|sort|unique|reverse|flatten|first|last|random|select|reject|selectattr|rejectattr|difference|intersect|dict2items|join|split|trim|string|mandatory)$/;
const addsArguments = /^(?:default|d|union|combine)$/;

/** `keys` lead from the result of the expression to the part that is wanted. */
export function listNameSources(expression: Tokens, keys: ValueKeys): readonly NameSource[] {
  const [first] = expression;
  if (first?.kind === 'property') return [{ kind: 'string', token: first, text: first.text }];
  return listBranches(expression).flatMap((branch) => {
    const pattern = patternOfArgument(branch);
    const [token] = branch;
    if (token?.kind === 'string' && branch.length === 1 && pattern.length === 1)
      return keys.some((key) => key !== null)
        ? []
        : { kind: 'string', token, text: pattern.join('') };
    if (pattern.join('') !== '' || split(branch, /^~$/).parts.length > 1)
      return { kind: 'computed', pattern };
    return split(branch, /^\+$/).parts.flatMap((term) => readPipeline(term, keys));
  });
}

/** Reads `INPUT | FILTER | FILTER` from its end. */
function readPipeline(term: Tokens, keys: ValueKeys): readonly NameSource[] {
  const { parts } = split(term, /^\|$/);
  const filter = parts.at(-1) ?? [];
  if (parts.length === 1) return readAccess(term, keys);
  const input = term.slice(0, -filter.length - 1);
  const name = filter.findLast(({ kind }, index) => kind === 'filter' && index < 5)?.text ?? '';
  const opening = filter.findIndex(({ text }) => text === '(');
  const args = opening < 0 ? [] : split(filter.slice(opening + 1), /^,$/).parts;
  const attribute = /^map\(attribute=["']([\w.]+)["']\)$/.exec(textOf(filter))?.[1];
  if (attribute !== undefined) return listNameSources(input, [...attribute.split('.'), ...keys]);
  const inArguments = (count: number): readonly NameSource[] =>
    args.slice(0, count).flatMap((argument) => listNameSources(argument, keys));
  if (name === 'ternary') return inArguments(3);
  if (addsArguments.test(name)) return [...listNameSources(input, keys), ...inArguments(1)];
  return keepsInput.test(name) ? listNameSources(input, keys) : [unknown];
}

/** Reads a variable with its keys, as in `services[name].group`. */
function readAccess(term: Tokens, wanted: ValueKeys): readonly NameSource[] {
  const [token] = term;
  if (token === undefined || token.kind === 'keyword' || token.kind === 'number') return [];
  const [branch = []] = listBranches(term);
  if (branch.length < term.length || token.kind === 'string')
    return term.length === 1 || branch.length < term.length
      ? listNameSources(term, wanted)
      : [unknown];
  if (token.kind !== 'variable' && token.kind !== 'local') return [unknown];
  const steps: { key: string | null; token: JinjaToken }[] = [{ key: token.text, token }];
  const fallbacks: NameSource[] = [];
  for (let index = 1; index < term.length;) {
    const [mark, word = token] = term.slice(index);
    const lead = ['[', '.get('].find((text) =>
      textOf(term.slice(index, index + 3)).startsWith(text),
    );
    if (lead !== undefined) {
      const start = index + (lead === '[' ? 1 : 3);
      const inside = split(term.slice(start), /^$/).parts[0] ?? [];
      const [key = [], fallback] = split(inside, /^,$/).parts;
      const pattern = patternOfArgument(key);
      steps.push({ key: pattern.length === 1 ? pattern.join('') : null, token: key[0] ?? token });
      if (fallback !== undefined) fallbacks.push(...listNameSources(fallback, wanted));
      index = start + inside.length + 1;
    } else if (mark?.text === '.' && word.kind === 'property') {
      steps.push({ key: word.text, token: word });
      index += 2;
    } else if (/^\.(?:keys|values|items|split)\(/.test(textOf(term.slice(index)))) {
      if (word.text === 'values') steps.push({ key: null, token: word });
      break;
    } else return [unknown];
  }
  const [variable, ...rest] = steps.slice({ vars: 1, hostvars: 2 }[token.text] ?? 0);
  if (variable?.key == null) return [unknown];
  const keys = [...rest.map(({ key }) => key), ...wanted];
  return [
    { kind: 'variable', token: { ...variable.token, text: variable.key }, keys },
    ...fallbacks,
  ];
}
