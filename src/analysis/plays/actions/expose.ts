/**
 * Ansible *exposes* the defaults and `vars/` of some roles to all later tasks of the play. This file records which
 * roles an include adds to these: its own role if it is public, and the roles that the included file or role imports.
 *
 *     - include_role: {name: db, public: true}
 *     - debug: var=db_port    # sees the defaults of `db`
 *
 * It is enough that one host runs the include; all hosts then see the variables.
 */
import { memo, oncePerObject } from '../../../base/data/memo.js';
import { stringAt } from '../../playbooks/fields.js';
import type { RoleUse } from '../../playbooks/model.js';
import { isTemplated } from '../../jinja/name-pattern.js';
import { exposeRole, listImports } from '../../playbooks/role-order.js';
import { linksOf, linksOfFile } from '../../playbooks/scopes.js';
import { findEntryDoubts, ownDoubt } from '../conditions.js';
import { placeOf } from '../find-files.js';
import type { Exposure, PlayRun, Scope, TaskStep } from '../trace.js';
import { countWrite, listArriving } from '../writes.js';
import type { Target } from './find-targets.js';

/**
 * Adds what an include exposes to `run.exposures`. `target` is the file or role that the task includes, and `time` is
 * the position in the run of the first step in that target.
 */
export function exposeTarget(task: TaskStep, time: number, scope: Scope, target: Target): void {
  const { run } = task;
  // These only cache: `keep` under a key, `sharing.once` for all hosts, and `sharing.share` for hosts that are alike.
  const { keep, sharing } = run.interpreter;
  const exposures = keep(
    target.use ?? task.node,
    `exposes ${target.key} ${sharing.numberOf(run.play.folder)}`,
    () => listExposures(task, scope, target),
  );
  if (exposures.length === 0) return;
  // A step sees only what was recorded at a smaller time, and the first step of the target must see these roles.
  const step = { ...task, scope, time: time - 0.5 };
  const isReachedByAnyHost = sharing.once(() => listArriving(step).length > 0);
  const listWithRepeatsMarked = sharing.once(recordLoads(run, exposures, isReachedByAnyHost));
  const effects = sharing.share((host) => {
    // The *doubts* are the conditions for entering the target that only a run decides, or undefined if the host does
    // not enter. It still may see the roles if another host enters, and `ownDoubt` stands for that condition.
    const doubts = findEntryDoubts(step, host) ?? (isReachedByAnyHost() ? [ownDoubt] : undefined);
    return doubts ? listWithRepeatsMarked().map((change) => ({ change, doubts })) : [];
  });
  // `effects` is evaluated when a later step reads a variable. `guesses` is the answer that needs no evaluation.
  run.exposures.push(countWrite({ step, effects, guesses: () => exposures, isShared: true }));
}

/**
 * The roles with variables that the target exposes. The target is a role (`use`) or a file of tasks (`path`). Ansible
 * loads an import with the file or role that has it, so imports come first. If the role `app` imports `db`:
 *
 *     include_role: {name: app, public: true}    gives `db`, which `isNested`, and then `app`
 *     include_tasks: a.yml                       gives the same if `a.yml` imports `app`
 */
function listExposures(
  step: TaskStep,
  { search }: Scope,
  { use, path }: Target,
): readonly Exposure[] {
  const { play, task, run } = step;
  const { project } = run;
  // The roles of an import are exposed from the start of the play, unless its name was not known then.
  if (!task.action.startsWith('include') && !hasLateName(step)) return [];
  const mayImport =
    path !== undefined && project.files.readIf(path, (text) => text.includes('import_'));
  const linksInFile = mayImport ? linksOfFile(placeOf(step), search, path) : undefined;
  // `links` has the roles that the included role or file names. Its `calls` are the tasks that import or include one.
  const links = use ? linksOf(project, play, use) : linksInFile;
  const imported = links ? listImports(project, play, links).map((call) => call.use) : [];
  const namedDirectly = new Set(use ? [use] : linksInFile?.calls.map((call) => call.use));
  // `exposeRole` gives the `defaults` and `vars` that the play sees of a role: none for a private include.
  return (use ? [...imported, use] : imported)
    .map((role): Exposure => ({
      use: role,
      isNested: !namedDirectly.has(role),
      ...exposeRole(project, play, role),
    }))
    .filter(({ defaults, vars }) => defaults.length + vars.length > 0);
}

/** Says whether any host reaches a task that loads a role. */
type IsLoaded = () => boolean;

/**
 * Records that a task loads the roles of `exposures`; `isLoaded` says whether any host gets to that task. The returned
 * function gives `exposures`, with `isRepeated` on each nested import that the play or an earlier task has loaded too.
 */
function recordLoads(
  run: PlayRun,
  exposures: readonly Exposure[],
  isLoaded: IsLoaded,
): () => readonly Exposure[] {
  const { project, keep } = run.interpreter;
  // For each use of a role, its loads in the order of the run. The imports of the play itself are always loaded.
  const loadsByUse = keep(run.exposures, recordLoads, () => {
    const imports = listImports(project, run.play, linksOf(project, run.play));
    return new Map(imports.map(({ use }): [RoleUse, IsLoaded[]] => [use, [() => true]]));
  });
  const markers = exposures.map((exposure) => {
    const loads = memo(loadsByUse, exposure.use, () => []);
    const position = loads.push(isLoaded) - 1;
    // Whether a host gets to an earlier load. The search ends at this load, so that later ones are not evaluated.
    const wasLoadedBefore = (): boolean =>
      loads.findIndex((isReached, index) => index === position || isReached()) < position;
    return () => (exposure.isNested && wasLoadedBefore() ? asRepeated(exposure) : exposure);
  });
  return () => markers.map((mark) => mark());
}

const asRepeated = oncePerObject((exposure: Exposure): Exposure => ({
  ...exposure,
  isRepeated: true,
}));

/** Whether an import has a name that was not known when the play was loaded. */
function hasLateName({ task, scope, node }: TaskStep): boolean {
  const name =
    task.operand ??
    ['name', 'role', 'file'].map((key) => stringAt(task.args, key)).find(Boolean) ??
    '';
  return isTemplated(scope.search.resolve?.(name, node) ?? name);
}
