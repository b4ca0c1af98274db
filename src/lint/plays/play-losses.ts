/**
 * Finds, for `overridden-by-play.ts`, the values of an inventory that a play reads but replaces first. Such a value is
 * *lost*:
 *
 *     port: 8080          # in group_vars/web.yml: lost
 *     vars: {port: 80}    # in a play for `web` whose tasks read `port`
 *
 * The search goes through each *scope*, which is a role in a play or the play's own tasks. If the scope reads a
 * variable and has a value of higher precedence for it, the written files suggest a loss. The interpreter of plays then
 * confirms on which hosts that happens.
 */
import { listWinners } from '../../ansible/layers/fold.js';
import { findSpellings } from '../../ansible/layers/spellings.js';
import {
  keyOfSpan,
  type Play,
  type Project,
  type TaskScope,
} from '../../analysis/playbooks/model.js';
import { findFirstRead } from '../../analysis/playbooks/reads.js';
import { keyOfFiles } from '../../analysis/playbooks/scope-files.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { memo, oncePerObject, once, oncePerKey } from '../../base/data/memo.js';
import type { Span } from '../../base/source/source.js';
import { findEntry, type MapNode } from '../../formats/yaml/node.js';
import type { LintedHosts } from '../inputs.js';
import type { HostLayers } from '../play-views.js';
import { identifyEntry, type Variable } from './inventory-variables.js';
import { scopeViewer } from './scope-views.js';
import { askWinnersInPlay } from '../../analysis/answers/confirm-reads.js';
import { findRival, type Rival } from './rival-value.js';
import { playsOf } from './ask-project.js';

/** The first play that reads a variable and certainly gets another value. */
export interface Loss extends Rival {
  readonly play: Play;
  readonly hosts: Set<string>;
  readonly read: Span;
  /** True if some scope reads the value and gets it, or may do so. */
  isUsedByAPlay: boolean;
}

/** A `Variable` is one entry in a file of the inventory, so several may have the same name. */
export function findLosses(
  project: Project,
  linted: LintedHosts,
  variables: readonly Variable[],
): ReadonlyMap<Variable, Loss> {
  const combines = linted.inventory.readSettings(undefined).mergesMaps ? 'merge' : 'replace';
  const variablesByName = groupedBy(variables, ({ name }) => name);
  // An inventory in this tool's own format (a typed one) may spell a name differently than Ansible gets it.
  const { nameInAnsible } = findSpellings(linted.resolved.inventory);
  // Each view is a scope with some `hosts` of its play. `certain` are those to which the play certainly applies.
  // `above` are the maps with which the scope overrides the inventory.
  const listViews = scopeViewer(project, linted);
  const findRead = createReadFinder(project);
  // `groupHostsByWinner(hosts)(name)` maps each entry of the inventory with that name to the hosts on which it wins.
  const groupHostsByWinner = createWinnerGrouper(variablesByName);
  const confirmerIn = createConfirmers(project, linted);
  // The names that a map sets, as far as they are among those of `variables`.
  const listSetByMap = oncePerObject(({ entries }: MapNode) => {
    const names = entries.map(({ key }) => nameInAnsible(key));
    return new Set(names.filter((name) => variablesByName.has(name)));
  });
  // The names among those of `variables` that the inventory sets for any of the hosts.
  const listSetByInventory = oncePerObject((hosts: readonly HostLayers[]) => {
    const maps = new Set(hosts.flatMap(({ layers }) => layers.map(({ vars }) => vars)));
    return [...new Set([...maps].flatMap((vars) => [...listSetByMap(vars)]))];
  });
  const losses = new Map<Variable, Loss>();
  // The first pass finds the losses.
  for (const { scope, above, certain: certainHosts } of listViews()) {
    // A name is contested if both the inventory and the scope set it.
    const contested = listSetByInventory(certainHosts).filter((name) =>
      above.some(({ vars }) => listSetByMap(vars).has(name)),
    );
    const confirmLoss = confirmerIn(scope, contested);
    for (const name of contested)
      // For `port`, the entry in `group_vars/web.yml` may win on some hosts, and one in `host_vars` on another.
      for (const [variable, hosts] of groupHostsByWinner(certainHosts)(name)) {
        const { play } = scope;
        // Only the first play that loses a value is reported.
        const earlierLoss = losses.get(variable);
        if (earlierLoss && earlierLoss.play !== play) continue;
        const read = findRead(scope, name);
        // The rival is the value of the play or role that certainly replaces this one.
        const rival = read && findRival(above, variable, combines);
        if (!read || !rival) continue;
        // The written files suggest a loss. The interpreter says which of the hosts really get to the read.
        const losingHosts = confirmLoss(variable, hosts);
        const createLoss = (): Loss => ({
          ...rival,
          play,
          read,
          hosts: new Set(),
          isUsedByAPlay: false,
        });
        for (const host of losingHosts) memo(losses, variable, createLoss).hosts.add(host);
      }
  }
  if (losses.size === 0) return losses;
  // The second pass sets `isUsedByAPlay` if some scope reads a lost value, and has no rival for it.
  const lostNames = new Set([...losses.keys()].map(({ name }) => name));
  for (const { scope, above, hosts } of listViews())
    for (const name of listSetByInventory(hosts).filter((candidate) => lostNames.has(candidate)))
      for (const variable of groupHostsByWinner(hosts)(name).keys()) {
        const loss = losses.get(variable);
        if (!loss || loss.isUsedByAPlay || !findRead(scope, name)) continue;
        loss.isUsedByAPlay = findRival(above, variable, combines) === undefined;
      }
  return losses;
}

