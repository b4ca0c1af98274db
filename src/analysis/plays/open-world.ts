/**
 * If the hosts of an inventory cannot be read, as with a cloud plugin, made-up hosts *stand in* for them, such as one for
 * each group that a play names. This file says what the interpreter may not take for granted about such a host, since the
 * unseen inventory may give it more variables and may nest its groups.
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

export interface OpenWorld {
  /** By their names. The hosts of the sources that were read are not among them. */
  readonly standIns: ReadonlyMap<string, StandInHost>;
  /** The variables whose defaults decide conditions, such as `app_enabled: false`. The unseen inventory probably sets them. */
  readonly switches: ReadonlySet<string>;
}

export function openWorld({ standIns, switches }: UnknownHosts): OpenWorld {
  return {
    standIns: new Map(standIns.map((standIn) => [standIn.name, standIn])),
    switches: new Set(switches),
  };
}

/** The groups that make a host one of a play's: the first of the pattern, and those after `&`. */
export function listImpliedGroups({ added, required }: PatternTerms): readonly string[] {
  return [...added.slice(0, 1), ...required].filter((term) => term !== 'all' && term !== '*');
}

/** False for facts, and for the other names that Ansible or Jinja gives. */
export function isUsersName(name: string): boolean {
  return (
    !name.startsWith('ansible_') &&
    !globalNames.has(name) &&
    findRunTimeObstacle(name, undefined) === undefined
  );
}

/** Whether an unseen inventory is likely to set a name that nothing visible sets. */
export function mayComeFromInventory(name: string): boolean {
  return (isUsersName(name) && !isOwnName(name)) || /^ansible_(?:user|port|host)$/.test(name);
}

/**
 * The layers of a stand-in that would win a variable if their group were deeper, which only the unseen inventory knows. A
 * known parent of the winner is never deeper, and the variables of a host beat those of all groups. Undefined for a name
 * in `switches` that neither its groups nor the host itself set, since that may have any value.
 */
export function listRivalLayers(
  { switches }: OpenWorld,
  inventory: ReadInventory,
  { variables, listLayers }: SeenHost,
  name: string,
): readonly Layer[] | undefined {
  const specific = (variables.get(name) === undefined ? [] : listLayers()).filter(
    (layer) => layer.name !== 'all' && findEntry(layer.vars, name),
  );
  if (specific.length === 0 && switches.has(name)) return undefined;
  const winner = specific.at(-1);
  if (!winner?.kind.startsWith('group')) return [];
  return lastOfEach(specific, (layer) => layer.name ?? '').filter(
    (layer) => !listGroupsBelow(inventory, layer.name ?? '').includes(winner.name ?? ''),
  );
}
