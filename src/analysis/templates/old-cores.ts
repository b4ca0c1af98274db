/**
 * Finds the templates for which an *old core*, ansible-core up to 2.18, may give another result than ours. There, a
 * template produces text, which is then read as a Python literal if it looks like one: `"{{ 40 + 40 }}"` gives the text
 * `80`, and `"[{{ 1 }}]"` gives a list. Our results are always those of 2.19 and later. The result of an old core is
 * not computed: ours only gets a note that it may differ.
 */
import type { StringNode } from '../../formats/yaml/node.js';
import {
  expressionsIn,
  partsOf,
  shortName,
  type ExpressionNode,
  type Raw,
  type TemplateText,
  type Value,
} from '../../formats/jinja/expressions.js';
import { oncePerObject } from '../../base/data/memo.js';
import type { OldCore } from './controller.js';
import { isTemplate, isKind } from './convert-value.js';
import type { Frame } from './frames.js';
import { globalNames, type TemplateScope } from './scopes.js';
import { isOldCoreNote, type ResultNote } from './notes.js';
import { findSoleOutput } from './parse-template.js';

/** Adds the note that an old core may give another result, unless it is there already. */
export function addOldCoreNote(
  notes: readonly ResultNote[],
  { version }: OldCore,
): readonly ResultNote[] {
  if (notes.some(isOldCoreNote)) return notes;
  const text = `results are those of ansible-core 2.19 and later; the installed ${version} may give another value or type, or fail`;
  return [{ kind: 'old-core', text }, ...notes];
}

export function isNumberOrNull(value: Value | undefined): boolean {
  return value === null || typeof value === 'bigint' || typeof value === 'number';
}

/** What the lookup `vars` has found for one name. */
export interface LookedUp {
  readonly value: Raw | undefined;
  readonly hasDefault: boolean;
}

/** A template with its result. */
export interface Rendered {
  readonly scope: TemplateScope;
  readonly node: StringNode;
  readonly template: TemplateText;
  readonly value: Value;
  /** What its calls of the lookup `vars` have found. */
  readonly asked: readonly LookedUp[];
}

/**
 * Whether an old core may give another result for this template. The templates that it reads are judged on their own.
 */
export function differsOn(core: OldCore, rendered: Rendered, { lookups }: Frame): boolean {
  const { template, value } = rendered;
  // `lookups` are the variables that the template has read. It may have met something undefined if a variable had no
  // value and is no global of Jinja, or if a variable was a map, which may lack a key.
  const mayReadUndefined = lookups.some((read) =>
    read.value === undefined ? !globalNames.has(read.name) : isKind(read.value, 'dict'),
  );
  if (isKind(value, 'undefined')) return false;
  if (rendered.asked.some(failsAtOnce)) return true;
  if (mayReadUndefined && hasLateGuard(template)) return true;
  if (/\|\s*type_debug\b/.test(template.text)) return true;
  // Up to 2.18, `bool` returns null as it is.
  if (lookups.some((read) => read.value === null) && /\|\s*bool\b/.test(template.text)) return true;
  if (typeof value === 'string' && printsDifferently(template, value)) return true;

  // The rest is about the type of the result, which an old core prints as text and may then read back.
  // Null stays null only in a plain `{{ name }}`, and only if `null_representation` is not set (`keepsNull`).
  if (value === null) return !core.keepsNull || !copiesWrittenValue(rendered);
  // A number stays a number in a plain `{{ name }}`, and with the setting `jinja2_native` (`isNative`).
  if (isNumberOrNull(value)) return !core.isNative && !copiesWrittenValue(rendered);
  // A text such as `[1, 2]` becomes a list.
  if (typeof value === 'string') return isLiteral(value, core) && !endsAsText(template, core);
  // Booleans, lists, maps and `omit` count as the same on all cores. Any other object may differ.
  return typeof value === 'object' && !/^(?:list|dict|omit)$/.test(value.kind);
}

