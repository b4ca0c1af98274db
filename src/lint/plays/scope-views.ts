/**
 * Goes through the scopes of all plays without running them. A scope is a role in a play, or the play's own tasks. Its
 * view has its hosts, and the maps of variables that rank `below` those of the inventory (role defaults) and `above`
 * them (such as play `vars`).
 */
import { appliesTo } from '../../analysis/traces/open-plays.js';
import { listScopes } from '../../analysis/traces/written-scopes.js';
import { openingOf, type Step } from '../../analysis/traces/steps.js';
import { listWrittenLayers, type ScopeLayers } from '../../analysis/traces/values.js';
import type { Play, Project } from '../../analysis/playbooks/model.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { oncePerObject } from '../../base/data/memo.js';
import type { LintedHosts } from '../inputs.js';
import type { HostLayers } from '../play-views.js';
import { playsOf } from './ask-project.js';

export interface ScopeView extends Readonly<ScopeLayers['possible']> {
  readonly scope: Step;
  /** The hosts that get these variables, if the play applies to them. */
  readonly hosts: readonly HostLayers[];
  /** The hosts among them to which the play certainly applies. */
  readonly certain: readonly HostLayers[];
}

/** Returns a function that goes through the plays. Hosts that load the same `vars_files` share a view. */
export function scopeViewer(project: Project, linted: LintedHosts): () => Generator<ScopeView> {
  const plays = playsOf(project, linted);
  const sortHosts = oncePerObject((play: Play) => {
    const all = linted.views.of(play).listHosts();
    // A play that is imported several times is planned once for each import. A host gets the first that may apply.
    const findPlanned = ({ name }: HostLayers) =>
      plays.listPlanned(play).find((planned) => appliesTo(planned, name) !== 'no');
    return [...groupedBy(all, findPlanned)].flatMap(([planned, reached]) => {
      // Hosts are alike if the play starts with the same maps of variables for them. They then share one cached object.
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
