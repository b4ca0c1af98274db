/**
 * Reduces a diagram to the focused nodes, the nodes reachable from them (such as a host's tags and
 * their services), and the nodes that lead to them (such as the tags that assign a service, and
 * their hosts).
 */
import type { ReadInventory } from '../../ansible/output/read-back.js';
import { serviceGroup } from '../../inventory/model/safe-name.js';
import { indexTagsByGroup } from '../../inventory/model/tag-groups.js';
import type { ResolvedInventory } from '../../inventory/resolve/resolve.js';
import { suggestion } from '../../base/text/suggest.js';
import { type Picture, keepNodes } from './picture.js';
import { fail, ok, type Result } from '../../base/data/result.js';
import { helpForPattern } from '../../inventory/resolve/pattern-help.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { reachableFrom } from '../../base/data/reachable.js';
import { lastOfEach } from '../../base/data/distinct.js';

/** A target of `--focus`. The group of a tag or service resolves to that tag or service. */
export interface Focus {
  readonly kind: 'host' | 'tag' | 'service' | 'upstream' | 'group';
  readonly name: string;
}

/**
 * Finds everything with the given name, or returns an error. `KIND:NAME` restricts the search to
 * one kind.
 */
export function findFocus(
  argument: string,
  { inventory }: ResolvedInventory,
  read: ReadInventory,
): Result<readonly Focus[], { readonly message: string; readonly help: string | undefined }> {
  const [, requestedKind, rest] = /^(host|tag|service|upstream|group):(.*)$/s.exec(argument) ?? [];
  const name = rest ?? argument;
  const owners = new Map<string, Focus>();
  for (const [group, tag] of indexTagsByGroup(inventory))
    owners.set(group, { kind: 'tag', name: tag.name });
  if (inventory.ansible.serviceGroups)
    for (const service of inventory.services.keys())
      for (const state of ['present', 'absent'] as const)
        owners.set(serviceGroup(service, state), { kind: 'service', name: service });
  const namesByKind: Readonly<Record<Focus['kind'], Iterable<string>>> = {
    host: inventory.hosts.map((host) => host.name),
    tag: inventory.tags.keys(),
    service: inventory.services.keys(),
    upstream: inventory.upstreams.map((upstream) => upstream.name),
    group: read.groups.keys(),
  };
  const candidates = Object.entries(namesByKind)
    .filter(([kind]) => requestedKind === undefined || kind === requestedKind)
    .flatMap(([kind, names]) => Array.from(names, (each) => ({ kind, name: each }) as Focus));
  const matches = candidates
    .filter((candidate) => candidate.name === name)
    .map((match) => (match.kind === 'group' ? (owners.get(name) ?? match) : match));
  const distinct = lastOfEach(matches, (match) => `${match.kind}:${match.name}`);
  if (distinct.length > 0) return ok(distinct);
  const noun = requestedKind ?? 'host, tag, service, upstream or group';
  return fail({
    message: `unknown ${noun} \`${name}\``,
    help:
      helpForPattern(name) ??
      suggestion(name, new Set(candidates.map((candidate) => candidate.name))),
  });
}

/**
 * Returns the IDs of the focused nodes. The diagram must draw focused hosts and groups
 * individually.
 */
export function nodesOf(focus: readonly Focus[], { nodes }: Picture): ReadonlySet<string> {
  const ids = focus.map(({ kind, name }) =>
    kind === 'host'
      ? nodes.find((node) => node.kind === 'hosts' && node.hosts === 1 && node.names[0] === name)
          ?.id
      : `${kind}:${name}`,
  );
  return new Set(ids.filter((id) => id !== undefined));
}

/** Keeps only the nodes that are reachable from `centre` or that lead to it. */
export function around(picture: Picture, centre: ReadonlySet<string>): Picture {
  const follow = (start: 'from' | 'to', end: 'from' | 'to'): ReadonlySet<string> => {
    const byStart = groupedBy(picture.arrows, (arrow) => arrow[start]);
    return reachableFrom(centre, (id) => byStart.get(id)?.map((arrow) => arrow[end]));
  };
  const reached = new Set([...follow('from', 'to'), ...follow('to', 'from')]);
  return keepNodes(picture, ({ id }) => reached.has(id));
}