/**
 * Returns the names of the `hosts` that come to a task which reads the variable in the scope, and see another value
 * there. The written files alone do not show that a host skips a role.
 */
type LossConfirmer = (variable: Variable, hosts: readonly HostLayers[]) => readonly string[];

/** Returns a function that gives the confirmer for the contested variables of a scope. */
function createConfirmers(
  project: Project,
  linted: LintedHosts,
): (scope: TaskScope, contested: readonly string[]) => LossConfirmer {
  const hostsByName = once(
    () => new Map(linted.resolved.hosts.map((host) => [host.host.name, host])),
  );
  return ({ play, use }, contested) => {
    const askWinners = once(() => askWinnersInPlay(playsOf(project, linted), play, contested));
    return ({ entry }, candidates) => {
      const hosts = candidates.flatMap(({ name }) => hostsByName().get(name) ?? []);
      // Each answer has some hosts, the `places` where they read the variable, and the values that win there. The value
      // is lost if a place is in this scope, and the value is not among the winners.
      const answersWithLoss = askWinners()(entry.key, hosts).filter(
        ({ places, winners }) =>
          places.some(({ role }) => role?.path === use?.role.path) &&
          winners.every(({ span }) => keyOfSpan(span) !== keyOfSpan(entry.value)),
      );
      const losingHosts = new Set(answersWithLoss.flatMap((answer) => answer.hosts));
      return candidates.flatMap(({ name }) => (losingHosts.has(name) ? name : []));
    };
  };
}

/** Returns a function that finds the first place where a scope reads a variable. */
function createReadFinder(project: Project): (scope: TaskScope, name: string) => Span | undefined {
  // Uses of a role with the same files share their answers.
  const finders = new Map<unknown, (name: string) => Span | undefined>();
  return (scope, name) => {
    const key = scope.use === undefined ? scope : keyOfFiles(scope);
    const find = memo(finders, key, () =>
      oncePerKey((wanted) => findFirstRead(project, scope, wanted)),
    );
    return find(name);
  };
}

type HostsByWinner = ReadonlyMap<Variable, readonly HostLayers[]>;

/**
 * Returns a function that groups hosts by the entry of the inventory that wins for them. Hosts whose winner is not in
 * `byName` are left out.
 */
function createWinnerGrouper(
  byName: ReadonlyMap<string, readonly Variable[]>,
): (hosts: readonly HostLayers[]) => (name: string) => HostsByWinner {
  const byEntry = new Map(
    [...byName.values()].flat().map((variable) => [identifyEntry(variable.entry), variable]),
  );
  const winnerOf = oncePerObject(({ layers }: HostLayers) =>
    oncePerKey((name) => {
      // A typed inventory may spell the name differently, and its files are spelled like it.
      const key = byName.get(name)?.[0]?.entry.key ?? name;
      const winner = listWinners(layers, key).at(-1);
      const entry = winner && findEntry(winner.layer.vars, key);
      return entry && byEntry.get(identifyEntry(entry));
    }),
  );
  return oncePerObject((hosts) =>
    oncePerKey((name) => groupedBy(hosts, (host) => winnerOf(host)(name))),
  );
}
