/**
 * Words the finding for a module, argument, choice, filter or test that the installed ansible-core does not have, such as
 * `stat: present` for `state: present`. `analysis/vocabulary/` decides which words are wrong.
 */
import { adviseOnWord, stateWrongWord } from '../analysis/vocabulary/describe-word.js';
import type { WrongWord } from '../analysis/vocabulary/model.js';
import type { Code } from '../base/diagnostics/codes.js';
import { diagnostic, type Diagnostic } from '../base/diagnostics/diagnostic.js';
import type { Span } from '../base/source/source.js';
import { asWord, suggestName } from '../formats/yaml/advice.js';

const outcomes: Readonly<Record<WrongWord['kind'], readonly [Code, effect: string]>> = {
  module: ['lint/unknown-module', 'a run that loads this task fails'],
  argument: ['lint/unknown-argument', 'the task fails'],
  choice: ['lint/unknown-choice', 'the task fails'],
  filter: ['lint/unknown-filter', 'the expression fails'],
  test: ['lint/unknown-filter', 'the expression fails'],
};

export function reportWrongWord(wrong: WrongWord, span: Span): Diagnostic {
  const { word, intended } = wrong;
  const [code, effect] = outcomes[wrong.kind];
  const failsOnlyOnChange = wrong.kind === 'argument' && /^(?:copy|template)$/.test(wrong.module);
  const message = `${stateWrongWord(wrong, { showsValue: true })}, so ${effect}${failsOnlyOnChange ? ' whenever it has to write the file' : ''}`;
  const text = adviseOnWord(wrong);
  const help = intended ? { ...suggestName(word, intended, { style: asWord }), text } : text;
  const cause = explainKnownWord(wrong);
  return diagnostic(code, span, message, {
    help,
    forGate: cause === undefined ? undefined : { cause },
  });
}

/** Whether no version of ansible-core accepts the word. A test that is used as a filter worked in early versions. */
export function isWrongInAllVersions(wrong: WrongWord): boolean {
  return wrong.history === undefined && !(wrong.kind === 'filter' && wrong.isOfOtherKind);
}

/**
 * The cause that `diff --fail-on` prints if Ansible has the word in another version, or as another kind. Otherwise it
 * prints the description of the code, which says that the word does not exist.
 */
function explainKnownWord(wrong: WrongWord): string | undefined {
  const { kind, history } = wrong;
  if ('isOfOtherKind' in wrong && wrong.isOfOtherKind)
    return kind === 'filter' ? 'A test is used as a filter.' : 'A filter is used as a test.';
  if (history === 'removed') return `The installed ansible-core no longer has this ${kind}.`;
  return history === 'later'
    ? `The installed ansible-core does not yet have this ${kind}.`
    : undefined;
}
