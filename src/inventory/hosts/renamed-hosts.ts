/**
 * Recognizes a host that its source has renamed, as opposed to one that has gone. The name alone shows another spelling, or a
 * domain that was added or dropped. Any other rename shows only between two fetches, so the snapshot remembers it.
 */
import { groupedBy } from '../../base/data/grouped-by.js';
import { once } from '../../base/data/memo.js';
import type { Host } from '../model/inventory.js';

/** Lists the hosts of sources which a missing name may mean now. */
export type FindRenamed = (name: string) => readonly Host[];

/** `remembered` maps former names to the present ones. */
export function renamedHostFinder(
  hosts: readonly Host[],
  remembered: ReadonlyMap<string, string> | undefined,
): FindRenamed {
  const ofSources = once(() => hosts.filter(({ definition }) => definition.record !== undefined));
  const byLabel = once(() => groupedBy(ofSources(), ({ name }) => splitName(name).label));
  return (name) => {
    const { label, domain } = splitName(name);
    const fits = (other: string): boolean => other === domain || other === '' || domain === '';
    const respelled = byLabel()
      .get(label)
      ?.filter((host) => fits(splitName(host.name).domain));
    const present = remembered?.get(name);
    const renamed =
      present === undefined ? [] : ofSources().filter((host) => host.name === present);
    return [...new Set([...(respelled ?? []), ...renamed])];
  };
}

/** `DC-01.example.org` has the label `dc1`. An IP address stays whole. */
export function splitName(name: string): { readonly label: string; readonly domain: string } {
  const [, label, domain = ''] = /^([a-z][^.]*)\.?(.*)/.exec(name.toLowerCase()) ?? [];
  return {
    label: label?.replace(/(?<!\d)(?:[-_]|0(?=\d))0*(?=\d)|(?<!\d)[-_]/g, '') ?? name,
    domain,
  };
}
