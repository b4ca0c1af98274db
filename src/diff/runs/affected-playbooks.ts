/**
 * Finds the playbooks that must run to bring a change to the hosts, with the affected hosts of each play. If a template
 * of the role `nginx` is edited, the result may be `site.yml`, with `web1` and `web2` in the play that has the role.
 *
 * A playbook counts if a task or a written file in it changes, may change or is added. A removed task affects none,
 * since Ansible undoes nothing.
 */
import { isDeploy } from '../../analysis/catalog/catalog.js';
import type { Call } from '../../analysis/catalog/model.js';
import { listPlaybooks } from '../../analysis/file-users/loaded-places.js';
import { listStops, type Stop } from '../../analysis/catalog/stops.js';
import { textOf } from '../../analysis/playbooks/fields.js';
import type { Play } from '../../analysis/playbooks/model.js';
import type { PlayRun } from '../../analysis/traces/steps.js';
import { otherHost, type Step } from '../../analysis/traces/steps.js';
import { memo, once } from '../../base/data/memo.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import type { ComparedCalls } from '../compare/compare-calls.js';
import type { WordedComparison } from '../model/comparison.js';
import type { Difference } from '../tasks/differences.js';
import { areHostsKnown, existsOn } from '../plays/play-side.js';
import { hasCondition, hasNeverTag } from '../files/call-parts.js';
import { latestOf } from '../inventory/pair-lists.js';

/** The playbook of our collection that applies the services of a typed inventory. */
export const deployPlaybook = 'inventory_script.core.deploy';

/** The `playbook` of the plays that are made up for services, since no file has them. */
const ofServices = '';

export interface AffectedPlaybook {
  /** Its path, or `deployPlaybook`. */
  readonly path: string;
  /** All places of its new side at which a host may do something, such as its tasks. */
  readonly stops: readonly Stop[];
  /** The affected hosts of each play. Those under `undefined` may be in any play. */
  readonly plays: Map<Play | undefined, Set<string>>;
  /** The options without which a run does not get to a change. */
  readonly needs: Set<string>;
}

/** `calls` has all that differs in the tasks and files of the hosts. `worded` is the review as it is shown. */
export function listAffected(
  calls: ComparedCalls,
  worded: WordedComparison,
): readonly AffectedPlaybook[] {
  const { sides, compared, writes, skipped } = calls;
  const affected = new Map<string, AffectedPlaybook>();
  /** Records that a play is affected on some hosts, in each of the playbooks at `paths`. */
  const add = (
    paths: readonly string[],
    play: Play | undefined,
    hosts: Iterable<string>,
    needs: Iterable<string> = [],
  ): void => {
    for (const path of paths) {
      const playbook = memo(affected, path, () => ({
        path,
        stops: listStopsOf(calls, path),
        plays: new Map(),
        needs: new Set<string>(),
      }));
      for (const host of hosts) memo(playbook.plays, play, () => new Set()).add(host);
      for (const option of needs) playbook.needs.add(option);
    }
  };
  const playbooksOf = createPlaybookFinder(calls);
  const writtenPaths = new Set(writes.flatMap(({ writes: { new: write } }) => write?.path ?? []));
  // 1. The tasks that differ. A *call* is a task on one host, on one side.
  for (const difference of listShownDifferences(calls, worded)) {
    const { standIn, host } = difference;
    const { old, new: current } = difference.calls;
    const call = current ?? (old && hasRemovalEffect(old, writtenPaths) ? old : undefined);
    if (call)
      add(playbooksOf(call.step, standIn), current?.step.play, [host], listNeeds(difference));
  }
  // 2. The edited tasks that every host seems to skip, but may run.
  for (const { step, key, hosts } of skipped.flatMap(({ doubtful }) => doubtful))
    if (key === 'new') add(playbooksOf(step), step.play, hosts);
  // 3. What was not read or compared may affect any playbook of its hosts.
  const unreadHosts = listHostsOfUnread(worded);
  for (const { stops, hosts, standIn } of compared.playbooks) {
    const [first] = stops.new;
    const affectedHosts = hosts.filter((host) => unreadHosts.has(host) && host !== otherHost);
    if (first && affectedHosts.length > 0)
      add(playbooksOf(first.step, standIn), undefined, affectedHosts);
  }
  // 4. If `site.yml` imports an affected `web.yml`, it is affected too, since `web.yml` may not be meant to run alone.
  // With `--playbook` (`isNamed`), the user has chosen already. Only the playbooks that are `planned` to run count.
  const plannedPaths = new Set(compared.catalogs.new.planned.map(({ playbook }) => playbook));
  const { playbooks, isNamed } = sides.new.project();
  for (const { path, paths: withImports } of playbooks) {
    if (isNamed || !plannedPaths.has(path)) continue;
    const imports = withImports.filter((imported) => imported !== path);
    for (const { plays, needs } of imports.flatMap((imported) => affected.get(imported) ?? []))
      for (const [play, hosts] of plays) add([path], play, hosts, needs);
  }
  return [...affected.values()].filter(
    ({ path }) => path === deployPlaybook || existsOn(sides.new, path),
  );
}

/**
 * Whether a host notices that a call is removed. It does if the call only stood for a failure of a task that is
 * otherwise skipped (`isIdle`), or if another task writes the same file, whose content now takes over.
 */
function hasRemovalEffect({ isIdle, files }: Call, writtenPaths: ReadonlySet<string>): boolean {
  return isIdle === true || files.some(({ path }) => writtenPaths.has(path));
}

