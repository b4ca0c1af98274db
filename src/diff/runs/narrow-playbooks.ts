/** Puts the playbooks that `site.yml` imports in its place, if each does the same when it runs alone. Otherwise, it takes theirs. */
import { anyVariable } from '../../analysis/catalog/host-words.js';
import { certainlyGathers } from '../../analysis/catalog/implicit-calls.js';
import { callOf } from '../../analysis/catalog/keywords.js';
import { textOfArgument, segmentsOf } from '../../analysis/host-files/arguments.js';
import { stringsIn } from '../../analysis/playbooks/fields.js';
import type { Play } from '../../analysis/playbooks/model.js';
import { listRegistered, type Task } from '../../analysis/playbooks/tasks.js';
import { nameOf } from '../../analysis/host-files/contents.js';
import { dirname } from 'node:path';
import { openCatalog } from '../../analysis/catalog/catalog.js';
import type { Call } from '../../analysis/catalog/model.js';
import type { Stop } from '../../analysis/catalog/stops.js';
import type { Playbook } from '../../analysis/playbooks/model.js';
import type { PlayRun } from '../../analysis/traces/steps.js';
import { isFact } from '../../analysis/templates/run-time-names.js';
import type { Step } from '../../analysis/traces/steps.js';
import { itemAt } from '../../base/data/arrays.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { memo, oncePerObject } from '../../base/data/memo.js';
import { byCodePoint } from '../../base/data/order.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import type { MapNode } from '../../formats/yaml/node.js';
import type { ComparedCalls } from '../compare/compare-calls.js';
import { createComparer } from '../tasks/pair/call-comparer.js';
import type { AffectedPlaybook } from './affected-playbooks.js';
import { fetchesFile, findReader, listSetNames } from './find-reader.js';

/** The result is in the order of the imports, and otherwise in that of the paths. */
export function narrowPlaybooks(
  calls: ComparedCalls,
  affected: readonly AffectedPlaybook[],
): readonly AffectedPlaybook[] {
  const { playbooks } = calls.sides.new.plays().project;
  const byPath = new Map(playbooks.map((playbook) => [playbook.path, playbook]));
  const listPaths = (path: string): readonly string[] => byPath.get(path)?.paths ?? [path];
  const widestFirst = affected.toSorted(
    (left, right) =>
      listPaths(right.path).length - listPaths(left.path).length ||
      byCodePoint(left.path, right.path),
  );
  const chosen = new Map<string, AffectedPlaybook>();

  for (const one of widestFirst) {
    if ([...chosen.keys()].some((path) => listPaths(path).includes(one.path))) continue;
    const playbook = byPath.get(one.path);
    for (const part of (playbook && split(calls, playbook, one)) ?? [one]) {
      const earlier = memo(chosen, part.path, () => ({ ...part, plays: new Map() }));
      for (const [play, hosts] of part.plays)
        earlier.plays.set(play, new Set([...(earlier.plays.get(play) ?? []), ...hosts]));
    }
  }
  return [...chosen.values()];
}

/** For each affected play, the narrowest import that is safe alone. Undefined if one has none. */
function split(
  calls: ComparedCalls,
  outer: Playbook,
  affected: AffectedPlaybook,
): readonly AffectedPlaybook[] | undefined {
  const imported = calls.sides.new
    .plays()
    .project.playbooks.filter((inner) => inner !== outer && outer.paths.includes(inner.path))
    .sort((left, right) => left.paths.length - right.paths.length);
  const toPart = oncePerObject((inner: Playbook): AffectedPlaybook | undefined => {
    const start = findImport(calls, outer, inner);
    if (start === undefined) return undefined;
    const sideOf = ({ step: { run } }: Stop): keyof Parts => {
      if (run.index < start) return 'earlier';
      return run.index < start + inner.plays.length ? 'own' : 'later';
    };
    const stops = groupedBy(affected.stops, sideOf);
    const parts = {
      earlier: stops.get('earlier') ?? [],
      own: stops.get('own') ?? [],
      later: stops.get('later') ?? [],
    };
    if (needsEarlier(calls, parts) || isTouchedLater(calls, parts)) return undefined;
    const plays = [...affected.plays].filter(([play]) => play && inner.plays.includes(play));
    return { ...affected, path: inner.path, stops: parts.own, plays: new Map(plays) };
  });
  const parts = new Set<AffectedPlaybook>();
  const plays = [...affected.plays.keys()];
  const indexOf = (play: Play | undefined): number => (play ? outer.plays.indexOf(play) : -1);
  for (const play of plays.sort((left, right) => indexOf(left) - indexOf(right))) {
    const inner = imported.find((one) => play && one.plays.includes(play) && toPart(one));
    const part = inner && toPart(inner);
    if (part === undefined) return undefined;
    parts.add(part);
  }
  return [...parts];
}

