/** Says what is wrong with a word, and what to write. */
import { didYouMean } from '../../base/text/suggest.js';
import { isTaskKeyword } from '../playbooks/keywords.js';
import { quoteKey } from '../playbooks/refusals/check-fields.js';
import type { WrongChoice, WrongName, WrongWord } from './model.js';

/** Such as "`file` has no argument `onwer`". Even with `showsValue`, it quotes only a value that looks like a choice. */
export function stateWrongWord(
  wrong: WrongWord,
  { showsValue }: { readonly showsValue: boolean },
): string {
  const { word, history } = wrong;
  const lacks = { removed: 'no longer has the', later: 'does not yet have the', none: 'has no' }[
    history ?? 'none'
  ];
  switch (wrong.kind) {
    case 'argument':
      return quoteKey(word).startsWith('`')
        ? `\`${wrong.module}\` ${lacks} argument \`${word}\``
        : `\`${wrong.module}\` has no such argument`;
    case 'choice':
      return showsValue && /^[\w.-]{1,24}$/.test(word)
        ? `${nameArgument(wrong)} ${lacks} choice \`${word}\``
        : `${nameArgument(wrong)} has no such choice`;
    case 'module':
    case 'filter':
    case 'test':
      return wrong.isOfOtherKind
        ? `\`${word}\` is a ${wrong.kind === 'filter' ? 'test' : 'filter'}, and not a ${wrong.kind}`
        : `${history ? 'this ansible-core' : 'Ansible'} ${lacks} ${wrong.kind} \`${word}\``;
  }
}

function nameArgument({ module, argument }: WrongChoice): string {
  return argument === '_raw_params' ? `\`${module}\`` : `\`${argument}\` of \`${module}\``;
}

export function adviseOnWord(wrong: WrongWord): string {
  const { intended, history } = wrong;
  if (history === 'later') return 'it needs a newer ansible-core than the installed one';
  if (wrong.kind === 'argument' && history === undefined && isTaskKeyword(wrong.word))
    return `if you mean the keyword of a task, indent it like \`${wrong.module}\``;
  if (intended !== undefined)
    return history === 'removed' ? `write \`${intended}\`` : didYouMean(intended);
  switch (wrong.kind) {
    case 'argument':
      return history === 'removed'
        ? 'remove it'
        : `\`ansible-doc ${wrong.module}\` lists the arguments`;
    case 'choice':
      return `write one of ${wrong.choices.map((choice) => `\`${choice}\``).join(', ')}`;
    case 'module':
    case 'filter':
    case 'test':
      return adviseOnName(wrong);
  }
}

function adviseOnName({ kind, word, isOfOtherKind }: WrongName): string {
  if (!isOfOtherKind) return `if a collection has this ${kind}, write the name of that collection`;
  return kind === 'filter' ? `write \`is ${word}\`` : `write \`| ${word}\``;
}
