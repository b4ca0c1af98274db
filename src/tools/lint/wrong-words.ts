/** The finding for a word that ansible-core does not have. */
import { adviseOnWord, stateWrongWord } from '../../ansible/vocabulary/describe-word.js';
import type { WrongWord } from '../../ansible/vocabulary/model.js';
import type { Code } from '../../base/diagnostics/codes.js';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Span } from '../../base/source/source.js';
import { asWord, suggestName } from '../../formats/yaml/advice.js';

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
  const isLate = wrong.kind === 'argument' && /^(?:copy|template)$/.test(wrong.module);
  const message = `${stateWrongWord(wrong, { showsValue: true })}, so ${effect}${isLate ? ' whenever it has to write the file' : ''}`;
  const text = adviseOnWord(wrong);
  const help = intended ? { ...suggestName(word, intended, { style: asWord }), text } : text;
  return diagnostic(code, span, message, { help });
}
