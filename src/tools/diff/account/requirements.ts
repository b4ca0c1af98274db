/** Finds the file with which `ansible-galaxy` would install a missing role. */
import { join } from 'node:path';
import type { Project } from '../../../ansible/playbooks/model.js';
import type { Gap } from '../../../ansible/playbooks/project-files.js';
import { oncePerObject } from '../../../base/data/memo.js';
import { displayName } from '../../../base/source/display-name.js';
import { pathAndParents } from '../../../base/source/path-and-parents.js';
import { isWithin } from '../../../base/source/relative-path.js';

/** The display name of the first file of requirements that names the role or its collection. */
export function findRequirements(project: Project, { kind, name, span }: Gap): string | undefined {
  if (kind !== 'missing-role') return undefined;
  const collection = /^(\w+\.\w+)\./.exec(name)?.[1];
  // With the keyword `collections`, a short name may be in any collection that its file names.
  const hasKeyword = !name.includes('.') && span.source.text.includes('collections:');
  const keywords = hasKeyword ? (span.source.text.match(/\b\w+\.\w+\b/g) ?? []) : [];
  const names = [name, collection ?? name, ...keywords];
  return listRequirements(project).find(({ words }) => names.some((word) => words.has(word)))?.file;
}

/** The files beside the playbooks and above them, also in `roles/`, `collections/` and `requirements/`. */
const listRequirements = oncePerObject(({ root, plays, files }: Project) => {
  const homes = [...new Set(plays.map(({ folder }) => folder.path))]
    .flatMap((folder) => pathAndParents(folder))
    .filter((folder) => isWithin(root, folder));
  return [...new Set([root, ...homes])]
    .flatMap((home) => ['', 'roles', 'collections', 'requirements'].map((name) => join(home, name)))
    .flatMap((folder) => files.listNames(folder).map((name) => join(folder, name)))
    .filter((path) => /requirements[/\\]?[^/\\]*\.ya?ml$/.test(path.slice(root.length)))
    .map((path) => {
      const text = files.readIf(path, () => true)?.text.replaceAll(/#.*/g, '') ?? '';
      // A role from Git has the name of its repository.
      const words = (text.match(/[\w.-]+/g) ?? []).map((word) => word.replace(/\.git$/, ''));
      return { file: displayName(files.system, path), words: new Set(words) };
    });
});
