/**
 * Finds the files of a project that have plays or tasks, and lists the conditions in them, whether or not a play
 * reaches them. A condition is the value of `when`, `changed_when`, `failed_when`, `until`, or the `that` of `assert`.
 */
import { basename, dirname, join } from 'node:path';
import { findDirectUse, findLoadedUse } from '../../analysis/file-users/loaded-places.js';
import { listProjectFiles } from '../../analysis/playbooks/all-files.js';
import { itemsOf, mapsOf } from '../../analysis/playbooks/fields.js';
import type { Project } from '../../analysis/playbooks/model.js';
import type { Gap, TextTest } from '../../analysis/playbooks/project-files.js';
import { readTasks, listTaskLists, type WrittenTasks } from '../../analysis/playbooks/tasks.js';
import { memo, oncePerObject, oncePerKey } from '../../base/data/memo.js';
import { isWithin } from '../../base/source/relative-path.js';
import type { Source } from '../../base/source/source.js';
import { findHome } from '../../formats/ansible-config/read-config.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import type { Node } from '../../formats/yaml/node.js';
import { classifyPath, liesIn } from '../../ansible/files/path-kind.js';
import { resultKeywords } from '../../analysis/catalog/keywords.js';
import { assertionsOf } from '../../analysis/catalog/result-scope.js';

/** The conditions of one keyword. Ansible stops at the first that is false. */
export interface Conditions {
  readonly keyword: string;
  readonly value: Node;
  /** The play and the blocks around it, outermost first, and then its own task, block or role entry. */
  readonly owners: readonly Node[];
}

const keywords = ['when', ...resultKeywords];

/**
 * The files that may have plays, tasks or the dependencies of a role. The files of another project, which has its own
 * `ansible.cfg`, count only if a play loads them.
 */
export const listTaskSources = oncePerObject((project: Project): readonly Source[] => {
  const { files } = project;
  const isOfOtherProject = createProjectTest(project);
  const paths = listProjectFiles(project).filter(
    (path) =>
      /\.ya?ml$/.test(path) &&
      (!isOfOtherProject(dirname(path)) || findLoadedUse(project, path)) &&
      !liesIn(project, path, 'files', 'templates'),
  );
  // `readIf` gives a file only if its text passes the test. Plays and tasks are lists, but `meta/main.yml` is a map.
  return [...new Set(paths.map(files.realPath))].flatMap(
    (path) => files.readIf(path, (text) => startsWithItem(text) || isOfRole(project, path)) ?? [],
  );
});

/** Returns a test for the folders whose nearest `ansible.cfg` is that of another project. */
function createProjectTest({ files, root }: Project): (folder: string) => boolean {
  // Undefined if the project has no `ansible.cfg` of its own. No folder then counts as another project.
  const ownConfigFolder = findHome(files.all.config());
  const isOfOtherProject = oncePerKey((folder): boolean => {
    if (
      ownConfigFolder === undefined ||
      !isWithin(root, folder) ||
      files.realPath(ownConfigFolder) === folder
    )
      return false;
    // A role may have an `ansible.cfg` for its own tests, which does not make it a project.
    const startsProject =
      files.isFile(join(folder, 'ansible.cfg')) && basename(dirname(folder)) !== 'roles';
    // Any other folder belongs to the same project as its parent.
    return startsProject || (folder !== root && isOfOtherProject(dirname(folder)));
  });
  return isOfOtherProject;
}

/** Whether a file is `meta/main.yml`, or lies directly in `tasks/` or `handlers/`. */
function isOfRole(project: Project, path: string): boolean {
  const { kind, inner } = classifyPath(project, path);
  if (kind === 'meta') return /^main\.\w+$/.test(inner);
  return (kind === 'tasks' || kind === 'handlers') && inner === basename(path);
}

/** Whether a YAML text is a list: its first character after comments, directives and `---` is `-` or `[`. */
export function startsWithItem(text: string): boolean {
  return ['-', '['].includes(/^[ \t]*(?!---|[#%\s])(.)/m.exec(text)?.[1] ?? '');
}

/** All conditions in the project. */
export const listConditions = oncePerObject((project: Project): readonly Conditions[] =>
  parseTaskSources(project, mayHaveCondition).flatMap(listInFile),
);

const listInFile = oncePerObject((root: Node) =>
  listTaskLists(root).flatMap((list) => listInTasks(root, list)),
);

/** The playbooks and files of tasks whose text passes the test. */
export function parseTaskSources(project: Project, test?: TextTest): readonly Node[] {
  return listTaskSources(project).flatMap((source) => {
    const { root } = project.files.parseIf(source.path, test);
    if (root === undefined) return [];
    // Other lists are data, unless a play loads them as tasks.
    const hasPlaysOrTasks =
      liesIn(project, source.path, 'tasks', 'handlers', 'meta') ||
      looksLikeTasks(root) ||
      findDirectUse(project, source.path)?.kind === 'tasks';
    return hasPlaysOrTasks ? root : [];
  });
}

/** Matches keywords such as `register`, a few modules, and full names such as `ansible.builtin.copy`. */
const keyOfAnsible =
  /^(?:hosts|import_playbook|block|register|become|delegate_to|loop|with_\w+|\w+_when|debug|fail|shell|\w+\.\w+\.\w+)$/;

/**
 * Whether a list has a key or a module that only Ansible has. `when` is not enough, since data and the pipelines of
 * other tools have it too.
 */
function looksLikeTasks(root: Node): boolean {
  return (
    mapsOf(root).some(({ entries }) => entries.some(({ key }) => keyOfAnsible.test(key))) ||
    readTasks(root).some(({ action }) => action !== '')
  );
}

/** The files of tasks, handlers and metadata that cannot be read, each as a `Gap` that says why. */
export function listUnreadTasks(project: Project): readonly Gap[] {
  return listTaskSources(project).flatMap(
    ({ path }) => (isOfRole(project, path) ? project.files.parseIf(path).gap : undefined) ?? [],
  );
}

/** A quick test for a text with `when:`, `"until":` or `that=`. It also matches `changed_when:` and `failed_when:`. */
function mayHaveCondition(text: string): boolean {
  return /(?:when|until|that)["']? *[:=]/.test(text);
}

/**
 * The conditions of the tasks, of their blocks, and of the entries in `roles` or, in `meta/main.yml`, `dependencies`.
 */
function listInTasks(root: Node, { play, tasks }: WrittenTasks): readonly Conditions[] {
  const outer = play ? [play] : [];
  const roles = play ? nodeAt(play, 'roles') : nodeAt(root, 'dependencies');
  // Maps each task, block and role entry to the blocks around it. Blocks are known only through their tasks: a task in
  // the blocks A and B gives A → [], B → [A] and itself → [A, B].
  const blocksOf = new Map<Node, readonly Node[]>(itemsOf(roles).map((entry) => [entry, []]));
  for (const { blocks, node } of tasks)
    for (const [index, owner] of [...blocks, node].entries())
      memo(blocksOf, owner, () => blocks.slice(0, index));
  const ofKeywords = [...blocksOf].flatMap(([owner, blocks]) =>
    keywords.flatMap((keyword) => {
      const value = nodeAt(owner, keyword);
      return value === undefined ? [] : { keyword, value, owners: [...outer, ...blocks, owner] };
    }),
  );
  const asserted = tasks.flatMap((task) => {
    const { blocks, node } = task;
    const value = assertionsOf(task);
    return value ? { keyword: 'that', value, owners: [...outer, ...blocks, node] } : [];
  });
  return [...ofKeywords, ...asserted];
}
