/**
 * Reports maps that lose keys because a higher one replaces them whole:
 *
 *     limits: {cpu: 1, memory: 2}    # group_vars/all
 *     limits: {cpu: 4}               # group_vars/web; its hosts have no `limits.memory`
 *
 * That is how Ansible works, and mostly intended, so each variable gets one hint. It is a warning if the project reads
 * a dropped key.
 */
import { flagOf } from '../../analysis/playbooks/fields.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Foldable } from '../../base/diagnostics/folding.js';
import { isSensitive } from '../../base/secrecy/secrecy.js';
import { spanOf } from '../../base/source/source.js';
import { someNames } from '../../base/text/some-names.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import type { Node } from '../../formats/yaml/node.js';
import type { LintedFiles, LintedHosts } from '../inputs.js';
import { asHint, unlessRefuted } from '../seriousness.js';
import type { OverrideContext } from './doubts.js';
import { keyReadFinder, type KeyRead } from './key-reads.js';
import { isLoaded, type Override } from './overrides.js';

interface Replacement {
  readonly override: Override;
  /** The paths of the dropped keys, such as `memory`. With a `read`, only the path that is read. */
  readonly lost: readonly string[];
  /** The hosts that lose the keys. With a `read`, only those that the read concerns. */
  readonly hosts: readonly string[];
  /** A place that needs a dropped key. */
  readonly read: KeyRead | undefined;
}

export function findReplacedMaps(
  files: LintedFiles,
  linted: LintedHosts,
  context: OverrideContext,
): readonly Foldable[] {
  const findRead = keyReadFinder(files, linted);
  const replacements = linted.listOverrides().overrides.flatMap((override): Replacement | [] => {
    // `high` and `low` are the two variables with their layers. `winner.node` and `loser.node` are their values.
    const { winner, loser, high } = override;
    if (high.layer.combines === 'merge' || isSensitive(winner.node) || isSensitive(loser.node))
      return [];
    const lost = listLostKeys(winner.node, loser.node);
    if (lost.length === 0) return [];
    const isEmptied = winner.node.kind === 'map' && winner.node.entries.length === 0;
    // `limits: {}` drops the keys on purpose. If a play loads either file by name, that play decides which map wins.
    const isIntended = isEmptied || isLoaded(override, files.use);
    const maybeNeeded = isIntended ? [] : lost.filter((keys) => !isTurnedOff(winner.node, keys));
    const read = findRead(high.entry.key, maybeNeeded, override.hosts);
    const paths = (read ? [read.keys] : lost).map((keys) => keys.join('.'));
    return { override, lost: paths, hosts: read?.hosts ?? override.hosts, read };
  });
  // The replacements of one variable are joined, but those with a read stay apart from those without.
  const byVariable = groupedBy(
    replacements,
    ({ override, read }) => `${read === undefined} ${override.high.entry.key}`,
  );
  return [...byVariable].flatMap(([key, alike]) => {
    const allLost = [...new Set(alike.flatMap(({ lost }) => lost))];
    return alike.map((replacement) => report(replacement, key, allLost, context));
  });
}

/** Findings with the same `key` are later joined into one, whose message `fold.describe` words from `allLost`. */
function report(
  { override, lost, hosts, read }: Replacement,
  key: string,
  allLost: readonly string[],
  { doubts, groups }: OverrideContext,
): Foldable {
  const { high, low } = override;
  const describe = (keys: string, hostNames: readonly string[]): string =>
    `the map \`${high.entry.key}\` replaces a lower map whole, which drops ${keys} on ${someNames(hostNames)}`;
  const message = describe(someNames(lost), hosts);
  const finding = diagnostic('import/replaced-map', high.entry, message, {
    related: [
      { span: spanOf(low.entry), message: 'the replaced map' },
      ...(read ? [{ span: read.span, message: `this reads \`${lost.join('')}\`` }] : []),
    ],
    help: read ? 'repeat the key here' : 'repeat the keys here if they are needed',
  });
  const fold = {
    key,
    name: high.layer.name ?? hosts[0] ?? '',
    hosts,
    describe: (_names: readonly string[], hostNames: readonly string[]) =>
      describe(
        allLost.length === 1 ? someNames(allLost) : `some of ${someNames(allLost)}`,
        hostNames,
      ),
  };
  if (read === undefined) return { diagnostic: asHint(finding), fold };
  // A source of the inventory that was not read may change which group wins, and the warning then becomes a hint. It
  // cannot if one group contains the other, or if a value belongs to a host.
  const winningGroup = high.layer.rank?.group?.name;
  const losingGroup = low.layer.rank?.group?.name;
  const isOrderFixed =
    winningGroup === undefined ||
    losingGroup === undefined ||
    groups.contains(losingGroup, winningGroup);
  const unreadSource = isOrderFixed ? undefined : doubts.ofWinner(override);
  return unlessRefuted({ diagnostic: finding, fold }, unreadSource);
}

const enablingKeys = ['enabled', 'enable', 'active'];

/** Whether a map on the way to a key has an entry such as `enabled: false`, which the readers test first. */
function isTurnedOff(map: Node, keys: readonly string[]): boolean {
  return keys.some((_key, depth) =>
    enablingKeys.some((name) => flagOf(nodeAt(map, ...keys.slice(0, depth), name)) === false),
  );
}

/** The paths that `low` has and `high` lacks. `{a: {x: 1}}` over `{a: {x: 0, y: 2}}` loses the path `a.y`. */
function listLostKeys(high: Node, low: Node): readonly (readonly string[])[] {
  if (high.kind !== 'map' || low.kind !== 'map') return [];
  return low.entries.flatMap(({ key, value }) => {
    const kept = nodeAt(high, key);
    return kept === undefined ? [[key]] : listLostKeys(kept, value).map((keys) => [key, ...keys]);
  });
}
