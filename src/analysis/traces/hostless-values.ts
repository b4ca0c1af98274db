/**
 * Lists the values that Ansible evaluates while it loads a play: `hosts`, `serial`, and the names of roles and imports.
 * It has no host then, so `import_tasks: "{{ flavour }}.yml"` does not see a `flavour` from the inventory.
 */
import type { Node } from '../../formats/yaml/node.js';
import type { Play, Project } from '../playbooks/model.js';
import { textAt } from '../playbooks/nodes.js';
import { listDistinctScopes, listTasks, listVarsFiles } from '../playbooks/scope-files.js';
import { listLoaded } from './find-readers.js';

/** Whether a file may have an `import_tasks` or `import_role` with a template. Others are not parsed. */
const importsByTemplate = (text: string): boolean =>
  /import_(?:tasks|role)\b[^]{0,200}?\{\{/.test(text);

export function listHostless(project: Project): readonly Node[] {
  // A play is left out if one of its files of variables cannot be read, as an encrypted one, since that may set any
  // name.
  const isReadable = (play: Play): boolean =>
    listVarsFiles(project, play).every((path) => project.files.parseIf(path).gap === undefined);
  // The services of a typed inventory count as plays too, but are not written as such.
  const plays = project.plays.filter((play) => play.service === undefined && isReadable(play));
  const tasks = listDistinctScopes(project, plays).flatMap((scope) =>
    listTasks(project, scope, importsByTemplate),
  );
  return [
    // An `import_playbook` whose name is a template was not followed, and is known only from its note in `gaps`.
    ...project.gaps.flatMap(({ kind, name, span }) =>
      kind === 'templated' ? textAt(span, name) : [],
    ),
    ...plays.flatMap(({ node }) => listLoaded({ node, task: undefined })),
    ...tasks.flatMap((task) => listLoaded({ node: task.node, task })),
  ];
}
