/** What the tasks of a play decide for one host: the files that they load, and the roles that they call. */
import { mapsOf, stringsIn } from '../../../ansible/playbooks/fields.js';
import type { Play, Project, TaskScope } from '../../../ansible/playbooks/model.js';
import { listInside, type VarsSource } from '../../../ansible/playbooks/role-order.js';
import { listIncludeTasks } from '../../../ansible/playbooks/loaded-files.js';
import { isTemplated } from '../../../ansible/playbooks/name-pattern.js';
import { listDistinctScopes } from '../../../ansible/playbooks/scope-files.js';
import { contentsOf } from '../../../ansible/playbooks/scopes.js';
import type { HostRun } from '../../../ansible/plays/host-run.js';
import { listLasting, readStep } from '../../../ansible/plays/lasting-vars.js';
import type { Step } from '../../../ansible/plays/run.js';
import { endOfPlay, hasTemplatedName, listResolved } from '../../../ansible/plays/steps.js';
import { walkSteps, type StepFilter } from '../../../ansible/plays/walk-steps.js';
import { oncePerObject } from '../../../base/data/memo.js';
import type { MapNode } from '../../../formats/yaml/node.js';

export interface TaskEffects {
  /** The variables that are certainly loaded, and those of the roles whose names are templates, in order. */
  readonly maps: readonly MapNode[];
  /** The real paths of the files that only may be loaded, or cannot be read. Undefined if that may be any. */
  readonly doubtful: ReadonlySet<string> | undefined;
}

const decisions: StepFilter = {
  test: (text) => text.includes('include_vars'),
  accepts: (step) => step.task?.action === 'include_vars' || callsByTemplate(step),
};

function callsByTemplate(step: Step): boolean {
  return step.task?.action.endsWith('_role') === true && hasTemplatedName(step);
}

/** Following the tasks evaluates their names for each host, which most plays do not need. */
const mayDecide = oncePerObject((project: Project) =>
  oncePerObject((play: Play): boolean => {
    const { scopes, gaps } = contentsOf(project, play);
    const isByTemplate = ({ use }: TaskScope): boolean =>
      use?.args !== undefined && stringsIn([use.args]).some(isTemplated);
    return (
      gaps.some(({ kind, isRole }) => kind === 'templated' && isRole === true) ||
      scopes.some(isByTemplate) ||
      listDistinctScopes(project, [play]).some(
        (scope) => listIncludeTasks(project, scope).length > 0,
      )
    );
  }),
);

const unknown: TaskEffects = { maps: [], doubtful: undefined };

/** No task sets this name, so only the loaded files are listed for it. */
const noName = '-';

export function listEffects(run: HostRun, play: Play): TaskEffects {
  const { project } = run;
  const list = (): TaskEffects => {
    const { steps, isComplete } = walkSteps(run, play, decisions);
    const loads = steps
      .filter(({ task }) => task?.action === 'include_vars')
      .flatMap((step) => readStep(run, step, noName));
    const lasting = loads.length === 0 ? [] : listLasting(run, endOfPlay(project, play), noName);
    const certain = new Set(lasting.filter(({ condition }) => condition === undefined));
    const isRead = ({ from }: VarsSource): boolean =>
      typeof from !== 'string' || project.files.parseIf(from).gap === undefined;
    const open = loads.filter((source) => !certain.has(source) || !isRead(source));
    const paths = open.flatMap(({ from }) => (typeof from === 'string' ? from : []));
    const ofRoles = steps
      .filter(callsByTemplate)
      .flatMap((step) => listResolved(run, step).steps)
      .flatMap((step) => Object.values(listInside(project, step)).flat() as readonly VarsSource[]);
    return {
      maps: [...loads.filter((source) => certain.has(source)), ...ofRoles].flatMap((source) =>
        readMaps(project, source),
      ),
      doubtful:
        isComplete && paths.length === open.length
          ? new Set(paths.map((path) => project.files.system.realPath(path)))
          : undefined,
    };
  };
  return mayDecide(project)(play) ? run.keep(listEffects, play, list, unknown) : unknown;
}

export function readMaps({ files }: Project, { from }: VarsSource): readonly MapNode[] {
  return typeof from === 'string' ? mapsOf(files.parseIf(from).root) : [from];
}
