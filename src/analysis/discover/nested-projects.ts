/**
 * Finds the *nested projects* that a search for inventories leaves unread. Such a project is a subfolder with an
 * `ansible.cfg` and playbooks, but without an inventory of its own. It *borrows* inventories of the project
 * around it, its *lenders*: its playbooks are checked with their hosts, but with its own settings.
 */
import { dirname } from 'node:path';
import { pickNestedConfigs } from '../../ansible/environments/find-environments.js';
import { listUnignored } from '../../ansible/environments/search-folders.js';
import type { Files } from '../../ansible/files/files.js';
import { displayName } from '../../base/source/display-name.js';
import { isWithin } from '../../base/source/relative-path.js';
import { settings } from '../../formats/ansible-config/settings.js';
import { listRolesPaths } from '../playbooks/locations.js';
import { openProject } from '../playbooks/project.js';
import type { Member } from './member.js';

export interface NestedProject {
  readonly config: string;
  /** The inventories that it borrows, each with the settings of this project. There may be none. */
  readonly members: readonly Member[];
}

/** `members` are the inventories that the search in `root` has found. */
export function listNestedProjects(
  files: Files,
  root: string,
  members: readonly Member[],
): readonly NestedProject[] {
  const configs = pickNestedConfigs(files, root, listUnignored(files, root));
  const rolesPaths = listRolesPaths(files.system, files.config());
  return configs.flatMap((config) => {
    const folder = dirname(config);
    // A role may bring settings for its own tests.
    if (rolesPaths.includes(dirname(folder))) return [];
    if (members.some(({ environment }) => environment.config === config)) return [];
    const project = openProject(files.withConfig(config), {
      inventories: [folder],
      within: folder,
    });
    if (project.playbooks.length === 0) return [];
    const lenders = chooseLenders(files, config, members);
    // An inventory whose own search finds the playbooks of this folder checks them already, and need not be borrowed.
    const borrowing = lenders.filter((member) => !readsPlaybooksIn(files, member, folder));
    if (lenders.length > 0 && borrowing.length === 0) return [];
    return { config, members: borrowing.map((member) => lendTo(files, config, member)) };
  });
}

/** The inventories that the `ansible.cfg` names. If it names none, those of the projects around it. */
function chooseLenders(files: Files, config: string, all: readonly Member[]): readonly Member[] {
  const { system } = files;
  const named = files.withConfig(config).config().get(settings.DEFAULT_HOST_LIST)?.value;
  const paths = named?.map((source) => system.realPath(source));
  return all.filter(({ environment, isOptional }) =>
    paths
      ? environment.sources.some((source) => paths.includes(system.realPath(source)))
      : isOptional !== true && isWithin(dirname(environment.config ?? config), config),
  );
}

function readsPlaybooksIn(files: Files, { environment }: Member, folder: string): boolean {
  const project = openProject(files.withConfig(environment.config), {
    inventories: environment.sources,
  });
  return project.playbooks.some(({ path }) => isWithin(folder, path));
}

/** A copy of the lender with the settings of `config`. It is never required, because the lender reports whether it can be read. */
function lendTo({ system }: Files, config: string, lender: Member): Member {
  const borrower = dirname(config);
  return {
    ...lender,
    name: `${lender.name} (for ${displayName(system, borrower)})`,
    environment: { ...lender.environment, origin: 'found', config, borrower },
    isRequired: false,
  };
}
