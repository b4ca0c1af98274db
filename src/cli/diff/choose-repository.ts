/** Decides whose revisions `diff` compares if the inventory is a Git repository of its own inside that of the project. */
import { listSubmodules } from '../../base/git/changed-files.js';
import { openRepository, type Repository } from '../../base/git/repository.js';
import { readIgnored } from '../../base/git/unignored-tree.js';
import { notify } from '../../base/platform/notices.js';
import type { System } from '../../base/platform/system.js';
import { displayName, runFolder } from '../../base/source/display-name.js';
import { isWithin } from '../../base/source/relative-path.js';
import type { Depth } from '../../tools/diff/comparison.js';
import type { DiffOperand } from '../../tools/diff/sides/operands.js';
import { commitsOf } from '../../tools/diff/sides/revision-range.js';
import type { Machine } from '../../tools/diff/sides/snapshots.js';
import { hasPlaybooks } from '../../tools/diff/stand-ins/no-inventory.js';

interface Request {
  readonly operands: readonly DiffOperand[];
  /** True if the user has pointed to the inventory, as with `-i`. */
  readonly isNamed: boolean;
  readonly depth: Depth;
}

/**
 * `own` is the repository of the inventory. The project's is meant if the question is about its tasks. It is also the
 * default for a submodule, since its revisions record both. If the meant one lacks the revisions, the other is taken,
 * except for the tasks of a project that names its inventory itself: a gate in a shallow clone must not pass that way.
 */
export async function chooseRepository(
  { system, analysis: { files } }: Machine,
  own: Repository,
  { operands, isNamed, depth }: Request,
): Promise<Repository> {
  if (operands.some((operand) => operand.kind === 'revision' && operand.path !== undefined))
    return own;
  const project = await findOtherRepository(system, own);
  if (project === undefined || !isWithin(project.root, own.root)) return own;
  const submodules = await listSubmodules(system, project);
  const isSubmodule = submodules.some(({ root }) => isWithin(root, own.root));
  // To the project, a clone that it neither records nor ignores would look like an added inventory.
  if (!isSubmodule && (await readIgnored(system, project))?.(own.root) !== true) return own;
  const isAboutTasks =
    depth !== 'values' &&
    hasPlaybooks(files, system.realPath(runFolder(system))) &&
    !(isNamed && hasPlaybooks(files, own.root));
  if (isAboutTasks && !isNamed) return project;
  const [meant, other] =
    isAboutTasks || (isSubmodule && !isNamed) ? [project, own] : [own, project];
  for (const repository of [meant, other])
    if ((await commitsOf(repository, operands, false)).ok) return repository;
  return meant;
}

/** "No differences" in the inventory's repository must not seem to speak for the one that the user is in. */
export async function noteOtherRepository(
  system: System,
  compared: Repository | undefined,
): Promise<void> {
  if (compared === undefined || (await findOtherRepository(system, compared)) === undefined) return;
  const name = displayName(system, compared.root);
  notify(system, `using the Git repository \`${name}\`; edits outside it are not compared`);
}

/** That of the working directory, unless this is inside `own`. */
async function findOtherRepository(
  system: System,
  own: Repository,
): Promise<Repository | undefined> {
  if (isWithin(own.root, system.realPath(system.cwd))) return undefined;
  const opened = await openRepository(system, system.cwd);
  return opened.ok ? opened.value : undefined;
}
