/**
 * The values that one variable has in an environment, in a form that can be compared with those of other environments.
 * Templates are evaluated, since the same text may give each environment another value.
 */
import type { Subject } from '../../analysis/answers/ask-variable.js';
import { isDisagreement } from '../../analysis/answer-model/agree.js';
import { evaluateInPlays } from '../../analysis/answers/evaluate-in-plays.js';
import { isTemplate, hasPublicTemplate } from '../../analysis/templates/convert-value.js';
import { withoutUnsafeMarks } from '../../analysis/templates/evaluate-value.js';
import { explainLeaves, foldValue, isConflict } from '../../ansible/layers/fold.js';
import { layersOf, type Layer } from '../../ansible/layers/host-layers.js';
import { memo, oncePerObject } from '../../base/data/memo.js';
import { byCodePoint } from '../../base/data/order.js';
import { holdsRedacted, holdsSensitive, isSensitive } from '../../base/secrecy/secrecy.js';
import type { Node } from '../../formats/yaml/node.js';
import { mapParts } from '../../formats/yaml/walk.js';
import type { AlikeHosts } from './explain-hosts.js';
import { explainText, nodeText } from './explain-text.js';
import { hasValue } from './list-values.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import { hasUnknownPart } from '../../analysis/playbooks/nodes.js';

type HostValue =
  /** Two of these are equal exactly if they have the same `identity`. */
  | { readonly status: 'known'; readonly node: Node; readonly identity: string }
  /** A part of it is secret or not known, so it is equal to no other value. */
  | { readonly status: 'secret' | 'unknown'; readonly node: Node }
  | { readonly status: 'unset'; readonly node?: undefined };

/** Hosts whose values look the same, and come from the same places. */
export interface ValueSet extends AlikeHosts {
  readonly value: HostValue;
  /** True if `value` is the result of templates. */
  readonly isEvaluated: boolean;
  /** False if a file that could not be read may give the hosts another value. */
  readonly isCertain: boolean;
}

/** The value at `path`, which is the path in question or a start of it. */
interface Written {
  readonly node: Node;
  readonly path: readonly string[];
}

/** The largest set comes first. */
export function listValueSets(
  subject: Subject,
  keys: readonly string[],
): Promise<readonly ValueSet[]> {
  const { hosts, inventory } = subject.shown;
  return evaluateInPlays(subject, { isPublished: false }, (open) => {
    const sets = new Map<string, ValueSet>();
    for (const host of hosts) {
      const layers = layersOf(host, inventory);
      const written = findWritten(layers, keys);
      const leaves = explainLeaves(layers, written?.path ?? keys);
      const isEvaluated = written !== undefined && hasPublicTemplate(written.node);
      const evaluate = ({ node, path }: Written): HostValue => {
        const agreed = open(host).evaluate(node, path);
        if (agreed === undefined || isDisagreement(agreed)) return { status: 'unknown', node };
        const { value } = agreed.result;
        const result = classify(value && descend(value, keys.slice(path.length))?.node);
        // The template says more than a description of what it lacks.
        return result.status === 'unknown' ? { status: 'unknown', node } : result;
      };
      const candidate = isEvaluated ? evaluate(written) : classify(written?.node);
      const value: HostValue =
        candidate.status === 'known' && leaves.some(isConflict)
          ? { status: 'unknown', node: candidate.node }
          : candidate;
      const isCertain = hasValue(leaves)
        ? leaves.every(({ rivals }) => rivals === undefined)
        : !layers.some(({ isUnread }) => isUnread);
      const key = [explainText(leaves, true), value.status, redactedText(value), isCertain].join(
        '\0',
      );
      memo(sets, key, (): ValueSet => ({
        hosts: [],
        leaves,
        value,
        isEvaluated,
        isCertain,
      })).hosts.push(host.host.name);
    }
    return [...sets.values()].sort((a, b) => b.hosts.length - a.hosts.length);
  });
}

/** The value without its secrets, with the keys of maps sorted. Empty if it is not set. */
export function redactedText({ node }: HostValue): string {
  return node === undefined ? '' : sortedText(node);
}

/** The keys at which some of these maps differ. Empty unless all values are maps. */
export function listDifferingKeys(values: readonly Node[]): readonly string[] {
  const maps = values.filter((value) => value.kind === 'map');
  if (maps.length < values.length) return [];
  const textsAt = new Map<string, string[]>();
  for (const { key, value } of maps.flatMap(({ entries }) => entries))
    memo(textsAt, key, () => []).push(sortedText(value));
  return [...textsAt].flatMap(([key, texts]) =>
    texts.length < maps.length || new Set(texts).size > 1 ? key : [],
  );
}

function findWritten(
  layers: readonly Layer[],
  [name = '', ...below]: readonly string[],
): Written | undefined {
  const whole = foldValue(layers, name);
  const part = whole && descend(whole, below);
  return part && { node: part.node, path: [name, ...part.path] };
}

/** It stops at a template, a secret or an unknown value, since each of them may have the remaining keys. */
function descend(whole: Node, keys: readonly string[]): Written | undefined {
  let node = whole;
  for (const [depth, key] of keys.entries()) {
    if (isSensitive(node) || isTemplate(node) || node.kind === 'unknown')
      return { node, path: keys.slice(0, depth) };
    const part = nodeAt(node, key);
    if (part === undefined) return undefined;
    node = part;
  }
  return { node, path: keys };
}

function classify(node: Node | undefined): HostValue {
  if (node === undefined) return { status: 'unset' };
  if (holdsRedacted(node) || holdsSensitive(node)) return { status: 'secret', node };
  if (hasUnknownPart(node)) return { status: 'unknown', node };
  return { status: 'known', node, identity: sortedText(node) };
}

const sortedText = /* @__PURE__ */ oncePerObject((node: Node) =>
  nodeText(sortKeys(withoutUnsafeMarks(node))),
);

function sortKeys(node: Node): Node {
  const sorted = mapParts(node, sortKeys);
  return sorted.kind === 'map'
    ? { ...sorted, entries: sorted.entries.toSorted((a, b) => byCodePoint(a.key, b.key)) }
    : sorted;
}
