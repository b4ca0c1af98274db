/** Follows the values of an inventory through the scopes that read them, and has the analysis confirm each loss. */
import { listWinners } from '../../ansible/layers/fold.js';
import { findSpellings } from '../../ansible/layers/spellings.js';
import type { Play, Project, TaskScope } from '../../analysis/playbooks/model.js';
import type { PlayLayer } from '../../analysis/traces/values.js';
import { findFirstRead } from '../../analysis/playbooks/reads.js';
import { keyOfFiles } from '../../analysis/playbooks/scope-files.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { memo, oncePerObject, once } from '../../base/data/memo.js';
import { textAt, type Span } from '../../base/source/source.js';
import { findEntry, type Entry, type MapNode, type Node } from '../../formats/yaml/node.js';
import type { Layer } from '../../inventory/resolve/layer.js';
import type { LintedHosts } from '../inputs.js';
import type { HostLayers } from '../play-views.js';
import { identifyEntry, type Variable } from './inventory-variables.js';
import { scopeViewer, type ScopeView } from './scope-views.js';
import { askWinnersInPlay } from '../../analysis/answers/confirm-reads.js';
import { keyOfSpan } from '../../analysis/answers/join-answers.js';
import { openPlays } from '../../analysis/traces/open-plays.js';

/** The first play that reads a variable and certainly gets another value. */
export interface Loss {
  readonly play: Play;
  readonly hosts: Set<string>;
  readonly winner: Entry;
  /** Such as "play `vars` win". */
  readonly rule: string;
  readonly read: Span;
  /** True if some scope reads the value and gets it, or may do so. */
  isUsedByAPlay: boolean;
}

export function findLosses(
  project: Project,
  linted: LintedHosts,
  variables: readonly Variable[],
): ReadonlyMap<Variable, Loss> {
  const combines = linted.inventory.readSettings(undefined).mergesMaps ? 'merge' : 'replace';
  const byName = groupedBy(variables, ({ name }) => name);
  const { nameInAnsible } = findSpellings(linted.resolved.inventory);
  const listViews = scopeViewer(project, linted);
  const findRead = readFinder(project);
  const groupByValue = valueGrouper(byName);
  const confirmerIn = lossConfirmer(project, linted);
  const listNames = oncePerObject(({ entries }: MapNode) => {
    const names = entries.map(({ key }) => nameInAnsible(key));
    return new Set(names.filter((name) => byName.has(name)));
  });
  const listBrought = oncePerObject((hosts: readonly HostLayers[]) => {
    const maps = new Set(hosts.flatMap(({ layers }) => layers.map(({ vars }) => vars)));
    return [...new Set([...maps].flatMap((vars) => [...listNames(vars)]))];
  });
  const listContested = ({ above, certain }: ScopeView): readonly string[] =>
    listBrought(certain).filter((name) => above.some(({ vars }) => listNames(vars).has(name)));
  const losses = new Map<Variable, Loss>();
  for (const view of listViews()) {
    const contested = listContested(view);
    const confirmLoss = confirmerIn(view.scope, contested);
    for (const name of contested)
      for (const [variable, hosts] of groupByValue(view.certain, name)) {
        const { scope, above } = view;
        const { play } = scope;
        if ((losses.get(variable)?.play ?? play) !== play) continue;
        const read = findRead(scope, name);
        const rival = read && findRival(above, variable, combines);
        if (read === undefined || rival === undefined) continue;
        const losing = confirmLoss(variable, hosts);
        const start = (): Loss => ({
          ...rival,
          play,
          read,
          hosts: new Set(),
          isUsedByAPlay: false,
        });
        for (const host of losing) memo(losses, variable, start).hosts.add(host);
      }
  }
  const lostNames = new Set([...losses.keys()].map(({ name }) => name));
  for (const { scope, above, hosts } of lostNames.size === 0 ? [] : listViews())
    for (const name of listBrought(hosts).filter((one) => lostNames.has(one)))
      for (const variable of groupByValue(hosts, name).keys()) {
        const loss = losses.get(variable);
        if (loss?.isUsedByAPlay !== false || findRead(scope, name) === undefined) continue;
        loss.isUsedByAPlay = findRival(above, variable, combines) === undefined;
      }
  return losses;
}

/**
 * Keeps the hosts that get to a reader in a scope, and see another value there. The written files do not
 * show that a host skips a role.
 */
type LossConfirmer = (variable: Variable, hosts: readonly HostLayers[]) => readonly string[];

