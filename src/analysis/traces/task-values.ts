/**
 * Says from which places a task may get the value of a variable, in any play and for any host. `lint` needs this to
 * judge a condition only by the definitions that can win at its task:
 *
 *     - hosts: web
 *       vars: {backup: false}                    # can win, and hides `backup` in the inventory and in role defaults
 *       tasks:
 *         - {set_fact: {backup: true}, when: probe is changed}    # can win too, if the task runs
 *         - {command: dump, when: backup}        # the task in question
 *
 * A *step* is the task at one place in the run of a play, and a `Viewpoint` is one host at one step.
 */
import { dirname, relative, sep } from 'node:path';
import type { Span } from '../../base/source/source.js';
import type { Node } from '../../formats/yaml/node.js';
import { keyOfSpan, realFileOf, type Play, type Project } from '../playbooks/model.js';
import { mapAt, textAt, listOf, mapOf } from '../playbooks/nodes.js';
import { findDoubts } from '../plays/conditions.js';
import { otherHost } from '../plays/hosts.js';
import { listJoinable } from '../plays/joinable-layers.js';
import type { Condition, Interpreter, Viewpoint } from '../plays/trace.js';
import { listLoadingPlays } from '../file-users/loaded-places.js';
import { openWithoutInventory } from './interpreter.js';
import type { Plays } from './open-plays.js';
import { listStepsIn, type PlayRun, type Step } from './steps.js';
import { listLayers, viewHost, type PlayLayer } from './values.js';
import { classifyPath, liesIn } from '../../ansible/files/path-kind.js';
import { runForAnyHost } from './written-scopes.js';
import { lastOfEach } from '../../base/data/distinct.js';
import { nodeAt } from '../../formats/yaml/look-up.js';

/**
 * The values that one host may have at one step, highest first. Only the last one can be certain. Two strings stand for
 * values without a place:
 * - `inventory`: what the inventory may give a host that it does not list;
 * - `tasks`: what earlier tasks may have set, if no play runs the task and one had to be made up.
 */
export type Candidates = readonly (Span | 'inventory' | 'tasks')[];

/**
 * The distinct lists of candidates for the variable `name`, over all hosts and steps. `owner` is the task, block or
 * entry of a role that has the condition. The result is empty if nothing is known to run `owner`.
 */
export function listCandidates(
  project: Project,
  plays: Plays | undefined,
  owner: Node,
  name: string,
): readonly Candidates[] {
  const lists = findViewpoints(project, plays, owner).map(({ step, host }): Candidates => {
    const places = listPlaces(step, host, name);
    const isMadeUp = !project.plays.includes(step.play);
    return isMadeUp ? ['tasks', ...places] : places;
  });
  return lastOfEach(lists, (list) =>
    list.map((place) => (typeof place === 'string' ? place : keyOfSpan(place))).join(),
  );
}

/** Goes down the order of precedence, and ends at the first value that is certain. */
function listPlaces(step: Step, host: string, name: string): Candidates {
  // A layer is a map of variables. Those of the play rank `below` or `above` the inventory, each list lowest first.
  const { below, above } = listLayers(step, host, [name]).possible;
  const spans: Candidates[number][] = [];
  // Adds the value of a layer, and says whether it certainly hides all lower values. A layer with a `condition` only
  // may apply. With `hidesLower` it does apply, and only its result is not known.
  const addValue = ({ vars, written = vars, condition, hidesLower }: PlayLayer): boolean => {
    const value = nodeAt(written, name);
    if (value !== undefined) spans.push(value);
    return value !== undefined && (condition === undefined || hidesLower === true);
  };
  for (const layer of above.toReversed()) if (addValue(layer)) return spans;
  const view = viewHost(step, host);
  const inInventory = view.get(name);
  // The groups that the host only may join, as through `group_by`, can beat its value in the inventory.
  const joinable = view.viewJoinable();
  for (const layer of joinable ? listJoinable(joinable, name).toReversed() : []) addValue(layer);
  if (inInventory !== undefined) return [...spans, inInventory];
  // `otherHost` stands for the hosts that the inventory does not list.
  if (host === otherHost) spans.push('inventory');
  for (const layer of below.toReversed()) if (addValue(layer)) break;
  return spans;
}

