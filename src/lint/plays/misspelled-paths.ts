/**
 * Finds a missing role, source of `copy` or file of a lookup whose name is one typing mistake from one that exists:
 *
 *     copy: {src: recpies/celadon.txt, dest: /recipe}     # the role has files/recipes/celadon.txt
 *
 * Without such a near name, a role may just not be installed and a file may be private. `unread-parts.ts` and
 * `missing-files.ts` then give a hint.
 */
import { basename, dirname, extname, join } from 'node:path';
import { classifyPath } from '../../ansible/files/path-kind.js';
import { findCollection } from '../../analysis/playbooks/collections.js';
import { hasRoleFiles, listRoleFolders } from '../../analysis/playbooks/locations.js';
import type { Play, Project } from '../../analysis/playbooks/model.js';
import { findNearPath, type NearPath } from '../../analysis/playbooks/near-paths.js';
import type { Gap } from '../../analysis/playbooks/project-files.js';
import { isInSupplyLists, mayBeSupplied } from '../../analysis/playbooks/role-supply.js';
import { contentsOf } from '../../analysis/playbooks/scopes.js';
import { once, oncePerObject } from '../../base/data/memo.js';
import { diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Span } from '../../base/source/source.js';
import { asWord, suggestName } from '../../formats/yaml/advice.js';
import type { RuleFinding } from '../finding.js';
import type { LintedFiles, LintedHosts, ProjectInputs } from '../inputs.js';
import { listLookedUpFiles } from '../syntax/looked-up-files.js';
import { explainKeptOut } from '../../analysis/playbooks/ignore-files.js';
import { isMissing, listSearchedFolders, spanOfName, indexFileNames } from './absent-files.js';
import { listNamedByTasks } from './missing-files.js';
import { listGaps } from './play-gaps.js';
import { isThirdParty } from './third-party.js';

export function findMisspelledPaths(
  files: LintedFiles,
  { hosts }: Partial<ProjectInputs>,
): readonly RuleFinding[] {
  return [...findMisspelledRoles(files.project), ...findMisspelledFiles(files, hosts)];
}

/** Reports each misspelled role at the first use of its name, where the hint on a missing role would be. */
function findMisspelledRoles(project: Project): readonly RuleFinding[] {
  // A gap is a role or file that could not be read. `listGaps` has the first gap for each name, but not its play, which
  // decides where roles are searched. So the plays are walked, and each gap is checked in the first play that has it.
  const unchecked = new Set(listGaps(project).filter(({ kind }) => kind === 'missing-role'));
  return project.plays.flatMap((play) =>
    contentsOf(project, play).gaps.flatMap((gap) => {
      if (!unchecked.has(gap)) return [];
      unchecked.delete(gap);
      const meant = findMeantRole(project, play, gap);
      if (meant === undefined) return [];
      return report('role', gap.name, gap.span, meant);
    }),
  );
}

/**
 * The existing role whose name is one slip from that of the missing role `gap`. Undefined if the missing role may come
 * from elsewhere.
 */
function findMeantRole(project: Project, play: Play, gap: Gap): string | undefined {
  const { files } = project;
  const { folder } = play;
  const { path } = gap.span.source;
  // The name may have a collection, as `acme.base.ntp` has.
  const [, collection, shortName = gap.name] = /^(\w+\.\w+)\.(\w+)$/.exec(gap.name) ?? [];
  const collectionFolder = collection && findCollection(files.system, folder, collection);
  const callingRole = classifyPath(project, path).role;
  const roleFolders = collectionFolder
    ? [join(collectionFolder, 'roles')]
    : [
        ...listRoleFolders(files.system, folder),
        ...(callingRole ? [dirname(callingRole)] : []),
        folder.path,
      ];
  // The folders of roles are searched for a name that is one slip away.
  const near = findNearPath(
    files,
    roleFolders,
    collectionFolder ? shortName : gap.name,
    (candidate) => hasRoleFiles(files.system, candidate),
  );
  if (near === undefined || isThirdParty(project, path) || mayBeSupplied(project, play, gap))
    return undefined;
  // Git may ignore the whole folder into which roles are installed, so the role may only be absent from this checkout.
  // But if the requirements name the near role and not the missing one, the name is still taken for a slip.
  if (mayBeElsewhere(project, near) && !isInSupplyLists(project, near.name)) return undefined;
  return collectionFolder ? `${collection}.${near.name}` : near.name;
}

function findMisspelledFiles(
  files: LintedFiles,
  hosts: LintedHosts | undefined,
): readonly RuleFinding[] {
  const { project } = files;
  const copied = listNamedByTasks(project).filter(({ subfolder }) => subfolder === 'files');
  const isNamedAfterHost = createHostTest(files, hosts);
  return [...copied, ...listLookedUpFiles(files, hosts)].flatMap((named) => {
    if (!isMissing(project, named)) return [];
    const { name, span, subfolder } = named;
    const near = findNearPath(project.files, listSearchedFolders(project, named), name);
    if (near === undefined || mayBeElsewhere(project, near) || isNamedAfterHost(near)) return [];
    if (listPreparedNames(project).has(basename(name))) return [];
    return report(subfolder === 'files' ? 'file' : 'template', name, span, near.name);
  });
}

/** Whether the missing path may only be absent from this checkout, as one that Git ignores is. */
function mayBeElsewhere(project: Project, { missingPath }: NearPath): boolean {
  return explainKeptOut(project, missingPath) !== undefined;
}

/**
 * Returns a function that says whether a missing file is named after a host. For a host `webb`, `webb.key` is no slip
 * for `weba.key`.
 */
function createHostTest(
  { use }: LintedFiles,
  hosts: LintedHosts | undefined,
): (near: NearPath) => boolean {
  const wordsOfHosts = once(
    () => new Set(hosts?.inventory.listHosts().flatMap((host) => host.split(/[._-]/))),
  );
  const hostVars = join(use.project.root, 'host_vars');
  // `segment` is the part of the path with the slip, such as `webb.key`, and `word` is `webb`. The host may also be one
  // of another inventory, which `findInOthers` searches.
  return ({ segment, word }) =>
    wordsOfHosts().has(word) ||
    [word, segment, basename(segment, extname(segment))].some(
      (name) => use.findInOthers(hostVars, name)?.isCertain,
    );
}

/**
 * The names of the files that a task may create or test for, as with `path: app.key` or `lookup('password',
 * 'db.pass')`.
 */
const listPreparedNames = oncePerObject((project: Project) =>
  indexFileNames(project, /(?<![\w-])path(?::\s|=)|\(["'](?:ansible\.builtin\.)?password["']/),
);

function report(noun: string, name: string, span: Span, meant: string): RuleFinding {
  const message = `the ${noun} \`${name}\` does not exist`;
  const finding = diagnostic('lint/misspelled-path', spanOfName(span, name), message, {
    help: suggestName(name, meant, { style: asWord }),
    forGate: { cause: `The ${noun} does not exist, and its name is one slip from one that does.` },
  });
  return { diagnostic: finding, meant };
}