/** Returns a function that gives the confirmer for the contested variables of a scope. */
function lossConfirmer(
  project: Project,
  { inventory, resolved }: LintedHosts,
): (scope: TaskScope, contested: readonly string[]) => LossConfirmer {
  const byName = once(() => new Map(resolved.hosts.map((host) => [host.host.name, host])));
  return ({ play, use }, contested) => {
    const asker = once(() =>
      askWinnersInPlay(openPlays(project, inventory, resolved), play, contested),
    );
    return ({ entry }, candidates) => {
      const hosts = candidates.flatMap(({ name }) => byName().get(name) ?? []);
      const lost = asker()(entry.key, hosts).filter(
        ({ places, winners }) =>
          places.some(({ role }) => role?.path === use?.role.path) &&
          winners.every(({ span }) => keyOfSpan(span) !== keyOfSpan(entry.value)),
      );
      const losing = new Set(lost.flatMap((answer) => answer.hosts));
      return candidates.flatMap(({ name }) => (losing.has(name) ? name : []));
    };
  };
}

/** Returns a function that finds the first place where a scope reads a variable. */
function readFinder(project: Project): (scope: TaskScope, name: string) => Span | undefined {
  const reads = new Map<unknown, Map<string, Span | undefined>>();
  return (scope, name) => {
    const key = scope.use === undefined ? scope : keyOfFiles(scope);
    const byName = memo(reads, key, () => new Map<string, Span | undefined>());
    return memo(byName, name, () => findFirstRead(project, scope, name));
  };
}

type HostsByValue = ReadonlyMap<Variable, readonly HostLayers[]>;

/** Returns a function that sorts hosts by the value that they bring into a play, if it is among `byName`. */
function valueGrouper(
  byName: ReadonlyMap<string, readonly Variable[]>,
): (hosts: readonly HostLayers[], name: string) => HostsByValue {
  const byEntry = new Map(
    [...byName.values()].flat().map((one) => [identifyEntry(one.entry), one]),
  );
  const valuesOf = oncePerObject((_host: HostLayers) => new Map<string, Variable | undefined>());
  const findValue = (host: HostLayers, name: string): Variable | undefined =>
    memo(valuesOf(host), name, () => {
      // A typed inventory may spell the name differently, and its files are spelled like it.
      const key = byName.get(name)?.[0]?.entry.key ?? name;
      const winner = listWinners(host.layers, key).at(-1);
      const entry = winner && findEntry(winner.layer.vars, key);
      return entry && byEntry.get(identifyEntry(entry));
    });
  const groupsOf = oncePerObject(
    (_hosts: readonly HostLayers[]) => new Map<string, HostsByValue>(),
  );
  return (hosts, name) =>
    memo(groupsOf(hosts), name, () => groupedBy(hosts, (host) => findValue(host, name)));
}

const winningKinds: Readonly<Partial<Record<PlayLayer['kind'], string>>> = {
  play_vars: 'play `vars` win',
  vars_files: '`vars_files` win',
  role_vars: "a role's `vars/` win",
  role_params: 'role parameters win',
};

/** Undefined if the scope sees the value, or an equal one, or may do so. */
function findRival(
  above: readonly PlayLayer[],
  { name, layer, entry }: Variable,
  combines: NonNullable<Layer['combines']>,
): Pick<Loss, 'winner' | 'rule'> | undefined {
  const vars = { ...layer.vars, entries: [{ ...entry, key: name }] };
  const own: Layer = { ...layer, vars, combines };
  const setters = above.flatMap((source) => {
    const written = findEntry(source.vars, name);
    return written ? { ...source, combines, written } : [];
  });
  const certain = setters.filter(({ condition }) => condition === undefined);
  const winners = listWinners([own, ...certain], name).map((winner) => winner.layer);
  const index = setters.findIndex((setter) => setter === winners.at(-1));
  const top = setters[index];
  const rule = top && winningKinds[top.kind];
  if (top === undefined || rule === undefined || winners.includes(own)) return undefined;
  const keepsValue = ({ written: { value } }: typeof top): boolean =>
    textAt(value).split(/\W+/).includes(name) || mayBeEqual(value, entry.value);
  return setters.slice(index).some(keepsValue) ? undefined : { winner: top.written, rule };
}

/** Ignores spaces in templates, and the difference between `5432` and `'5432'`. */
function mayBeEqual(left: Node, right: Node | undefined): boolean {
  if (right === undefined) return false;
  if (right.kind === 'unknown' || right.kind === 'unset') return true;
  if (left.kind === 'map')
    return (
      right.kind === 'map' &&
      left.entries.length === right.entries.length &&
      left.entries.every(({ key, value }) => mayBeEqual(value, findEntry(right, key)?.value))
    );
  if (left.kind === 'list')
    return (
      right.kind === 'list' &&
      left.items.length === right.items.length &&
      left.items.every((item, index) => mayBeEqual(item, right.items[index]))
    );
  const describe = (node: Node): string => {
    const text = 'value' in node ? String(node.value) : node.kind;
    if (/^(?:true|yes|false|no)$/i.test(text)) return String(/^[ty]/i.test(text));
    return text.includes('{{') ? text.replace(/\s+/g, '') : text;
  };
  return describe(left) === describe(right);
}
