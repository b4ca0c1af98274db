/** Which hosts a file is rendered or copied for, if a variable chooses it. */
import { basename } from 'node:path';
import type { Play } from '../playbooks/model.js';
import { isTemplated } from '../jinja/name-pattern.js';
import { listFilesOfPlays } from '../playbooks/reads.js';
import { nameOfFile } from '../playbooks/tasks.js';
import type { Verdict } from '../playbooks/value.js';
import { appliesTo, type Plays } from './open-plays.js';
import { getsTo, listNamedFiles, listSteps, type PlayRun, type Step } from './steps.js';
import { liesIn } from '../../ansible/files/path-kind.js';

/**
 * Those of the `hosts` for which a task of the play may name the file. They all stay unless a name with a
 * template leads to it, or if a task or template has its name written out.
 */
export function narrowToRenderers(
  plays: Plays,
  play: Play,
  hosts: readonly string[],
  path: string,
): readonly string[] {
  const { project, inventory } = plays;
  const { system } = project.files;
  const target = system.realPath(path);
  const isWrittenIn = (file: string): boolean =>
    !liesIn(project, file, 'defaults', 'vars') &&
    system.realPath(file) !== target &&
    project.files.readIf(file, (text) => text.includes(basename(path))) !== undefined;
  if (listFilesOfPlays(project).some(isWrittenIn)) return hosts;
  const judge = (host: string): Verdict => {
    const results = plays
      .listPlanned(play)
      .flatMap((planned) => (appliesTo(planned, host) === 'no' ? [] : listChoosers(planned.run())))
      .flatMap((step) => (getsTo(step, host) === 'no' ? [] : listNamedFiles(step, host)));
    if (results.some(({ paths }) => paths.some((own) => system.realPath(own) === target)))
      return 'yes';
    return results.some(({ isOpen }) => isOpen) ? 'may' : 'no';
  };
  const listed = new Set(inventory.listHosts());
  const verdicts = hosts.map((host) => (listed.has(host) ? judge(host) : 'may'));
  return verdicts.includes('yes')
    ? hosts.filter((_host, index) => verdicts[index] !== 'no')
    : hosts;
}

function listChoosers(run: PlayRun): readonly Step[] {
  return run.interpreter.keep(run, listChoosers, () =>
    listSteps(run.steps, ({ text }) => /\bsrc\b[^\n]*\{\{/.test(text)).filter(
      ({ task }) =>
        task !== undefined &&
        /^(?:template|copy)$/.test(task.action) &&
        isTemplated(nameOfFile(task)),
    ),
  );
}
