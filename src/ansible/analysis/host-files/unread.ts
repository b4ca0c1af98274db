/** What may set a name that nothing visible sets: a file that was not read, a missing role, or an earlier run. */
import { oncePerObject } from '../../../base/data/memo.js';
import { relativePath } from '../../../base/source/relative-path.js';
import { decisive } from '../../playbooks/describe-read.js';
import type { Project } from '../../playbooks/model.js';
import type { Gap } from '../../playbooks/project-files.js';
import { listDistinctScopes, listTasks } from '../../playbooks/scope-files.js';
import { listAssigned } from '../../playbooks/tasks.js';
import { askView } from '../../plays/magic.js';
import { listLayers } from '../../plays/read.js';
import type { Viewpoint } from '../../plays/trace.js';
import type { Inputs } from './model.js';

export function listUnread(viewpoint: Viewpoint, name: string, isTask: boolean): Inputs {
  const { step, host } = viewpoint;
  const { project, hosts } = step.run.interpreter;
  const { files } = project;
  const gaps = step.run.state.gaps.slice(0, step.run.index + 1).flat();
  const ofPlays = [
    ...gaps.flatMap(({ gap, isMetBy }) => (isMetBy(host) ? gap : [])),
    ...(isTask ? listUnreadLayers(viewpoint) : []),
  ];
  const describe = (path: string): Inputs[number] => {
    const source = files.admits(path) ? files.all.read(path) : undefined;
    return decisive(
      relativePath(project.root, files.system.realPath(path)),
      source?.ok ? source.value.text : '',
    );
  };
  return [
    ...askView(viewpoint, (view) => view.listUnread())
      .split('\n')
      .filter(Boolean)
      .map(describe),
    ...ofPlays.map(({ kind, span }) =>
      kind === 'encrypted' ? describe(span.source.path) : decisive('', ''),
    ),
    ...(hosts.isComplete && !listFacts(project).has(name) ? [] : [decisive('', '')]),
  ];
}

export function listUnreadLayers({ step, host }: Viewpoint): readonly Gap[] {
  const { below, above } = listLayers(step, host, [noName]).possible;
  return [...below, ...above].flatMap(({ gap }) => gap ?? []);
}

/** No variable has it, so only the layers that cannot be read may set it. */
const noName = '\0';

/** The names that any `set_fact` sets. A playbook may be a part of another, and a fact may be cached. */
const listFacts = oncePerObject((project: Project): ReadonlySet<string> => {
  const tasks = listDistinctScopes(project).flatMap((scope) =>
    listTasks(project, scope, (text) => text.includes('set_fact')),
  );
  return new Set(
    tasks
      .flatMap((task) => (task.action === 'set_fact' ? listAssigned(task) : []))
      .map(({ key }) => key),
  );
});
