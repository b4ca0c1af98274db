/**
 * Finds source values that are missing from Ansible's output. Either a later file or line overwrote
 * them for the same group or host, or the conversion to JSON altered them.
 */
import { dirname } from 'node:path';
import { diagnostic, type Diagnostic, type Outcome } from '../../base/diagnostics/diagnostic.js';
import { identical } from '../../inventory/resolve/unify.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { formatLocation } from '../../base/source/position.js';
import { ownersOf, variablesOf } from '../../ansible/ask/ansible-document.js';
import { merged, type HashBehaviour } from './contests.js';
import type { Omission } from '../../ansible/ask/omission.js';
import { subtreeOf, type Item } from '../../formats/inventory-text/item.js';
import { hasValue, notationOf, readNotation } from '../../ansible/ask/outline/notation.js';
import type { Owner } from '../../ansible/ask/outline/outline.js';
import type { Sources } from './read-sources.js';
import { agreeing, someNames } from '../../base/text/some-names.js';

interface OverwrittenItem {
  readonly loser: Item;
  readonly winner: Item;
  /** Undefined for a key that is set twice in one map. */
  readonly owner?: Owner;
}

/**
 * Warns about overwritten values, once for each pair of files (for hosts, each pair of folders).
 */
export function overwrittenValues(
  sources: Sources,
  behaviour: HashBehaviour,
): Outcome<readonly Omission[]> {
  const replacements = [...duplicateKeys(sources), ...replacedVariables(sources, behaviour)];
  const causes = groupedBy(replacements, ({ loser, winner, owner }) => {
    const paths = [loser.source.path, winner.source.path];
    return JSON.stringify([owner?.kind, owner?.kind === 'host' ? paths.map(dirname) : paths]);
  });
  return {
    value: [...groupedBy(replacements, ({ loser }) => loser).values()].map(
      ([{ loser, winner }]) => ({
        kind: 'value',
        count: 1,
        span: loser,
        text: `\`${loser.key ?? ''}\` is set again at ${formatLocation(winner)}`,
      }),
    ),
    diagnostics: [...causes.values()].map(replacementWarning),
  };
}

function replacementsIn(items: readonly Item[]): OverwrittenItem[] {
  if (items.length < 2) return [];
  const winners = new Map(items.map((item) => [item.key, item]));
  return items.flatMap((loser) => {
    const winner = winners.get(loser.key) ?? loser;
    if (winner === loser || (loser.key ?? '<<') === '<<') return [];
    return loser.form !== 'encrypted' && notationOf(loser) === notationOf(winner)
      ? []
      : [{ loser, winner }];
  });
}

function duplicateKeys({ outline }: Sources): OverwrittenItem[] {
  return outline.files
    .filter(({ content }) => content !== 'ini')
    .flatMap(({ root }) => subtreeOf(root))
    .flatMap(({ children }) => replacementsIn(children));
}

function replacedVariables(
  { inventory, outline }: Sources,
  behaviour: HashBehaviour,
): OverwrittenItem[] {
  return ownersOf(inventory).flatMap((owner) =>
    replacementsIn(outline.of(owner).variables).flatMap(({ loser, winner }) => {
      const value = variablesOf(inventory, owner).get(loser.key ?? '');
      const isDuplicateKey =
        loser.form !== 'ini' && loser.source === winner.source && loser.parent === winner.parent;
      const isMerged = behaviour === 'merge' && value?.kind === 'map';
      return isDuplicateKey || isMerged || (value && hasValue(loser, value))
        ? []
        : [{ loser, winner, owner }];
    }),
  );
}

function replacementWarning(
  replacements: readonly [OverwrittenItem, ...OverwrittenItem[]],
): Diagnostic {
  const [{ loser, winner, owner }] = replacements;
  const names = replacements.map((replacement) => replacement.loser.key ?? '');
  const owners = replacements.flatMap((replacement) => replacement.owner?.name ?? []);
  const subject = owner ? ` of ${owner.kind}${agreeing(owners, '', 's')} ${someNames(owners)}` : '';
  return diagnostic(
    'import/unused-value',
    loser,
    `${someNames(names)}${subject} ${agreeing(names, 'is', 'are')} set more than once, and only the last value is imported`,
    { related: [{ span: winner, message: 'this value wins' }] },
  );
}

/** Warns about unsafe maps, which older versions of ansible-core print as empty. Each variable is reported once. */
export function printedDifferently({ inventory, outline }: Sources): Diagnostic[] {
  const findings = ownersOf(inventory).flatMap((owner) =>
    [...variablesOf(inventory, owner)].flatMap(([name, value]) => {
      const item = outline.variableOf(owner, name);
      if (item === undefined || item.children.length === 0) return [];
      const reading = subtreeOf(item).some(({ hasTag }) => hasTag)
        ? readNotation([notationOf(item)])
        : undefined;
      if (reading === undefined || identical(merged(value, reading), value)) return [];
      return diagnostic(
        'import/printed-differently',
        item,
        `Ansible prints \`${name}\` differently from what is written here; the import uses the printed value`,
      );
    }),
  );
  return [...groupedBy(findings, ({ message }) => message).values()].map(([first]) => first);
}
