/**
 * A quick test for whether Ansible may use a file at all, without reading any play. It may say yes too often, but never
 * too seldom.
 *
 * `docs/setup.md` is not used, unless another file may name it, as a task with `src: ../docs/setup.md` does. Such a
 * place is a *namer*. The test follows the namers of a file, and their namers, until it comes to a file that Ansible
 * may load.
 */
import { dirname } from 'node:path';
import { once } from '../../base/data/memo.js';
import { isWithin } from '../../base/source/relative-path.js';
import { looksLikePlaybook } from '../../ansible/files/file-kind.js';
import type { Files } from '../../ansible/files/files.js';
import { readSource } from '../playbooks/project-files.js';
import { walkProject } from '../playbooks/project-walk.js';
import { openNamers, type Namer } from './file-namers.js';
import { listLinkedPaths } from './linked-paths.js';
import { liesIn, classifyPath } from '../../ansible/files/path-kind.js';

/** Settings, plugins and requirements, such as `ansible.cfg`, `filters.py` and `requirements.yml`. */
const settingsOrPlugin = /\.(?:cfg|py|ps1)$|(?:requirements[^/]*|galaxy)\.ya?ml$/;

/** `sources` are the files of the inventory. Links and submodules always count. */
export function mayBeReached(
  allFiles: Files,
  root: string,
  sources: readonly string[],
  path: string,
): boolean {
  const { system } = allFiles;
  const filesToCheck = new Set([path]);
  // `keep` caches the search until a file changes.
  const listNamers = allFiles.keep(mayBeReached, [root, ...sources].join('\n'), () =>
    openNamersWithoutPlays(allFiles, root, sources),
  );
  // The set grows while it is read.
  for (const file of filesToCheck) {
    const isRegularFile = system.kindOf(file) === 'file' && system.realPath(file) === file;
    const { kind, role, isInRoles } = classifyPath({ files: allFiles, root }, file);
    // A role also finds files in the roles that call it, which only the plays show.
    const isOfRole = (isInRoles || role !== undefined) && !/\.(?:md|rst)$/.test(file);
    // The `kind` is `other` if the path alone shows no use of the file.
    const mayBeLoaded =
      kind !== 'other' || isOfRole || settingsOrPlugin.test(file) || sources.includes(file);
    if (!isRegularFile || !isWithin(root, file) || mayBeLoaded || isPlaybook(allFiles, file))
      return true;
    // A symbolic link gives the file another path, under which it may be loaded.
    if (listLinkedPaths(allFiles, root, file).length > 0) return true;
    for (const namer of listNamers(file)) filesToCheck.add(namer.file);
  }
  return false;
}

/**
 * Returns a function that lists the namers of a file. The plays are not known, so a relative name may start beside any
 * playbook or source.
 */
function openNamersWithoutPlays(
  allFiles: Files,
  root: string,
  sources: readonly string[],
): (path: string) => readonly Namer[] {
  const place = { files: allFiles, root };
  const { files } = walkProject(allFiles, root);
  const listStartFolders = once(() => [
    ...new Set([
      root,
      ...[...sources, ...files.filter((file) => isPlaybook(allFiles, file))].map((file) =>
        dirname(file),
      ),
    ]),
  ]);
  // Ansible also loads JSON, and files without the ending of YAML.
  const listAlsoLoaded = (): readonly string[] => [
    ...sources,
    ...files.filter(
      (file) =>
        file.endsWith('.json') ||
        liesIn(place, file, 'tasks', 'handlers', 'meta', 'defaults', 'vars'),
    ),
  ];
  return openNamers(allFiles, root, listAlsoLoaded, (file) => ({
    role: classifyPath(place, file).role,
    outerRoles: [],
    folders: listStartFolders(),
  }));
}

/** Whether a YAML file looks like a playbook. A file that cannot be read counts too. */
export function isPlaybook(allFiles: Files, path: string): boolean {
  if (!/\.ya?ml(?:\.sample)?$/.test(path)) return false;
  const source = readSource(allFiles, path);
  return source === undefined || looksLikePlaybook(source.text);
}
