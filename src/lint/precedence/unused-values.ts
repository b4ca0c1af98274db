/**
 * Reports the values of an inventory or a variables file that no host ends up with:
 *
 *     [web:vars]
 *     port=80        # never takes effect if `group_vars/web.yml` sets `port` too
 *
 * It is a warning if a new member of the group would lose the value too, or if a variables file silently wins over the
 * inventory file. It is a hint if each current host merely overrides a default, or if the winner has the same value.
 *
 * A *layer* is one map of variables. Its `name` is that of its group, and is undefined for the variables of a host.
 * Here `layer` has the unused value, and `high` is a layer or a value with a higher precedence.
 */
import { describeLayer } from '../../ansible/layers/host-layers.js';
import { findAnsibleRule } from '../../ansible/layers/loss-rules.js';
import { isSameData } from '../../ansible/ordinary/host-layers.js';
import { diagnostic } from '../../base/diagnostics/diagnostic.js';
import { spanOf, type Source } from '../../base/source/source.js';
import { agreeing, someNames } from '../../base/text/some-names.js';
import type { Layer } from '../../inventory/resolve/layer.js';
import type { Foldable } from '../../base/diagnostics/folding.js';
import { holdsAnchor } from '../removal-edits.js';
import { asHint } from '../seriousness.js';
import type { OverrideContext } from './doubts.js';
import type { Setting, UnusedValue } from './overrides.js';
import { isTypedLayer } from './typed-layers.js';
import { isFileLayer, isLink, findVarsFolder } from '../../analysis/vars-use/other-uses.js';
import { oncePerObject } from '../../base/data/memo.js';
import type { FileLayer } from '../../inventory/resolve/host-files.js';
import type { VarsUse } from '../../analysis/vars-use/vars-use.js';

/** `use` finds what else reads a variables file, and `doubts` the unread sources that could refute a finding. */
export function checkUnusedValue(
  value: UnusedValue,
  { use, groups, doubts }: OverrideContext,
): readonly Foldable[] {
  const { layer, entry } = value;
  // The value may take effect in another place.
  if (isAliased(value) || (isFileLayer(layer) && isReadByPath(layer, use))) return [];
  const isReadByOtherInventory = isFileLayer(layer) && isReadByOthers(layer, use);
  // Whether hosts besides the known ones may get the value. For `all`, the implicit `localhost` is such a host.
  const mayReachOtherHosts = (): boolean =>
    isReadByOtherInventory ||
    layer.name === 'all' ||
    groups.mayGrow(layer.name ?? '') ||
    findUnreadSource(layer, doubts) !== undefined;
  // Whether every host that gets the losing layer must get the layer `high` too.
  const winsOnNewHostsToo = (high: Layer): boolean => {
    // Another inventory has other groups, so only a file for the same group in the same folder is certain to apply.
    if (isReadByOtherInventory)
      return varsFolderOf(high) === varsFolderOf(layer) && high.name === layer.name;
    // A typed inventory gives its values only to its own hosts.
    if (isTypedLayer(high) && mayReachOtherHosts()) return false;
    // The variables of a host reach no new host. Those of a group need a winner in that group or in one above it.
    return (
      layer.name === undefined ||
      (high.name !== undefined && groups.contains(high.name, layer.name))
    );
  };
  // For `port` in `[web:vars]`, a winner in `group_vars/web.yml` is permanent, since it wins on a new host too. Winners
  // in the `host_vars` of each host are not.
  const permanentWinners = findWinners(value, winsOnNewHostsToo);
  // A host that we do not know may still get the value.
  if (permanentWinners === undefined && mayReachOtherHosts()) return [];
  // These two kinds of winners make a warning. Any other winner only overrides a default.
  const surprisingWinners =
    permanentWinners ?? findWinners(value, (high) => isFileOverInventory(high, layer, groups));
  const winners = surprisingWinners ?? findWinners(value, () => true) ?? [];
  const differentWinner = winners.find((high) => !isSameData(high.entry.value, entry.value));
  const winner = differentWinner ?? winners[0];
  if (winner === undefined) return [];
  const outcome = surprisingWinners ? 'lost' : 'default';
  return [reportUnused(value, winner, judge(value, differentWinner ? outcome : 'repeated'))];
}

/**
 * The highest value that beats the unused one and whose layer passes the test, for each combination of layers that
 * hosts have. If `web1` and `web2` each override `port` in their `host_vars`, there are two such winners. Undefined if
 * some host has none.
 */
