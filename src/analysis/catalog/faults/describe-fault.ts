/**
 * Words the reason why a call fails, such as "the play has no handler `restart`". The messages quote names and code,
 * but no value.
 */
import { didYouMean } from '../../../base/text/suggest.js';
import { adviseOnWord, stateWrongWord } from '../../vocabulary/describe-word.js';
import { showFailingCode } from '../../host-files/name-culprit.js';
import type { Fault } from './model.js';

export const needsBoolean = 'but ansible-core 2.19 and later require a boolean';

export function describeFault(fault: Fault): string {
  switch (fault.kind) {
    case 'expression':
    case 'refused include':
      return fault.message;
    case 'missing source':
      return describeSourceFault(fault);
    case 'broken variable':
      return `in \`${showFailingCode(fault.reader)}\`, Jinja cannot parse the value of a variable`;
    case 'needed name':
      return `\`${fault.neededNames[0] ?? ''}\` is not defined`;
    case 'no boolean':
      return `a condition gives ${fault.type}, ${needsBoolean}`;
    case 'false assertion':
      return 'the assertion is false';
    case 'wrong word':
      return `${stateWrongWord(fault.word, { showsValue: false })}; ${adviseOnWord(fault.word)}`;
    case 'missing handler':
      return `the play has no handler \`${fault.name}\``;
    case 'missing part':
      return fault.gap.message;
  }
}

/** Why the source of a file gives no content, with the existing source that may be meant. */
export function describeSourceFault({
  message,
  meant,
}: {
  readonly message: string;
  readonly meant?: string | undefined;
}): string {
  return meant === undefined ? message : `${message}; ${didYouMean(meant)}`;
}