/**
 * Whether an old core treats a call of the lookup `vars` differently. For an undefined value it fails even if nothing
 * uses the result, or else takes the default.
 */
function failsAtOnce({ value, hasDefault }: LookedUp): boolean {
  return value === undefined ? !hasDefault : isKind(value, 'undefined');
}

/** Matches the methods and filters that give tuples, which an old core prints as `(1, 2)`. */
const makesTuples = /\b(?:items|dictsort|groupby|zip\w*|product|subelements|regex_findall)\b/;

/** Whether the resulting text may include `omit` or a tuple, which an old core prints in another way. */
function printsDifferently({ text, statements }: TemplateText, result: string): boolean {
  const joinsOutputs = statements.length > 1 || statements[0]?.type === 'for';
  if (result.includes('<<Omit>>')) return true;
  // A tuple shows in our result as a list, such as `['a', 1]`.
  return (
    joinsOutputs && (/\bomit\b/.test(text) || (makesTuples.test(text) && /\[['\d]/.test(result)))
  );
}

/**
 * Whether the template is just `{{ name }}`, and that variable is no template. An old core then keeps a number or null.
 */
function copiesWrittenValue({ scope, node }: Rendered): boolean {
  const name = /^\{\{\s*(\w+)\s*\}\}$/.exec(node.value)?.[1];
  const written = name === undefined ? undefined : scope.variables.get(name);
  return written !== undefined && !isTemplate(written);
}

/**
 * Whether an old core may read the text as a Python literal, such as `[1, 'a']` or `True`. It may accept too much, such
 * as brackets that do not match.
 */
function isLiteral(text: string, { isNative }: OldCore): boolean {
  // Without `jinja2_native`, only a text that looks like a list, a map or a boolean is read as a literal.
  if (!isNative && !/^(?:[[{]|True$|False$)/.test(text)) return false;
  // The text without its strings and comments.
  const code = text.replace(/'(?:[^'\\]|\\.)*'?|"(?:[^"\\]|\\.)*"?|#.*/gs, ' ');
  const words = code.split(/[\s[\]{}(),:]+/).filter((word) => word !== '');
  // Such as `[1, 2]` or `{'a': 1}`.
  const isEnclosed = /^[[{(]/.test(code) && /[\]}),]$/.test(code.trimEnd());
  // Such as `True`, `80` or `1, 2`.
  const isBare = words.length > 0 && !/[:[{]/.test(code);
  return (isEnclosed || isBare) && words.every((word) => literalWord.test(word));
}

/** Matches `True`, `None`, the prefix of a string such as `r`, and numbers such as `-1.5e3` or `0xff`. */
const literalWord =
  /^(?:[Tt]rue|[Ff]alse|None|null|[bru]|[-+]?(?:0[xob]\w+|[\d_]+(?:\.\d*)?|\.\d+)(?:[eE][-+]?\d+)?)$/;

/**
 * Whether the template is one expression whose last filter, such as `to_json`, keeps the result from being read as a
 * literal.
 */
function endsAsText(template: TemplateText, core: OldCore): boolean {
  const output = findSoleOutput(template);
  return output?.type === 'filter' && core.textFilters.includes(shortName(output.name));
}

const guards = new Set(['d', 'default', 'defined', 'undefined']);

/**
 * Whether a template has a guard such as `x | upper | default('')`. An old core fails in `upper`, before it gets to the
 * guard.
 */
const hasLateGuard = /* @__PURE__ */ oncePerObject(({ statements }: TemplateText): boolean => {
  const isGuard = (node: ExpressionNode): boolean =>
    (node.type === 'filter' || node.type === 'test') && guards.has(shortName(node.name));
  const isLate = (node: ExpressionNode): boolean => {
    const parts = partsOf(node);
    const [operand] = parts;
    const isComputed =
      operand?.type === 'call' || (operand?.type === 'filter' && !isGuard(operand));
    return (isGuard(node) && isComputed) || parts.some(isLate);
  };
  return expressionsIn(statements).some(isLate);
});
