/**
 * Which results ansible-core up to 2.18 may give differently. There, a template produces text, which is
 * then read as a Python literal if it looks like one. This does not compute those results.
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
import { isTemplate } from './convert-value.js';
import type { Frame } from './frames.js';
import { globalNames, type TemplateScope } from './scopes.js';
import { isOldCoreNote, type ResultNote } from './notes.js';

/** The note is the same for all results of a command. */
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

export interface Rendered {
  readonly scope: TemplateScope;
  readonly node: StringNode;
  readonly template: TemplateText;
  readonly value: Value;
  readonly asked: readonly LookedUp[];
}

/** Looks at one template, and not at those that it reads. */
export function differsOn(core: OldCore, rendered: Rendered, { lookups }: Frame): boolean {
  const { template, value } = rendered;
  const mayLack = lookups.some((read) =>
    read.value === undefined ? !globalNames.has(read.name) : isKind(read.value, 'dict'),
  );
  if (isKind(value, 'undefined')) return false;
  if (rendered.asked.some(failsAtOnce)) return true;
  if (mayLack && guardsFilter(template)) return true;
  if (/\|\s*type_debug\b/.test(template.text)) return true;
  // Up to 2.18, `bool` returns null as it is.
  if (lookups.some((read) => read.value === null) && /\|\s*bool\b/.test(template.text)) return true;
  if (typeof value === 'string' && printsDifferently(template, value)) return true;
  if (value === null) return !core.keepsNull || !copiesWrittenValue(rendered);
  if (isNumberOrNull(value)) return !core.isNative && !copiesWrittenValue(rendered);
  if (typeof value === 'string') return isLiteral(value, core) && !endsAsText(template, core);
  return typeof value === 'object' && !/^(?:list|dict|omit)$/.test(value.kind);
}

/** Up to 2.18, the lookup fails for an undefined value even if nothing uses it, or else takes its default. */
function failsAtOnce({ value, hasDefault }: LookedUp): boolean {
  return value === undefined ? !hasDefault : isKind(value, 'undefined');
}

function isKind(value: Raw | undefined, kind: string): boolean {
  return typeof value === 'object' && value?.kind === kind;
}

const makesTuples = /\b(?:items|dictsort|groupby|zip\w*|product|subelements|regex_findall)\b/;

/** Whether a text may include `omit`, or a tuple that is now printed as a list. */
function printsDifferently({ text, statements }: TemplateText, result: string): boolean {
  const isJoined = statements.length > 1 || statements[0]?.type === 'for';
  if (result.includes('<<Omit>>')) return true;
  return isJoined && (/\bomit\b/.test(text) || (makesTuples.test(text) && /\[['\d]/.test(result)));
}

/** `{{ name }}` keeps a number or null, unless that comes from another template. */
function copiesWrittenValue({ scope, node }: Rendered): boolean {
  const name = /^\{\{\s*(\w+)\s*\}\}$/.exec(node.value)?.[1];
  const written = name === undefined ? undefined : scope.variables.get(name);
  return written !== undefined && !isTemplate(written);
}

/** It may accept too much, such as brackets that do not match. */
function isLiteral(text: string, { isNative }: OldCore): boolean {
  if (!isNative && !/^(?:[[{]|True$|False$)/.test(text)) return false;
  const rest = text.replace(/'(?:[^'\\]|\\.)*'?|"(?:[^"\\]|\\.)*"?|#.*/gs, ' ');
  const words = rest.split(/[\s[\]{}(),:]+/).filter((word) => word !== '');
  const isEnclosed = /^[[{(]/.test(rest) && /[\]}),]$/.test(rest.trimEnd());
  return (
    (isEnclosed || (words.length > 0 && !/[:[{]/.test(rest))) &&
    words.every((word) =>
      /^(?:[Tt]rue|[Ff]alse|None|null|[bru]|[-+]?(?:0[xob]\w+|[\d_]+(?:\.\d*)?|\.\d+)(?:[eE][-+]?\d+)?)$/.test(
        word,
      ),
    )
  );
}

/** Whether the template is one expression, whose last filter protects its text. */
function endsAsText({ statements: [only, ...others] }: TemplateText, core: OldCore): boolean {
  if (only?.type !== 'output' || others.length > 0) return false;
  return only.value.type === 'filter' && core.textFilters.includes(shortName(only.value.name));
}

const guards = new Set(['d', 'default', 'defined', 'undefined']);

/** Whether it has a guard such as `x | upper | default('')`, which comes too late for an old core. */
const guardsFilter = /* @__PURE__ */ oncePerObject(({ statements }: TemplateText): boolean => {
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
