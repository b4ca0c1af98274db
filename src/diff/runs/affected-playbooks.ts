/** Finds the playbooks in which a call or a file changes, may change or is added. A removal affects none, since Ansible undoes nothing. */
import { isDeploy } from '../../analysis/catalog/catalog.js';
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

export const deployPlaybook = 'inventory_script.core.deploy';

export interface AffectedPlaybook {
  /** Its path, or `deployPlaybook`. */
  readonly path: string;
  /** All places of its new side. */
  readonly stops: readonly Stop[];
  /** The affected hosts of each play. Those under `undefined` may be in any play. */
  readonly plays: Map<Play | undefined, Set<string>>;
  /** The options without which a run does not get to a change. */
  readonly needs: Set<string>;
}

export function listAffected(
  calls: ComparedCalls,
  worded: WordedComparison,
): readonly AffectedPlaybook[] {
  const { sides, compared, writes, skipped } = calls;
  const affected = new Map<string, AffectedPlaybook>();
  const add = (
    path: string,
    play: Play | undefined,
    hosts: readonly string[],
    needs: readonly string[] = [],
  ): void => {
    const own = memo(affected, path, () => ({
      path,
      stops: listStopsOf(calls, path),
      plays: new Map(),
      needs: new Set<string>(),
    }));
    for (const host of hosts) memo(own.plays, play, () => new Set()).add(host);
    for (const option of needs) own.needs.add(option);
  };
  const playbooksOf = createPlaybookFinder(calls);
  const isShown = createShownTest(calls, worded);
  const rewritten = new Set(writes.flatMap(({ writes: { new: write } }) => write?.path ?? []));
  for (const difference of compared.differences.filter(isShown)) {
    const step = findAffectedStep(difference, rewritten);
    for (const path of step ? playbooksOf(step, difference.standIn) : [])
      add(path, difference.calls.new?.step.play, [difference.host], listNeeds(difference));
  }
  for (const { step, key, hosts } of skipped.flatMap(({ doubtful }) => doubtful))
    for (const path of key === 'new' ? playbooksOf(step, undefined) : [])
      add(path, step.play, hosts);
  const doubted = listDoubtedHosts(worded);
  for (const { stops, hosts, standIn } of doubted.size === 0 ? [] : compared.playbooks) {
    const own = hosts.filter((host) => doubted.has(host) && host !== otherHost);
    const step = own.length > 0 ? stops.new[0]?.step : undefined;
    for (const path of step ? playbooksOf(step, standIn) : []) add(path, undefined, own);
  }
  // A playbook that others import may not be meant to run alone.
  const planned = new Set(compared.catalogs.new.planned.map(({ playbook }) => playbook));
  const { playbooks, isNamed } = sides.new.plays().project;
  for (const { path, paths } of isNamed ? [] : playbooks.filter((one) => planned.has(one.path)))
    for (const { plays, needs } of paths.flatMap((inner) =>
      inner === path ? [] : (affected.get(inner) ?? []),
    ))
      for (const [play, hosts] of plays) add(path, play, [...hosts], [...needs]);
  const { system } = sides.new.inventory.files;
  return [...affected.values()].filter(
    ({ path }) => path === deployPlaybook || system.kindOf(path),
  );
}

/** A removed call counts if it stopped the host although it was skipped, or if an earlier write of its file now decides that. */
function findAffectedStep(
  { calls: { old, new: current } }: Difference,
  rewritten: ReadonlySet<string>,
): Step | undefined {
  const hasEffect = old?.isIdle === true || old?.files.some(({ path }) => rewritten.has(path));
  return current?.step ?? (hasEffect ? old?.step : undefined);
}

/** False for a host that no entry of the review names, as after a difference that is only one of spelling. */
function createShownTest(
  { sides }: ComparedCalls,
  { tasks, files }: WordedComparison,
): (difference: Difference) => boolean {
  const entries = [...tasks, ...files].filter(({ status }) => !status.startsWith('no longer'));
  const named = new Set(entries.flatMap(({ hosts }) => hosts));
  const areKnown = sides.new.inventory.unknownHosts === undefined;
  return ({ host, calls }) =>
    entries.length > 0 &&
    (named.has(host) ||
      host === otherHost ||
      !areKnown ||
      (calls.new ?? calls.old)?.keywords.has('delegate_to') === true);
}

/** Returns a function that gives the playbooks of the new side in which a step of either side counts. */
function createPlaybookFinder({
  sides,
  compared,
}: ComparedCalls): (step: Step, standIn: string | undefined) => readonly string[] {
  const { project } = sides.new.plays();
  const paths = new Map<PlayRun, string>();
  const played = new Set<Play>();
  for (const { stops, standIn } of compared.playbooks) {
    const first = standIn === undefined ? stops.new[0]?.step.run.playbook : undefined;
    for (const { step } of first ? stops.old : []) paths.set(step.run, first ?? '');
    for (const { step } of first ? stops.new : []) {
      paths.set(step.run, step.run.playbook);
      played.add(step.play);
    }
  }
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
      return run.playbook === '' ? listAppliers() : [paths.get(run) ?? []].flat();
    // A play without hosts runs nowhere, unless `add_host` creates some, or the inventory is not known.
    const runs = played.has(play) || sides.new.inventory.unknownHosts !== undefined;
    return runs ? listPlaybooks(project, play).map(({ path }) => path) : [];
  };
}

/** The services count as a part of each playbook that applies them. */
function listStopsOf(
  { compared: { playbooks, catalogs } }: ComparedCalls,
  path: string,
): readonly Stop[] {
  const listCompared = (own: string): readonly Stop[] =>
    playbooks.flatMap(({ stops, standIn }) =>
      standIn === undefined && stops.new[0]?.step.run.playbook === own ? stops.new : [],
    );
  const own = listCompared(path);
  const planned = catalogs.new.planned.filter(({ playbook }) => playbook === path);
  const isDeploying =
    planned.length === 0 || own.length === 0 || planned.some(({ play }) => isDeploy(play));
  return [
    ...(own.length > 0
      ? own
      : planned.filter(({ play }) => !isDeploy(play)).flatMap((one) => listStops(one.run()))),
    ...(isDeploying ? listCompared('') : []),
  ];
}

function listNeeds({ switches = [], calls: { new: call } }: Difference): readonly string[] {
  const tags = call?.conditions.some(({ kind }) => kind === 'never') ? call.tags : [];
  const tag = tags.find((one) => one !== 'never') ?? tags[0];
  const isOpen = call?.conditions.some(({ kind }) => kind === 'play');
  const pattern = isOpen && call ? textOf(nodeAt(call.step.play.node, 'hosts')) : undefined;
  const target = /^\{\{\s*(\w+)\s*\}\}$/.exec(pattern ?? '')?.[1] ?? [];
  return [
    ...switches.concat(target).map((name) => `-e ${name}=…`),
    ...(tag === undefined ? [] : [`--tags ${tag}`]),
  ];
}

/** The hosts of what was not read or compared. */
function listDoubtedHosts({ doubts, tasks }: WordedComparison): ReadonlySet<string> {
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
