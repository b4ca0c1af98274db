/** Notes the changed files of plays, which `diff` compares only with `--playbook`. */
import { join } from 'node:path';
import { listIncludeTasks, locateIncluded } from '../../../ansible/playbooks/loaded-files.js';
import type { Play, Project } from '../../../ansible/playbooks/model.js';
import { openProject } from '../../../ansible/playbooks/project.js';
import { listVarsFiles } from '../../../ansible/playbooks/scope-files.js';
import { contentsOf } from '../../../ansible/playbooks/scopes.js';
import { oncePerObject } from '../../../base/data/memo.js';
import { changedFiles } from '../../../base/git/changed-files.js';
import { findRepository } from '../../../base/git/repository.js';
import type { System } from '../../../base/platform/system.js';
import { displayName } from '../../../base/source/display-name.js';
import { pathAndParents } from '../../../base/source/path-and-parents.js';
import { relativePath } from '../../../base/source/relative-path.js';
import { fileWord } from '../../../base/text/shell-word.js';
import { escapeControls } from '../../../base/text/terminal.js';
import type { SideOrigin } from '../side.js';
import type { Both } from '../both.js';
import type { Files } from '../../../ansible/files/files.js';

/** Hidden folders, the folders that are compared anyway, and the parts of roles without variables. */
const otherFolder =
  /(?:^|\/)(?:\.[^/]+|group_vars|host_vars|roles\/[^/]+\/(?:tasks|handlers|templates|files))\//;

/** The YAML files that Git shows as changed and that may give a play variables. */
export async function listChangedYaml(
  system: System,
  origins: Both<SideOrigin>,
): Promise<readonly string[]> {
  const sides = [origins.old, origins.new];
  const [from, to] = sides.flatMap(({ commit }) => commit ?? []);
  const isOneInventory = origins.old.target === origins.new.target;
  if (from === undefined || !isOneInventory) return [];
  const lookup = await findRepository(system, origins.new.target);
  if (!lookup.ok) return [];
  const { repository } = lookup.value;
  const changed = await changedFiles(system, repository, from, to);
  return (changed.ok ? changed.value : []).filter(
    (path) =>
      /\.ya?ml$/.test(path) &&
      !otherFolder.test(relativePath(repository.root, path).replaceAll('\\', '/')),
  );
}

const maxNames = 3;

/**
 * A line for standard error, or nothing. It asks the playbooks on disk, because those are the ones
 * that `--playbook` can name, and only if a changed file is not among the `compared` ones.
 */
export function noteUncompared(
  files: Files,
  inventory: string,
  changed: readonly string[],
  compared: readonly string[],
): string {
  const { system } = files;
  if (changed.length === 0) return '';
  const comparedPaths = new Set(compared.map((path) => system.realPath(path)));
  const paths = changed.filter((path) => !comparedPaths.has(system.realPath(path)));
  if (paths.length === 0) return '';
  const project = openProject(files, { inventories: [inventory] });
  const pathsOf = oncePerObject((play: Play) => listVariablePaths(project, play));
  // A playbook that imports the others comes first.
  const playbooks = [...project.playbooks]
    .sort((left, right) => right.plays.length - left.plays.length)
    .map(({ path, plays }) => ({
      path,
      loaded: new Set([system.realPath(path), ...plays.flatMap(pathsOf)]),
    }));
  const ofPlays = paths.flatMap((path) => {
    const places = pathAndParents(system.realPath(path));
    const playbook = playbooks.find(({ loaded }) => places.some((place) => loaded.has(place)));
    return playbook ? { path, playbook: playbook.path } : [];
  });
  if (ofPlays.length === 0) return '';
  const shown = ofPlays.slice(0, maxNames);
  const names = shown.map(({ path }) => `\`${displayName(system.cwd, path)}\``).join(', ');
  const rest = ofPlays.length > maxNames ? ` and ${ofPlays.length - maxNames} more` : '';
  const flags = new Set(
    shown.map(({ playbook }) => `--playbook ${fileWord(displayName(system.cwd, playbook))}`),
  );
  const note = `${names}${rest} changed, but the variables of plays and roles are compared only with \`${[...flags].join(' ')}\``;
  return `inventory-script: ${escapeControls(note)}\n`;
}

/** The real paths of the files and folders that hold the variables of a play and its roles. */
function listVariablePaths(project: Project, play: Play): readonly string[] {
  const inScopes = contentsOf(project, play).scopes.flatMap((scope) => {
    const role = scope.use?.role.path;
    return [
      ...(role === undefined ? [] : [join(role, 'defaults'), join(role, 'vars')]),
      ...listIncludeTasks(project, scope).flatMap((task) => locateIncluded(task).paths),
    ];
  });
  return [play.node.source.path, ...listVarsFiles(project, play), ...inScopes].map((path) =>
    project.files.system.realPath(path),
  );
}
