/**
 * Reports a value in `group_vars` that a typed inventory overrides with another value on every listed host. That
 * happens when someone edits a file whose values were imported into the typed inventory:
 *
 *     port: 81    # group_vars/web.yml, edited; the hosts of `web` still get the 80 of `inventory.yaml`
 *
 * It is a hint if only narrower groups or single hosts override the value, because it may be a default for new hosts.
 * Either value may be a secret, so excerpts show neither.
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

/**
 * Returns a function that checks one value that no host ends up with. It gives undefined if this rule does not apply.
 */
export function typedOverrideChecker(
  context: OverrideContext,
  hosts: readonly string[],
): (value: UnusedValue) => readonly Foldable[] | undefined {
  const listsLocalhost = hosts.some((host) => controllerNames.has(host));
  // The values that excerpts must hide. All findings share this one list, because findings may be joined later, and
  // the result keeps only the `secrets` of the first finding.
  const hidden: Span[] = [];
  return (value) => {
    const { layer, entry, replacements } = value;
    if (!context.isTyped || !isFileLayer(layer)) return undefined;
    // `replacements` has one list for each kind of host: the values that override this one there, lowest first. The
    // winner of a list is its highest value from the typed inventory.
    const winners = replacements.flatMap(
      (list) => list.findLast((high) => isTypedLayer(high.layer)) ?? [],
    );
    // Whether an overriding value is set for a group that contains the file's group (`owner`). It then also applies
    // to any host that joins the file's group later.
    const coversOwner = ({ layer: { name } }: Setting): boolean =>
      name !== undefined && context.groups.contains(name, layer.owner);
    const winner = winners.find(coversOwner) ?? winners[0];
    // The typed inventory must override the value on every host, and nowhere with an equal one.
    if (winner === undefined || winners.length < replacements.length) return undefined;
    if (winners.some((high) => isSameData(high.entry.value, entry.value))) return undefined;
    // The covering value need not be the winner: a value of `all` may lie between this one and those of single hosts.
    const isLostForNewHosts =
      coversOwner(winner) || replacements.every((list) => list.some(coversOwner));
    const user = isAliased(value) ? 'an alias' : findOtherUser(layer, context, listsLocalhost);
    const verdict =
      user === undefined
        ? judge(value, isLostForNewHosts ? 'lost' : 'default')
        : judgeShared(winner, user);
    const finding = reportUnused(value, winner, {
      ...verdict,
      isWarning: isLostForNewHosts,
      // Only findings with the same help are joined.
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
  // A source of the inventory that was not read, and may add hosts that get the file.
  const source = doubts.ofMembers(file.kind, file.owner);
  return source && `a host of ${source}`;
}
