/** Finds `groups.web`, `groups['web']` and `groups.get('web')`, and the same with `hostvars`, without parsing. */
import type { Span } from '../../base/source/source.js';
import { tokensWithSpans, type JinjaText } from './embedded-code.js';

interface LookedUpName {
  readonly kind: 'group' | 'host';
  readonly name: string;
  readonly span: Span;
}

export function lookedUpNames(text: JinjaText): readonly LookedUpName[] {
  const tokens = tokensWithSpans(text);
  return tokens.flatMap((owner, index): LookedUpName[] => {
    if (owner.kind !== 'variable' || !['groups', 'hostvars'].includes(owner.text)) return [];
    const following = tokens.slice(index + 1, index + 6);
    const shape = following
      .map(({ kind, text }) => (kind === 'string' || kind === 'property' ? kind : text))
      .join(' ');
    const isKey = /^(?:\. property|\[ string \]|\. get \( string [,)])/.test(shape);
    const key = following.find(({ kind }) => kind === 'string' || kind === 'property');
    if (key === undefined || !isKey) return [];
    return [{ kind: owner.text === 'groups' ? 'group' : 'host', name: key.text, span: key.span }];
  });
}
