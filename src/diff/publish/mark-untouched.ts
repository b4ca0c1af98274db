/**
 * Marks the strings among the variables of a host that the diff does not print itself as sensitive.
 * Any of them may be a credential, whatever its name. An evaluation with these variables then tells
 * which results have read one, at any depth.
 */
import { containsTemplate, isTemplate, type Path } from '../../analysis/templates/convert-value.js';
import { unknownAt } from '../../analysis/templates/evaluate-value.js';
import type { Evaluation, HostVariables } from '../../analysis/templates/template-inventory.js';
import { memo, oncePerObject } from '../../base/data/memo.js';
import { hidePlainSecrets } from '../../base/secrecy/hide-plain-secrets.js';
import { asSensitive, isRedacted } from '../../base/secrecy/secrecy.js';
import { findEntry, type Node, type StringNode } from '../../formats/yaml/node.js';
import { collectFromNodes, listParts, mapParts } from '../../formats/yaml/walk.js';
import { displayNode } from './display.js';
import { sameValue } from '../../inventory/resolve/node-differences.js';
import { maxShortChange } from '../model/change-line.js';
import { partDifference } from './part-differences.js';
import type { SecretTest } from '../model/secret-paths.js';

/** A host on one side. */
export interface HostSide {
  readonly variables: HostVariables;
  readonly evaluate: (node: Node, path: Path) => Evaluation;
}

export interface HostSides {
  readonly side: HostSide;
  /** Undefined if the other side lacks the host. */
  readonly other: HostSide | undefined;
  /** Whether the diff lists a change of the host at, above or below a path. */
  readonly isListed: (path: Path) => boolean;
  readonly isSecret: SecretTest;
}

export function markUntouched(sides: HostSides): HostVariables {
  const { side, other, isListed } = sides;
  const marked = new Map<string, Node | undefined>();
  const markVariable = (name: string): Node | undefined => {
    const node = side.variables.get(name);
    if (node === undefined) return undefined;
    const isShared = !isListed([name]) && !containsTemplate(node) && listParts(node).length > 0;
    const compute = (): Node => mark(sides, [name], node, other?.variables.get(name));
    return isShared ? memo(byName(node), name, compute) : compute();
  };
  return { ...side.variables, get: (name) => memo(marked, name, markVariable) };
}

/** A list or map without changes and templates is marked once for all hosts. */
const byName = /* @__PURE__ */ oncePerObject<Node, Map<string, Node>>(() => new Map());

/** `counterpart` is the same value on the other side. */
function mark(sides: HostSides, path: Path, node: Node, counterpart: Node | undefined): Node {
  if (isRedacted(node)) return unknownAt(node, 'it reads a secret');
  if (isTemplate(node)) return markTemplate(sides, path, node, counterpart);
  if (node.kind === 'list') return markList(sides, path, node, counterpart);
  if (node.kind === 'map') {
    const entries = node.entries.map((entry) => {
      const same = counterpart?.kind === 'map' ? findEntry(counterpart, entry.key) : undefined;
      return { ...entry, value: mark(sides, [...path, entry.key], entry.value, same?.value) };
    });
    return { ...node, entries };
  }
  const isUntouched = isText(node) && !(sides.isListed(path) && isPrinted(node, counterpart));
  return isUntouched || sides.isSecret(path, node) || hidePlainSecrets(node, path) !== node
    ? asSensitive(node)
    : node;
}

/** Items move, so a string counts as the same wherever the other list has it. */
function markList(sides: HostSides, path: Path, list: Node, counterpart: Node | undefined): Node {
  const isWhole =
    counterpart === undefined || (sides.isListed(path) && isShortChange(list, counterpart));
  const others = new Map(
    collectFromNodes(isWhole ? [] : [counterpart], (node) =>
      isText(node) ? ([node.value, node] as const) : undefined,
    ),
  );
  const visit = (node: Node, at: Path): Node => {
    if (isRedacted(node) || (node.kind !== 'list' && node.kind !== 'map'))
      return mark(sides, at, node, isText(node) ? others.get(node.value) : undefined);
    const keys = node.kind === 'map' ? node.entries.map(({ key }) => key) : [];
    return mapParts(node, (part, index) => visit(part, [...at, keys[index] ?? index]));
  };
  return visit(list, path);
}

/** A template whose result stays the same counts like a value that is written that way. */
function markTemplate(
  { side, other, isListed, isSecret }: HostSides,
  path: Path,
  node: StringNode,
  counterpart: Node | undefined,
): Node {
  const result = side.evaluate(node, path);
  if (result.isSecret) return unknownAt(node, 'it reads a secret');
  if (result.kind !== 'value') return isLimited(result) ? asSensitive(node) : node;
  const compared = counterpart && other?.evaluate(counterpart, path);
  const isChanged =
    compared === undefined
      ? isListed(path)
      : !isLimited(compared) &&
        !compared.isSecret &&
        !(compared.kind === 'value' && sameValue(compared.value, result.value));
  if (result.readsHidden || isSecret(path, result.value) || (!isChanged && holdsText(result.value)))
    return asSensitive(node);
  return isChanged && result.value.kind !== 'bool' ? node : result.value;
}

export function isLimited(evaluation: Evaluation): boolean {
  return evaluation.kind === 'unknown' && evaluation.obstacle.kind === 'limit';
}

function isText(node: Node): node is Extract<Node, { kind: 'string' | 'unsafe' }> {
  return (node.kind === 'string' || node.kind === 'unsafe') && node.value !== '';
}

function holdsText(node: Node): boolean {
  return isText(node) || listParts(node).some(holdsText);
}

/** Of a text with many lines, the diff prints only those that differ. */
function isPrinted(text: Node, counterpart: Node | undefined): boolean {
  if (counterpart === undefined) return true;
  if (sameValue(text, counterpart)) return false;
  return (
    isShortChange(text, counterpart) ||
    partDifference(displayNode(text), displayNode(counterpart)) === undefined
  );
}

function isShortChange(node: Node, counterpart: Node): boolean {
  return (
    !sameValue(node, counterpart) &&
    displayNode(node).words.length + displayNode(counterpart).words.length <= maxShortChange
  );
}
