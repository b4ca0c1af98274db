/**
 * Chooses the narrowest playbooks that are safe to suggest for a change. If the change affects only `web.yml` here, it
 * is enough to run that:
 *
 *     # site.yml
 *     - import_playbook: base.yml
 *     - import_playbook: web.yml
 *
 * But `site.yml` is suggested if `web.yml` would do something else alone: it reads what `base.yml` sets, it gets a
 * condition or variables through the import, or a later play changes the same files.
 *
 * These checks go through the `stops` of a playbook, which are its tasks and the starts of its plays, roles and files.
 */
import { anyVariable } from '../../analysis/catalog/host-words.js';
import { certainlyGathers } from '../../analysis/catalog/implicit-calls.js';
import { callOf } from '../../analysis/catalog/keywords.js';
import { textOfArgument, segmentsOf } from '../../analysis/host-files/arguments.js';
import { stringsIn } from '../../analysis/playbooks/fields.js';
import type { Play } from '../../analysis/playbooks/model.js';
import { listRegistered, type Task } from '../../analysis/playbooks/tasks.js';
import { nameOf } from '../../analysis/host-files/contents.js';
import { dirname } from 'node:path';
import { openCatalog, type Catalog } from '../../analysis/catalog/catalog.js';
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
import { hostsOfRuns, listPlayRuns, runsOnAny } from '../tasks/reach/play-runs.js';
import { namesOf } from '../model/lists.js';

/** The result is in the order of the imports, and otherwise in that of the paths. */
export function narrowPlaybooks(
  calls: ComparedCalls,
  affected: readonly AffectedPlaybook[],
): readonly AffectedPlaybook[] {
  const { playbooks } = calls.sides.new.project();
  const byPath = new Map(playbooks.map((playbook) => [playbook.path, playbook]));
  /** The path of a playbook, and those of all that it imports. */
  const listPaths = (path: string): readonly string[] => byPath.get(path)?.paths ?? [path];
  const widestFirst = affected.toSorted(
    (left, right) =>
      listPaths(right.path).length - listPaths(left.path).length ||
      byCodePoint(left.path, right.path),
  );
  const chosen = new Map<string, AffectedPlaybook>();

  for (const candidate of widestFirst) {
    // A playbook is covered if a chosen one imports it.
    if ([...chosen.keys()].some((path) => listPaths(path).includes(candidate.path))) continue;
    const playbook = byPath.get(candidate.path);
    for (const part of (playbook && splitIntoImports(calls, playbook, candidate)) ?? [candidate]) {
      // Several outer playbooks may lead to the same import, which then gets the affected hosts of them all.
      const merged = memo(chosen, part.path, () => ({ ...part, plays: new Map() }));
      for (const [play, hosts] of part.plays)
        merged.plays.set(play, new Set([...(merged.plays.get(play) ?? []), ...hosts]));
    }
  }
  return [...chosen.values()];
}

/**
 * Replaces `outer` with the narrowest import of each affected play that is safe alone. Undefined if a play has none.
 */
function splitIntoImports(
  calls: ComparedCalls,
  outer: Playbook,
  affected: AffectedPlaybook,
): readonly AffectedPlaybook[] | undefined {
  const narrowestFirst = calls.sides.new
    .project()
    .playbooks.filter((inner) => inner !== outer && outer.paths.includes(inner.path))
    .sort((left, right) => left.paths.length - right.paths.length);
  /** `affected`, cut down to the plays of an imported playbook. Undefined if that playbook is not safe alone. */
  const narrowTo = oncePerObject((inner: Playbook): AffectedPlaybook | undefined => {
    const start = findImport(calls, outer, inner);
    if (start === undefined) return undefined;
    const end = start + inner.plays.length;
    // `run.index` is the position of a stop's play in the outer playbook.
    const between = (from: number, to: number): readonly Stop[] =>
      affected.stops.filter(({ step: { run } }) => from <= run.index && run.index < to);
    const around = {
      earlier: between(-Infinity, start),
      imported: between(start, end),
      later: between(end, Infinity),
    };
    if (needsEarlier(calls, around) || isTouchedLater(calls, around)) return undefined;
    const plays = [...affected.plays].filter(([play]) => play && inner.plays.includes(play));
    return { ...affected, path: inner.path, stops: around.imported, plays: new Map(plays) };
  });
  const parts = new Set<AffectedPlaybook>();
  const plays = [...affected.plays.keys()];
  const indexOf = (play: Play | undefined): number => (play ? outer.plays.indexOf(play) : -1);
  for (const play of plays.sort((left, right) => indexOf(left) - indexOf(right))) {
    const inner =
      play &&
      narrowestFirst.find((playbook) => playbook.plays.includes(play) && narrowTo(playbook));
    // `narrowTo` is cached, so the plays of one import get the same object, which `parts` holds once.
    const part = inner && narrowTo(inner);
    if (part === undefined) return undefined;
    parts.add(part);
  }
  return [...parts];
}

