/** Which unread source could refute a finding about a value. One that cannot touch its groups, hosts or variable does not. */
import type { FileUse } from '../../../ansible/file-use/file-use.js';
import type { GroupRelations } from '../../../ansible/file-use/other-uses.js';
import { rankAllGroups } from '../../../ansible/vars-files/precedence.js';
import { groupedBy } from '../../../base/data/grouped-by.js';
import { memo, once, oncePerObject } from '../../../base/data/memo.js';
import type { Layer, RankedGroup, VarsKind } from '../../../inventory/resolve/layer.js';
import type { LintedFiles, LintedHosts, UnreadSource } from '../inputs.js';
import type { Override } from './overrides.js';

/** Each answer names the source, or is undefined if there is none. */
export interface Doubts {
  /** What may provide this host, or add hosts to this group. */
  ofMembers(kind: VarsKind, name: string): string | undefined;
  /** What may change the order of the two groups, or give the hosts a third value. */
  ofWinner(override: Override): string | undefined;
}

/** What decides how certain a finding about an override is. */
export interface OverrideContext {
  readonly use: FileUse;
  readonly groups: GroupRelations;
  readonly doubts: Doubts;
  readonly isTyped: boolean;
}

export function openDoubts(files: LintedFiles, { inventory, gaps }: LintedHosts): Doubts {
  const groups = once(() => inventory.listGroups());
  const links = once(() =>
    groups().flatMap(({ name, children }) => children.map((child) => [name, child] as const)),
  );
  const listBelow = closureLister(links, 0);
  const listAbove = closureLister(links, 1);
  const listInline = (group: RankedGroup): readonly Layer[] =>
    inventory.listGroupLayers(group, inventory.readSettings(undefined));
  const setters = once(() =>
    groupedBy(
      [...files.listLayers(), ...rankAllGroups(groups()).flatMap(listInline)]
        .filter(({ name }) => name !== undefined && name !== 'all')
        .flatMap(({ name = '', vars }) => vars.entries.map(({ key }) => ({ key, name }))),
      ({ key }) => key,
    ),
  );
  const growing = oncePerObject((_source: UnreadSource) => new Map<string, boolean>());
  const mayFill = (source: UnreadSource, group: string): boolean =>
    memo(growing(source), group, () =>
      listBelow(group).some((name) => source.mayProvide('group_vars', name)),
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

/** Returns a function that lists a group and all that the links lead to from their end `from`. */
function closureLister(
  listLinks: () => readonly (readonly [string, string])[],
  from: 0 | 1,
): (group: string) => readonly string[] {
  const links = once(() => groupedBy(listLinks(), (link) => link[from]));
  const closures = new Map<string, readonly string[]>();
  return (group) =>
    memo(closures, group, () => {
      const names = new Set([group]);
      for (const name of names)
        for (const link of links().get(name) ?? []) names.add(link[from === 0 ? 1 : 0]);
      return [...names];
    });
}
