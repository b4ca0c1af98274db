/**
 * Recognises the include of an optional file, for which `stat` looks first:
 *
 *     - local_action: stat path=hooks/{{ inventory_hostname }}.yml
 *       register: hook
 *     - include_tasks: "{{ hook.stat.path }}"
 *       when: hook.stat.exists
 */
import { basename, resolve } from 'node:path';
import { textOf } from '../playbooks/fields.js';
import { explainKeptOut } from '../playbooks/ignore-files.js';
import { listBases } from '../playbooks/locate-files.js';
import type { Gap } from '../playbooks/project-files.js';
import { resolveOne } from '../playbooks/resolve-name.js';
import { findLoop, includesTasks, nameOfFile } from '../playbooks/tasks.js';
import { placeOf } from '../plays/find-files.js';
import { variablesAt } from '../plays/read.js';
import type { Step } from '../plays/trace.js';
import { callOf, findLastRegister } from './keywords.js';
import { listWhens } from './refused-conditions.js';

/**
 * Whether a file that a task (`step`) cannot read is an optional one, which the project lacks for this host. `gap` is
 * the note about that file. The include then reads nothing. A file that Git ignores does not count, since it may exist
 * on the machine that runs the play.
 */
export function isAbsentOption(gap: Gap, step: Step, host: string): boolean {
  const { task } = step;
  // The file may be in a submodule that is not checked out, and an import is loaded whatever its `when` says.
  if (task === undefined || gap.submodule !== undefined || task.action.startsWith('import'))
    return false;
  if (!includesTasks(task) && task.action !== 'include_vars') return false;
  const subfolder = includesTasks(task) ? 'tasks' : 'vars';
  const written = nameOfFile(task).replaceAll(' ', '');
  return listGuardingResults(step).some((result) => {
    const path = findTestedPath(step, host, result);
    if (path === undefined) return false;
    // The task takes the path from the result of `stat`, or else writes the name of the same file again.
    if (written === `{{${result}.stat.path}}`) return isAbsent(step, subfolder, path);
    return (
      gap.kind === 'missing-file' &&
      basename(gap.name) === basename(path) &&
      isAbsent(step, subfolder, gap.name)
    );
  });
}

/**
 * Matches `hook.stat.exists` and captures `hook`. `|bool`, `|default(false)` or `==true` may follow. The text must have
 * no white space.
 */
const existenceTest =
  /^\(?(\w+)\.stat\.(?:exists|isreg)(?:\|bool|\|d(?:efault)?\([Ff]alse\)|(?:==|is)[Tt]rue)*\)?$/;

/** The registered results that must have found their file for a step to run. */
function listGuardingResults(step: Step): readonly string[] {
  // With `or`, `if` or `not`, the task may run although the file is missing.
  return listWhens(step)
    .flatMap((condition) => textOf(condition) ?? [])
    .filter((code) => !/\b(?:or|if|not)\b/.test(code))
    .flatMap((code) => code.split(/\band\b/))
    .flatMap((operand) => existenceTest.exec(operand.replaceAll(/\s/g, ''))?.[1] ?? []);
}

/** The `path` of the `stat` that has last registered a result before a step. Undefined if it is not known. */
function findTestedPath(step: Step, host: string, result: string): string | undefined {
  const stat = findLastRegister(step, result)?.step;
  if (stat?.task === undefined || findLoop(stat.task) !== undefined) return undefined;
  const { module, entries } = callOf(stat.task);
  const written = textOf(entries.find(({ key }) => key === 'path')?.value);

  if (module !== 'stat' || written === undefined) return undefined;
  const { text, reach } = resolveOne(variablesAt({ step: stat, host }), written, stat.node);
  return reach === 'known' ? text : undefined;
}

/** Whether a file is certainly absent from each path at which Ansible looks for it. */
function isAbsent(step: Step, subfolder: string, name: string): boolean {
  const { project } = step.run;
  // `explainKeptOut` says why a file may exist elsewhere although this checkout lacks it, as an ignored one may.
  const isAbsentAt = (path: string): boolean =>
    !project.files.exists(path) && explainKeptOut(project, path) === undefined;
  return (
    !name.startsWith('~') &&
    listBases(placeOf(step), subfolder, name).every((base) => isAbsentAt(resolve(base, name)))
  );
}