/**
 * The index in `outer` of the first play of `inner`. Undefined if the plays get anything through `outer`: a `when` or
 * the tag `never` from the import, or variables and plugins from another folder.
 */
function findImport(
  { sides }: ComparedCalls,
  outer: Playbook,
  inner: Playbook,
): number | undefined {
  const start = outer.plays.indexOf(itemAt(inner.plays, 0));
  const restricts = (keywords: MapNode): boolean =>
    nodeAt(keywords, 'when') !== undefined || stringsIn([keywords]).includes('never');
  // `imports` has, for each play, the keywords of the imports that lead to it. `outer` must add none that restricts.
  const isImportedPlainly = inner.plays.every(
    (play, index) =>
      outer.plays[start + index] === play &&
      outer.imports[start + index]?.filter(restricts).length ===
        inner.imports[index]?.filter(restricts).length,
  );
  const folder = dirname(outer.path);
  const namesBesideOuter =
    folder === dirname(inner.path) ? [] : sides.new.project().files.listNames(folder);
  const suppliesPlays = namesBesideOuter.some((name) => foldersForPlays.test(name));
  return isImportedPlainly && !suppliesPlays ? start : undefined;
}

/** The folders beside a playbook from which Ansible loads variables and plugins. */
const foldersForPlays = /^(?:(?:group|host)_vars|library|module_utils|\w+_plugins)$/;

/** The stops of an imported playbook, and those before and after it in the outer one. */
type StopsAroundImport = Readonly<Record<'earlier' | 'imported' | 'later', readonly Stop[]>>;

/** Whether the imported playbook may read the groups, facts, results or fetched files of an earlier play. */
function needsEarlier(calls: ComparedCalls, { earlier, imported }: StopsAroundImport): boolean {
  if (earlier.length === 0) return false;
  // `joins` has the `group_by` and `add_host` tasks of a play.
  if (earlier.some((stop) => stop.step.run.joins.length > 0 || fetchesFile(stop))) return true;
  const onSameHosts = selectOnHostsOf(earlier, imported);
  const registered = new Set(
    imported.flatMap(({ step }) => namesOf(listRegistered(step.task?.node))),
  );
  const setOnAnyHost = listSetNames(earlier);
  const setOnSameHosts = listSetNames(onSameHosts);
  // Facts may come from an earlier play if an imported one gathers none, or if a module such as `package_facts` adds
  // some.
  const needsFacts =
    (onSameHosts.length > 0 &&
      imported.some(({ step }) => step.kind === 'play' && !certainlyGathers(step))) ||
    onSameHosts.some(
      ({ step: { task } }) => task && /(?:_facts|getent)$/.test(callOf(task).module),
    );
  const reader = findReader(calls, imported, {
    // The test for every name that a task reads. A name that the imported playbook registers itself is harmless, and
    // `anyVariable` stands for a name that is computed.
    anywhere: (name) =>
      (needsFacts && isFact(name)) ||
      (setOnSameHosts.has(name) && !registered.has(name)) ||
      (name === anyVariable && setOnSameHosts.size > 0),
    // The further test for a name that a task reads from another host, through `hostvars`.
    ofOthers: (name) => isFact(name) || setOnAnyHost.has(name),
  });
  return reader !== undefined;
}