/**
 * The differences that the review shows. If no entry names a host, its differences were dropped, for example as mere
 * spelling. The entry of a delegated task may name another host, so the differences of such a task always stay.
 */
function listShownDifferences(
  { sides, compared }: ComparedCalls,
  { tasks, files }: WordedComparison,
): readonly Difference[] {
  const entries = [...tasks, ...files].filter(({ status }) => !status.startsWith('no longer'));
  if (entries.length === 0) return [];
  if (!areHostsKnown(sides.new)) return compared.differences;
  // `otherHost` stands for the hosts that the inventory lacks.
  const shownHosts = new Set([otherHost, ...entries.flatMap(({ hosts }) => hosts)]);
  return compared.differences.filter(
    ({ host, calls }) => shownHosts.has(host) || latestOf(calls).keywords.has('delegate_to'),
  );
}

/**
 * Returns a function that gives the playbooks of the new side to which a task (`step`) of either side belongs.
 * `standIn` is set if the task was compared for a made-up host.
 */
function createPlaybookFinder({
  sides,
  compared,
}: ComparedCalls): (step: Step, standIn?: string) => readonly string[] {
  const project = sides.new.project();
  // Maps each run of a play, on either side, to the new path of its playbook.
  const playbookByRun = new Map<PlayRun, string>();
  const playsWithHosts = new Set<Play>();
  for (const { stops, standIn } of compared.playbooks) {
    const playbook = stops.new[0]?.step.run.playbook;
    if (standIn !== undefined || !playbook) continue;
    for (const { step } of stops.old) playbookByRun.set(step.run, playbook);
    for (const { step } of stops.new) {
      playbookByRun.set(step.run, step.run.playbook);
      playsWithHosts.add(step.play);
    }
  }
  /** The playbooks that apply the services. */
  const listAppliers = once(() => {
    const appliers = project.playbooks.filter(({ path }) =>
      project.files.readIf(path, (text) =>
        /inventory_script\.core\.(?:deploy|services)/.test(text),
      ),
    );
    return appliers.length > 0 ? appliers.map(({ path }) => path) : [deployPlaybook];
  });
  return ({ run, play }, standIn) => {
    if (standIn === undefined)
      return run.playbook === ofServices ? listAppliers() : [playbookByRun.get(run) ?? []].flat();
    // A play without hosts runs nowhere, unless `add_host` creates some, or the inventory is not known.
    const mayRun = playsWithHosts.has(play) || !areHostsKnown(sides.new);
    return mayRun ? listPlaybooks(project, play).map(({ path }) => path) : [];
  };
}

/** The tasks and other places of a playbook, with those of the services if it applies them. */
function listStopsOf(
  { compared: { playbooks, catalogs } }: ComparedCalls,
  path: string,
): readonly Stop[] {
  const listCompared = (wanted: string): readonly Stop[] =>
    playbooks.flatMap(({ stops, standIn }) =>
      standIn === undefined && stops.new[0]?.step.run.playbook === wanted ? stops.new : [],
    );
  const compared = listCompared(path);
  const planned = catalogs.new.planned.filter(({ playbook }) => playbook === path);
  const playsWithoutDeploy = planned.filter(({ play }) => !isDeploy(play));
  // A playbook that was not compared is affected through the services that it applies, or through an import.
  if (compared.length === 0)
    return [
      ...playsWithoutDeploy.flatMap((play) => listStops(play.run())),
      ...listCompared(ofServices),
    ];
  // `isDeploy` is true for the plays of `deployPlaybook`.
  const appliesServices = playsWithoutDeploy.length < planned.length;
  return appliesServices ? [...compared, ...listCompared(ofServices)] : compared;
}

/**
 * The options without which a run skips a call: `-e` for a variable that switches it on or that is the pattern in
 * `hosts: "{{ target }}"`, and `--tags` for the tag `never`.
 */
function listNeeds({ switches = [], calls: { new: call } }: Difference): readonly string[] {
  const tags = call && hasNeverTag(call) ? call.tags : [];
  // Any other tag of the task selects it too, so `[never, debug]` needs `debug`, and `[never]` needs `never`.
  const tag = tags.find((name) => name !== 'never') ?? tags[0];
  // A call has a condition of the kind `play` if only a run decides whether its host is in the play.
  const hasOpenHosts = call && hasCondition(call, 'play');
  const pattern = hasOpenHosts ? textOf(nodeAt(call.step.play.node, 'hosts')) : undefined;
  const hostsVariable = /^\{\{\s*(\w+)\s*\}\}$/.exec(pattern ?? '')?.[1] ?? [];
  return [
    ...switches.concat(hostsVariable).map((name) => `-e ${name}=…`),
    ...(tag === undefined ? [] : [`--tags ${tag}`]),
  ];
}

/**
 * The hosts of what was not read or compared. An entry of `tasks` that is neither a task nor a play stands for such a
 * part. It counts here if it names no playbook, and so may affect any.
 */
function listHostsOfUnread({ doubts, tasks }: WordedComparison): ReadonlySet<string> {
  return new Set([
    ...tasks.flatMap(({ kind, playbooks, hosts }) =>
      kind !== 'task' && kind !== 'play' && playbooks.length === 0 ? hosts : [],
    ),
    ...doubts.flatMap((doubt) => {
      if (doubt.kind === 'uncompared-file') return doubt.uncompared.hosts;
      return doubt.kind === 'version-change' ? doubt.hosts : [];
    }),
  ]);
}
