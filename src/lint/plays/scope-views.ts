/** For each play and each role in it: its hosts, and the variables that the play puts below and above theirs. */
import { appliesTo, openPlays } from '../../analysis/traces/open-plays.js';
import { listScopes } from '../../analysis/traces/written-scopes.js';
import { openingOf, type Step } from '../../analysis/traces/steps.js';
import { listWrittenLayers, type ScopeLayers } from '../../analysis/traces/values.js';
import type { Play, Project } from '../../analysis/playbooks/model.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { oncePerObject } from '../../base/data/memo.js';
import type { LintedHosts } from '../inputs.js';
import type { HostLayers } from '../play-views.js';

export interface ScopeView extends Readonly<ScopeLayers['possible']> {
  readonly scope: Step;
  /** The hosts that get these variables, if the play applies to them. */
  readonly hosts: readonly HostLayers[];
  /** Those to which it certainly applies. */
  readonly certain: readonly HostLayers[];
}

/** Returns a function that goes through the plays. Hosts that load the same `vars_files` share a view. */
export function scopeViewer(
  project: Project,
  { inventory, resolved, views }: LintedHosts,
): () => Generator<ScopeView> {
  const plays = openPlays(project, inventory, resolved);
  const sortHosts = oncePerObject((play: Play) => {
    const all = views.of(play).listHosts();
    const findPlanned = ({ name }: HostLayers) =>
      plays.listPlanned(play).find((planned) => appliesTo(planned, name) !== 'no');
    return [...groupedBy(all, findPlanned)].flatMap(([planned, reached]) => {
      const alike = groupedBy(reached, ({ name }) => listWrittenLayers(openingOf(planned), name));
      return [...alike.values()].map((hosts) => ({
        scopes: listScopes(planned),
        hosts,
        certain: hosts.filter(({ name }) => plays.appliesTo(play, name) === 'yes'),
      }));
    });
  });
  return function* () {
    for (const play of project.plays)
      for (const { scopes, hosts, certain } of sortHosts(play))
        for (const scope of scopes)
          yield { scope, hosts, certain, ...listWrittenLayers(scope, hosts[0].name).possible };
  };
}
