/** What following the plays for one host needs and gives. `host-run.ts` puts it together. */
import type { MapNode, Node } from '../../formats/yaml/node.js';
import type { Play, Project, TaskScope } from '../playbooks/model.js';
import type { NameScope, Resolver } from '../playbooks/resolve-name.js';
import type { Task } from '../playbooks/tasks.js';

export type Reach = 'yes' | 'may' | 'no';

/**
 * One place in the run of a play: a task, or the start of the play, of a role or of a task file. As a
 * scope, it has what the tasks before it and around it have set.
 */
export interface Step extends TaskScope {
  readonly kind: 'play' | 'role' | 'file' | 'task';
  /** The task, or the entry or task that names the role or file, or the play. */
  readonly node: Node;
  readonly task?: Task | undefined;
  /** The path of a task file. */
  readonly path?: string | undefined;
  readonly parent: Step | undefined;
  /** The indexes on the way from the play. They sort in the order of the run. */
  readonly position: readonly number[];
  /** For a role or file that a task includes in a loop: the variables of this round. */
  readonly round?: MapNode | undefined;
  /** True for a role or file that is only one candidate for a name. */
  readonly isGuess?: boolean;
  /** True in a handler, and in a loop whose items are not known: later tasks may have run before. */
  readonly isOutOfOrder: boolean;
}

export type TaskStep = Step & { readonly task: Task };

export function isTaskStep(step: Step): step is TaskStep {
  return step.task !== undefined;
}

export function isStep(scope: TaskScope): scope is Step {
  return 'position' in scope;
}

export function playOf(scope: TaskScope | Play): Play {
  return 'play' in scope ? scope.play : scope;
}

export function isBefore(left: readonly number[], right: readonly number[]): boolean {
  const index = left.findIndex((value, at) => value !== right[at]);
  return index < 0 ? left.length < right.length : (left[index] ?? 0) < (right[index] ?? -1);
}

/** The step and those that lead to it, outermost first. */
export function listLeading(step: Step): readonly Step[] {
  const steps: Step[] = [];
  for (let own: Step | undefined = step; own !== undefined; own = own.parent) steps.push(own);
  return steps.reverse();
}

/**
 * Who evaluates a name: the host; any host of the play, as with `run_once`; or Ansible while it loads
 * the playbook, when there are neither hosts nor the results of tasks.
 */
export type Viewpoint = 'host' | 'any host' | 'loading';

export interface Run {
  readonly project: Project;
  readonly resolver: Resolver;
  readonly appliesTo: (play: Play) => Reach;
  /** The runs of all hosts that a play may apply to. Every run gives the same list. */
  readonly listInPlay: (play: Play) => readonly Run[];
  /** What a template reads at a step. */
  readonly scopeAt: (step: Step, viewpoint?: Viewpoint) => NameScope;
  /**
   * Computes something once for this host. Plays that run in both orders can need each other's results,
   * and then get `meanwhile`.
   */
  readonly keep: <T>(owner: object, key: unknown, compute: () => T, meanwhile: T) => T;
}
