/** Renders one `{{ … }}` of a template file to segments. */
import { withSpan } from '../error.js';
import { concatenate, evaluateNode } from '../evaluate.js';
import { spendText } from '../limits.js';
import type { Node } from '../nodes.js';
import { partsOf } from '../parts.js';
import { asOutputs } from '../render.js';
import { deeper } from '../repr.js';
import { toList } from '../run.js';
import { isDict, isObject } from '../values.js';
import { attempt, capture, codeOf } from './capture.js';
import type { Frame } from './frame.js';
import type { Segment } from './segments.js';

/** Adds the value of the node, or a hole, to the output. An old core turns a range into a list. */
export function renderOutput(frame: Frame, node: Node): void {
  const { run, output } = frame;
  const written = codeOf(frame, node);
  const result = capture(frame, node, (given) => {
    const isListed = frame.host.core?.isOld === true && isObject(given) && given.kind === 'range';
    const value = isListed ? toList(run, given) : given;
    const parts = value === null ? [] : asOutputs(run, [value]);
    return { value, text: withSpan(node, () => concatenate(run, parts)) };
  });
  const { inputs } = result;
  if (result.unknown !== undefined) {
    const hole = { kind: 'hole', written, unknown: result.unknown, inputs } as const;
    for (const segment of expandVariable(frame, node) ?? [hole]) output.push(segment);
  } else if (result.value.value !== null) {
    spendText(run.budget, result.value.text);
    output.push({ kind: 'value', ...result.value, written, inputs });
  }
}

/** Of a variable such as `"cache://{{ ansible_fqdn }}:{{ port }}"`, only a part is a hole. */
function expandVariable(frame: Frame, node: Node): readonly Segment[] | undefined {
  if (node.type !== 'name' && node.type !== 'attribute' && node.type !== 'item') return undefined;
  const { run, host } = frame;
  const [owner, key] = partsOf(node).map((part) => capture(frame, part, isDict));
  if (key?.unknown || (owner && !('value' in owner && owner.value))) return undefined;
  let template: ReturnType<typeof host.findLastTemplate>;
  host.watch(() => {
    attempt(frame, () => evaluateNode(frame, node));
    template = host.findLastTemplate();
  });
  const { text = '\n', lookUp: lookup = frame.lookup, finder, statements = [] } = { ...template };
  if (text.endsWith('\n') || statements.some(({ type }) => type !== 'text' && type !== 'output'))
    return undefined;
  const output: Segment[] = [];
  deeper(run, () => {
    frame.renderBody({ ...frame, text, lookup, finder, locals: new Map(), output }, statements);
  });
  if (output.length < 2 || !output.some(({ kind }) => kind === 'hole')) return undefined;
  const written = codeOf(frame, node);
  return output.map((part) => {
    if (part.kind !== 'text') return part;
    const inputs = [{ kind: 'string', name: written, text: part.text } as const];
    return { ...part, kind: 'value', value: part.text, written, inputs, isPart: true };
  });
}
