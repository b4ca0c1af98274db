/**
 * Lists which variables the plays put around those of the inventory, without running the plays. There is a *view* for
 * each role of a play, and one for the play's own tasks. For the role `shop` here, the view has the hosts of `web`, the
 * defaults of `shop` `below` the inventory, and `port` `above` it:
 *
 *     - hosts: web
 *       vars: {port: 80}
 *       roles: [shop]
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
  /** The start of the role or of the play. */
  readonly scope: Step;
  /** The hosts that get these variables, if the play applies to them. */
  readonly hosts: readonly HostLayers[];
  /** The hosts among them to which the play certainly applies. */
  readonly certain: readonly HostLayers[];
}

/** Returns a function that yields all views. Hosts that load different `vars_files` get different views. */
export function scopeViewer(project: Project, linted: LintedHosts): () => Generator<ScopeView> {
  const plays = playsOf(project, linted);
  const groupHosts = oncePerObject((play: Play) => {
    const allHosts = linted.views.of(play).listHosts();
    // A play is planned once for each place at which a playbook has or imports it. A host gets the first of these that
    // may apply to it. Hosts without any are dropped.
    const findPlanned = ({ name }: HostLayers) =>
      plays.listPlanned(play).find((planned) => appliesTo(planned, name) !== 'no');
    return [...groupedBy(allHosts, findPlanned)].flatMap(([planned, hostsOfPlay]) => {
      // `listWrittenLayers` gives one and the same object to hosts that start the play with the same maps of variables.
      const alike = groupedBy(hostsOfPlay, ({ name }) =>
        listWrittenLayers(openingOf(planned), name),
      );
      return [...alike.values()].map((hosts) => ({
        scopes: listScopes(planned),
        hosts,
        certain: hosts.filter(({ name }) => plays.appliesTo(play, name) === 'yes'),
      }));
    });
  });
  return function* () {
    for (const play of project.plays)
      for (const { scopes, hosts, certain } of groupHosts(play))
        for (const scope of scopes)
          // The hosts are alike, so the first stands for all. `possible` includes the maps that only may apply.
          yield { scope, hosts, certain, ...listWrittenLayers(scope, hosts[0].name).possible };
  };
}
