/**
 * Reports values that no host ends up with. It is a warning if a new member of the group would lose the
 * value too, or if a variables file silently wins over the inventory file. A default that each of
 * today's hosts overrides is a hint, and so is a repetition.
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

export function unusedValueChecker({
  use,
  groups,
  doubts,
}: OverrideContext): (value: UnusedValue) => readonly Foldable[] {
  const { contains, mayGrow } = groups;
  return (value) => {
    const { layer, entry, replacements } = value;
    const folder = varsFolderOf(layer);
    if (isAliased(value)) return [];
    if (isFileLayer(layer) && (use.findReader(entry.source.path) || isLink(layer, use))) return [];
    const isShared =
      isFileLayer(layer) && use.findInOthers(findVarsFolder(layer), layer.owner) !== undefined;
    const findOnAll = (test: (high: Layer) => boolean): readonly Setting[] | undefined => {
      const winners = replacements.map((list) => list.findLast((high) => test(high.layer)));
      return winners.every((high) => high !== undefined) ? winners : undefined;
    };
    const findDoubt = (): string | undefined =>
      isFileLayer(layer)
        ? doubts.ofMembers(layer.kind, layer.owner)
        : layer.name && doubts.ofMembers('group_vars', layer.name);
    // The implicit `localhost` gets the variables of `all`.
    const mayReachOthers = (): boolean =>
      isShared || layer.name === 'all' || mayGrow(layer.name ?? '') || findDoubt() !== undefined;
    const always = findOnAll((high) => {
      if (isShared) return varsFolderOf(high) === folder && high.name === layer.name;
      // A typed inventory gives its values only to its own hosts.
      if (isTypedLayer(high) && mayReachOthers()) return false;
      return (
        layer.name === undefined || (high.name !== undefined && contains(high.name, layer.name))
      );
    });
    if (always !== undefined) return report(value, always, true);
    if (mayReachOthers()) return [];
    const byFile = findOnAll(
      (high) =>
        layer.kind === 'group' &&
        high.kind === 'group_vars' &&
        !contains(layer.name ?? '', high.name ?? ''),
    );
    return report(value, byFile ?? findOnAll(() => true) ?? [], byFile !== undefined);
  };
}

function varsFolderOf(layer: Layer): string | undefined {
  return isFileLayer(layer) ? findVarsFolder(layer) : undefined;
}

const hasAliases = oncePerObject(({ text }: Source) => /[\s[,]\*\w/.test(text));

/** Whether an alias or a merge key may copy the value to another place. */
export function isAliased({ layer, entry }: Setting): boolean {
  if (!hasAliases(entry.source)) return false;
  const isInherited = layer.vars.entries.some(
    ({ value }) =>
      value.source === entry.source && value.start < entry.start && entry.start < value.end,
  );
  return isInherited || holdsAnchor(entry);
}

function report(
  { layer, entry }: Setting,
  winners: readonly Setting[],
  isLost: boolean,
): readonly Foldable[] {
  const different = winners.find((high) => !isSameData(high.entry.value, entry.value));
  const winner = different ?? winners[0];
  if (winner === undefined) return [];
  const outcome = isLost ? 'lost' : 'default';
  const [verdict, help] = judge(entry.key, layer, different === undefined ? 'repeated' : outcome);
  const describe = (names: readonly string[]): string =>
    `${someNames(names)} in ${describeLayer(layer)} ${agreeing(names, ...verdict)}`;

  const finding = diagnostic('import/unused-value', spanOf(entry), describe([entry.key]), {
    related: [
      {
        span: spanOf(winner.entry),
        message: `this value wins: ${explainWin(winner.layer, layer)}`,
      },
    ],
    help,
  });
  const key = [entry.source.path, winner.entry.source.path, layer.name, verdict[0]].join('\n');
  const isWarning = isLost && different !== undefined;
  return [
    { diagnostic: isWarning ? finding : asHint(finding), fold: { key, name: entry.key, describe } },
  ];
}

export function judge(
  variable: string,
  { kind }: Layer,
  outcome: 'lost' | 'repeated' | 'default',
): readonly [verdict: readonly [singular: string, plural: string], help: string] {
  if (outcome === 'repeated')
    return [
      ['is set again to the same value', 'are set again to the same values'],
      'remove it, unless it is a default for new hosts',
    ];
  if (outcome === 'default')
    return [
      ["is overridden on each of today's hosts", "are overridden on each of today's hosts"],
      'keep it if it is a default for new hosts',
    ];
  const isAddress = kind === 'host' && /^ansible_(?:ssh_)?(?:port|host)$/.test(variable);
  const help = 'remove it, or move it to where the winning value is';
  return [
    ['never takes effect', 'never take effect'],
    isAddress ? `if these are two machines, give each its own name; otherwise ${help}` : help,
  ];
}

function explainWin(winner: Layer, loser: Layer): string {
  if (isTypedLayer(winner))
    return `the values of this inventory win over \`${loser.isDefaults ? 'defaults' : 'group_vars'}\``;
  return isTypedLayer(loser)
    ? `\`${winner.kind}\` win over the values of this inventory`
    : findAnsibleRule(winner, loser).text;
}
