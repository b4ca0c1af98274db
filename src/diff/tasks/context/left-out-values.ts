/**
 * For the hosts that the limit on the work has left out, follows the changed variables into those of plays and roles,
 * such as the default `url: "http://app:{{ port }}"`. That is far cheaper than to compare the tasks that read them.
 */
import { listDefinitions } from '../../../analysis/questions/catalog/flows.js';
import { listLayersAt } from '../../../analysis/questions/catalog/stops.js';
import { getsTo, type Step } from '../../../analysis/questions/plays/steps.js';
import type { PlayLayers } from '../../../ansible/layers/play-view.js';
import { groupedBy } from '../../../base/data/grouped-by.js';
import { once } from '../../../base/data/memo.js';
import type { MapNode } from '../../../formats/yaml/node.js';
import { mapBoth, type Both } from '../../model/both.js';
import { addDerivedValues } from '../../derived/add-derived.js';
import { createAllowance } from '../../derived/allowance.js';
import { joinDerived } from '../../derived/collect.js';
import { matchHosts, type HostPair } from '../../inventory/match-hosts.js';
import { findTagRenames } from '../../inventory/match-tags.js';
import { compareVariables } from '../../inventory/variables.js';
import type { Change, DerivedValue, SideKey } from '../../model/model.js';
import type { PlaySide } from '../../plays/play-side.js';
import { indexReaders } from '../reach/causes.js';
import type { CatalogDiff } from '../differences.js';
import type { Edits } from '../reach/edits.js';
import { viewHosts } from '../../plays/compare-views.js';

/** The start of a play or role whose own variables read a changed one. */
interface Place {
  readonly steps: Both<Step>;
  readonly hosts: readonly HostPair[];
}

/** The work is counted in hosts. Each place has all variables indexed anew, which costs as much as many hosts. */
const [maxHosts, hostsPerPlace] = [1000, 100];

/** Turns the layers of a place into those from which results may be computed. */
export type Conceal = (layers: PlayLayers) => PlayLayers;

/** Returns the changes in their order, with more `derived` values. Undefined if there are none. */
export function followIntoRoles(
  {
    sides,
    edits,
    compared,
  }: { readonly sides: Both<PlaySide>; readonly edits: Edits; readonly compared: CatalogDiff },
  changes: readonly Change[],
  conceal: Both<Conceal>,
): readonly Change[] | undefined {
  const leftOut = compared.leftOut.get('calls')?.hosts;
  const variables = changes.filter(({ subject }) => subject === 'variable');
  if (leftOut === undefined || variables.length === 0) return undefined;
  const { old, new: current } = mapBoth(sides, ({ side }) => side.resolved);
  const pairs = matchHosts(old, current).pairs.filter((pair) => leftOut.has(pair.new.host.name));
  const inPlaces = listPlaces(compared, edits, pairs).flatMap(openPlaces(sides, compared, conceal));
  if (inPlaces.length === 0) return undefined;
  const byName = groupedBy(inPlaces, ({ name }) => name);
  return changes.map((change) => {
    const seen = change.subject === 'variable' ? (byName.get(change.name) ?? []) : [];
    const values = selectResults(seen, new Set(change.hosts));
    return values.length === 0
      ? change
      : { ...change, derived: joinDerived([...(change.derived ?? []), ...values]) };
  });
}

/** The first places, as far as `maxHosts` allows. Each has the hosts that certainly or possibly get there on both sides. */
function listPlaces(
  { playbooks }: CatalogDiff,
  { spread }: Edits,
  pairs: readonly HostPair[],
): readonly Place[] {
  const [places, taken] = [new Array<Place>(), new Set<MapNode>()];
  let room = maxHosts;
  for (const { old, new: current } of playbooks.flatMap(({ rows }) => rows)) {
    if (room < hostsPerPlace) break;
    if (old?.kind !== 'step' || current?.kind !== 'step') continue;
    const steps = { old: old.step, new: current.step };
    const { kind, run } = steps.new;
    const maps = kind === 'play' || kind === 'role' ? listDefinitions(steps.new) : [];
    const readers = maps.filter((map) => {
      const words = taken.has(map) ? [] : indexReaders(run.interpreter.project, map.entries).keys();
      taken.add(map);
      return [...words].some((word) => spread.variables.has(word));
    });
    const hosts = (readers.length === 0 ? [] : pairs).filter((pair) =>
      (['old', 'new'] as const).every((key) => getsTo(steps[key], pair[key].host.name) !== 'no'),
    );
    if (hosts.length === 0 || hosts.length > room) continue;
    room -= Math.max(hosts.length, hostsPerPlace);
    places.push({ steps, hosts });
  }
  return places;
}

/** Returns a function that gives the changes at a place, each with the values of the place that it changes. */
function openPlaces(
  sides: Both<PlaySide>,
  { catalogs }: CatalogDiff,
  conceal: Both<Conceal>,
): (place: Place) => readonly Change[] {
  const renames = findTagRenames(sides.old.side.resolved, sides.new.side.resolved);
  const shared = { allowance: createAllowance(), parsed: { trees: new Map(), paths: new Map() } };
  return ({ steps, hosts }) => {
    const views = viewHosts(sides, hosts, (selected, key) => {
      const playLayers = (host: string): PlayLayers => conceal[key](listLayersAt(steps[key], host));
      return catalogs[key].plays.view(steps[key], selected.hosts, { playLayers }).value;
    });
    const whole = mapBoth(sides, ({ side }, key) =>
      once(
        () =>
          catalogs[key].plays.view(steps[key], side.resolved.hosts, { playLayers: () => undefined })
            .value,
      ),
    );
    const { changes } = compareVariables(views.old, views.new, views.pairs, renames);
    const names = new Set(
      listDefinitions(steps.new).flatMap(({ entries }) => entries.map(({ key }) => key)),
    );
    const request = { ...views, ...shared, viewAll: (key: SideKey) => whole[key]() };
    return addDerivedValues(changes, request).map(({ derived = [], ...change }) => ({
      ...change,
      derived: derived.filter(({ keys: [name = ''] }) => names.has(name)),
    }));
  };
}

/** The results on these hosts that are known on at least one side. For the others, the entry of the limit speaks. */
function selectResults(
  seen: readonly Change[],
  hosts: ReadonlySet<string>,
): readonly DerivedValue[] {
  return seen
    .flatMap(({ derived = [] }) => derived)
    .map((value) => ({
      ...value,
      results: value.results
        .filter((result) => result.old.kind === 'value' || result.new.kind === 'value')
        .map((result) => ({ ...result, hosts: result.hosts.filter((host) => hosts.has(host)) }))
        .filter((result) => result.hosts.length > 0),
    }))
    .filter(({ results }) => results.length > 0);
}
