/** What else in a project depends on the files of an inventory: other inventories, plays and Git. */
import { dirname, resolve } from 'node:path';
import { openVarsUse, type VarsUse } from '../../../analysis/vars-use/vars-use.js';
import { readSourceNames } from '../../../analysis/vars-use/source-names.js';
import { listProjectFiles } from '../../../analysis/playbooks/all-files.js';
import { listCreated, listFillers, type Created } from '../../../analysis/playbooks/run-time.js';
import { listSourceFiles, readIgnoredNames } from '../../../ansible/environments/source-folders.js';
import { findKind } from '../../../ansible/files/file-kind.js';
import type { OpenInventory } from '../../../ansible/layers/open-inventory.js';
import { memo } from '../../../base/data/memo.js';
import { isWithin } from '../../../base/source/relative-path.js';
import { textAt, type Source } from '../../../base/source/source.js';
import { settings } from '../../../formats/ansible-config/settings.js';
import { nodeAt } from '../../../formats/yaml/look-up.js';
import { editableFiles } from '../../../inventory/fix/editable-files.js';
import { loadInventory } from '../../../inventory/pipeline.js';
import { listNamers } from '../list-namers.js';
import { listPlayFolders, openProjects } from '../play-folders.js';

export interface Surroundings {
  readonly use: VarsUse;
  /** The real paths of the folders with playbooks. Without any playbook, it is the usual folder. */
  readonly playFolders: readonly [string, ...string[]];
  /** True if a play may read the variables of the implicit `localhost`, or of a host that it adds. */
  readonly hasUnlistedHosts: boolean;
  /** The name of another typed inventory that reads this file of ours. */
  findSharer(source: Source): string | undefined;
  /** The name of a source that Ansible merges with the inventory, and that may have this group. */
  findMergedSource(group: string): string | undefined;
  /** The name of such a source whose text has this word. */
  findMergedMention(word: string): string | undefined;
  /** The name of the former source of the inventory, if Ansible's settings still lead to it. */
  findSourceInUse(folder: string): string | undefined;
  /** That source, and a tracked file other than a document that still names it. */
  findNamedSource(folder: string): readonly [source: string, namer: string] | undefined;
  /** A task that may put a host into the group. */
  findFiller(group: string): Created | undefined;
  isEditable(path: string): boolean;
}

export function openSurroundings(open: OpenInventory, playbookDir?: string): Surroundings {
  const { files, path, sourceFiles } = open;
  const { system } = files;
  const includedFiles = sourceFiles.map((source) => source.path);
  const use = openVarsUse(files, [path], { includedFiles, importedHosts: open.listHosts() });
  const { project } = use;
  const own = new Set(includedFiles.map((file) => system.realPath(file)));
  const configured = listSourceFiles(
    system,
    files.config().get(settings.DEFAULT_HOST_LIST)?.value ?? [],
    readIgnoredNames(files.config()),
  ).map((file) => system.realPath(file));
  const merged = (configured.includes(system.realPath(path)) ? configured : [])
    .flatMap((file) => (own.has(file) ? [] : (project.files.readIf(file, () => true) ?? [])))
    .map((source) => ({ ...source, names: readSourceNames(files, source) }));
  const sharers = indexSharers(open, use, own);
  const namers = new Map<string, string | undefined>();
  const groups = new Map(open.listGroups().map((group) => [group.name, group]));
  return {
    use,
    playFolders: findPlayFolders(open, playbookDir),
    hasUnlistedHosts: hasUnlistedHosts(open, use),
    findSharer: (source) => sharers.get(system.realPath(source.path)),
    findMergedSource: (group) =>
      merged.find(({ names }) => names.mayProvide('group_vars', group))?.name,
    findMergedMention: (word) => merged.find(({ text }) => text.includes(word))?.name,
    findSourceInUse(folder) {
      const name = use.findReplaced(folder);
      if (name === undefined) return undefined;
      const replaced = system.realPath(resolve(system.cwd, name));
      return configured.some((file) => !own.has(file) && isWithin(replaced, file))
        ? name
        : undefined;
    },
    findNamedSource(folder) {
      const name = use.findReplaced(folder);
      const namer =
        name &&
        memo(namers, name, () =>
          listNamers(system, [resolve(system.cwd, name)]).find(
            (one) => !/\.(?:md|rst|txt)$|^\.gitignore$/.test(one),
          ),
        );
      return namer ? [name, namer] : undefined;
    },
    findFiller: (group) =>
      listFillers(project, group, (name) => groups.get(name)?.children).find(
        // A name that is made of facts, such as `Debian`, is not that of a group with listed hosts.
        ({ isOpen, isOfFacts }) => !isOpen || !isOfFacts || !groups.get(group)?.hosts.length,
      ),
    isEditable: editableFiles(system, path),
  };
}

function findPlayFolders(open: OpenInventory, playbookDir?: string): Surroundings['playFolders'] {
  const { files, path } = open;
  const usual = open.readSettings(playbookDir).playbookFolder ?? dirname(path);
  const listed =
    playbookDir === undefined ? listPlayFolders(openProjects(files, [path]), [path]) : [];
  const [first = files.system.realPath(usual), ...others] = new Set(listed.map((one) => one.path));
  return [first, ...others];
}

function hasUnlistedHosts(open: OpenInventory, { project, text }: VarsUse): boolean {
  if (listCreated(project).some(({ kind }) => kind === 'host')) return true;
  if (open.listHosts().includes('localhost')) return false;
  const patterns = project.plays.flatMap(({ node }) => nodeAt(node, 'hosts') ?? []);
  return (
    patterns.some((pattern) => /localhost|127\.0\.0\.1/.test(textAt(pattern))) ||
    text.findLines(/hostvars\W{1,3}localhost/).length > 0
  );
}

/** Maps the real path of each file that another typed inventory reads to the name of that inventory. */
function indexSharers(
  { files }: OpenInventory,
  { project }: VarsUse,
  own: ReadonlySet<string>,
): ReadonlyMap<string, string> {
  const { system } = files;
  const sharers = new Map<string, string>();
  for (const path of listProjectFiles(project)) {
    if (!/\.ya?ml$/.test(path) || own.has(system.realPath(path))) continue;
    const other = project.files.readIf(path, (text) => /\binclude["']?\s*:/.test(text));
    if (other === undefined || findKind(other) !== 'typed') continue;
    for (const { source } of loadInventory(system, path).value.workspace.documents)
      sharers.set(system.realPath(source.path), other.name);
  }
  return sharers;
}
