/** Help for a HOST operand that names no host, but something else. */
import type { OpenInventory } from '../../ansible/layers/open-inventory.js';
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { didYouMean, nearest } from '../../base/text/suggest.js';
import { describeGroup } from '../../inventory/resolve/select.js';

/** Gives the error about the host better help, if there is any. The command also accepts `variables` in its place. */
export function withHostHelp(
  diagnostics: readonly Diagnostic[],
  inventory: OpenInventory,
  word: string,
  variables: readonly string[] = [],
): readonly Diagnostic[] {
  const findHelp = (): string | undefined => {
    if (word === '') return 'the name is empty; is a variable of the shell not set?';
    if (word === '127.0.0.1' || word === '::1') return didYouMean('localhost');
    if (inventory.listGroups().some(({ name }) => name === word)) return describeGroup(word);
    const near = nearest(word, inventory.listHosts()) ? undefined : nearest(word, variables);
    return near && `did you mean the variable \`${near}\`?`;
  };
  const isUnknown = ({ code }: Diagnostic): boolean => code === 'resolve/unknown-selection';
  const help = diagnostics.some(isUnknown) ? findHelp() : undefined;
  return diagnostics.map((one) => (help && isUnknown(one) ? { ...one, help } : one));
}
