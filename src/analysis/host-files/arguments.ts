/**
 * Evaluates the arguments and keywords of a task into a tree of lists, maps and *leaves*, which are its scalars. Each
 * leaf is evaluated alone, so that one secret or fact does not hide the others:
 *
 *     port: "{{ 80 }}"                   # the value 80
 *     name: "web.{{ ansible_domain }}"   # the text `web.`, and a *hole*, which stands for what only a run knows
 *
 * A leaf is a list of such pieces, its *segments*. Each remembers the code that gave it (`written`), and what that code
 * has read (`inputs`).
 *
 * For `users: ["{{ admins }}"]`, where `admins` is a list, the functions call each other in this order:
 * 1. `readNode` walks the YAML of the task, and hands the string to `readTemplate`.
 * 2. `readTemplate` evaluates the expression, and hands the resulting list to `splitValue`.
 * 3. `splitValue` takes the list apart. An item may be a template itself, so each goes to `evaluatePart`.
 * 4. `evaluatePart` hands the value of the item back to `splitValue`. If it gets none, `renderPart` makes the leaf.
 */
import { holdsTemplate } from '@inventory-script/jinja/template-markers';
import { isRedacted } from '../../base/secrecy/secrecy.js';
import { nowhere } from '../../base/source/source.js';
import { pathText } from '../../base/text/path-text.js';
import { anything, bareRange } from '../../formats/jinja/template-files.js';
import { flagOf } from '../playbooks/fields.js';
import { textAt } from '../playbooks/nodes.js';
import type { Node } from '../../formats/yaml/node.js';
import type { Raw, Value } from '../../formats/jinja/expressions.js';
import { verdictOf, type Verdict } from '../playbooks/value.js';
import { openContainer, unknownFor, type Path, isKind } from '../templates/convert-value.js';
import type { TemplateScope } from '../templates/scopes.js';
import { describeFailure, traceWords } from './contents.js';
import type { Renderer } from './renderer.js';
import { givenExpression, givenName, givenTemplate, type Rendering } from './engine.js';
import { showFailingCode } from './name-culprit.js';
import {
  toHole,
  holdsSecret,
  knownText,
  type Argument,
  type Inputs,
  type Segment,
  definedEntries,
  toValueSegment,
} from './model.js';
import { isWholeEntry } from './whole-entries.js';

export interface ArgumentReader {
  /** Undefined for `omit`. `path` names the value, and starts with its key. */
  readonly read: (node: Node, path: Path) => Argument | undefined;
  /** Why Ansible fails on what was read so far. A template that fails is a hole in the result. */
  readonly failures: readonly string[];
  /** The values so far that are all of `hostvars`, or of `hostvars[host]`. Each is a hole in the result. */
  readonly wholeEntries: readonly Value[];
}

interface ArgumentJob extends Renderer {
  readonly scope: TemplateScope;
  readonly failures: string[];
  readonly wholeEntries: Value[];
}

/** A deeper list or map is one leaf. */
const maxDepth = 12;

export function openArguments(renderer: Renderer, scope: TemplateScope): ArgumentReader {
  const job: ArgumentJob = { ...renderer, scope, failures: [], wholeEntries: [] };
  const { failures, wholeEntries } = job;
  return { read: (node, path) => readNode(job, node, path), failures, wholeEntries };
}

export function textArgument(text: string): Argument {
  return { kind: 'leaf', segments: [{ kind: 'text', text }] };
}

function readNode(job: ArgumentJob, node: Node, path: Path): Argument | undefined {
  if (!isRedacted(node)) {
    if (node.kind === 'list')
      return toArgument(
        'list',
        node.items.map((item, index) => ['', readNode(job, item, [...path, index])]),
      );
    if (node.kind === 'map')
      return toArgument(
        'map',
        node.entries.map(({ key, value }) => [key, readNode(job, value, [...path, key])]),
      );
    if (node.kind === 'string' && holdsTemplate(node.value)) return readTemplate(job, node.value);
    if (node.kind === 'string' || node.kind === 'unsafe') return textArgument(node.value);
  }
  // What is left is a secret, or a scalar that is no string.
  return evaluatePart(job, {
    raw: job.engine.convert(node, path, job.scope),
    written: pathText(path),
    inputs: [],
    depth: 0,
  });
}

/** Builds a list or map, without the parts that are `omit`. The keys of a list are ignored. */
function toArgument(
  kind: 'list' | 'map',
  parts: readonly (readonly [string, Argument | undefined])[],
): Argument {
  return kind === 'map'
    ? { kind, entries: definedEntries(parts) }
    : { kind, items: parts.flatMap(([, item]) => item ?? []) };
}

/** A value inside the result of a template, with the code that leads to it, and what that has read. */
interface ResultPart {
  readonly raw: Raw;
  readonly written: string;
  readonly inputs: Inputs;
  readonly depth: number;
}

/** A template that is one expression keeps the type of its result, so that a list stays a list. */
function readTemplate(job: ArgumentJob, text: string): Argument | undefined {
  const { engine } = job;
  // `parseOutput` gives the expression if the text is one `{{ … }}`, and `capture` evaluates it.
  const expression = engine.parseOutput(text);
  const captured = expression && engine.capture(job.scope, expression);
  // If the one expression is known, its value is split into leaves. Any other template is rendered as a text below.
  if (captured !== undefined && 'value' in captured) {
    // The code without its delimiters, on one line.
    const written = text.replaceAll(/^\{\{[-+]?\s*|\s*[-+]?\}\}\n?$/g, '').replaceAll(/\s+/g, ' ');
    // If a newline follows the expression, Ansible keeps it in a string. Rendering below does that.
    if (typeof captured.value !== 'string' || !text.endsWith('\n'))
      return splitValue(job, { raw: captured.value, written, inputs: captured.inputs, depth: 0 });
  }
  const segments = render(job, text);
  const [only, second] = segments;
  // From 2.19 on, a template without output is null.
  if (only === undefined && !engine.isOldCore)
    return splitValue(job, { raw: null, written: text, inputs: [], depth: 0 });
  // A template whose whole output is one value, as with `{% if on %}{{ ports }}{% endif %}`, keeps its type too.
  if (only?.kind === 'value' && second === undefined)
    return splitValue(job, { ...only, raw: only.value, depth: 0 });
  return { kind: 'leaf', segments };
}

