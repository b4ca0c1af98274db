/** Finds out why a template that two hosts share gives them different results. */
import type { Path } from '../../analysis/templates/convert-value.js';
import type { Read } from '../../analysis/templates/reads.js';
import { pathText } from '../../base/text/path-text.js';
import type { Node } from '../../formats/yaml/node.js';
import { compareValues, overlaps, type ValueDifference } from './compare-values.js';
import { mapPair, type Causes, type ComparedHost, type Pair } from './model.js';

/** Without a value of its own, `ansible_host` is the name of the host. */
const ofName = /^(?:inventory_hostname(?:_short)?|ansible_host)$/;
const ofGroups = /^(?:group_names|inventory_tags|inventory_services)$/;

/** `written` has the differences between the written values of the hosts, by variable. */
export function findCauses(
  hosts: Pair<ComparedHost>,
  { node, path }: { readonly node: Node; readonly path: Path },
  written: ReadonlyMap<string, readonly ValueDifference[]>,
): Causes {
  const ofHosts = new Set<string>();
  const outside = mapPair(hosts, (host, other) => {
    const reads = new Map<string, Read>();
    for (const read of host.templates?.listReads(node, path) ?? []) {
      const isOwn = read.scope.host === host.name;
      const causes = isOwn ? listOwnCauses(read, [host, other], written) : undefined;
      for (const cause of causes ?? []) ofHosts.add(cause);
      if (causes === undefined)
        reads.set(pathText(isOwn ? read.path : ['hostvars', read.scope.host, ...read.path]), read);
    }
    return reads;
  });
  // Within one environment, both hosts see the same other hosts and groups.
  const ofEnvironments =
    hosts[0].environment === hosts[1].environment ? [] : listDifferingReads(outside);
  return {
    names: [...ofHosts, ...ofEnvironments],
    areOfHosts: ofHosts.size > 0 && ofEnvironments.length === 0,
  };
}

/** Undefined if what is read belongs to the environment, as `groups` and `inventory_dir` do. */
function listOwnCauses(
  { kind, path }: Read,
  [host, other]: Pair<ComparedHost>,
  written: ReadonlyMap<string, readonly ValueDifference[]>,
): readonly string[] | undefined {
  const name = String(path[0]);
  if (kind === 'magic' && ofName.test(name)) return host.name === other.name ? [] : [name];
  if (ofGroups.test(name))
    return host.groups.toSorted().join() === other.groups.toSorted().join() ? [] : [name];
  if (kind === 'magic' || kind === 'whole' || name === 'groups') return undefined;
  return (written.get(name) ?? [])
    .filter(({ keys, isCertain }) => isCertain && overlaps(keys, path))
    .map((difference) => difference.path);
}

/** The entries of `hostvars` count as one. */
function listDifferingReads([first, second]: Pair<ReadonlyMap<string, Read>>): readonly string[] {
  const names = [...first.keys(), ...second.keys()]
    .filter((name) => !isSameRead(first.get(name), second.get(name)))
    .map((name) => name.replace(/^hostvars[.[].*/s, 'hostvars'));
  return [...new Set(names)];
}

function isSameRead(left: Read | undefined, right: Read | undefined): boolean {
  if (left?.kind === 'variable' && right?.kind === 'variable')
    return compareValues([left.node, right.node], []).length === 0;
  if (left?.kind === 'magic' && right?.kind === 'magic')
    return JSON.stringify(left.value) === JSON.stringify(right.value);
  return left?.kind === 'missing' && right?.kind === 'missing';
}
