/**
 * *Opens* a value that is itself a rendered template: replaces it with the segments of that template, so that a
 * review can show its changed lines. As one value, it would be hidden whole. This applies to the results of the
 * lookup `template`, and of `{% set %}` and `{% filter %}` blocks:
 *
 *     content: "{{ lookup('template', 'site.conf.j2') | trim }}"
 */
import {
  createInputTest,
  holdsSecret,
  type Inputs,
  type Segment,
} from '../../analysis/host-files/model.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { oncePerObject } from '../../base/data/memo.js';
import { listInputs } from '../../formats/jinja/template-files.js';
import { concatBoth, mapBoth, type Both } from '../model/both.js';
import { splitLines } from './file-lines.js';
import type { HidingRules } from './hiding-rules.js';
import { classifyName } from '../../base/secrecy/secret-names.js';

/**
 * A *segment* is plain text, the value of a `{{ … }}`, or a *hole* whose value only a run knows. Its *inputs* are all
 * that its code has read. An input of the kind `rendered` keeps the segments of a template or block in its `rendering`.
 */
type Contents = Both<readonly Segment[]>;

export interface OpenedTemplates {
  /** The opened contents, from which the lines of the review are made. */
  readonly shown: Contents;
  /**
   * The contents that decide whether a change is certain. They stay closed if a filter is still to be applied, since
   * that may undo a difference.
   */
  readonly exact: Contents;
  /** A remark for the reader, if the shown lines lack a filter that the host gets. */
  readonly remarks: readonly string[];
}

/**
 * The lookup alone, or with filters that keep its text readable: `lookup('template', 'a.j2') | trim`, but not
 * `| b64encode`.
 */
