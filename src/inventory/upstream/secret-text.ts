/**
 * Embeds secrets in strings. Only a play can decrypt a secret, so the string becomes a template
 * that reads each secret from a variable. Ansible evaluates neither vault values nor unsafe values,
 * so an upstream's value never becomes part of the template's syntax.
 */
import { holdsTemplate, startsWithHeader } from '@inventory-script/jinja/template-markers';
import { spanOf } from '../../base/source/source.js';
import type { Node, StringNode } from '../../formats/yaml/node.js';
import { referenceName, type Piece, type Reference } from './reference-text.js';

/** The value of a reference inside a string. */
export interface Insertion {
  /** `vault` if `text` is vault text. */
  readonly kind: 'public' | 'unencrypted' | 'vault';
  readonly text: string;
}

/** Gives the same variable name to the same reference, and different names to different ones. */
export type VariableNamer = (reference: Reference) => string;

/** `network.db.password` is `inventory_secret_network_db_password`; a later `network.db_password` gets `_2` added. */
export function variableNamer(): VariableNamer {
  const names = new Map<string, string>();
  const counts = new Map<string, number>();
  return (reference) => {
    const { upstream, export: exported, steps } = reference;
    const keys = [upstream, exported, ...steps].map((step) =>
      'name' in step ? step.name : step.index,
    );
    const stem = `inventory_secret_${keys.join('_').replace(/\W/g, '_')}`;
    let name = names.get(referenceName(reference));
    if (name !== undefined) return name;
    let count = counts.get(stem) ?? 1;
    for (name = stem; counts.has(name);) name = `${stem}_${++count}`;
    counts.set(name, 1).set(stem, count);
    names.set(referenceName(reference), name);
    return name;
  };
}

/**
 * Returns why the literal parts of a string cannot be used in a template, or undefined if they can.
 */
export function literalFault(pieces: readonly Piece[]): string | undefined {
  for (const [index, piece] of pieces.entries()) {
    if (piece.kind !== 'text') continue;
    const { text } = piece;
    if (holdsTemplate(text) || (index === 0 && startsWithHeader(text)))
      return 'contains template markers';
    if (text.includes('\r')) return 'contains a carriage return, which templates do not keep';
    if ((index > 0 && /^[{}]/.test(text)) || (index < pieces.length - 1 && /[{}]$/.test(text)))
      return 'has a brace next to a reference';
  }
  return undefined;
}

/** Characters that have no special meaning in the literal part of a template. */
const inert = /^[\w .:/@+,=-]+$/;

/** The template that replaces `node`. A public value gets a variable too if it could be read as template syntax. */
export function secretText(
  node: StringNode,
  pieces: readonly Piece[],
  insertions: ReadonlyMap<Reference, Insertion>,
  nameOf: VariableNamer,
): StringNode {
  const base = { ...spanOf(node), sensitive: true };
  const mayBecomeHeader = node.value.startsWith('#');
  const variables = new Map<string, Node>();
  const texts = pieces.map((piece) => {
    if (piece.kind === 'text') return piece.text;
    const { kind, text } = insertions.get(piece) ?? { kind: 'public', text: '' };
    if (kind === 'public' && !mayBecomeHeader && inert.test(text)) return text;
    const name = nameOf(piece);
    variables.set(name, { kind: kind === 'vault' ? kind : 'unsafe', value: text, ...base });
    return `{{ ${name} }}`;
  });
  return { kind: 'string', value: texts.join(''), variables, ...base };
}