function listHosts(stops: readonly Stop[]): ReadonlySet<string> {
  return hostsOfRuns(listPlayRuns(stops));
}

/** The stops of the plays that share a host with one of the `others`. */
function selectOnHostsOf(stops: readonly Stop[], others: readonly Stop[]): readonly Stop[] {
  const hosts = listHosts(others);
  const sharesHost = oncePerObject((run: PlayRun) => runsOnAny(run, hosts));
  return stops.filter(({ step }) => sharesHost(step.run));
}

/** Beyond this many tasks times hosts, the search is not worth its time, and the outer playbook is kept. */
const maxVisits = 3000;

const pathKeys = ['dest', 'path', 'destfile'];
/** With these options, only the arguments that give the path of a task are evaluated. */
const onlyPaths = { onlyArguments: /^(?:dest|path|state$|_)/ };

/**
 * Whether a later play may change a path that the imported playbook changes, as when `web.yml` copies a file that a
 * later `lineinfile` edits. It does not count if the later play repeats the very same task with the same arguments.
 */
function isTouchedLater(
  { compared }: ComparedCalls,
  { imported, later }: StopsAroundImport,
): boolean {
  // A *catalog* gives the calls of a task on a host: the uses of its module, with the arguments evaluated.
  const catalog = compared.catalogs.new;
  const importedWriters = listWriters(imported, later);
  const laterWriters = listWriters(later, imported);
  if (importedWriters.length === 0 || laterWriters.length === 0) return false;
  const laterHosts = listHosts(later);
  const hosts = [...listHosts(imported)].filter(
    (host) => laterHosts.has(host) && catalog.hasHost(host),
  );
  if (hosts.length * (importedWriters.length + laterWriters.length) > maxVisits) return true;
  // Equal calls have equal digests. The handlers that they notify do not matter here.
  const { digestOf } = createComparer(compared, () => '');
  // This cheaper catalog finds the tasks with the same path. Only those may need all arguments from `catalog`.
  const catalogOfPaths = openCatalog(catalog.plays, onlyPaths);
  return hosts.some((host) => {
    const listCalls = ({ callsOf }: Catalog, step: Step): readonly Call[] =>
      callsOf(step)(host).filter((entry) => entry.kind === 'call');
    const listPathCalls = (steps: readonly Step[]): readonly Call[] =>
      steps.flatMap((step) => listCalls(catalogOfPaths, step));
    const digestsOf = ({ step }: Call): string => listCalls(catalog, step).map(digestOf).join();
    const importedByPath = groupedBy(listPathCalls(importedWriters), pathOf);
    return listPathCalls(laterWriters).some((call) => {
      const isSameCall = (earlier: Call): boolean =>
        earlier.step.node === call.step.node && digestsOf(earlier) === digestsOf(call);
      const path = pathOf(call);
      // True if the imported playbook writes the path too, and none of its calls for that path is this same call.
      return path !== '' && importedByPath.get(path)?.some(isSameCall) === false;
    });
  });
}

/** The tasks among `stops` that may change a path, in the plays that share a host with one of the `others`. */
function listWriters(stops: readonly Stop[], others: readonly Stop[]): readonly Step[] {
  return selectOnHostsOf(stops, others).flatMap(({ kind, step }) =>
    kind === 'step' && step.task && namesPath(step.task) ? step : [],
  );
}

/** Whether a task may change a path. Modules that only read one do not count. */
function namesPath(task: Task): boolean {
  const { module, entries } = callOf(task);
  return (
    !/^(?:stat|find|fetch|wait_for)$/.test(module) &&
    // Without arguments that can be listed, only the name of the module is left to decide.
    (entries.length === 0
      ? /^(?:copy|template|file|lineinfile)$/.test(module)
      : entries.some(({ key }) => pathKeys.includes(key)))
  );
}

/** The path that a call changes. Empty for a folder, which any number of tasks may create. */
function pathOf({ args }: Call): string {
  const path = pathKeys.map((key) => args.get(key)).find(Boolean);
  return textOfArgument(args.get('state')) === 'directory' ? '' : nameOf(segmentsOf(path) ?? []);
}