function findWinners(
  { replacements }: UnusedValue,
  test: (high: Layer) => boolean,
): readonly Setting[] | undefined {
  const winners = replacements.map((list) => list.findLast((high) => test(high.layer)));
  return winners.every((high) => high !== undefined) ? winners : undefined;
}

/** Names a source of the inventory that was not read, and that may add hosts which get the layer. */
function findUnreadSource(layer: Layer, doubts: OverrideContext['doubts']): string | undefined {
  return isFileLayer(layer)
    ? doubts.ofMembers(layer.kind, layer.owner)
    : layer.name && doubts.ofMembers('group_vars', layer.name);
}

/**
 * Whether a file in `group_vars` beats a group in the inventory file without being for that group or a child of it, as
 * `group_vars/all.yml` beats `[web:vars]`.
 */
function isFileOverInventory(
  high: Layer,
  layer: Layer,
  groups: OverrideContext['groups'],
): boolean {
  return (
    layer.kind === 'group' &&
    high.kind === 'group_vars' &&
    !groups.contains(layer.name ?? '', high.name ?? '')
  );
}

/** Whether a play loads the file by its path, or a link makes it the file of another group or host too. */
export function isReadByPath(file: FileLayer, use: VarsUse): boolean {
  return use.findReader(file.vars.source.path) !== undefined || isLink(file, use);
}

/** Whether another inventory reads the file for a group or host of its own. */
export function isReadByOthers(file: FileLayer, use: VarsUse): boolean {
  return use.findInOthers(findVarsFolder(file), file.owner) !== undefined;
}

function varsFolderOf(layer: Layer): string | undefined {
  return isFileLayer(layer) ? findVarsFolder(layer) : undefined;
}

/** A quick test for an alias such as `*defaults` in a file. */
const hasAliases = oncePerObject(({ text }: Source) => /[\s[,]\*\w/.test(text));

/** Whether an alias or a merge key may copy the value to another place. */
export function isAliased({ layer, entry }: Setting): boolean {
  if (!hasAliases(entry.source)) return false;
  // An entry that is written inside the value of another entry has come to this map through a merge key.
  const isInherited = layer.vars.entries.some(
    ({ value }) =>
      value.source === entry.source && value.start < entry.start && entry.start < value.end,
  );
  return isInherited || holdsAnchor(entry);
}

/** What a finding says about an unused value. */
export interface Verdict {
  /** Ends the message, for one variable and for several. */
  readonly words: readonly [singular: string, plural: string];
  readonly help: string;
  readonly isWarning?: boolean;
  /** Findings between the same two files are joined if they have the same kind. */
  readonly kind?: string;
}

export function reportUnused(
  { layer, entry }: Setting,
  winner: Setting,
  { words, help, isWarning, kind = words[0] }: Verdict,
): Foldable {
  const describe = (names: readonly string[]): string =>
    `${someNames(names)} in ${describeLayer(layer)} ${agreeing(names, ...words)}`;
  const message = `this value wins: ${explainWin(winner.layer, layer)}`;
  const finding = diagnostic('import/unused-value', entry, describe([entry.key]), {
    related: [{ span: spanOf(winner.entry), message }],
    help,
  });
  const key = [entry.source.path, winner.entry.source.path, layer.name, kind].join('\n');
  return {
    diagnostic: isWarning ? finding : asHint(finding),
    fold: { key, name: entry.key, describe },
  };
}

/** `lost`: no host can get the value. `repeated`: the winner is equal. `default`: only a new host may get it. */
export function judge(
  { layer, entry }: Setting,
  outcome: 'lost' | 'repeated' | 'default',
): Verdict {
  if (outcome === 'repeated')
    return {
      words: ['is set again to the same value', 'are set again to the same values'],
      help: 'remove it, unless it is a default for new hosts',
    };
  if (outcome === 'default')
    return {
      words: ["is overridden on each of today's hosts", "are overridden on each of today's hosts"],
      help: 'keep it if it is a default for new hosts',
    };
  const isAddress = layer.kind === 'host' && /^ansible_(?:ssh_)?(?:port|host)$/.test(entry.key);
  const help = 'remove it, or move it to where the winning value is';
  return {
    words: ['never takes effect', 'never take effect'],
    help: isAddress ? `if these are two machines, give each its own name; otherwise ${help}` : help,
    isWarning: true,
  };
}

function explainWin(winner: Layer, loser: Layer): string {
  if (isTypedLayer(winner))
    return `the values of this inventory win over \`${loser.isDefaults ? 'defaults' : 'group_vars'}\``;
  return isTypedLayer(loser)
    ? `\`${winner.kind}\` win over the values of this inventory`
    : findAnsibleRule(winner, loser).text;
}
