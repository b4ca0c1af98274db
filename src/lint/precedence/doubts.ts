/** Which unread source could refute a finding about a value. One that cannot touch its groups, hosts or variable does not. */
import type { VarsUse } from '../../analysis/vars-use/vars-use.js';
import type { GroupRelations } from '../../analysis/vars-use/other-uses.js';
import { listAllGroupLayers } from '../../ansible/layers/open-inventory.js';
import { findParents } from '../../inventory/vars-files/group-ranks.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { memo, once, oncePerObject } from '../../base/data/memo.js';
import { reachableFrom } from '../../base/data/reachable.js';
import type { VarsKind } from '../../inventory/resolve/layer.js';
import type { UnreadSource } from '../../analysis/names/unseen-setters.js';
import type { LintedFiles, LintedHosts } from '../inputs.js';
import type { Override } from './overrides.js';

/** Each answer names the source, or is undefined if there is none. */
interface Doubts {
  /** What may provide this host, or add hosts to this group. */
  ofMembers(kind: VarsKind, name: string): string | undefined;
  /** What may change the order of the two groups, or give the hosts a third value. */
  ofWinner(override: Override): string | undefined;
}

/** What decides how certain a finding about an override is. */
export interface OverrideContext {
  readonly use: VarsUse;
  readonly groups: GroupRelations;
  readonly doubts: Doubts;
  readonly isTyped: boolean;
}

export function openDoubts(files: LintedFiles, { inventory, gaps }: LintedHosts): Doubts {
  const children = once(
    () => new Map(inventory.listGroups().map((group) => [group.name, group.children])),
  );
  const parents = once(() => findParents(inventory.listGroups()));
  const above = new Map<string, readonly string[]>();
  const listAbove = (group: string): readonly string[] =>
    memo(above, group, () => [...reachableFrom([group], (name) => parents().get(name))]);
  const setters = once(() =>
    groupedBy(
      [...files.listLayers(), ...listAllGroupLayers(inventory)]
        .filter(({ name }) => name !== undefined && name !== 'all')
        .flatMap(({ name = '', vars }) => vars.entries.map(({ key }) => ({ key, name }))),
      ({ key }) => key,
    ),
  );
  const growing = oncePerObject((_source: UnreadSource) => new Map<string, boolean>());
  const mayFill = (source: UnreadSource, group: string): boolean =>
    memo(growing(source), group, () =>
      [...reachableFrom([group], (name) => children().get(name))].some((name) =>
        source.mayProvide('group_vars', name),
      ),
    );
  return {
    ofMembers: (kind, name) =>
      gaps.find((source) =>
        kind === 'group_vars' ? mayFill(source, name) : source.mayProvide(kind, name),
      )?.label,
    ofWinner({ high, low, hosts }) {
      const listOwn = once(() =>
        [high, low].flatMap(({ layer }) => listAbove(layer.name ?? 'all')),
      );
      const mayRefute = (source: UnreadSource): boolean =>
        source.mayName(high.entry.key) ||
        hosts.some((host) => source.mayProvide('host_vars', host)) ||
        (source.mayNest &&
          listOwn().some((name) => name !== 'all' && source.mayProvide('group_vars', name))) ||
        (setters().get(high.entry.key) ?? []).some(
          ({ name }) => !listOwn().includes(name) && mayFill(source, name),
        );
      return gaps.find((source) => source.mayChangeKnownHosts && mayRefute(source))?.label;
    },
  };
}
