/** Reports values that win only because of the alphabet, and maps that lose keys because they are replaced whole. */
import type { FileUse } from '../../../ansible/file-use/file-use.js';
import { findAnsibleRule } from '../../../ansible/layers/loss-rules.js';
import { isSameData } from '../../../ansible/unconverted/host-layers.js';
import { diagnostic } from '../../../base/diagnostics/diagnostic.js';
import { isSensitive } from '../../../base/secrecy/secrecy.js';
import { spanOf } from '../../../base/source/source.js';
import { pathText } from '../../../base/text/path-text.js';
import { agreeing, someNames } from '../../../base/text/some-names.js';
import { findEntry, type Node } from '../../../formats/yaml/node.js';
import type { Foldable } from '../../../base/diagnostics/folding.js';
import { asHint, unlessRefuted } from '../seriousness.js';
import type { Override, OverrideContext } from './overrides.js';
import { isTypedLayer } from './typed-layers.js';

export function checkAlphabet(
  override: Override,
  { use, unread, isTyped }: OverrideContext,
): readonly Foldable[] {
  const { keys, winner, loser, high, low, hosts } = override;
  if (isTypedLayer(high.layer) || isTypedLayer(low.layer)) return [];
  if (findAnsibleRule(high.layer, low.layer).rule !== 'alphabet') return [];
  if (isSameData(winner.node, loser.node)) return [];
  const [first, second] = [low.layer.name ?? '', high.layer.name ?? ''];
  const name = isSensitive(high.entry.value) ? high.entry.key : pathText(keys);
  const describe = (names: readonly string[], on: readonly string[]): string =>
    `${someNames(names)} of group \`${second}\` ${agreeing(names, 'overrides the value', 'override the values')} from \`${first}\` on ${someNames(on)} only because of alphabetical order`;
  const finding = diagnostic(
    'import/alphabetical-order',
    spanOf(high.entry),
    describe([name], hosts),
    {
      related: [{ span: spanOf(low.entry), message: `\`${first}\` sets it here` }],
      help: isTyped
        ? 'move the values to tags, whose `order` decides'
        : 'set `ansible_group_priority` on the group that should win, in the inventory file',
    },
  );
  // Two encrypted values may be equal.
  const isCertain =
    ![winner.node, loser.node].some(({ kind }) => kind === 'vault') && !isLoaded(override, use);
  const key = [pairOf(override), first, second].join('\n');
  return [
    unlessRefuted(
      { diagnostic: isCertain ? finding : asHint(finding), fold: { key, name, hosts, describe } },
      unread,
    ),
  ];
}

export function checkReplacedMap(
  override: Override,
  { use, groups, unread }: OverrideContext,
): readonly Foldable[] {
  const { winner, loser, high, low, hosts } = override;
  if (high.layer.combines === 'merge' || isSensitive(winner.node) || isSensitive(loser.node))
    return [];
  const lost = listLostKeys(winner.node, loser.node);
  if (lost.length === 0) return [];
  const name = high.entry.key;
  const describe = (names: readonly string[], on: readonly string[]): string =>
    new Set(names).size === 1
      ? `the map \`${name}\` replaces a lower map whole, which drops ${someNames(lost)} on ${someNames(on)}`
      : `the maps ${someNames(names)} replace lower maps whole, which drops some of their keys on ${someNames(on)}`;
  const finding = diagnostic('import/replaced-map', spanOf(high.entry), describe([name], hosts), {
    related: [{ span: spanOf(low.entry), message: 'the replaced map' }],
    help: 'repeat the keys here if they are needed',
  });
  const isEmptied = winner.node.kind === 'map' && winner.node.entries.length === 0;
  const isIntended = isEmptied || isLoaded(override, use);
  // Another source can change the order of two groups, unless one contains the other.
  const [inner, outer] = [high.layer.rank?.group?.name, low.layer.rank?.group?.name];
  const isOrderFixed = inner === undefined || outer === undefined || groups.contains(outer, inner);
  const fold = { key: pairOf(override), name, hosts, describe };
  return [
    unlessRefuted(
      { diagnostic: isIntended ? asHint(finding) : finding, fold },
      isOrderFixed ? undefined : unread,
    ),
  ];
}

function pairOf({ high, low }: Override): string {
  return `${high.entry.source.path}\n${low.entry.source.path}`;
}

/** A play that loads one of the two files decides for itself which value wins. */
function isLoaded({ high, low }: Override, use: FileUse): boolean {
  return [high, low].some(
    ({ layer, entry }) =>
      layer.kind.endsWith('_vars') && use.findReader(entry.source.path)?.span !== undefined,
  );
}

function listLostKeys(high: Node, low: Node): readonly string[] {
  if (high.kind !== 'map' || low.kind !== 'map') return [];
  return low.entries.flatMap(({ key, value }) => {
    const kept = findEntry(high, key)?.value;
    return kept === undefined ? [key] : listLostKeys(kept, value).map((path) => `${key}.${path}`);
  });
}
