/** Decides whose revisions `diff` compares if the inventory is in another Git repository than the working directory. */
import { listSubmodules } from '../../base/git/changed-files.js';
import { isShallow, openRepository, type Repository } from '../../base/git/repository.js';
import type { System } from '../../base/platform/system.js';
import { isWithin, relativePath } from '../../base/source/relative-path.js';
import type { Depth, Remainder } from '../../tools/diff/comparison.js';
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
 * A submodule gives way to the project, whose revisions record both. One that the user names does so only for a question
 * about tasks, and only if the playbooks are outside it. If just one of the two has the revisions, that one is taken.
 */
export async function chooseRepository(
  { system, analysis: { files } }: Machine,
  ofInventory: Repository,
  { operands, isNamed, depth }: Request,
): Promise<Repository> {
  const hasPath = operands.some((operand) => 'path' in operand && operand.path !== undefined);
  const project = hasPath ? undefined : await findOtherRepository(system, ofInventory);
  if (project === undefined) return ofInventory;
  const submodules = await listSubmodules(system, project);
  if (!submodules.some(({ root }) => isWithin(root, ofInventory.root))) return ofInventory;
  const isAboutProject =
    !isNamed ||
    (depth !== 'values' &&
      !hasPlaybooks(files, ofInventory.root) &&
      hasPlaybooks(files, project.root));
  // A shallow clone lacks `HEAD~1`, and the submodule's would let any edit of the project pass.
  if (isAboutProject && (await isShallow(project))) return project;
  const [meant, other] = isAboutProject ? [project, ofInventory] : [ofInventory, project];
  for (const repository of [meant, other])
    if ((await commitsOf(repository, operands, false)).ok) return repository;
  return meant;
}

/** "No differences" in the inventory's repository must not seem to speak for the one that the user is in. */
export async function doubtOtherRepository<Findings extends Remainder>(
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
