/**
 * Recognizes a host that its source has renamed, as opposed to one that has gone. Only another spelling of the name counts:
 * a similar name, such as `web1` for `web2`, is usually another machine.
 */
import { groupedBy } from '../../base/data/grouped-by.js';
import { once } from '../../base/data/memo.js';
import type { Host } from '../model/inventory.js';

/** Returns a function that lists the hosts of sources which a missing name may mean now. */
export function renamedHostFinder(hosts: readonly Host[]): (name: string) => readonly Host[] {
  const ofSources = once(() => hosts.filter(({ definition }) => definition.record !== undefined));
  const byLabel = once(() => groupedBy(ofSources(), ({ name }) => splitName(name).label));
  const domains = once(() => new Set(hosts.map(({ name }) => splitName(name).domain)));
  return (name) => {
    const { label, domain } = splitName(name);
    // While others have the domain `eu`, `db1.us` is rather the twin of `db1.eu` than its new name.
    const fits = (other: string): boolean =>
      other === domain || other === '' || domain === '' || !domains().has(domain);
    return (
      byLabel()
        .get(label)
        ?.filter((host) => fits(splitName(host.name).domain)) ?? []
    );
  };
}

/** `DC-01.example.org` has the label `dc1`. An IP address stays whole. */
function splitName(name: string): { readonly label: string; readonly domain: string } {
  const [, label, domain = ''] = /^([a-z][^.]*)\.?(.*)/.exec(name.toLowerCase()) ?? [];
  return {
    label: label?.replace(/(?<!\d)(?:[-_]|0(?=\d))0*(?=\d)|(?<!\d)[-_]/g, '') ?? name,
    domain,
  };
}
