/**
 * Warns of the values in the plays of `--playbook` that are not certain, as in "`port` may be overridden while the
 * plays run, on web1". Each warning sums up for many hosts and variables what `get` says for one.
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

/**
 * Warns of four things: variables that Ansible's own hide, variables from plays that may not run on a host, gaps, and
 * values that a run may override. Only the variables that pass `isUsed`, or that the user has `named`, count.
 */
export function warnOfUncertainty(
  plays: Plays,
  views: readonly PlayView[],
  { isUsed, named = [] }: UsedVariables,
): readonly Diagnostic[] {
  const overridableNames = new Set<string>();
  const affectedHosts = new Set<string>();
  const gaps = new Set(plays.project.gaps);
  for (const { scope, value: view } of views) {
    const usedNames = [...view.names.filter(isUsed), ...named];
    for (const host of view.hosts) {
      // The maps of variables that rank above the inventory, among them those of `-e`.
      const { above } = plays.listLayers(scope, host.host.name);
      const isExtraVar = (name: string): boolean =>
        above.some(({ kind, vars }) => kind === 'extra_vars' && findEntry(vars, name));
      // Nothing that was not read can override a value of `-e`.
      const areAllExtraVars = usedNames.length > 0 && usedNames.every(isExtraVar);
      if (!areAllExtraVars) for (const gap of listGaps(scope.run, host.host.name)) gaps.add(gap);
      for (const name of listNamesToCheck(plays, scope, host, { usedNames, isUsed, gaps })) {
        // The `values` that may beat the certain one in a run, and the `gaps` that may set the variable.
        const uncertainty = findUncertainty(plays, scope, host, name);
        for (const gap of uncertainty.gaps) gaps.add(gap);
        if (name === anyName || uncertainty.values.length === 0) continue;
        overridableNames.add(name);
        affectedHosts.add(host.host.name);
      }
    }
  }
  const hidden = [...new Set(views.flatMap((view) => view.hidden))].filter(isUsed);
  const message = `${someNames([...overridableNames])} may be overridden while the plays run, on ${someNames([...affectedHosts])}`;
  return [
    ...(hidden.length === 0 ? [] : [warnOfOwnNames(hidden)]),
    ...findPossiblePlays(views, isUsed),
    ...warnOfGaps(gaps),
    ...(overridableNames.size === 0 ? [] : [warnOfUncertainValue(message, explainHelp)]),
  ];
}

/** Warns of the variables that a host has only in plays which may not run on it. */
function findPossiblePlays(
  views: readonly PlayView[],
  isUsed: (name: string) => boolean,
): readonly Diagnostic[] {
  const hostsInPlays = views.flatMap(({ scope, value }) =>
    value.hosts.map((host) => ({
      host,
      isCertain: scope.run.appliesTo(host.host.name) === 'yes',
    })),
  );
  const names = new Set<string>();
  const hosts = new Set<string>();
  for (const [hostName, inPlays] of groupedBy(hostsInPlays, ({ host }) => host.host.name)) {
    if (inPlays.every(({ isCertain }) => isCertain)) continue;
    const variablesInPlays = inPlays.flatMap(({ host, isCertain }) =>
      host.variables().flatMap(({ name }) => (isUsed(name) ? { name, isCertain } : [])),
    );
    for (const [name, playsWithName] of groupedBy(variablesInPlays, (variable) => variable.name)) {
      // The host has the variable for sure if all its plays have it, or one that certainly runs on it.
      if (
        playsWithName.length === inPlays.length ||
        playsWithName.some(({ isCertain }) => isCertain)
      )
        continue;
      names.add(name);
      hosts.add(hostName);
    }
  }
  return names.size === 0 ? [] : [warnOfPossiblePlays([...names], [...hosts])];
}

interface Interest {
  /** The variables that matter, as far as their names are known. */
  readonly usedNames: readonly string[];
  readonly isUsed: (name: string) => boolean;
  /** The gaps that are known already. */
  readonly gaps: ReadonlySet<Gap>;
}

/**
 * Lists the used variables whose values a run may override on the host. These are the ones that are set in a place
 * which may or may not apply, such as a group that the host may join. A gap or a computed name may set anything, so
 * with one of these, all `usedNames` are listed. If that list is empty, `anyName` lets the caller still find the gaps.
 */
function listNamesToCheck(
  plays: Plays,
  step: Step,
  host: ResolvedHost,
  { usedNames, isUsed, gaps }: Interest,
): ReadonlySet<string> {
  const layers = listAllLayers(plays.listLayers(step, host.host.name));
  // Two kinds of layers (maps of variables) only may apply: those with a `condition`, and those of the groups that
  // `group_by` or `add_host` may have put the host into.
  const layersOfPossibleGroups = [
    ...(viewHost(step, host.host.name).viewJoinable()?.joins.keys() ?? []),
  ];
  const possiblySetNames = listNamesIn([
    ...layers.filter(({ condition }) => condition !== undefined),
    ...layersOfPossibleGroups,
  ]);
  const hasNewGap = layers.some(({ gap }) => gap !== undefined && !gaps.has(gap));
  const maySetAny =
    hasNewGap ||
    possiblySetNames.some(isTemplated) ||
    layersOfPossibleGroups.some(({ isUnread }) => isUnread);
  const namesIfAnyIsSet = usedNames.length > 0 ? usedNames : [anyName];
  return new Set([
    ...possiblySetNames.filter((key) => !isTemplated(key) && isUsed(key)),
    ...(maySetAny ? namesIfAnyIsSet : []),
  ]);
}
