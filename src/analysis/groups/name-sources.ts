/**
 * Splits an expression into what its result may be made of, without evaluating it. The result of
 * `(services.api.group | default('web')) if split else 'db_' ~ site` is the variable `services` with two keys, the
 * string `web`, or a text that starts with `db_`.
 */
import type { JinjaToken, ValueKeys } from '../../formats/jinja/scan-jinja.js';
import { anyName, listBranches, type Tokens } from '../playbooks/group-operands.js';
import type { NamePattern } from '../jinja/name-pattern.js';
import { patternOfArgument, split, textOf } from '../jinja/lookup-reads.js';

export type NameSource =
  | { readonly kind: 'string'; readonly token: JinjaToken; readonly text: string }
  | {
      readonly kind: 'variable';
      readonly token: JinjaToken;
      readonly name: string;
      readonly keys: ValueKeys;
    }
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
  if (parts.length === 1) return readInput(term, keys);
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

/** Reads what stands before the first filter. */
function readInput(term: Tokens, keys: ValueKeys): readonly NameSource[] {
  const [token] = term;
  if (token === undefined || /^(?:keyword|number)$/.test(token.kind) || textOf(term) === '{}')
    return [];
  if (token.kind === 'variable' || token.kind === 'local') return readAccess(token, term, keys);
  const isInBrackets = (listBranches(term)[0]?.length ?? 0) < term.length;
  const isString = token.kind === 'string' && term.length === 1;
  return isInBrackets || isString ? listNameSources(term, keys) : [unknown];
}

/** Reads a variable with its keys, as in `services[name].group`. */
function readAccess(root: JinjaToken, term: Tokens, wanted: ValueKeys): readonly NameSource[] {
  const path: (string | null)[] = [root.text];
  const fallbacks: Tokens[] = [];
  for (let rest = term.slice(1); rest.length > 0;) {
    const step = readStep(rest);
    if (step === undefined) return [unknown];
    if (step.key !== undefined) path.push(step.key);
    if (step.fallback !== undefined) fallbacks.push(step.fallback);
    rest = rest.slice(step.length);
  }
  const [name, ...keys] = path.slice(ownerLengths.get(root.text) ?? 0);
  if (typeof name !== 'string') return [unknown];
  return [
    { kind: 'variable', token: root, name, keys: [...keys, ...wanted] },
    ...fallbacks.flatMap((fallback) => listNameSources(fallback, wanted)),
  ];
}

/** The steps before the variable in `vars.name` and `hostvars[host].name`. */
const ownerLengths: ReadonlyMap<string, number> = new Map([
  ['vars', 1],
  ['hostvars', 2],
]);

interface Step {
  /** Null stands for any key. Undefined if the step keeps the value, as `.items()` does. */
  readonly key?: string | null | undefined;
  readonly fallback?: Tokens | undefined;
  /** The number of its tokens. */
  readonly length: number;
}

function readStep(tokens: Tokens): Step | undefined {
  const [mark, word] = tokens;
  if (mark?.text === '.' && word?.kind === 'property') return { key: word.text, length: 2 };
  const isMethod = /^\.(?:get|keys|values|items|split)\($/.test(textOf(tokens.slice(0, 3)));
  if (!isMethod && mark?.text !== '[') return undefined;
  const start = isMethod ? 3 : 1;
  const [inside = []] = split(tokens.slice(start), /^$/).parts;
  const length = start + inside.length + 1;
  if (isMethod && word?.text !== 'get')
    return word?.text === 'values' ? { key: null, length } : { length };
  const [key = [], fallback] = split(inside, /^,$/).parts;
  const pattern = patternOfArgument(key);
  return { key: pattern.length === 1 ? pattern.join('') : null, fallback, length };
}
