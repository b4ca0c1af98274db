/**
 * Says whether a role that is missing here may be present where Ansible runs, because the project declares a source for
 * it. Such a role is probably just not installed, and not misspelled.
 */
import { basename, join } from 'node:path';
import { oncePerObject } from '../../base/data/memo.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import { listProjectFiles } from './all-files.js';
import type { Play, Project } from './model.js';
import type { Gap } from './project-files.js';
import { isRequirements, listAllRequirements } from './requirements.js';
import { listNamesakes } from './tracked-roles.js';

/**
 * Whether a missing role may come from a submodule, a searched collection, the requirements or another search path.
 * `gap` has the name of the role, and the place where the play names it.
 */
export function mayBeSupplied(project: Project, play: Play, gap: Gap): boolean {
  const { name, span, submodule } = gap;
  // The keyword counts in the play, and anywhere in the file that names the role.
  const searchesCollections =
    nodeAt(play.node, 'collections') !== undefined || /^[ -]*collections:/m.test(span.source.text);
  return (
    submodule !== undefined ||
    searchesCollections ||
    isInSupplyLists(project, name) ||
    // The project has a role of that name in a folder that is not on the search path here.
    listNamesakes(project.files, gap, play.folder).length > 0
  );
}

/**
 * Whether the requirements or `.gitmodules` name a role, also within a `src` such as
 * `https://example.org/ansible-role-NAME.git`.
 */
export function isInSupplyLists(project: Project, role: string): boolean {
  const escaped = basename(role).replaceAll(/\W/g, String.raw`\$&`);
  const asWord = new RegExp(`(?<![a-z\\d])${escaped}(?![a-z\\d])`, 'i');
  return readSupplyLists(project).some((text) => asWord.test(text));
}

/** The texts of the files of requirements and of `.gitmodules`, without their comments. */
const readSupplyLists = oncePerObject((project: Project): readonly string[] => {
  const { files, root } = project;
  const paths = new Set([
    ...listAllRequirements(project),
    ...listProjectFiles(project).filter((path) => isRequirements(files, root, path)),
    join(root, '.gitmodules'),
  ]);
  return [...paths].flatMap(
    (path) => files.readIf(path)?.text.replaceAll(/^[ \t]*#.*/gm, '') ?? [],
  );
});
