/** Warns about a subscript, as in `choir[0]`, that picks among hosts whose order Ansible does not fix. */
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Span, Spanned } from '../../base/source/source.js';
import { someNames } from '../../base/text/some-names.js';
import { findUnorderedHosts, isPickedByChance, withoutSubscript } from './group-order.js';
import { matchHosts } from './host-pattern.js';
import type { ReadInventory } from './read-back.js';

export interface PickByChance {
  readonly group: string;
  /** The pattern or expression with the subscript. */
  readonly span: Span;
}

/** Finds the parts of a host pattern that pick a host by chance. A part may start with `!` or `&`. */
export function findPicksInPatterns(
  inventory: ReadInventory,
  parts: readonly Spanned<string>[],
): readonly PickByChance[] {
  return parts.flatMap(({ value: signed, span }) => {
    const value = signed.replace(/^[!&]/, '');
    const group = withoutSubscript(value);
    if (group === value) return [];
    const picked = matchHosts(inventory, [{ value, span }]).value;
    return isPickedByChance(inventory, group, picked) ? { group, span } : [];
  });
}

export function reportPick(inventory: ReadInventory, { group, span }: PickByChance): Diagnostic {
  const hosts = someNames(findUnorderedHosts(inventory, group));
  const message = `Ansible does not fix the order of the grandchildren of \`${group}\`, so which of ${hosts} this picks may differ between runs`;
  const help = 'list the host that should come first in the group itself, or name a host';
  return diagnostic('ansible/unfixed-order', span, message, { help });
}
