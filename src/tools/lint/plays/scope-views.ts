/** For each scope of each play: its hosts, and the variables that the play puts below and above theirs. */
import { foldValue } from '../../../ansible/layers/fold.js';
import { openPlays } from '../../../ansible/plays/open-plays.js';
import type { Play, Project, TaskScope } from '../../../ansible/playbooks/model.js';
import { playVarsReader, type ScopeVars } from '../../../ansible/plays/play-vars.js';
import { contentsOf } from '../../../ansible/playbooks/scopes.js';
import type { PlayHost } from '../../../ansible/plays/play-host.js';
import { rankGroups } from '../../../ansible/vars-files/precedence.js';
import { groupedBy } from '../../../base/data/grouped-by.js';
import { memo, oncePerObject } from '../../../base/data/memo.js';
import type { LintedHosts } from '../inputs.js';
import type { HostLayers } from '../play-views.js';

export interface ScopeView extends ScopeVars {
  readonly scope: TaskScope;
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
  const matches = openPlays(project, inventory, resolved);
  const readVars = playVarsReader(project);
  const rank = rankGroups(inventory.listGroups());
  const describe = oncePerObject(({ name, layers }: HostLayers): PlayHost => ({
    name,
    groups: rank(name).map((group) => group.name),
    lookUp: (key) => foldValue(layers, key),
  }));
  const sortHosts = oncePerObject((play: Play) => {
    const [own] = contentsOf(project, play).scopes;
    const findAlike = alikeFinder((host) => own && readVars(own, host));
    const all = views.of(play).listHosts();
    const reached = all.filter(({ name }) => matches.appliesTo(play, name) !== 'no');
    return [...groupedBy(reached, (host) => findAlike(describe(host)))].map(([sample, hosts]) => ({
      sample,
      hosts,
      certain: hosts.filter(({ name }) => matches.appliesTo(play, name) === 'yes'),
    }));
  });
  return function* () {
    for (const play of project.plays)
      for (const scope of contentsOf(project, play).scopes)
        for (const { sample, hosts, certain } of sortHosts(play))
          yield { scope, hosts, certain, ...readVars(scope, sample) };
  };
}

/**
 * Returns a function that gives the first host which has the same answers to all that `ask` wants to
 * know of a host. `ask` runs only for a host that is like no earlier one.
 */
function alikeFinder(ask: (host: PlayHost) => unknown): (host: PlayHost) => PlayHost {
  const questions = new Map<string, (host: PlayHost) => unknown>();
  const numbers = new Map<unknown, number>();
  const samples = new Map<string, PlayHost>();
  const listAnswers = (host: PlayHost): string =>
    Array.from(questions.values(), (put) => memo(numbers, put(host), () => numbers.size)).join();
  return (host) => {
    const earlier = samples.get(listAnswers(host));
    if (earlier !== undefined) return earlier;
    ask({
      get name() {
        questions.set('name', ({ name }) => name);
        return host.name;
      },
      get groups() {
        questions.set('groups', ({ groups }) => groups?.join('\n'));
        return host.groups;
      },
      lookUp(variable) {
        questions.set(`variable ${variable}`, (other) => other.lookUp(variable));
        return host.lookUp(variable);
      },
    });
    return memo(samples, listAnswers(host), () => host);
  };
}
