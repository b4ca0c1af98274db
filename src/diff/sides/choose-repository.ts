/**
 * Decides in which Git repository `diff` resolves its revisions. Usually there is only one. But the inventory may be in
 * a repository of its own, such as a submodule or a clone beside the playbooks. The choice is then between that one and
 * the *project*, which is the repository of the working directory.
 */
import { resolve } from 'node:path';
import { fail, ok, type Result } from '../../base/data/result.js';
import { readForeign } from '../../base/git/foreign-paths.js';
import {
  findRepository,
  isShallow,
  openRepository,
  type GitFailure,
  type Repository,
} from '../../base/git/repository.js';
import type { System } from '../../base/platform/system.js';
import { displayName, runFolder } from '../../base/source/display-name.js';
import { isWithin, relativePath } from '../../base/source/relative-path.js';
import type { Remainder } from '../model/comparison.js';
import type { DiffOperand } from './operands.js';
import { commitsOf } from './revision-range.js';
import { type Machine, findOtherRepository } from './snapshots.js';
import { hasPlaybooks } from './no-inventory.js';

/** What the review is to be about, and who reads it. */
export interface Purpose {
  /** True for `--tasks`, `--files` and `--fail-on`. */
  readonly asksForTasks: boolean;
  /** The values of `--playbook`. */
  readonly playbooks: readonly string[];
  /** True for Markdown. A published review must show nothing that is kept out of the repository. */
  readonly isPublished?: boolean;
}

interface RepositoryRequest extends Purpose {
  /** The absolute paths of the inventories. */
  readonly paths: readonly string[];
  /** The revisions or paths on the command line. */
  readonly operands: readonly DiffOperand[];
  /** True if the user has pointed to the inventory, as with `-i`. */
  readonly isNamed: boolean;
  /** True if the project may be compared with an inventory that is in no repository. */
  readonly mayLackHistory: boolean;
}

export async function chooseRepository(
  machine: Machine,
  request: RepositoryRequest,
): Promise<Result<Repository, GitFailure>> {
  const { system } = machine;
  const { paths } = request;
  const projectFolder = system.realPath(runFolder(system));
  const aroundInventory = await findRepository(system, paths[0] ?? projectFolder);
  if (aroundInventory.ok && aroundInventory.value.repository.root === projectFolder)
    return ok(aroundInventory.value.repository);
  const project = await openRepository(system, projectFolder);
  // The inventory is in no repository.
  if (!aroundInventory.ok) return project.ok && request.mayLackHistory ? project : aroundInventory;
  const ofInventory = aroundInventory.value.repository;
  // There is no choice if the working directory is in no repository, or belongs to that of the inventory.
  if (!project.ok || (await belongsTo(system, ofInventory, projectFolder))) return ok(ofInventory);
  // The first path has led to `ofInventory`. If any other lies outside it, only the project can hold them all.
  const holdsAll = paths
    .slice(1)
    .every((path) => isWithin(ofInventory.root, system.realPath(path)));
  return holdsAll ? await chooseBetween(machine, project.value, ofInventory, request) : project;
}

/** Whether a path lies in a repository or in one of its submodules, and not in a separate clone inside them. */
async function belongsTo(system: System, repository: Repository, path: string): Promise<boolean> {
  // `readForeign` gives a test for all other paths.
  return !(await readForeign(system, repository))(path);
}

/**
 * Chooses between the project and the inventory's own repository. The project is meant if the playbooks that are
 * compared are there, or if the inventory is a submodule that the user has not named. Otherwise the inventory's
 * repository is meant. If the one that is meant lacks the revisions, the other may be taken.
 */
async function chooseBetween(
  machine: Machine,
  project: Repository,
  ofInventory: Repository,
  request: RepositoryRequest,
): Promise<Result<Repository, GitFailure>> {
  const { system } = machine;
  const { operands } = request;
  const isSubmodule = await belongsTo(system, project, ofInventory.root);
  // An operand of the form `REVISION:PATH` asks for the inventory's repository.
  const hasPath = operands.some((operand) => 'path' in operand && operand.path !== undefined);
  const isAboutProject =
    !hasPath &&
    ((isSubmodule && !request.isNamed) || comparesPlaysOf(machine, project, ofInventory, request));
  // If the project is meant and merely lacked a revision, comparing the inventory's repository instead would let any
  // edit of the project pass. So that fallback exists only for a submodule, and not in a shallow clone.
  if (isAboutProject && (!isSubmodule || (await isShallow(project)))) return ok(project);
  // A published review must not even show the names of the changed files of another repository.
  if (!isSubmodule && request.isPublished) {
    if (!hasPath && !request.asksForTasks) return ok(project);
    return fail({
      problem: `\`${displayName(system, ofInventory.root)}\` is another Git repository, so Markdown does not show it`,
      help: 'run the command there, or omit `--markdown`',
    });
  }
  if (hasPath) return ok(ofInventory);
  const [meant, fallback] = isAboutProject ? [project, ofInventory] : [ofInventory, project];
  // Take the first one that has the revisions. If neither does, the caller reports that for the one that is meant.
  for (const repository of [meant, fallback])
    if ((await commitsOf(repository, operands, false)).ok) return ok(repository);
  return ok(meant);
}

/** Whether tasks or files are compared, and their playbooks are in the project and not beside the inventory. */
function comparesPlaysOf(
  { system, analysis: { files } }: Machine,
  project: Repository,
  ofInventory: Repository,
  { asksForTasks, playbooks, isNamed }: RepositoryRequest,
): boolean {
  if (!asksForTasks) return false;
  const isInProject = (playbook: string): boolean => {
    const path = system.realPath(resolve(system.cwd, playbook));
    const isInNestedInventory =
      isWithin(project.root, ofInventory.root) && isWithin(ofInventory.root, path);
    return isWithin(project.root, path) && !isInNestedInventory;
  };
  if (playbooks.length > 0) return playbooks.some(isInProject);
  // For an inventory that the user has named, the project's playbooks are meant only if its own repository has none.
  return !isNamed || (!hasPlaybooks(files, ofInventory.root) && hasPlaybooks(files, project.root));
}

/**
 * Adds a remark to a review if the user is in another repository than the compared one. Otherwise "no differences"
 * would seem to speak for that one.
 */
export async function doubtOtherRepository<Findings extends Pick<Remainder, 'doubts'>>(
  system: System,
  compared: Repository | undefined,
  findings: Findings,
): Promise<Findings> {
  if (compared === undefined || (await findOtherRepository(system, compared)) === undefined)
    return findings;
  const name = relativePath(system.realPath(system.cwd), compared.root);
  return { ...findings, doubts: [...findings.doubts, { kind: 'other-repository', name }] };
}
