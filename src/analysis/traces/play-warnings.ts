/**
 * Warns of the values in the plays of `--playbook` that are not certain, as in "`port` may be overridden while the plays
 * run, on web1". Each warning sums up for many hosts and variables what `get` says for one.
 *
 * A *gap* is a role or file that could not be read, and may therefore set any variable.
 */
import { groupedBy } from '../../base/data/grouped-by.js';
import type { Diagnostic, Outcome } from '../../base/diagnostics/diagnostic.js';
import { someNames } from '../../base/text/some-names.js';
import { findEntry } from '../../formats/yaml/node.js';
import type { ResolvedHost, ResolvedInventory } from '../../inventory/resolve/resolved-host.js';
import { warnOfGaps } from '../playbooks/gap-messages.js';
import { isTemplated } from '../jinja/name-pattern.js';
import type { Gap } from '../playbooks/project-files.js';
import type { Plays } from './open-plays.js';
import { findUncertainty } from './possible-values.js';
import type { Step } from './steps.js';
import { listGaps, viewHost } from './values.js';
import {
  type UsedVariables,
  explainHelp,
  warnOfOwnNames,
  warnOfPossiblePlays,
  warnOfUncertainValue,
} from '../answer-model/warnings.js';
import { listNamesIn } from '../plays/written-layers.js';
import { listAllLayers } from '../plays/read.js';

/** The hosts of one play, with the variables that its tasks outside roles see. */
export interface PlayView extends Outcome<ResolvedInventory> {
  /** The step that stands for these tasks. */
  readonly scope: Step;

  /** The variables that are left out, because Ansible's own hide them. */
  readonly hidden: readonly string[];
}

/** No variable has this name, so a question about it finds only what may set any. */
const anyName = '';

export function warnOfUncertainty(
  plays: Plays,
  views: readonly PlayView[],
  { isUsed, named = [] }: UsedVariables,
): readonly Diagnostic[] {
  const names = new Set<string>();
  const hosts = new Set<string>();
  const gaps = new Set(plays.project.gaps);
  for (const { scope, value: view } of views) {
    const used = [...view.names.filter(isUsed), ...named];
    for (const host of view.hosts) {
      const { above } = plays.listLayers(scope, host.host.name);
      const isGiven = (name: string): boolean =>
        above.some(({ kind, vars }) => kind === 'extra_vars' && findEntry(vars, name));
      // Nothing that was not read can override a value of `-e`.
      if (used.length === 0 || !used.every(isGiven))
        for (const gap of listGaps(scope.run, host.host.name)) gaps.add(gap);
      for (const name of listDoubtful(plays, scope, host, { used, isUsed, gaps })) {
        const uncertainty = findUncertainty(plays, scope, host, name);
        for (const gap of uncertainty.gaps) gaps.add(gap);
        if (name === anyName || uncertainty.values.length === 0) continue;
        names.add(name);
        hosts.add(host.host.name);
      }
    }
  }
  const hidden = [...new Set(views.flatMap((view) => view.hidden))].filter(isUsed);
  const message = `${someNames([...names])} may be overridden while the plays run, on ${someNames([...hosts])}`;
  return [
    ...(hidden.length === 0 ? [] : [warnOfOwnNames(hidden)]),
    ...findPossiblePlays(views, isUsed),
    ...warnOfGaps(gaps),
    ...(names.size === 0 ? [] : [warnOfUncertainValue(message, explainHelp)]),
  ];
}

/** Warns of the variables that a host has only in plays which may not run on it. */
function findPossiblePlays(
  views: readonly PlayView[],
  isUsed: (name: string) => boolean,
): readonly Diagnostic[] {
  const all = views.flatMap(({ scope, value }) =>
    value.hosts.map((host) => ({
      host,
      isCertain: scope.run.appliesTo(host.host.name) === 'yes',
    })),
  );
  const names = new Set<string>();
  const hosts = new Set<string>();
  for (const [hostName, inPlays] of groupedBy(all, ({ host }) => host.host.name)) {
    if (inPlays.every(({ isCertain }) => isCertain)) continue;
    const seen = inPlays.flatMap(({ host, isCertain }) =>
      host.variables().flatMap(({ name }) => (isUsed(name) ? { name, isCertain } : [])),
    );
    for (const [name, having] of groupedBy(seen, (variable) => variable.name)) {
      // The host has the variable for sure if all its plays have it, or one that certainly runs on it.
      if (having.length === inPlays.length || having.some(({ isCertain }) => isCertain)) continue;
      names.add(name);
      hosts.add(hostName);
    }
  }
  return names.size === 0 ? [] : [warnOfPossiblePlays([...names], [...hosts])];
}

interface Interest {
  /** The variables that matter, as far as their names are known. */
  readonly used: readonly string[];
  readonly isUsed: (name: string) => boolean;
  /** The gaps that are known already. */
  readonly gaps: ReadonlySet<Gap>;
}

/**
 * The variables that matter and that something uncertain may set. If that may set any name and none matters, the result
 * has `anyName`, so that the caller still finds its gaps.
 */
function listDoubtful(
  plays: Plays,
  step: Step,
  host: ResolvedHost,
  { used, isUsed, gaps }: Interest,
): ReadonlySet<string> {
  const layers = listAllLayers(plays.listLayers(step, host.host.name));
  // The layers (maps of variables) of the groups that the host only may join. Those with a `condition` only may apply
  // too.
  const joinable = [...(viewHost(step, host.host.name).viewJoinable()?.joins.keys() ?? [])];
  const keys = listNamesIn([
    ...layers.filter(({ condition }) => condition !== undefined),
    ...joinable,
  ]);
  const hasNewGap = layers.some(({ gap }) => gap !== undefined && !gaps.has(gap));
  const maySetAny =
    hasNewGap || keys.some(isTemplated) || joinable.some(({ isUnread }) => isUnread);
  const all = used.length > 0 ? used : [anyName];
  return new Set([
    ...keys.filter((key) => !isTemplated(key) && isUsed(key)),
    ...(maySetAny ? all : []),
  ]);
}
