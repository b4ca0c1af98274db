/**
 * Replaces each template in a value by its result. A template that cannot be evaluated becomes an unknown value, and
 * one that reads a secret becomes a sensitive value, so that the rest can still be shown:
 *
 *     url: "https://{{ domain }}"        gives   url: https://example.com
 *     memory: "{{ ansible_memfree_mb }}"         memory: (unknown)
 */
import { isSensitive } from '../../base/secrecy/secrecy.js';
import { spanOf } from '../../base/source/source.js';
import type { Node, UnknownNode } from '../../formats/yaml/node.js';
import { withValue } from '../../inventory/resolve/overlay.js';
import { containsTemplate, isTemplate, type Path } from './convert-value.js';
import type { Evaluator } from './evaluator.js';
import type { TemplateScope } from './scopes.js';
import type { Evaluation, Obstacle } from './template-inventory.js';
import type { ResultNote } from './notes.js';
import { mapParts } from '../../formats/yaml/walk.js';

export interface EvaluatedValue {
  /** Undefined if the whole value is `omit`. */
  readonly value: Node | undefined;
  /** For each unknown part, the reason why it is not known. */
  readonly obstacles: readonly Obstacle[];
  /** Sentences on why a real run may get another value. */
  readonly notes: readonly ResultNote[];
}

/**
 * Evaluates `start.node` with the variables of one host (`scope`). With `reveals`, `!vault` values are decrypted too,
 * and the obstacles and notes of secret results are kept. Without it, a secret result does not even show whether it is
 * known.
 */
export function evaluateValue(
  evaluator: Evaluator,
  scope: TemplateScope,
  start: { readonly node: Node; readonly path: Path },
  reveals = false,
): EvaluatedValue {
  const obstacles: Obstacle[] = [];
  const notes = new Map<string, ResultNote>();
  // Evaluates one template or `!vault` value, and adds to `obstacles` and `notes`. Undefined for `omit`.
  const evaluateScalar = (node: Node, path: Path): Node | undefined => {
    const evaluation = evaluator.evaluate(scope, node, path);
    if (evaluation.isSecret && !reveals) return { ...spanOf(node), kind: 'null', sensitive: true };
    for (const note of notesOf(evaluation)) notes.set(note.text, note);
    if (evaluation.kind === 'omit') return undefined;
    if (evaluation.kind !== 'unknown') return evaluation.value;
    obstacles.push(evaluation.obstacle);
    return unknownAt(node, evaluation.obstacle.message);
  };
  // Goes through lists and maps, and drops the items and entries that give `omit`.
  const visit = (node: Node, path: Path): Node | undefined => {
    if (!reveals && (isSensitive(node) || !containsTemplate(node))) return node;
    if (isTemplate(node) || node.kind === 'vault') return evaluateScalar(node, path);
    if (node.kind === 'list') {
      const items = node.items.flatMap((item, index) => visit(item, [...path, index]) ?? []);
      return { ...node, kind: 'list', items };
    }
    if (node.kind !== 'map') return node;
    const entries = node.entries.flatMap((entry) => {
      const value = visit(entry.value, [...path, entry.key]);
      return value === undefined ? [] : withValue(entry, value);
    });
    return { ...node, entries };
  };
  return { value: visit(start.node, start.path), obstacles, notes: [...notes.values()] };
}

/** The notes that are worth showing. An unknown result rests on no assumption, so those notes are left out for it. */
export function notesOf({ kind, notes }: Evaluation): readonly ResultNote[] {
  return kind === 'unknown' ? notes.filter((note) => note.kind !== 'assumption') : notes;
}

/** An unknown value in the place of `node`. `message` says why it is not known. */
export function unknownAt(node: Node, message: string): UnknownNode {
  return {
    ...spanOf(node),
    kind: 'unknown',
    obstacle: message,
    references: [{ name: '', reason: message }],
    text: message,
    type: { kind: 'unknown-type' },
    typeName: 'any',
    isText: false,
    mayBeMap: true,
    mayBeList: true,
    isFailed: false,
  };
}

/** Removes `!unsafe` marks, which only matter to Ansible. The result must not be evaluated again. */
export function withoutUnsafeMarks(node: Node): Node {
  return node.kind === 'unsafe' ? { ...node, kind: 'string' } : mapParts(node, withoutUnsafeMarks);
}
