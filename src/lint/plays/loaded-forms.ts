/**
 * Lists the project's YAML files with their form, which is what Ansible would load each as: a playbook, tasks,
 * handlers, or the metadata of a role. The form decides which keys are valid. A file is listed whether or not a play
 * reaches it.
 */
import { dirname, join } from 'node:path';
import { findDirectUse } from '../../analysis/file-users/loaded-places.js';
import { classifyPath } from '../../ansible/files/path-kind.js';
import { mapsOf } from '../../analysis/playbooks/fields.js';
import type { Project } from '../../analysis/playbooks/model.js';
import { isEvidentPlaybook } from '../../analysis/playbooks/play-signs.js';
import type { Form } from '../../analysis/playbooks/refusals/model.js';
import { oncePerObject } from '../../base/data/memo.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import type { Node } from '../../formats/yaml/node.js';
import { parseTaskSources } from '../conditions/written-conditions.js';

interface LoadedForm {
  readonly root: Node;
  readonly form: Form;
}

export const listLoadedForms = oncePerObject((project: Project): readonly LoadedForm[] =>
  parseTaskSources(project).flatMap((root) => {
    const form = findForm(project, root);
    return form === undefined ? [] : { root, form };
  }),
);

/** What Ansible loads a file as, if its place or an include shows that. */
function findForm(project: Project, root: Node): Form | undefined {
  const { system } = project.files;
  const { path } = root.source;
  const { kind, inner } = classifyPath(project, path);
  const isMain = /^main\.ya?ml$/.test(inner);
  if (kind === 'meta' && isMain)
    return system.kindOf(join(dirname(path), '..', 'tasks')) ? 'metadata' : undefined;
  const isPlaybook = mapsOf(root).some(
    (item) =>
      (nodeAt(item, 'hosts') !== undefined && isEvidentPlaybook(project, item)) ||
      item.entries.some(({ key }) => key.endsWith('import_playbook')),
  );
  if (isPlaybook) return 'playbook';
  if (kind === 'tasks' || kind === 'handlers') return isMain ? kind : 'tasks or handlers';
  return findDirectUse(project, path)?.kind === 'tasks' ? 'tasks or handlers' : undefined;
}
