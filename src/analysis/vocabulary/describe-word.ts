/**
 * Gives the message and the advice for a *wrong word*: a module, filter, test, argument or choice that ansible-core
 * does not have.
 *
 *     `file` has no argument `onwer`
 *     did you mean `owner`?
 *
 * The `history` of a word is `removed` if only an older ansible-core has it, and `later` if only a newer one does.
 */
import { didYouMean } from '../../base/text/suggest.js';
import { isTaskKeyword } from '../playbooks/keywords.js';
import { quoteKey } from '../playbooks/refusals/check-fields.js';
import type { WrongWord } from './model.js';

/** The message. A value may be a secret, so it is quoted only with `showsValue`, and only if it looks like a choice. */
export function stateWrongWord(
  wrong: WrongWord,
  { showsValue }: { readonly showsValue: boolean },
): string {
  const { word, history } = wrong;
  const lacks = { removed: 'no longer has the', later: 'does not yet have the', none: 'has no' }[
    history ?? 'none'
  ];
  if (wrong.kind === 'argument')
    // `quoteKey` does not quote a key that may be a part of a secret.
    return quoteKey(word).startsWith('`')
      ? `\`${wrong.module}\` ${lacks} argument \`${word}\``
      : `\`${wrong.module}\` has no such argument`;
  if (wrong.kind === 'choice') {
    // `_raw_params` is a value without a key, as in `meta: noop`.
    const place =
      wrong.argument === '_raw_params'
        ? `\`${wrong.module}\``
        : `\`${wrong.argument}\` of \`${wrong.module}\``;
    return showsValue && /^[\w.-]{1,24}$/.test(word)
      ? `${place} ${lacks} choice \`${word}\``
      : `${place} has no such choice`;
  }
  if (wrong.isOfOtherKind)
    return `\`${word}\` is a ${wrong.kind === 'filter' ? 'test' : 'filter'}, and not a ${wrong.kind}`;
  return `${history ? 'this ansible-core' : 'Ansible'} ${lacks} ${wrong.kind} \`${word}\``;
}

/** The advice. `intended` is the word that was probably meant, or that has replaced a removed word. */
export function adviseOnWord(wrong: WrongWord): string {
  const { intended, history } = wrong;
  if (history === 'later') return 'it needs a newer ansible-core than the installed one';
  if (wrong.kind === 'argument' && history === undefined && isTaskKeyword(wrong.word))
    return `if you mean the keyword of a task, indent it like \`${wrong.module}\``;
  if (intended !== undefined)
    return history === 'removed' ? `write \`${intended}\`` : didYouMean(intended);
  if (wrong.kind === 'argument')
    return history === 'removed'
      ? 'remove it'
      : `\`ansible-doc ${wrong.module}\` lists the arguments`;
  if (wrong.kind === 'choice')
    return `write one of ${wrong.choices.map((choice) => `\`${choice}\``).join(', ')}`;
  const { kind, word, isOfOtherKind } = wrong;
  if (!isOfOtherKind) return `if a collection has this ${kind}, write the name of that collection`;
  return kind === 'filter' ? `write \`is ${word}\`` : `write \`| ${word}\``;
}
