/** The variables that the plays and roles of a project add for any host. */
import type { Project } from '../../../ansible/playbooks/model.js';
import { playVarsReader, type PlayVars, type ScopeVars } from '../../../ansible/plays/play-vars.js';
import { anyHost } from '../../../ansible/plays/play-host.js';
import { contentsOf } from '../../../ansible/playbooks/scopes.js';

/** Has each source once, in no order. */
export function listPossibleVars(project: Project): ScopeVars {
  return project.files.all.keep(project, 'possible vars', () => {
    const readVars = playVarsReader(project);
    const [below, above] = [new Set<PlayVars>(), new Set<PlayVars>()];
    for (const play of project.plays)
      for (const scope of contentsOf(project, play).scopes) {
        const sources = readVars(scope, anyHost);
        for (const source of sources.below) below.add(source);
        for (const source of sources.above) above.add(source);
      }
    return { below: [...below], above: [...above] };
  });
}
