/**
 * Says what cannot be taken for granted about a host if the real inventory cannot be read, as with a cloud plugin. The
 * plays are then followed for made-up hosts, the *stand-ins*, such as one member of `web` for `hosts: web`.
 *
 * The unseen inventory may give such a host more variables, and may nest its groups. If `group_vars/eu.yml` and
 * `group_vars/web.yml` both set `port` for a stand-in, either value may win, since either group may be the deeper one.
 */
import { findEntry } from '../../formats/yaml/node.js';
import type { Layer } from '../../inventory/resolve/layer.js';
import { isOwnName } from '../../ansible/layers/own-names.js';
import type { StandInHost, UnknownHosts } from '../../ansible/layers/unknown-hosts.js';
import type { ReadInventory } from '../../ansible/output/read-back.js';
import { findRunTimeObstacle } from '../templates/run-time-names.js';
import { globalNames } from '../templates/scopes.js';
import type { SeenHost } from './host-views.js';
import type { PatternTerms } from './match-hosts.js';
import { listGroupsBelow } from './joins.js';
import { lastOfEach } from '../../base/data/distinct.js';

/** What takes the place of an inventory that cannot be read. */
export interface OpenWorld {
  /** By their names. The hosts of the sources that were read are not among them. */
  readonly standIns: ReadonlyMap<string, StandInHost>;
  /**
   * The variables whose defaults decide conditions, such as `app_enabled: false`. The unseen inventory probably sets
   * them.
   */
  readonly switches: ReadonlySet<string>;
}

export function openWorld({ standIns, switches }: UnknownHosts): OpenWorld {
  return {
    standIns: new Map(standIns.map((standIn) => [standIn.name, standIn])),
    switches: new Set(switches),
  };
}

/**
 * The groups that a host needs for a play to select it: the first of the pattern, and those after `&`. For
 * `web:db:&eu`, these are `web` and `eu`.
 */
export function listImpliedGroups({ added, required }: PatternTerms): readonly string[] {
  return [...added.slice(0, 1), ...required].filter((term) => term !== 'all' && term !== '*');
}

/** Whether a variable is the user's own. False for facts, and for the other names that Ansible or Jinja gives. */
export function isUsersName(name: string): boolean {
  return (
    !name.startsWith('ansible_') &&
    !globalNames.has(name) &&
    findRunTimeObstacle(name, undefined) === undefined
  );
}

/** Whether an unseen inventory is likely to set a name that nothing visible sets. */
export function mayComeFromInventory(name: string): boolean {
  // `isOwnName` is true for Ansible's own variables, such as `inventory_hostname`.
  return (isUsersName(name) && !isOwnName(name)) || /^ansible_(?:user|port|host)$/.test(name);
}

/**
 * The layers (maps of variables) of a stand-in that would win the variable `name` if their group were deeper. Undefined
 * if the variable may have any value: it is among the `switches`, and neither the host nor a group other than `all`
 * sets it.
 */
export function listRivalLayers(
  { switches }: OpenWorld,
  inventory: ReadInventory,
  { variables, listLayers }: SeenHost,
  name: string,
): readonly Layer[] | undefined {
  // The layers that set the variable, lowest first, without those of `all`.
  const settingLayers = (variables.get(name) === undefined ? [] : listLayers()).filter(
    (layer) => layer.name !== 'all' && findEntry(layer.vars, name),
  );
  if (settingLayers.length === 0 && switches.has(name)) return undefined;
  const winner = settingLayers.at(-1);
  // The variables of a host beat those of all groups, however these are nested.
  if (!winner?.kind.startsWith('group')) return [];
  // The winner's own group and its known parents cannot be deeper than the winner.
  return lastOfEach(settingLayers, (layer) => layer.name ?? '').filter(
    (layer) => !listGroupsBelow(inventory, layer.name ?? '').includes(winner.name ?? ''),
  );
}
