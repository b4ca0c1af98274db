/**
 * Reports a value in `group_vars` that a typed inventory overrides with another on every listed host, as happens
 * when someone edits a file that an import has copied. Either value may be a secret, so excerpts show neither.
 * It is a hint if only narrower groups or single hosts override it, because it may be a default for new hosts.
 */
import { isFileLayer } from '../../analysis/vars-use/other-uses.js';
import { isSameData } from '../../ansible/ordinary/host-layers.js';
import type { Foldable } from '../../base/diagnostics/folding.js';
import { spanOf, type Span } from '../../base/source/source.js';
import { controllerNames } from '../../base/text/ansible-names.js';
import type { FileLayer } from '../../inventory/resolve/host-files.js';
import type { OverrideContext } from './doubts.js';
import type { Setting, UnusedValue } from './overrides.js';
import { isTypedLayer } from './typed-layers.js';
import {
  isAliased,
  judge,
  isReadByOthers,
  isReadByPath,
  reportUnused,
  type Verdict,
} from './unused-values.js';

/** Returns a function that checks one value. Its result is undefined if this rule does not apply. */
export function typedOverrideChecker(
  context: OverrideContext,
  hosts: readonly string[],
): (value: UnusedValue) => readonly Foldable[] | undefined {
  const listsLocalhost = hosts.some((host) => controllerNames.has(host));
  // The values that excerpts must hide. All findings share one list, because a joined finding keeps only that of the first.
  const hidden: Span[] = [];
  return (value) => {
    const { layer, entry, replacements } = value;
    if (!context.isTyped || !isFileLayer(layer)) return undefined;
    // `replacements` has the higher values for each combination of layers that hosts have. Each of these lists must have
    // a value of the typed inventory.
    const winners = replacements.flatMap(
      (list) => list.findLast((high) => isTypedLayer(high.layer)) ?? [],
    );
    // Whether the winner applies to every host that the file can apply to.
    const isAsWide = ({ layer: { name } }: Setting): boolean =>
      name !== undefined && context.groups.contains(name, layer.owner);
    const winner = winners.find(isAsWide) ?? winners[0];
    if (winner === undefined || winners.length < replacements.length) return undefined;
    if (winners.some((high) => isSameData(high.entry.value, entry.value))) return undefined;
    const isLost = isAsWide(winner) || replacements.every((list) => list.some(isAsWide));
    const user = isAliased(value) ? 'an alias' : findOtherUser(layer, context, listsLocalhost);
    const verdict =
      user === undefined ? judge(value, isLost ? 'lost' : 'default') : judgeShared(winner, user);
    const finding = reportUnused(value, winner, {
      ...verdict,
      isWarning: isLost,
      kind: verdict.help,
    });
    hidden.push(spanOf(entry.value), spanOf(winner.entry.value));
    return [{ ...finding, diagnostic: { ...finding.diagnostic, secrets: [hidden] } }];
  };
}

/** The verdict on a value that must stay, because `user` may need it. */
function judgeShared({ entry }: Setting, user: string): Verdict {
  const overridden = 'overridden by the inventory on every listed host';
  return {
    words: [`is ${overridden}`, `are ${overridden}`],
    help: `change it in \`${entry.source.name}\` for these hosts; ${user} may still use the value here`,
  };
}

/** Names what would notice if a value were removed from the file. */
function findOtherUser(
  file: FileLayer,
  { use, groups, doubts }: OverrideContext,
  listsLocalhost: boolean,
): string | undefined {
  if (isReadByPath(file, use)) return 'a play or a link that names this file';
  if (file.owner === 'all' && !listsLocalhost) return 'the implicit `localhost`';
  if (groups.mayGrow(file.owner)) return 'a host that a play adds';
  if (isReadByOthers(file, use)) return 'another inventory';
  const source = doubts.ofMembers(file.kind, file.owner);
  return source && `a host of ${source}`;
}
