/**
 * Says from which places a task may get the value of a variable, in any play and for any host. `lint` needs this to judge
 * a condition only by the definitions that can win at its task.
 *
 * A *step* is the task at one place in the run of a play. Its values come from *layers*: maps of variables, which the
 * play puts `below` and `above` those of the inventory.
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
 * The values that one host may have at one step, highest first. Only the last one can be certain. Two words stand for
 * values without a place:
 * - `inventory`: what the inventory may give a host that it does not list;
 * - `tasks`: what earlier tasks may have set, if no play runs the task and one had to be made up.
 */
export type Candidates = readonly (Span | 'inventory' | 'tasks')[];

/**
 * The distinct lists for all hosts and steps. `owner` is a task, a block or the entry of a role. The result is empty if
 * nothing is known to run it.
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
  const { below, above } = listLayers(step, host, [name]).possible;
  const spans: Candidates[number][] = [];
  // Adds the value of a layer, and says whether that hides all lower ones.
  const addValue = ({ vars, written = vars, condition, hidesLower }: PlayLayer): boolean => {
    const value = nodeAt(written, name);
    if (value !== undefined) spans.push(value);
    return value !== undefined && (condition === undefined || hidesLower === true);
  };
  if (above.toReversed().some(addValue)) return spans;
  const view = viewHost(step, host);
  const inInventory = view.get(name);
  // The groups that the host only may join can beat its value in the inventory.
  const joinable = view.viewJoinable();
  for (const layer of joinable ? listJoinable(joinable, name).toReversed() : []) addValue(layer);
  if (inInventory !== undefined) return [...spans, inInventory];
  // `otherHost` stands for the hosts that the inventory does not list.
  if (host === otherHost) spans.push('inventory');
  below.toReversed().some(addValue);
  return spans;
}

/** Of the steps of one task in a play, as in a role that is run many times, only so many are asked. */
const maxSteps = 8;

/**
 * The steps and hosts that get to `owner`. If no host does, its plays are run for any host. If that fails too, a play is
 * made up.
 */
function findViewpoints(
  project: Project,
  plays: Plays | undefined,
  owner: Node,
): readonly Viewpoint[] {
  const path = realFileOf(project, owner);
  const users = listLoadingPlays(project, path);
  const interpreter = plays?.interpreter() ?? openWithoutInventory(project);
  const runAlone = (play: Play): PlayRun => runForAnyHost(interpreter, play);
  const attempts: readonly (() => readonly PlayRun[])[] = [
    () => users.flatMap((play) => plays?.listPlanned(play).map((planned) => planned.run()) ?? []),
    () => users.slice(0, maxSteps).map(runAlone),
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
        mayJudge(step, owner, host) ? { step, host } : [],
      ),
    );
    if (viewpoints.length > 0) return viewpoints;
  }
  return [];
}

/** Whether the host can get to the condition of `owner`, whatever that itself gives. */
function mayJudge(step: Step, owner: Node, host: string): boolean {
  const isOuter = ({ when }: Condition): boolean =>
    when?.[0]?.source !== owner.source || when[0].start < owner.start;
  // The `when` of `owner` and those inside it are replaced by conditions without a test, which only may hold. Dropping
  // the task removes its own `when`.
  const conditions = step.scope.conditions.map((condition) =>
    isOuter(condition) ? condition : { depth: condition.depth },
  );
  return (
    findDoubts({ ...step, task: undefined, scope: { ...step.scope, conditions } }, host) !==
    undefined
  );
}

/**
 * Plays that lead to a file of tasks. For a file in a role, one runs the role, and one runs it with this file as
 * `tasks_from`.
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
