/**
 * The variables of plays and roles as they are written, for the rules of `lint` and other questions that need no
 * particular host or run.
 */
import { groupedBy } from '../../base/data/grouped-by.js';
import type { Node } from '../../formats/yaml/node.js';
import type { Play, Project, TaskScope } from '../playbooks/model.js';
import { listInside, parameters, type VarsSource } from '../playbooks/role-order.js';
import { contentsOf } from '../playbooks/scopes.js';
import { otherHost } from '../plays/hosts.js';
import { planForAnyHost } from '../plays/run-playbooks.js';
import { roleScope, listUses } from '../plays/role-scope.js';
import { openWithoutInventory } from './interpreter.js';
import { listStepsIn, openingOf, type PlannedPlay, type Step } from './steps.js';
import { listWrittenLayers, type PlayLayer, type ScopeLayers } from './values.js';
import type { Interpreter, PlayRun } from '../plays/trace.js';
import { listVarsOf, allNames } from '../plays/written-layers.js';
import { listAllLayers } from '../plays/read.js';

/**
 * Made-up steps for the start of a play and of each role that it may lead to, with the variables that are written for
 * them. The play is not run.
 */
export function listScopes(planned: PlannedPlay): readonly Step[] {
  const opening = openingOf(planned);
  const { project, keep } = opening.run.interpreter;
  return keep(opening, listScopes, () =>
    contentsOf(project, planned.play).scopes.map((scope): Step => {
      const step: Step = { ...opening, ...scope, kind: 'role' };
      return scope.use
        ? { ...step, scope: roleScope(step, { ...opening.scope, params: listGiven(scope) }) }
        : opening;
    }),
  );
}

/** The `vars` of the tasks that include a role or one above it. The parameters of the role around such a task beat them. */
function listGiven(scope: TaskScope): readonly VarsSource[] {
  return listUses(scope).flatMap(({ how, isOfService, node, role }, index) => {
    if (how !== 'include_role' || isOfService) return [];
    return [
      ...listVarsOf(node, 'role_params', role.name),
      // The role around the task is the use before this one, if there is any.
      ...scope.parents.slice(0, index).slice(-1).flatMap(parameters),
    ];
  });
}

/** The variables that the plays and roles of a project add for any host, each source once and in no order. No play runs. */
export function listPossibleVars(project: Project): ScopeLayers['possible'] {
  const interpreter = openWithoutInventory(project);
  return interpreter.keep(project, listPossibleVars, () => {
    const all = new Set<PlayLayer>();
    for (const play of project.plays) {
      const inPlay = listAllLayers(
        listWrittenLayers(openingOf(planForAnyHost(interpreter, play)), otherHost),
      );
      const inRoles = contentsOf(project, play).scopes.flatMap((scope) => {
        const { defaults, vars, params } = listInside(project, scope);
        return interpreter.layers.load([...defaults, ...vars, ...params], allNames);
      });
      for (const layer of [...inPlay, ...inRoles]) all.add(layer);
    }
    const isBelow = ({ kind }: PlayLayer): boolean => kind === 'role_defaults';
    const written = [...all].filter(({ kind }) => kind !== 'vars_prompt' && kind !== 'extra_vars');
    return { below: written.filter(isBelow), above: written.filter((layer) => !isBelow(layer)) };
  });
}

/** The steps of a play that are written in a file, for any host, by their nodes. This runs the play, so ask it last. */
export function indexPossibleSteps(
  project: Project,
  play: Play,
  path: string,
): ReadonlyMap<Node, readonly Step[]> {
  const interpreter = openWithoutInventory(project);
  const run = runForAnyHost(interpreter, play);
  return interpreter.keep(run, path, () =>
    groupedBy(listStepsIn(run, project.files.realPath(path)), ({ node }): Node => node),
  );
}

/** Runs a play alone and once, as if its pattern might select any host. */
export function runForAnyHost(interpreter: Interpreter, play: Play): PlayRun {
  return interpreter.keep(play, runForAnyHost, () => planForAnyHost(interpreter, play).run());
}