/** The limit for the steps of one task in one play, as in a role that runs often, and for the plays to run alone. */
const maxSteps = 8;

/**
 * The hosts and steps that get to `owner`, from the first of these attempts that gives any:
 * 1. the plays that load its file, with their real hosts;
 * 2. each of these plays alone, as if its `hosts` might select any host;
 * 3. a made-up play that leads to the file.
 */
function findViewpoints(
  project: Project,
  plays: Plays | undefined,
  owner: Node,
): readonly Viewpoint[] {
  const path = realFileOf(project, owner);
  const loadingPlays = listLoadingPlays(project, path);
  const interpreter = plays?.interpreter() ?? openWithoutInventory(project);
  const runAlone = (play: Play): PlayRun => runForAnyHost(interpreter, play);
  const attempts: readonly (() => readonly PlayRun[])[] = [
    () =>
      loadingPlays.flatMap(
        (play) => plays?.listPlanned(play).map((planned) => planned.run()) ?? [],
      ),
    () => loadingPlays.slice(0, maxSteps).map(runAlone),
    ...makeUpPlays(interpreter, owner, path).map((play) => () => [runAlone(play)]),
  ];
  const isOfOwner = ({ node, task }: Step): boolean =>
    node.start === owner.start || task?.blocks.some(({ start }) => start === owner.start) === true;
  for (const listRuns of attempts) {
    const steps = listRuns().flatMap((run) =>
      listStepsIn(run, path).filter(isOfOwner).slice(0, maxSteps),
    );
    const viewpoints = steps.flatMap((step) =>
      [...step.run.listHosts()].flatMap((host) =>
        mayReachCondition(step, owner, host) ? { step, host } : [],
      ),
    );
    if (viewpoints.length > 0) return viewpoints;
  }
  return [];
}

/** Whether the host can get as far as the condition of `owner`, whether that condition is then true or false. */
function mayReachCondition(step: Step, owner: Node, host: string): boolean {
  // The step inherits the `when` of each block, role and import around it. One that is written in another file, or
  // before `owner`, is taken to lie around `owner`.
  const isOutsideOwner = ({ when }: Condition): boolean =>
    when?.[0]?.source !== owner.source || when[0].start < owner.start;
  // The `when` of `owner` and those inside it are replaced by conditions without a test, which only may hold.
  const conditions = step.scope.conditions.map((condition) =>
    isOutsideOwner(condition) ? condition : { depth: condition.depth },
  );
  // `findDoubts` is undefined if the host certainly skips the step. Without its `task`, the step has no own `when`.
  return (
    findDoubts({ ...step, task: undefined, scope: { ...step.scope, conditions } }, host) !==
    undefined
  );
}

/**
 * Makes up plays of one task that lead to a file of tasks. A file outside roles is included. For a file in a role, one
 * play imports the role, and another imports it with this file as `tasks_from`. `keep` caches the plays by their
 * arguments, which have the whole path. `span` only gives the made-up nodes a position.
 */
function makeUpPlays({ project, keep }: Interpreter, span: Span, path: string): readonly Play[] {
  const role = liesIn(project, path, 'tasks', 'handlers', 'meta')
    ? classifyPath(project, path).home
    : undefined;
  const toPlay = (action: string, args: Readonly<Record<string, string>>): Play =>
    keep(project, JSON.stringify(args), () => {
      const texts = Object.entries(args).map(([key, text]) => [key, textAt(span, text)] as const);
      const items = [mapOf(span, action, mapAt(span, texts))];
      return {
        name: undefined,
        node: mapOf(span, 'tasks', listOf(span, items)),
        folder: project.openFolder(role === undefined ? dirname(path) : project.root),
        importVars: [],
      };
    });
  if (role === undefined) return [toPlay('include_tasks', { file: path })];
  return [
    toPlay('import_role', { name: role }),
    toPlay('import_role', { name: role, tasks_from: relative(`${role}${sep}tasks`, path) }),
  ];
}
