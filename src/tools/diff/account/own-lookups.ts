/** Finds the lookup plugins of the project itself, whose code may read any variable. */
import { basename, dirname } from 'node:path';
import { indexNames } from '../../../ansible/analysis/name-index.js';
import type { Project } from '../../../ansible/playbooks/model.js';
import { walkProject } from '../../../ansible/playbooks/project-walk.js';
import { byCodePoint } from '../../../base/data/order.js';

/** The names of those that some file calls. */
export function listOwnLookups(project: Project): readonly string[] {
  const { files, root } = project;
  const names = walkProject(files.all, root)
    .files.filter((path) => path.endsWith('.py') && basename(dirname(path)).includes('lookup'))
    .filter((path) => !files.isInstalled(path))
    .map((path) => basename(path, '.py'))
    .filter((name) => /^[a-z]\w*$/i.test(name));
  const isCalled = (name: string): boolean => {
    const call = new RegExp(
      String.raw`\b(?:lookup|query|q)\s*\(\s*\\?["']{1,2}(?:\w+\.\w+\.)?${name}\b|\bwith_${name}:`,
    );
    return indexNames(project)
      .list(name, nothingElse)
      .some((path) => files.readIf(path, (text) => call.test(text)) !== undefined);
  };
  return [...new Set(names)].filter(isCalled).sort(byCodePoint);
}

const nothingElse = (): boolean => false;
