/** The groups that carry host variables (`variables: groups`), with the paths that the page shows. */
import type { PageCarrier } from '@inventory-script/report-page/shape';
import { carrierNames } from '../../ansible/output/host-carriers.js';
import { safeName } from '../../inventory/model/safe-name.js';
import type { ResolvedInventory } from '../../inventory/resolve/resolve.js';
import { pathText } from '../../base/text/path-text.js';

/** Empty if only some hosts are selected, because the groups depend on all hosts. */
export function pageCarriers(shown: ResolvedInventory): readonly PageCarrier[] {
  const resolved = shown.listed ?? shown;
  if (resolved.hosts.length < resolved.inventory.hosts.length) return [];
  const hostIndexes = new Map(resolved.hosts.map(({ host }, index) => [host.name, index]));
  return carrierNames(resolved).map(({ name, hosts, variables }): PageCarrier => {
    const members = hosts.flatMap((host) => hostIndexes.get(host) ?? []);
    const originalNames = new Map(
      resolved.hosts[members[0] ?? -1]
        ?.variables()
        .map((variable) => [safeName(variable.name), variable.name]),
    );
    return [
      name,
      variables.map((variable) => pathText([originalNames.get(variable) ?? variable])),
      members,
    ];
  });
}
