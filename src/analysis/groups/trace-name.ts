/**
 * Finds out whether a computed name may be that of a given group, by following variables back to their written values.
 * For the group `web`, tracing `item.value.group` leads to the first line:
 *
 *     services: {api: {group: web}}
 *     loop: "{{ services | dict2items }}"
 *     when: item.value.group in group_names
 *
 * On the way back, `keys` say which part of the current value becomes the name: `['value', 'group']` at `item`. Among
 * them, `null` stands for any key or index.
 *
 * No host is involved, so every definition of a variable counts, whichever would win. A secret is never compared, since
 * the answer would reveal it.
 */
import { memo } from '../../base/data/memo.js';
import { isRedacted } from '../../base/secrecy/secrecy.js';
import type { Span } from '../../base/source/source.js';
import type { ValueKeys } from '../../formats/jinja/scan-jinja.js';
import type { Node } from '../../formats/yaml/node.js';
import { listBindings } from '../jinja/local-bindings.js';
import { spanOfNode, parseCode, type JinjaCode } from '../jinja/parse-code.js';
import type { Expression } from '../playbooks/computed-groups.js';
import { textOf } from '../playbooks/fields.js';
import {
  fitsPattern,
  hasFixedText,
  isTemplated,
  replaceTemplates,
  wildcard,
} from '../jinja/name-pattern.js';
import { listNameSources } from './name-sources.js';
import { matchTerms, splitTerms } from './terms.js';
import type { ValueFinder } from './variable-values.js';
import { lastOfEach } from '../../base/data/distinct.js';

/** A place at which the name is written, or a wildcard that fits it. */
interface Origin {
  readonly span: Span;
  /** True for a pattern of hosts such as `web*`. */
  readonly isWildcard: boolean;
  /** The variable that holds it. Undefined if it is written in the traced value itself. */
  readonly variable?: string | undefined;
}

/** `open` stands for a value that only a run knows, and that may be the name. */
type Finding = Origin | 'open';

/** Gives the places from which an expression or value may get the name of the group. */
export type Tracer = (name: Expression | Node) => readonly Finding[];

interface NameTrace {
  /** The names of the group that is searched for. */
  readonly names: readonly string[];
  /** Gives all values of a variable in the project. An undefined one is not written down, as a fact is not. */
  readonly findValues: ValueFinder;
  /** The findings so far, by the traced value or local name, and then by the keys as JSON. */
  readonly traced: Map<object, Map<string, readonly Finding[]>>;
  /** The number of values that are being traced. */
  depth: number;
}

/** A variable that refers to a part of itself would add keys without end. */
const maxKeys = 8;
/** A longer chain of variables may give any name. This bounds the stack. */
const maxDepth = 100;

/** `names` are the names of one group. */
export function openTracer(names: readonly string[], findValues: ValueFinder): Tracer {
  const search: NameTrace = { names, findValues, traced: new Map(), depth: 0 };
  return (name) =>
    name.kind === 'expression' ? traceExpression(search, name, []) : traceValue(search, name, []);
}

/** Traces a YAML value. A secret may be any name. */
function traceValue(search: NameTrace, value: Node, keys: ValueKeys): readonly Finding[] {
  return isRedacted(value)
    ? ['open']
    : traceOnce(search, value, keys, () => traceParts(search, value, keys));
}

/** Caches a trace for one value or local name, and ends cycles and chains that are too long. */
function traceOnce(
  search: NameTrace,
  subject: object,
  keys: ValueKeys,
  trace: () => readonly Finding[],
): readonly Finding[] {
  if (keys.length > maxKeys || search.depth > maxDepth) return ['open'];
  const byKeys = memo(search.traced, subject, () => new Map<string, readonly Finding[]>());
  const id = JSON.stringify(keys);
  return memo(byKeys, id, () => {
    // If the value refers to itself, the inner trace gets this empty result.
    byKeys.set(id, []);
    search.depth++;
    const findings = lastOfEach(trace(), keyOfFinding);
    search.depth--;
    return findings;
  });
}

function keyOfFinding(finding: Finding): string {
  return finding === 'open' ? finding : `${finding.span.start} ${finding.span.source.path}`;
}

/**
 * Descends into a list or map along `keys`. A list stands for each of its items. Unless a map has such an entry itself,
 * `key` and `value` mean its keys and its values, as after `dict2items` or `with_dict`.
 */