/** The index of the first play of an import. Undefined if the import, or the folder of `outer`, gives the plays anything. */
function findImport(
  { sides }: ComparedCalls,
  outer: Playbook,
  inner: Playbook,
): number | undefined {
  const start = outer.plays.indexOf(itemAt(inner.plays, 0));
  const decides = (keywords: MapNode): boolean =>
    nodeAt(keywords, 'when') !== undefined || stringsIn([keywords]).includes('never');
  const isSame = inner.plays.every(
    (play, index) =>
      outer.plays[start + index] === play &&
      outer.imports[start + index]?.filter(decides).length ===
        inner.imports[index]?.filter(decides).length,
  );
  const folder = dirname(outer.path);
  const beside =
    folder === dirname(inner.path) ? [] : sides.new.plays().project.files.listNames(folder);
  return isSame &&
    !beside.some((name) => /^(?:(?:group|host)_vars|library|module_utils|\w+_plugins)$/.test(name))
    ? start
    : undefined;
}

/** The places of an import, and those before and after it. */
type Parts = Readonly<Record<'earlier' | 'own' | 'later', readonly Stop[]>>;

/** Whether it may read the groups, facts, results or fetched files of an earlier play. */
function needsEarlier(calls: ComparedCalls, { earlier, own }: Parts): boolean {
  if (earlier.length === 0) return false;
  if (earlier.some((stop) => stop.step.run.joins.length > 0 || fetchesFile(stop))) return true;
  const onSameHosts = selectOnHosts(earlier, listHosts(own));
  const registered = new Set(
    own.flatMap(({ step }) => listRegistered(step.task?.node).map(({ name }) => name)),
  );
  const [ofAny, ofSame] = [listSetNames(earlier), listSetNames(onSameHosts)];
  const needsFacts =
    (onSameHosts.length > 0 &&
      own.some(({ step }) => step.kind === 'play' && !certainlyGathers(step))) ||
    onSameHosts.some(
      ({ step: { task } }) => task && /(?:_facts|getent)$/.test(callOf(task).module),
    );
  const anywhere = (name: string): boolean =>
    (needsFacts && isFact(name)) ||
    (ofSame.has(name) && !registered.has(name)) ||
    (name === anyVariable && ofSame.size > 0);
  return (
    findReader(calls, own, { anywhere, ofOthers: (name) => isFact(name) || ofAny.has(name) }) !==
    undefined
  );
}

function listHosts(stops: readonly Stop[]): ReadonlySet<string> {
  return new Set(
    [...new Set(stops.map(({ step }) => step.run))].flatMap((run) => [...run.listHosts()]),
  );
}

function selectOnHosts(stops: readonly Stop[], hosts: ReadonlySet<string>): readonly Stop[] {
  const hasOne = oncePerObject((run: PlayRun) =>
    [...run.listHosts()].some((host) => hosts.has(host)),
  );
  return stops.filter(({ step }) => hasOne(step.run));
}

/** Beyond this many tasks times hosts, the search is not worth its time. */
const maxVisits = 3000;

const pathKeys = ['dest', 'path', 'destfile'];
const ofPaths = { onlyArguments: /^(?:dest|path|state$|_)/ };

/** Whether a later play may change a path that the import changes, other than with the same call. */
function isTouchedLater(
  { compared: { catalogs, digests, isEdited } }: ComparedCalls,
  { own, later }: Parts,
): boolean {
  const [first, second] = [
    selectOnHosts(own, listHosts(later)),
    selectOnHosts(later, listHosts(own)),
  ].map((stops) =>
    stops.flatMap(({ kind, step }) =>
      kind === 'step' && step.task && namesPath(step.task) ? step : [],
    ),
  );
  if (!first?.length || !second?.length) return false;
  const ofLater = listHosts(later);
  const hosts = [...listHosts(own)].filter(
    (host) => ofLater.has(host) && catalogs.new.hasHost(host),
  );
  if (hosts.length * (first.length + second.length) > maxVisits) return true;
  const { digestOf } = createComparer(digests, { rows: [], resolve: () => '' }, isEdited);
  const { callsOf } = openCatalog(catalogs.new.plays, ofPaths);
  return hosts.some((host) => {
    const indexPaths = (steps: readonly Step[]): ReadonlyMap<string, readonly Call[]> =>
      groupedBy(
        steps.flatMap((step) => callsOf(step)(host).filter((entry) => entry.kind === 'call')),
        pathOf,
      );
    const [touched, touchedLater] = [indexPaths(first), indexPaths(second)];
    const digestsOf = ({ step }: Call): string =>
      catalogs.new
        .callsOf(step)(host)
        .flatMap((entry) => (entry.kind === 'call' ? digestOf(entry) : []))
        .join();
    return [...touchedLater].some(([path, all]) => {
      const earlier = path === '' ? undefined : touched.get(path);
      return (
        earlier &&
        !all.every((call) =>
          earlier.some(
            (one) => one.step.node === call.step.node && digestsOf(one) === digestsOf(call),
          ),
        )
      );
    });
  });
}

function namesPath(task: Task): boolean {
  const { module, entries } = callOf(task);
  return (
    !/^(?:stat|find|fetch|wait_for)$/.test(module) &&
    (entries.length === 0
      ? /^(?:copy|template|file|lineinfile)$/.test(module)
      : entries.some(({ key }) => pathKeys.includes(key)))
  );
}

/** Empty for a folder, which any number of tasks may create. */
function pathOf({ args }: Call): string {
  const path = pathKeys.map((key) => args.get(key)).find(Boolean);
  return textOfArgument(args.get('state')) === 'directory' ? '' : nameOf(segmentsOf(path) ?? []);
}
