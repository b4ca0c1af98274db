/**
 * Lets a review show the changed lines of a value that is itself a rendered template. As one value, it would be hidden
 * whole. So this file *opens* the value: it puts the pieces of the template in its place. This applies to the results
 * of the lookup `template`, and of `{% set %}` and `{% filter %}` blocks:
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
 * The old and the new text, each as a list of *segments*. A segment is plain `text`, the `value` of a `{{ … }}`, a
 * `hole` whose value only a run knows, or an `if` or `for` that only a run decides (the kind `open`). A value or hole
 * has its code in `written`, and all that this code has read in `inputs`. If it has rendered a template or block, an
 * input of the kind `rendered` keeps the segments of the result in `rendering`.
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
 * Matches the lookup alone, or with filters that keep its text readable, which it captures:
 * `lookup('template', 'a.j2') | trim`, but not `| b64encode`.
 */
const readableLookup =
  /^lookup\( ?["'](?:ansible\.builtin\.)?template["'](?:[^()]|\([^()]*\))*\)((?: ?\| ?(?:trim|string|from_yaml(?:_all)?|from_json|list|indent)(?:\([^()]*\))?)*)$/;

/** Longer code is not matched against the patterns in this file. */
const maxCodeLength = 400;

/** The most blocks and lookups inside each other that are opened. */
const maxDepth = 4;

const holdsRendering = createInputTest(({ kind }) => kind === 'rendered');

/** Returns the contents as they are if nothing can be opened, or if the sides use different filters. */
export function openTemplates(contents: Contents, hiding: HidingRules, depth = 0): OpenedTemplates {
  const closed = { shown: contents, exact: contents, remarks: [] };
  if (depth === maxDepth) return closed;
  // For each segment, what replaces it, if anything.
  const replacements = mapBoth(contents, (segments) =>
    segments.map(
      (segment) => openBlock(segment, segments, hiding) ?? openLookup(segment, segments, hiding),
    ),
  );
  if (!concatBoth(replacements).some(Boolean)) return closed;
  const filters = mapBoth(replacements, (parts) =>
    parts.map((part) => part?.filters ?? '').join(''),
  );
  // If one side is empty, every line of the template would count as changed.
  const hasEmptySide = [contents.old, contents.new].some(
    (segments) => splitLines(segments).length === 0,
  );
  if (hasEmptySide) return closed;
  // The opened lines lack their filters, so they would not show a change of these.
  if (filters.old !== filters.new) return closed;
  const shown = mapBoth(contents, (segments, key) =>
    segments.flatMap((segment, index) => replacements[key][index]?.segments ?? segment),
  );
  // The opened templates may have lookups and blocks of their own.
  const inner = openTemplates(shown, hiding, depth + 1);
  const remarks = replacements.new.some((part) => part?.isBlock && part.filters !== '')
    ? ['the lines of a block are shown without its filters']
    : inner.remarks;
  return { shown: inner.shown, exact: filters.new === '' ? inner.exact : contents, remarks };
}

/** What takes the place of one opened segment. */
interface Replacement {
  readonly segments: readonly Segment[];
  /** The filters that are still to be applied to them. */
  readonly filters: string;
  readonly isBlock?: boolean;
}

/**
 * Matches the code that prints a block, as in `body | trim` or `filter indent(2)`. It captures the name of the block or
 * the word `filter`, and then the filters, which must be ones that mostly keep the lines.
 */
const blockOutput =
  /^(\w+)((?:(?: ?\| ?| )(?:trim|string|indent|comment|lower|upper|(?:regex_)?replace|(?:from|to|to_nice)_(?:yaml|json))(?:\((?:[^()'"]|'[^']*'|"[^"]*")*\))?)*)$/;

/** A block that reads no text is shown whole, and needs no opening. */
const readsText = createInputTest(
  ({ kind }) => kind === 'string' || kind === 'file' || kind === 'secret',
);

/** Opens the result of a `set` or `filter` block, unless its name or the text before it marks it as a secret. */
function openBlock(
  segment: Segment,
  wholeText: readonly Segment[],
  { isSecret }: HidingRules,
): Replacement | undefined {
  if (!('written' in segment) || segment.written.length > maxCodeLength) return undefined;
  const [, blockName, filters = ''] = blockOutput.exec(segment.written) ?? [];
  if (blockName === undefined || !holdsRendering(segment.inputs)) return undefined;
  if (segment.kind === 'value' && !readsText(segment.inputs)) return undefined;
  // Only the direct inputs are searched, and not the nested lists, which have no `kind`. A block is in a nested list if
  // its name was set again, as by `{% set body = body | b64encode %}`, and its lines are then not what is printed.
  // A `set` block has the name of its variable, and a `filter` block has the name `filter block`.
  const block = segment.inputs
    .filter((input) => 'kind' in input)
    .find(({ kind, name }) => kind === 'rendered' && name.split(' ')[0] === blockName);
  if (!block?.rendering || findLabelled(wholeText).has(segment)) return undefined;
  if (isSecret({ kind: 'string', name: blockName, text: '' }) || classifyName(blockName))
    return undefined;
  // A filter may change the first line of the block, so that line is not joined to the text before the block.
  const lineBreak = filters === '' ? [] : [{ kind: 'text', text: '\n' } as const];
  return { segments: [...lineBreak, ...block.rendering.segments], filters, isBlock: true };
}

/**
 * Opens a lookup, or a variable that is defined as nothing but a lookup, unless it is marked as a secret:
 *
 *     site: "{{ lookup('template', 'site.j2') | indent(2) }}"    # the `definition`, with the filters `|indent(2)`
 *     content: "{{ site }}"                                      # the segment; its `rendering` is that of site.j2
 */
function openLookup(
  segment: Segment,
  wholeText: readonly Segment[],
  { isSecret }: HidingRules,
): Replacement | undefined {
  if (segment.kind !== 'value' && segment.kind !== 'hole') return undefined;
  const isVariable = /^[\w.]+$/.test(segment.written);
  if (!isVariable && !segment.written.startsWith('lookup(')) return undefined;
  if (!holdsRendering(segment.inputs)) return undefined;
  const inputs = listInputs(segment.inputs);
  // The rendering of a lookup has no name, whereas that of a block has the name of the block.
  const rendering = inputs.find(({ kind, name }) => kind === 'rendered' && name === '')?.rendering;
  if (rendering === undefined || findLabelled(wholeText).has(segment)) return undefined;
  // For a variable, the input that has the text of its definition.
  const definition = inputs.find(({ kind, name }) => kind === 'string' && name === segment.written);
  if (isVariable && (!definition || isSecret(definition) || holdsSecret(segment.inputs)))
    return undefined;
  // For a variable, the lookup is its definition without the `{{` and `}}`.
  const code = definition ? definition.text.trim().slice(2, -2).trim() : segment.written;
  const filters =
    code.length > maxCodeLength
      ? undefined
      : readableLookup.exec(code.replaceAll(/\s+/g, ' '))?.[1];
  if (filters === undefined) return undefined;
  const { segments, hasGivenVariables } = rendering;
  const parts = hasGivenVariables ? withInputs(segments, segment.inputs) : segments;
  const filterChain = filters.replaceAll(' ', '');
  // A lone `trim` is applied here, so that no filter is left.
  return filterChain === '|trim'
    ? { segments: trimEnds(parts), filters: '' }
    : { segments: parts, filters: filterChain };
}

/**
 * The segments that the text before them labels as secrets, as `--password` does. A *piece* is the part of a segment on
 * one line. A value counts if a secret starts with its first piece, and a hole if that piece has any secret.
 */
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
 * For a lookup with `template_vars` (`hasGivenVariables`): adds all inputs of the lookup to each value, so that a value
 * is hidden if any of them is a secret.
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
