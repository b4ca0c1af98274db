/**
 * Finds a source of the inventory that `lint` has not read, and that could prove a finding about precedence wrong. Such
 * a finding becomes a hint. A value in `group_vars/web.yml` may lose on all known hosts of `web`, for example, while
 * `aws_ec2.yml` adds hosts on which it wins. A source that cannot affect the groups, hosts or variable of the finding
 * does not count.
 *
 * `source.mayProvide('group_vars', name)` asks whether the source may define that group or add hosts to it. With
 * `'host_vars'` it asks about a host.
 */
import type { VarsUse } from '../../analysis/vars-use/vars-use.js';
import type { GroupRelations } from '../../analysis/vars-use/other-uses.js';
import { listAllGroupLayers } from '../../ansible/layers/open-inventory.js';
import { findParents } from '../../inventory/vars-files/group-ranks.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { memo, once, oncePerObject, oncePerKey } from '../../base/data/memo.js';
import { reachableFrom } from '../../base/data/reachable.js';
import type { VarsKind } from '../../inventory/resolve/layer.js';
import type { UnreadSource } from '../../analysis/names/unseen-setters.js';
import type { LintedFiles, LintedHosts } from '../inputs.js';
import type { Override } from './overrides.js';

/** Each method returns the name of such a source for a message, or undefined if there is none. */
interface Doubts {
  /** A source that may provide this host, or add hosts to this group. */
  ofMembers(kind: VarsKind, name: string): string | undefined;
  /**
   * In an override, the value `high` beats the value `low` on some hosts. Finds a source that may change the order of
   * their two groups, or give the hosts a third value.
   */
  ofWinner(override: Override): string | undefined;
}

/** What decides how certain a finding about an override is. */
export interface OverrideContext {
  readonly use: VarsUse;
  readonly groups: GroupRelations;
  readonly doubts: Doubts;
  readonly isTyped: boolean;
}

export function openDoubts(
  files: LintedFiles,
  { inventory, gaps: unreadSources }: LintedHosts,
): Doubts {
  const children = once(
    () => new Map(inventory.listGroups().map((group) => [group.name, group.children])),
  );
  const parents = once(() => findParents(inventory.listGroups()));
  const listWithAncestors = oncePerKey((group): ReadonlySet<string> =>
    reachableFrom([group], (name) => parents().get(name)),
  );
  // Maps each variable to the groups that set it, apart from `all`.
  const setters = once(() =>
    groupedBy(
      [...files.listLayers(), ...listAllGroupLayers(inventory)]
        .filter(({ name }) => name !== undefined && name !== 'all')
        .flatMap(({ name = '', vars }) => vars.entries.map(({ key }) => ({ key, name }))),
      ({ key }) => key,
    ),
  );
  const answersOf = oncePerObject((_source: UnreadSource) => new Map<string, boolean>());
  // Whether a source may add hosts to a group, or to one below it.
  const mayFill = (source: UnreadSource, group: string): boolean =>
    memo(answersOf(source), group, () =>
      [...reachableFrom([group], (name) => children().get(name))].some((name) =>
        source.mayProvide('group_vars', name),
      ),
    );
  return {
    ofMembers: (kind, name) =>
      unreadSources.find((source) =>
        kind === 'group_vars' ? mayFill(source, name) : source.mayProvide(kind, name),
      )?.label,
    ofWinner({ high, low, hosts }) {
      const variable = high.entry.key;
      // The two groups, and all that contain them.
      const listInvolved = once(() =>
        [high, low].flatMap(({ layer }) => [...listWithAncestors(layer.name ?? 'all')]),
      );
      // Ansible ranks groups by their depth, which changes if a source puts one of them into another group.
      const mayChangeDepths = (source: UnreadSource): boolean =>
        source.mayNest &&
        listInvolved().some((name) => name !== 'all' && source.mayProvide('group_vars', name));
      // The hosts may join another group that sets the variable too.
      const mayAddToThirdGroup = (source: UnreadSource): boolean =>
        (setters().get(variable) ?? []).some(
          ({ name }) => !listInvolved().includes(name) && mayFill(source, name),
        );
      // The source may also set the variable itself (`mayName`), or define one of the hosts.
      const mayRefute = (source: UnreadSource): boolean =>
        source.mayName(variable) ||
        hosts.some((host) => source.mayProvide('host_vars', host)) ||
        mayChangeDepths(source) ||
        mayAddToThirdGroup(source);
      return unreadSources.find((source) => source.mayChangeKnownHosts && mayRefute(source))?.label;
    },
  };
}
