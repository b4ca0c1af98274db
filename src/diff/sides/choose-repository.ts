/**
 * Decides whose revisions `diff` compares, for one inventory and for several: those of the *project*, which is the
 * repository of the working directory, or those of another repository that holds the inventory.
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
import type { SideOptions } from './choice.js';
import type { DiffOperand } from './operands.js';
import { commitsOf } from './revision-range.js';
import type { Machine } from './snapshots.js';
import { hasPlaybooks } from './no-inventory.js';

/** What the review is to be about, and who reads it. */
export interface Purpose {
  readonly asksForTasks: boolean;
  /** The values of `--playbook`. */
  readonly playbooks: readonly string[];
  readonly isPublished: boolean;
}

export function purposeOf({ play }: SideOptions): Purpose {
  const { asksForTasks, playbooks, isPublished = false } = play;
  return { asksForTasks, playbooks, isPublished };
}

interface Request extends Purpose {
  /** The absolute paths of the inventories. */
  readonly paths: readonly string[];
  readonly operands: readonly DiffOperand[];
  /** True if the user has pointed to the inventory, as with `-i`. */
  readonly isNamed: boolean;
  /** True if the project may be compared with an inventory that is in no repository. */
  readonly mayLackHistory: boolean;
}

export async function chooseRepository(
  machine: Machine,
  request: Request,
): Promise<Result<Repository, GitFailure>> {
  const { system } = machine;
  const { paths } = request;
  const home = system.realPath(runFolder(system));
  const lookup = await findRepository(system, paths[0] ?? home);
  if (lookup.ok && lookup.value.repository.root === home) return ok(lookup.value.repository);
  const opened = await openRepository(system, home);
  if (!lookup.ok) return opened.ok && request.mayLackHistory ? opened : lookup;
  const ofInventory = lookup.value.repository;
  if (!opened.ok || !(await readForeign(system, ofInventory))(home)) return ok(ofInventory);
  const holdsAll = paths
    .slice(1)
    .every((path) => isWithin(ofInventory.root, system.realPath(path)));
  return holdsAll ? await chooseBetween(machine, opened.value, ofInventory, request) : opened;
}

/**
 * A submodule gives way to the project, whose revisions record both, unless the user names it. Tasks and files are
 * compared where their playbooks are. Otherwise, the inventory's repository is taken if it has the revisions.
 */
async function chooseBetween(
  machine: Machine,
  project: Repository,
  ofInventory: Repository,
  request: Request,
): Promise<Result<Repository, GitFailure>> {
  const { system } = machine;
  const { operands } = request;
  const isSubmodule = !(await readForeign(system, project))(ofInventory.root);
  const hasPath = operands.some((operand) => 'path' in operand && operand.path !== undefined);
  const isAboutProject =
    !hasPath &&
    ((isSubmodule && !request.isNamed) || comparesPlaysOf(machine, project, ofInventory, request));
  // If the project lacks a revision, as a shallow clone does, that of the inventory would let any edit pass.
  if (isAboutProject && (!isSubmodule || (await isShallow(project)))) return ok(project);
  // Even the names of its changed files, such as those in `host_vars`, are private.
  if (!isSubmodule && request.isPublished)
    return hasPath || request.asksForTasks
      ? fail(refuseToPublish(system, ofInventory))
      : ok(project);
  if (hasPath) return ok(ofInventory);
  const [meant, other] = isAboutProject ? [project, ofInventory] : [ofInventory, project];
  for (const repository of [meant, other])
    if ((await commitsOf(repository, operands, false)).ok) return ok(repository);
  return ok(meant);
}

/** Whether tasks or files are compared, and their playbooks are in the project and not beside the inventory. */
function comparesPlaysOf(
  { system, analysis: { files } }: Machine,
  project: Repository,
  ofInventory: Repository,
  { asksForTasks, playbooks, isNamed }: Request,
): boolean {
  if (!asksForTasks) return false;
  const isInProject = (playbook: string): boolean => {
    const path = system.realPath(resolve(system.cwd, playbook));
    const isInInner = isWithin(project.root, ofInventory.root) && isWithin(ofInventory.root, path);
    return isWithin(project.root, path) && !isInInner;
  };
  if (playbooks.length > 0) return playbooks.some(isInProject);
  return !isNamed || (!hasPlaybooks(files, ofInventory.root) && hasPlaybooks(files, project.root));
}

function refuseToPublish(system: System, { root }: Repository): GitFailure {
  return {
    problem: `\`${displayName(system, root)}\` is another Git repository, so Markdown does not show it`,
    help: 'run the command there, or omit `--markdown`',
  };
}

/** "No differences" in the inventory's repository must not seem to speak for the one that the user is in. */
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

/** The repository of the working directory, unless that directory is inside the given one. */
async function findOtherRepository(
  system: System,
  { root }: Repository,
): Promise<Repository | undefined> {
  if (isWithin(root, system.realPath(system.cwd))) return undefined;
  const opened = await openRepository(system, system.cwd);
  return opened.ok ? opened.value : undefined;
}