const lookup =
  /^lookup\( ?["'](?:ansible\.builtin\.)?template["'](?:[^()]|\([^()]*\))*\)((?: ?\| ?(?:trim|string|from_yaml(?:_all)?|from_json|list|indent)(?:\([^()]*\))?)*)$/;

/** Longer code is not matched against the patterns in this file. */
const maxCode = 400;

/** So many blocks and lookups inside each other are opened. */
const maxDepth = 4;

const holdsRendering = createInputTest(({ kind }) => kind === 'rendered');

/** Returns the contents as they are if nothing can be opened, or if the sides use different filters. */
export function openTemplates(contents: Contents, hiding: HidingRules, depth = 0): OpenedTemplates {
  const closed = { shown: contents, exact: contents, remarks: [] };
  if (depth === maxDepth) return closed;
  // For each segment, what replaces it, if anything.
  const opened = mapBoth(contents, (segments) =>
    segments.map(
      (segment) => openBlock(segment, segments, hiding) ?? openTemplate(segment, segments, hiding),
    ),
  );
  if (!concatBoth(opened).some(Boolean)) return closed;
  const filters = mapBoth(opened, (parts) => parts.map((part) => part?.filters ?? '').join(''));
  // If one side is empty, every line of the template would count as changed.
  const isEmpty = [contents.old, contents.new].some(
    (segments) => splitLines(segments).length === 0,
  );
  if (isEmpty || filters.old !== filters.new) return closed;
  const shown = mapBoth(contents, (segments, key) =>
    segments.flatMap((segment, index) => opened[key][index]?.segments ?? segment),
  );
  const inner = openTemplates(shown, hiding, depth + 1);
  const remarks = opened.new.some((part) => part?.isBlock && part.filters !== '')
    ? ['the lines of a block are shown without its filters']
    : inner.remarks;
  return { shown: inner.shown, exact: filters.new === '' ? inner.exact : contents, remarks };
}

interface Opened {
  readonly segments: readonly Segment[];
  /** The filters that are still to be applied to them. */
  readonly filters: string;
  readonly isBlock?: boolean;
}

/** A name or the word `filter`, with filters that mostly keep the lines of a block: `body | trim` or `filter indent(2)`. */
const blockOutput =
  /^(\w+)((?:(?: ?\| ?| )(?:trim|string|indent|comment|lower|upper|(?:regex_)?replace|(?:from|to|to_nice)_(?:yaml|json))(?:\((?:[^()'"]|'[^']*'|"[^"]*")*\))?)*)$/;

/** A block that reads no text is shown whole, and needs no opening. */
const readsText = createInputTest(
  ({ kind }) => kind === 'string' || kind === 'file' || kind === 'secret',
);

/** Opens the result of a `set` or `filter` block, unless its name or the text before it marks it as a secret. */
function openBlock(
  segment: Segment,
  all: readonly Segment[],
  { isSecret }: HidingRules,
): Opened | undefined {
  if (!('written' in segment) || segment.written.length > maxCode) return undefined;
  const [, word, filters = ''] = blockOutput.exec(segment.written) ?? [];
  if (word === undefined || !holdsRendering(segment.inputs)) return undefined;
  if (segment.kind === 'value' && !readsText(segment.inputs)) return undefined;
  // Only direct inputs count, and not those in nested lists, which have no `kind`. A nested one belongs to a name that
  // was set again, perhaps to an encoded text.
  const block = segment.inputs
    .filter((input) => 'kind' in input)
    .find(({ kind, name }) => kind === 'rendered' && name.split(' ')[0] === word);
  if (!block?.rendering || findLabelled(all).has(segment)) return undefined;
  if (isSecret({ kind: 'string', name: word, text: '' }) || classifyName(word)) return undefined;
  // The text before the block must not look like a part of its first line, which a filter may treat otherwise.
  const start = filters === '' ? [] : [{ kind: 'text', text: '\n' } as const];
  return { segments: [...start, ...block.rendering.segments], filters, isBlock: true };
}

/** Opens a lookup, or a variable that is defined as nothing but a lookup, unless it is marked as a secret. */
function openTemplate(
  segment: Segment,
  all: readonly Segment[],
  { isSecret }: HidingRules,
): Opened | undefined {
  if (segment.kind !== 'value' && segment.kind !== 'hole') return undefined;
  const isVariable = /^[\w.]+$/.test(segment.written);
  if (!isVariable && !segment.written.startsWith('lookup(')) return undefined;
  if (!holdsRendering(segment.inputs)) return undefined;
  const inputs = listInputs(segment.inputs);
  // The rendering of a lookup has no name, whereas that of a block has the name of the block.
  const rendering = inputs.find(({ kind, name }) => kind === 'rendered' && name === '')?.rendering;
  if (rendering === undefined || findLabelled(all).has(segment)) return undefined;
  const definition = inputs.find(({ kind, name }) => kind === 'string' && name === segment.written);
  if (isVariable && (!definition || isSecret(definition) || holdsSecret(segment.inputs)))
    return undefined;
  // For a variable, the lookup is its definition without the `{{` and `}}`.
  const code = definition ? definition.text.trim().slice(2, -2).trim() : segment.written;
  const filters =
    code.length > maxCode ? undefined : lookup.exec(code.replaceAll(/\s+/g, ' '))?.[1];
  if (filters === undefined) return undefined;
  const { segments, hasGivenVariables } = rendering;
  const parts = hasGivenVariables ? withInputs(segments, segment.inputs) : segments;
  const filterChain = filters.replaceAll(' ', '');
  // A lone `trim` is applied here, so that no filter is left.
  return filterChain === '|trim'
    ? { segments: trimEnds(parts), filters: '' }
    : { segments: parts, filters: filterChain };
}

/** The segments that the text before them labels as secrets, as `--password` does. */
const findLabelled = oncePerObject((segments: readonly Segment[]): ReadonlySet<Segment> => {
  const pieces = splitLines(segments).flatMap((fileLine) => fileLine.pieces);
  return new Set(
    Array.from(groupedBy(pieces, ({ segment }) => segment)).flatMap(([segment, [first]]) =>
      first.secrets.some(({ start }) => start === 0 || segment.kind === 'hole') ? segment : [],
    ),
  );
});

function trimEnds(segments: readonly Segment[]): readonly Segment[] {
  return segments.map((segment, index) => {
    if (!('text' in segment)) return segment;
    const text = index === 0 ? segment.text.trimStart() : segment.text;
    return { ...segment, text: index === segments.length - 1 ? text.trimEnd() : text };
  });
}

/**
 * For a lookup with `template_vars`: adds all inputs of the lookup to each value, so that a value is hidden if any
 * of them is a secret.
 */
function withInputs(segments: readonly Segment[], inputs: Inputs): readonly Segment[] {
  return segments.map((segment) => {
    if (segment.kind === 'value') return { ...segment, inputs: [segment.inputs, inputs] };
    if (segment.kind !== 'open') return segment;
    const branches = segment.branches.map((branch) => ({
      ...branch,
      segments: withInputs(branch.segments, inputs),
    }));
    return { ...segment, branches };
  });
}
