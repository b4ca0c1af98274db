/**
 * Ansible *exposes* the defaults and `vars/` of some roles to all later tasks of the play. This file records which roles
 * an include adds to these: its own role if it has `public: true`, and those that the included file or role imports. It is
 * enough that one host runs the include; all hosts then see the variables.
 */
import { memo, oncePerObject } from '../../../base/data/memo.js';
import { nodeAt } from '../../../formats/yaml/look-up.js';
import { textOf } from '../../playbooks/fields.js';
import type { RoleUse } from '../../playbooks/model.js';
import { isTemplated } from '../../jinja/name-pattern.js';
import { exposeRole, listImports } from '../../playbooks/role-order.js';
import { linksOf, linksOfFile } from '../../playbooks/scopes.js';
import { findEntryDoubts, ownDoubt } from '../conditions.js';
import { placeOf } from '../find-files.js';
import type { Exposure, PlayRun, Scope, TaskStep } from '../trace.js';
import { countWrite, listArriving } from '../writes.js';
import type { Target } from './find-targets.js';

/** `time` is that of the first step in the included file or role, which sees the roles already. */
export function exposeTarget(task: TaskStep, time: number, scope: Scope, target: Target): void {
  const { run } = task;
  const { keep, sharing } = run.interpreter;
  const exposures = keep(
    target.use ?? task.node,
    `exposes ${target.key} ${sharing.numberOf(run.play.folder)}`,
    () => listExposures(task, scope, target),
  );
  if (exposures.length === 0) return;
  // A step sees only the writes before its time.
  const step = { ...task, scope, time: time - 0.5 };
  const isAddedByAny = sharing.once(() => listArriving(step).length > 0);
  const listMarked = sharing.once(noteLoads(run, exposures, isAddedByAny));
  const effects = sharing.share((host) => {
    const doubts = findEntryDoubts(step, host) ?? (isAddedByAny() ? [ownDoubt] : undefined);
    return doubts ? listMarked().map((change) => ({ change, doubts })) : [];
  });
  run.exposures.push(countWrite({ step, effects, guesses: () => exposures, isShared: true }));
}

/**
 * The roles with variables that the target exposes. Ansible loads an import with the file or role that has it, so imports
 * come first.
 */
function listExposures(
  step: TaskStep,
  { search }: Scope,
  { use, path }: Target,
): readonly Exposure[] {
  const { play, task, run } = step;
  const { project } = run.interpreter;
  if (!task.action.startsWith('include') && !hasLateName(step)) return [];
  const mayImport =
    path !== undefined && project.files.readIf(path, (text) => text.includes('import_'));
  const ofFile = mayImport ? linksOfFile(placeOf(step), search, path) : undefined;
  const links = use ? linksOf(project, play, use) : ofFile;
  const imported = links ? listImports(project, play, links).map((call) => call.use) : [];
  const direct = new Set(use ? [use] : ofFile?.calls.map((call) => call.use));
  return (use ? [...imported, use] : imported)
    .map((role): Exposure => ({
      use: role,
      isNested: !direct.has(role),
      ...exposeRole(project, play, role),
    }))
    .filter(({ defaults, vars }) => defaults.length + vars.length > 0);
}

/** Says whether any host reaches a task that loads a role. */
type IsLoaded = () => boolean;

/**
 * Records the roles that a task loads. The returned function gives `exposures`, with `isRepeated` on each nested import
 * that an earlier task has loaded too.
 */
function noteLoads(
  run: PlayRun,
  exposures: readonly Exposure[],
  isLoaded: IsLoaded,
): () => readonly Exposure[] {
  const { project, keep } = run.interpreter;
  const loadsByUse = keep(run.exposures, noteLoads, () => {
    const imports = listImports(project, run.play, linksOf(project, run.play));
    return new Map(imports.map(({ use }): [RoleUse, IsLoaded[]] => [use, [() => true]]));
  });
  const markers = exposures.map((exposure) => {
    const loads = memo(loadsByUse, exposure.use, () => []);
    const position = loads.push(isLoaded) - 1;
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
    ['name', 'role', 'file'].map((key) => textOf(nodeAt(task.args, key))).find(Boolean) ??
    '';
  return isTemplated(scope.search.resolve?.(name, node) ?? name);
}