/**
 * Evaluates a part that may still be lazy, such as an item that is a template itself. `givenExpression` just reads the
 * part. If that gives no value, rendering the part gives its hole or its failure.
 */
function evaluatePart(job: ArgumentJob, part: ResultPart): Argument | undefined {
  const captured = job.engine.capture(job.scope, givenExpression, part.raw);
  return 'value' in captured
    ? splitValue(job, { ...part, raw: captured.value, inputs: [part.inputs, captured.inputs] })
    : renderPart(job, part);
}

/** Splits an evaluated part into leaves. The items of a list or map may still be lazy. */
function splitValue(
  job: ArgumentJob,
  part: ResultPart & { readonly raw: Value },
): Argument | undefined {
  const { engine, failures } = job;
  const { raw: value, written, inputs, depth } = part;
  if (value === null || typeof value === 'string')
    return { kind: 'leaf', segments: [toValueSegment(written, value, inputs)] };
  if (isKind(value, 'omit')) return undefined;
  // From 2.19 on, Ansible refuses a range or a method as a result.
  if (isKind(value, 'range') && !engine.isOldCore)
    failures.push(`in \`${showFailingCode(written)}\`, ${bareRange}`);
  if (isKind(value, 'callable') && !engine.isOldCore)
    failures.push(
      `\`${showFailingCode(written)}\` is a method, and no value; for a key of that name, write \`['${value.name}']\``,
    );
  if (isWholeEntry(value)) job.wholeEntries.push(value);
  const container = depth < maxDepth ? openContainer(value) : undefined;
  // The keys and the length of a secret are secret too.
  if (container === undefined || (holdsSecret(inputs) && !job.access.reveals))
    return renderPart(job, part);
  // Code such as `a | b` needs parentheses before a key is appended, while `a.b[0]` and `(a | b).c` do not.
  const containerCode = /^[\w.[\]'"]+$|^\(.*\)[\w.[\]]+$/.test(written) ? written : `(${written})`;
  return toArgument(
    container.kind,
    container.parts.map(([key, raw], index) => [
      key,
      evaluatePart(job, {
        raw,
        written:
          container.kind === 'map' ? `${containerCode}.${key}` : `${containerCode}[${index}]`,
        inputs,
        depth: depth + 1,
      }),
    ]),
  );
}

/**
 * Renders a part as one leaf, by passing it to the template `{{ _given }}`. The name `_given` in the segments is then
 * replaced with the code that really leads to the part.
 */
function renderPart(job: ArgumentJob, { raw, written, inputs }: ResultPart): Argument {
  const segments = render(job, givenTemplate, raw).map((segment) =>
    'written' in segment
      ? {
          ...segment,
          written: segment.written === givenName ? written : segment.written,
          inputs: [inputs, segment.inputs],
        }
      : segment,
  );
  return { kind: 'leaf', segments };
}

/**
 * Renders a text. If that fails, it is rendered again with holes for its undefined names. If it still fails, the whole
 * text is one hole.
 */
function render(job: ArgumentJob, text: string, given?: Raw): readonly Segment[] {
  const { engine, scope } = job;
  const attempt = (): Rendering => engine.renderText(scope, text, given);
  const strict = attempt();
  // A rendering is a list of segments, or else a failure, which has a `kind`.
  if (!('kind' in strict)) return strict;
  const message = describeFailure(job, strict);
  // A limit of this evaluator is no failure in Ansible.
  const isOurLimit = strict.kind === 'unsupported' || strict.kind === 'limit';
  if (!isOurLimit) {
    job.failures.push(message);
    const lenient = engine.leniently(attempt);
    if (!('kind' in lenient)) return lenient;
  }
  const isOneTag = text.lastIndexOf('{{') === 0 && text.endsWith('}}');
  const written = isOneTag ? text.slice(2, -2).trim() : text;
  const unknown = unknownFor(isOurLimit ? strict.kind : 'error', message);
  // The hole depends on what the words in the text may name, and on `anything`, since its real reads are not known.
  return [toHole(written, unknown, [traceWords(job, scope, text), anything])];
}

/** The segments of a leaf. Undefined for a list, a map and null. */
export function segmentsOf(argument: Argument | undefined): readonly Segment[] | undefined {
  if (argument?.kind !== 'leaf') return undefined;
  const [first] = argument.segments;
  return first?.kind === 'value' && first.value === null ? undefined : argument.segments;
}

/** Undefined unless it is a leaf without holes. */
export function textOfArgument(argument: Argument | undefined): string | undefined {
  const segments = segmentsOf(argument);
  return segments && knownText(segments);
}

/** Whether a boolean such as `no_log` is on. */
export function isOn(argument: Argument | undefined): Verdict {
  if (segmentsOf(argument) === undefined) return 'no';
  const text = textOfArgument(argument);
  return verdictOf(text === undefined ? undefined : flagOf(textAt(nowhere, text)));
}

export function listLeaves(argument: Argument): readonly (readonly Segment[])[] {
  if (argument.kind === 'leaf') return [argument.segments];
  return (argument.kind === 'list' ? argument.items : [...argument.entries.values()]).flatMap(
    listLeaves,
  );
}
