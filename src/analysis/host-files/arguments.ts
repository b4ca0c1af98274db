/** Evaluates the arguments and keywords of a task. Each leaf is evaluated alone, so that one secret or fact does not hide the others. */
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
import { openContainer, unknownFor, type Path } from '../templates/convert-value.js';
import type { TemplateScope } from '../templates/scopes.js';
import { describeFailure, traceWords } from './contents.js';
import type { Renderer } from './renderer.js';
import { givenExpression, givenName, type Engine } from './engine.js';
import { showFailingCode } from './name-culprit.js';
import {
  toHole,
  holdsSecret,
  knownText,
  type Argument,
  type Inputs,
  type Segment,
} from './model.js';
import { isWholeEntry } from './whole-entries.js';

export interface ArgumentReader {
  /** Undefined for `omit`. `path` names the value, and starts with its key. */
  readonly read: (node: Node, path: Path) => Argument | undefined;
  /** Why Ansible fails on what was read so far. What fails is a hole in the result. */
  readonly failures: readonly string[];
  /** The whole entries of `hostvars` in what was read so far. Each is a hole in the result. */
  readonly wholeEntries: readonly Value[];
}

interface Job {
  readonly renderer: Renderer;
  readonly scope: TemplateScope;
  readonly failures: string[];
  readonly wholeEntries: Value[];
}

/** A deeper list or map is one leaf. */
const maxDepth = 12;

export function openArguments(renderer: Renderer, scope: TemplateScope): ArgumentReader {
  const job: Job = { renderer, scope, failures: [], wholeEntries: [] };
  const { failures, wholeEntries } = job;
  return { read: (node, path) => readNode(job, node, path), failures, wholeEntries };
}

export function textArgument(text: string): Argument {
  return { kind: 'leaf', segments: [{ kind: 'text', text }] };
}

function readNode(job: Job, node: Node, path: Path): Argument | undefined {
  const { engine } = job.renderer;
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
  return readPart(job, {
    raw: engine.convert(node, path, job.scope),
    written: pathText(path),
    inputs: [],
    depth: 0,
  });
}

function toArgument(
  kind: 'list' | 'map',
  parts: readonly (readonly [string, Argument | undefined])[],
): Argument {
  const kept = parts.flatMap(([key, part]) => (part ? [[key, part] as const] : []));
  return kind === 'map'
    ? { kind, entries: new Map(kept) }
    : { kind, items: kept.map(([, item]) => item) };
}

/** A value inside the result of a template, with the code that leads to it, and what that has read. */
interface Part {
  readonly raw: Raw;
  readonly written: string;
  readonly inputs: Inputs;
  readonly depth: number;
}

function readTemplate(job: Job, text: string): Argument | undefined {
  const { engine } = job.renderer;
  const expression = engine.parseOutput(text);
  const outside = expression && engine.capture(job.scope, expression);
  if (outside !== undefined && 'value' in outside) {
    const written = text.replaceAll(/^\{\{[-+]?\s*|\s*[-+]?\}\}\n?$/g, '').replaceAll(/\s+/g, ' ');
    // A text keeps the newline after its expression.
    if (typeof outside.value !== 'string' || !text.endsWith('\n'))
      return readValue(job, { raw: outside.value, written, inputs: outside.inputs, depth: 0 });
  }
  const segments = render(job, text);
  const [only, second] = segments;
  // From 2.19 on, a template without output is null.
  if (only === undefined && !engine.isOldCore)
    return readValue(job, { raw: null, written: text, inputs: [], depth: 0 });
  if (only?.kind === 'value' && second === undefined)
    return readValue(job, { ...only, raw: only.value, depth: 0 });
  return { kind: 'leaf', segments };
}

function readPart(job: Job, part: Part): Argument | undefined {
  const outside = job.renderer.engine.capture(job.scope, givenExpression, part.raw);
  return 'value' in outside
    ? readValue(job, { ...part, raw: outside.value, inputs: [part.inputs, outside.inputs] })
    : renderPart(job, part);
}

/** The outside of the part is already evaluated. */
function readValue(job: Job, part: Part & { readonly raw: Value }): Argument | undefined {
  const { raw: value, written, inputs, depth } = part;
  if (value === null || typeof value === 'string')
    return {
      kind: 'leaf',
      segments: [{ kind: 'value', text: value ?? '', value, written, inputs }],
    };
  if (typeof value === 'object' && value.kind === 'omit') return undefined;
  if (typeof value === 'object' && value.kind === 'range' && !job.renderer.engine.isOldCore)
    job.failures.push(`in \`${showFailingCode(written)}\`, ${bareRange}`);
  if (typeof value === 'object' && value.kind === 'callable' && !job.renderer.engine.isOldCore)
    job.failures.push(
      `\`${showFailingCode(written)}\` is a method, and no value; for a key of that name, write \`['${value.name}']\``,
    );
  if (isWholeEntry(value)) job.wholeEntries.push(value);
  const container = depth < maxDepth ? openContainer(value) : undefined;
  // The keys and the length of a secret are secret too.
  if (container === undefined || (holdsSecret(inputs) && !job.renderer.access.reveals))
    return renderPart(job, part);
  const owner = /^[\w.[\]'"]+$|^\(.*\)[\w.[\]]+$/.test(written) ? written : `(${written})`;
  return toArgument(
    container.kind,
    container.parts.map(([key, raw], index) => [
      key,
      readPart(job, {
        raw,
        written: container.kind === 'map' ? `${owner}.${key}` : `${owner}[${index}]`,
        inputs,
        depth: depth + 1,
      }),
    ]),
  );
}

function renderPart(job: Job, { raw, written, inputs }: Part): Argument {
  const segments = render(job, `{{ ${givenName} }}`, raw).map((segment) =>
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

function render({ renderer, scope, failures }: Job, text: string, raw?: Raw): readonly Segment[] {
  const { engine } = renderer;
  const attempt = (): ReturnType<Engine['render']> =>
    engine.render(scope, { name: '', text }, 'argument', raw);
  const strict = attempt();
  if (!('kind' in strict)) return strict;
  const isOurs = strict.kind === 'unsupported' || strict.kind === 'limit';
  if (!isOurs) failures.push(describeFailure(renderer, strict));
  const lenient = isOurs ? strict : engine.leniently(attempt);
  if (!('kind' in lenient)) return lenient;
  const unknown = unknownFor(isOurs ? strict.kind : 'error', describeFailure(renderer, strict));
  const isOneTag = text.lastIndexOf('{{') === 0 && text.endsWith('}}');
  return [
    toHole(isOneTag ? text.slice(2, -2).trim() : text, unknown, [
      traceWords(renderer, scope, text),
      anything,
    ]),
  ];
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
