/**
 * Says which variables the plays and roles of a project give their tasks, judging by what is written and without an
 * inventory. The rules of `lint` ask this. For a play with `vars` and `roles: [web]`, there are two *scopes*: the tasks
 * of the play see its `vars` and the defaults and `vars/` of `web`, and the tasks of `web` also see that role's
 * parameters.
 *
 * Variables are looked up at a *step*, which is a task or the start of a play or role. `keep(owner, key, compute)` is
 * the cache of the interpreter that goes through the plays.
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
 * One made-up step for each scope: the start of the play, and of each role that it may lead to. The tasks of the play
 * are not followed.
 */
export function listScopes(planned: PlannedPlay): readonly Step[] {
  // The start of the play, before anything in it has run.
  const opening = openingOf(planned);
  const { project, keep } = opening.run.interpreter;
  return keep(opening, listScopes, () =>
    contentsOf(project, planned.play).scopes.map((scope): Step => {
      // The tasks outside roles have no `use`, and get the start of the play. For a role, that start is copied with the
      // `use`, `parents` and `taskFiles` of the role. `roleScope` then gives the copy the variables of that role.
      const roleStart: Step = { ...opening, ...scope, kind: 'role' };
      return scope.use
        ? {
            ...roleStart,
            scope: roleScope(roleStart, { ...opening.scope, params: listIncludeVars(scope) }),
          }
        : opening;
    }),
  );
}

/**
 * The `vars` of the `include_role` tasks that lead to a role, lowest precedence first. If such a task is in a role
 * itself, the parameters of that outer role beat its `vars`.
 */
function listIncludeVars(scope: TaskScope): readonly VarsSource[] {
  return listUses(scope).flatMap(({ how, isOfService, node, role }, index) => {
    if (how !== 'include_role' || isOfService) return [];
    return [
      ...listVarsOf(node, 'role_params', role.name),
      // `listUses` starts at the outermost role, so the role around the task is the one before `index`, if any.
      ...scope.parents.slice(0, index).slice(-1).flatMap(parameters),
    ];
  });
}

/**
 * The maps of variables that the plays and roles of a project may add for any host, each once and in no order. `below`
 * has those that lose to the inventory, which are the defaults of roles, and `above` has the others.
 */
export function listPossibleVars(project: Project): ScopeLayers['possible'] {
  const interpreter = openWithoutInventory(project);
  return interpreter.keep(project, listPossibleVars, () => {
    const layers = new Set<PlayLayer>();
    for (const play of project.plays) {
      const inPlay = listAllLayers(
        listWrittenLayers(openingOf(planForAnyHost(interpreter, play)), otherHost),
      );
      const inRoles = contentsOf(project, play).scopes.flatMap((scope) => {
        const { defaults, vars, params } = listInside(project, scope);
        return interpreter.layers.load([...defaults, ...vars, ...params], allNames);
      });
      for (const layer of [...inPlay, ...inRoles]) layers.add(layer);
    }
    const isBelow = ({ kind }: PlayLayer): boolean => kind === 'role_defaults';
    const written = [...layers].filter(
      ({ kind }) => kind !== 'vars_prompt' && kind !== 'extra_vars',
    );
    return { below: written.filter(isBelow), above: written.filter((layer) => !isBelow(layer)) };
  });
}

/**
 * Maps the tasks and other nodes of the file `path` to their steps in a play, for any host. This interprets the whole
 * play, which is slow, so ask cheaper questions first.
 */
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

/** Interprets a play without the plays before it, as if its pattern might select any host. */
export function runForAnyHost(interpreter: Interpreter, play: Play): PlayRun {
  return interpreter.keep(play, runForAnyHost, () => planForAnyHost(interpreter, play).run());
}
