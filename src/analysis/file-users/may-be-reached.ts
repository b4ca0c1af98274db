/**
 * A quick test for whether Ansible may use a file at all, such as a page of documentation, without reading any play. It
 * follows the files that may name it, as `file-users.ts` does, until it comes to one that Ansible may load. It may say
 * yes too often, but never too seldom.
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

/** Settings, plugins and requirements. */
const ofAnsible = /\.(?:cfg|py|ps1)$|(?:requirements[^/]*|galaxy)\.ya?ml$/;

/** `sources` are the files of the inventory. Links and submodules always count. */
export function mayBeReached(
  all: Files,
  root: string,
  sources: readonly string[],
  path: string,
): boolean {
  const { system } = all;
  const chain = new Set([path]);
  const listNamers = all.keep(mayBeReached, [root, ...sources].join('\n'), () =>
    openNamersWithoutPlays(all, root, sources),
  );
  for (const file of chain) {
    const isPlain = system.kindOf(file) === 'file' && system.realPath(file) === file;
    const { kind, role, isInRoles } = classifyPath({ files: all, root }, file);
    // A role also finds files in the roles that call it, which only the plays show.
    const isOfRole = (isInRoles || role !== undefined) && !/\.(?:md|rst)$/.test(file);
    const mayBeLoaded =
      kind !== 'other' || isOfRole || ofAnsible.test(file) || sources.includes(file);
    if (!isPlain || !isWithin(root, file) || mayBeLoaded || isPlaybook(all, file)) return true;
    if (listLinkedPaths(all, root, file).length > 0) return true;
    for (const namer of listNamers(file)) chain.add(namer.file);
  }
  return false;
}

/** The plays are not known, so a relative name may start beside any playbook or source. */
function openNamersWithoutPlays(
  all: Files,
  root: string,
  sources: readonly string[],
): (path: string) => readonly Namer[] {
  const place = { files: all, root };
  const { files } = walkProject(all, root);
  const folders = once(() => [
    ...new Set([
      root,
      ...[...sources, ...files.filter((file) => isPlaybook(all, file))].map((file) =>
        dirname(file),
      ),
    ]),
  ]);
  // Ansible also loads JSON, and files without the ending of YAML.
  const listOthers = (): readonly string[] => [
    ...sources,
    ...files.filter(
      (file) =>
        file.endsWith('.json') ||
        liesIn(place, file, 'tasks', 'handlers', 'meta', 'defaults', 'vars'),
    ),
  ];
  return openNamers(all, root, listOthers, (file) => ({
    role: classifyPath(place, file).role,
    outerRoles: [],
    folders: folders(),
  }));
}

/** A YAML file that cannot be read counts too. */
export function isPlaybook(all: Files, path: string): boolean {
  if (!/\.ya?ml(?:\.sample)?$/.test(path)) return false;
  const source = readSource(all, path);
  return source === undefined || looksLikePlaybook(source.text);
}
