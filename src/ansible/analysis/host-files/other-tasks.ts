/** What the tasks that write no file of their own read on each host, such as `user` or `lineinfile`. */
import type { Span } from '../../../base/source/source.js';
import { nodeAt } from '../../../formats/yaml/look-up.js';
import { textOf } from '../../playbooks/fields.js';
import { otherHost } from '../../plays/hosts.js';
import { findTaskDoubts } from '../../plays/loops.js';
import type { Step, TaskStep } from '../../plays/trace.js';
import type { Plays } from '../plays/open-plays.js';
import { isWork, listSteps } from '../plays/steps.js';
import type { TaskChoice } from './choose-tasks.js';
import { openCatalog, type CatalogQuestion } from '../catalog/catalog.js';
import { openRenderer } from './contents.js';
import type { Inputs } from './model.js';
import { writesFiles } from './task-files.js';

export interface OtherTask {
  readonly span: Span;
  readonly name: string | undefined;
  /** For each host that may run it. The implicit `localhost` counts if nothing is known about it. */
  readonly inputs: ReadonlyMap<string, Inputs>;
}

export function listOtherTasks(
  plays: Plays,
  question: CatalogQuestion,
  tasks: TaskChoice,
): readonly OtherTask[] {
  const { interpreter, planned, access, engineOf } = openCatalog(plays, question);
  return planned
    .filter(({ play }) => tasks.hasPlay(play))
    .flatMap((one) => {
      const [run, engine] = [one.run(), () => engineOf(one.run())];
      const steps = listSteps(run.steps, tasks.hasFile).filter(changesHost).filter(tasks.hasStep);
      return steps.map((step): OtherTask => {
        const trace = interpreter.sharing.share((host) => {
          if (findTaskDoubts(step, host) === undefined) return undefined;
          const { scopes } = openRenderer(access, engine(), step);
          return engine().evaluate(() => scopes.traceTask({ step, host }));
        });
        const inputs = [...(step.scope.hosts ?? run.listHosts())].flatMap((host) => {
          const own = trace(host);
          return own === undefined ? [] : [[host === otherHost ? 'localhost' : host, own] as const];
        });
        return {
          span: step.node,
          name: textOf(nodeAt(step.node, 'name')),
          inputs: new Map(inputs),
        };
      });
    });
}

function changesHost(step: Step): step is TaskStep {
  const onlyReports = step.task?.node.entries.some(({ key }) =>
    /(?:^|\.)(?:debug|assert|fail|hosts)$/.test(key),
  );
  return isWork(step) && !writesFiles(step) && onlyReports === false;
}
