/** Describes how the secrets in a value are stored, without using a password. */
import { holdsUnencrypted } from '../../base/secrecy/secrecy.js';
import type { Node } from '../../formats/yaml/node.js';
import { byCodePoint } from '../../base/data/order.js';
import { markSecrets, type Sensitivity } from '../types/sensitive-fields.js';
import { parseVaultText } from '../../formats/vault/vault-text.js';
import { findApplied, type State } from './state.js';

interface Protection {
  /** The labels of its intact vault values, in code point order. */
  readonly vaultIds: readonly string[];
  readonly isDamaged: boolean;
  readonly isUnencrypted: boolean;
}

export function protectionOf(value: Node): Protection {
  const texts = vaultTextsIn(value).map(parseVaultText);
  const labels = new Set(texts.flatMap((text) => (text.ok ? [text.value.label] : [])));
  return {
    vaultIds: [...labels].sort(byCodePoint),
    isDamaged: texts.some((text) => !text.ok),
    isUnencrypted: holdsUnencrypted(value),
  };
}

/** Phrases such as "vault ID prod" and "unencrypted"; none for a value without secrets. */
export function describeProtection(value: Node): readonly string[] {
  const { vaultIds, isDamaged, isUnencrypted } = protectionOf(value);
  return [
    ...vaultIds.map((label) => `vault ID ${label}`),
    ...(isDamaged ? ['damaged vault text'] : []),
    ...(isUnencrypted ? ['unencrypted'] : []),
  ];
}

/** Whether anyone who can read a state with these exports learns a secret. */
export function exposesSecrets(exports: Iterable<{ readonly value: Node }>): boolean {
  return [...exports].some(({ value }) => holdsUnencrypted(value));
}

/** Marks values that are now declared sensitive, which they may not have been when applied. */
export function withDeclaredSecrets(
  state: State,
  declarations: Iterable<Sensitivity & { readonly name: string; readonly value: Node | undefined }>,
): State {
  const exports = new Map(state.exports);
  for (const declared of declarations) {
    const applied =
      declared.value === undefined ? findApplied(state, declared) : exports.get(declared.name);
    if (applied !== undefined)
      exports.set(declared.name, { ...applied, value: markSecrets(applied.value, declared) });
  }
  return { ...state, exports };
}

export function vaultTextsIn(node: Node): readonly string[] {
  if (node.kind === 'vault') return [node.value];
  if (node.kind === 'list') return node.items.flatMap(vaultTextsIn);
  return node.kind === 'map' ? node.entries.flatMap(({ value }) => vaultTextsIn(value)) : [];
}