function traceParts(search: NameTrace, value: Node, keys: ValueKeys): readonly Finding[] {
  const [key, ...rest] = keys;
  if (value.kind === 'list')
    return value.items.flatMap((item) => traceValue(search, item, key === null ? rest : keys));
  if (value.kind !== 'map') return traceText(search, value, keys);
  const withKey = value.entries.filter((entry) => entry.key === key);
  // A map that is used as the name itself gives its keys, as a loop over it does.
  const givesKeys = withKey.length === 0 && (key === undefined || key === 'key');
  if (givesKeys)
    return value.entries
      .filter((entry) => search.names.includes(entry.key))
      .map((span) => ({ span, isWildcard: false }));
  const givesAllValues = withKey.length === 0 && (key === null || key === 'value');
  const entries = givesAllValues ? value.entries : withKey;
  return entries.flatMap((entry) => traceValue(search, entry.value, rest));
}

/**
 * A text may be a pattern of hosts or several names with commas, as `web:db_{{ stage }}` is. Each of its *terms*, here
 * `web` and `db_{{ stage }}`, may be the name.
 */
function traceText(search: NameTrace, node: Node, keys: ValueKeys): readonly Finding[] {
  const value = textOf(node);
  if (value === undefined) return [];
  const code: JinjaCode = { value, span: node, form: 'value' };
  // A text has no part such as `.group`. It can have an index, though, as in `text.split(',')[0]`.
  const hasNoNamedKeys = keys.every((key) => key === null);
  if (!isTemplated(value)) return hasNoNamedKeys ? matchTerms(code, search.names) : [];
  const terms = splitTerms(replaceTemplates(value));
  const termsWithText = terms.map((term) => term.split(wildcard)).filter(hasFixedText);
  // A `pattern` has the fixed parts of a term. `['web']` is the name itself, while `['db_', '']` only may become it.
  const inFixedText = termsWithText.flatMap((pattern): readonly Finding[] => {
    if (!hasNoNamedKeys || !search.names.some((name) => fitsPattern(pattern, name))) return [];
    return [pattern.length > 1 ? 'open' : { span: node, isWildcard: false }];
  });
  if (termsWithText.length === terms.length) return inFixedText;

  // Some term is wholly a template, so its expressions are followed.
  const outputs = parseCode(code).statements.flatMap((output) =>
    output.type === 'output' ? output.value : [],
  );
  if (outputs.length === 0 || value.includes('{%')) return [...inFixedText, 'open'];
  return [
    ...inFixedText,
    ...outputs.flatMap((output) =>
      traceExpression(search, { kind: 'expression', node: output, code }, keys),
    ),
  ];
}

/**
 * Traces each source that the result may come from: a computed text such as `"db_" ~ stage`, a string, or a variable.
 */
function traceExpression(
  search: NameTrace,
  expression: Expression,
  keys: ValueKeys,
): readonly Finding[] {
  const { code } = expression;
  return listNameSources(expression.node, keys).flatMap((source): readonly Finding[] => {
    if (source.kind === 'computed')
      return search.names.some((name) => fitsPattern(source.pattern, name)) ? ['open'] : [];
    const span = spanOfNode(code, source.node);
    if (source.kind === 'string')
      return matchTerms({ value: source.text, span }, search.names).map((origin) => ({
        ...origin,
        span,
      }));
    return traceVariable(search, expression, source, span);
  });
}

/** Traces the values of a variable that `expression` reads at `span`. `source.keys` lead to the wanted part of each. */
function traceVariable(
  search: NameTrace,
  expression: Expression,
  source: Extract<ReturnType<typeof listNameSources>[number], { kind: 'variable' }>,
  span: Span,
): readonly Finding[] {
  const variable = source.name;
  // `groups.web` gives hosts, while `groups` as a whole gives the names of all groups.
  if (variable === 'groups') return source.keys.length > 0 ? [] : ['open'];
  // The values of a variable come from the `{% for %}` and `{% set %}` of the same text, or else from the project.
  // `part` is `key` or `value` for the names in `{% for key, value in … %}`.
  const bindings = listBindings(parseCode(expression.code).statements, source.node);
  const traceLocal = (): readonly Finding[] =>
    bindings.flatMap(({ value, part }) =>
      traceExpression(search, { ...expression, node: value }, [...part, ...source.keys]),
    );
  const findings =
    bindings.length > 0
      ? traceOnce(search, source.node, source.keys, traceLocal)
      : search
          .findValues(variable, span)
          .flatMap((value) => (value ? traceValue(search, value, source.keys) : 'open'));
  // A finding that has a variable already keeps it, so the variable nearest to the written name is reported.
  return findings.map((finding) => (finding === 'open' ? finding : { variable, ...finding }));
}
