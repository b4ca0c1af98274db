/**
 * Builds the inputs of the lint rules (`inputs.ts`) from an inventory and the project around it: the variables files,
 * the hosts with their layers, and the playbooks. It works for typed inventories and for those in Ansible's formats.
 *
 * A *layer* is one map of variables that a host gets. A *view* lists the layers of all hosts for one folder of
 * playbooks, since that folder may have its own `group_vars` and `host_vars`.
 */
import type { VarsUse } from '../analysis/vars-use/vars-use.js';
import { isNotForAnsible } from '../analysis/vars-use/project-text.js';
import type { Files } from '../ansible/files/files.js';
import type { OpenInventory } from '../ansible/layers/open-inventory.js';
import type { Project } from '../analysis/playbooks/model.js';
import { readPlaySettings, type PlaySettings } from '../ansible/vars-files/play-settings.js';
import { openPlayFolders } from '../ansible/vars-files/precedence.js';
import { readVarsFile } from '../inventory/vars-files/read-vars-file.js';
import type { VarsFolder } from '../inventory/vars-files/vars-folder.js';
import { once } from '../base/data/memo.js';
import { isWithin } from '../base/source/relative-path.js';
import type { Source } from '../base/source/source.js';
import type { FileLayer } from '../inventory/resolve/host-files.js';
import type { ResolvedInventory } from '../inventory/resolve/resolved-host.js';
import type { ProjectInputs } from './inputs.js';
import { openCode } from './open-code.js';
import { openPlayViews } from './play-views.js';
import { listAcceptingFiles } from './plays/unloaded-vars.js';
import { listUnloadableFiles } from './plays/unloadable-files.js';
import { collectOverrides } from './precedence/overrides.js';
import { isOwnLayer, rankTypedLayers } from './precedence/typed-layers.js';
import { createReadTest } from './trace-values.js';
import { describeUnread, listSourceTexts } from './unread-sources.js';
import {
  scanInventories,
  scanTaskFiles,
  scanVarsFiles,
  type LintedFile,
} from './written/scanned-file.js';
import { addIfNew } from '../base/data/arrays.js';
import type { Code } from '../base/diagnostics/codes.js';
import { firstOfEach } from '../base/data/distinct.js';

/** The project around an inventory. */
export interface LintedProject {
  /** The project with all its playbooks, even under `--playbook`, and the search for what uses a variables file. */
  readonly use: VarsUse;
  /** The playbooks of `--playbook`, or else all. */
  readonly named: Project;
  /** The value of `--playbook-dir`. */
  readonly playbookDir: string | undefined;
  /** If set, only the findings in this folder are shown. */
  readonly shownFolder: string | undefined;
}

/** For a typed inventory, only these warnings from reading the variables files are passed on. */
const ofUnreadFiles: readonly Code[] = ['ansible/unread-vars-file', 'syntax/too-large'];

/** For a project with an inventory. `resolved` has the hosts of the inventory with their values. */
export function openInputs(
  inventory: OpenInventory,
  resolved: ResolvedInventory,
  { named, ...choice }: LintedProject,
): ProjectInputs {
  const { use, playbookDir, shownFolder } = choice;
  const { project } = use;
  const { files } = inventory;
  const isTyped = inventory.format === 'typed';
  const views = openPlayViews(inventory, resolved, project.plays, playbookDir);
  // `undefined` asks for the settings that hold if no folder of a playbook is given.
  const playFolders = [undefined, ...views.all.map(({ folder }) => folder)];
  const settings = playFolders.map((folder) => inventory.readSettings(folder));
  const folders = listVarsFolders(files, settings);
  // Listing the layers of all hosts is slow, and needless for a typed inventory without variables files or other
  // sources.
  const isOnlyTyped = isTyped && folders.length === 0 && !inventory.merged;
  const checkedViews = isOnlyTyped ? [] : views.all;
  const listHosts = once(() => checkedViews.flatMap((view) => view.listHosts()));
  const layersOfHosts = new Set(listHosts().flatMap(({ layers }) => layers));
  // The maps of a typed inventory itself are left out, since the rules for typed inventories check them.
  const layers = [...layersOfHosts].filter((layer) => !isTyped || !isOwnLayer(layer));
  // The files that some host gets.
  const loadedPaths = new Set(layers.map(({ vars }) => vars.source.path));
  const unreadSources = describeUnread(inventory);
  // The variables files that no known host gets. They count only if a source of the inventory was not read, since that
  // source may add hosts which get them.
  const listUnloadedFiles = once(() =>
    unreadSources.unread === undefined ? [] : readVarsFiles(files, folders, loadedPaths),
  );
  const isReadByExpression = createReadTest(resolved.inventory);
  // Whether the inventory itself may read a variable, so that its value is needed even if a file overrides it. An
  // export may read any variable. This is asked only about the values of a typed inventory, which has `loaded`.
  const isReadInside = (name: string): boolean =>
    inventory.loaded?.exports.length !== 0 || isReadByExpression(name);
  const scanned = [...scanInventories(inventory), ...scanVarsFiles(files, folders, loadedPaths)];
  return {
    code: openCode(project, shownFolder, settings[0]?.coreVersion),
    files: {
      ...choice,
      project,
      folders,
      sources: listSourceTexts(inventory),
      scanned,
      scanTasks: () => scanPlayFiles(project, folders, scanned),
      listLayers: () => [...layers, ...listUnloadedFiles()],
      listUnread: () => [
        ...checkedViews
          .flatMap((view) => view.listUnread())
          .filter(({ code }) => !isTyped || ofUnreadFiles.includes(code)),
        ...listUnloadedFiles().flatMap((file) => file.unread ?? []),
      ],
    },
    hosts: {
      inventory,
      resolved,
      views,
      ...unreadSources,
      listOverrides: once(() =>
        collectOverrides(
          isTyped ? rankTypedLayers(inventory, listHosts()) : listHosts(),
          isReadInside,
        ),
      ),
    },
    playbooks: project.plays.length === 0 ? undefined : named,
  };
}

/** For a project in `folder` that has no inventory. */
export function openInputsWithoutHosts(
  files: Files,
  folder: string,
  { named, ...choice }: LintedProject,
): ProjectInputs {
  const { use, playbookDir, shownFolder } = choice;
  const { project } = use;
  const { plays } = project;
  const settings = readPlaySettings(files.system, [folder], playbookDir, files.config());
  const folders = listVarsFolders(files, [
    settings,
    ...Array.from(new Set(plays.map((play) => play.folder.path)), (playbookFolder) => ({
      ...settings,
      playbookFolder,
    })),
  ]);
  const layers = readVarsFiles(files, folders, new Set());
  const scanned = scanVarsFiles(files, folders, new Set());
  return {
    code: openCode(project, shownFolder),
    files: {
      ...choice,
      project,
      folders,
      sources: [],
      scanned,
      scanTasks: () => scanTaskFiles(project, listBrokenSources(project, scanned)),
      listLayers: () => layers,
      listUnread: () => layers.flatMap((file) => file.unread ?? []),
    },
    playbooks: plays.length === 0 ? undefined : named,
  };
}

/** Scans playbooks, tasks and the other files outside `folders` whose ignore comments count. */
function scanPlayFiles(
  project: Project,
  folders: readonly VarsFolder[],
  scanned: readonly LintedFile[],
): readonly LintedFile[] {
  // The variables files that may have a comment which silences `lint/unloaded-vars`.
  const accepting = listAcceptingFiles(project).filter(
    ({ path }) => !folders.some((folder) => isWithin(folder.path, path)),
  );
  return scanTaskFiles(project, [...accepting, ...listBrokenSources(project, scanned)]);
}

/** The files that are not valid YAML, for their ignore comments. Omits those in `scanned`. */
function listBrokenSources(project: Project, scanned: readonly LintedFile[]): readonly Source[] {
  const paths = new Set(scanned.map(({ root }) => root.source.path));
  return [...listUnloadableFiles(project).values()]
    .map(({ span }) => span.source)
    .filter(({ path }) => !paths.has(path));
}

/** The `group_vars` and `host_vars` folders for any of the settings. Links to one folder count once. */
function listVarsFolders(
  { system }: Files,
  settings: readonly PlaySettings[],
): readonly VarsFolder[] {
  const folders = settings.flatMap((play) => openPlayFolders(system, play).all);
  return firstOfEach(folders, ({ path }) => system.realPath(path));
}

/** The files that Ansible would read for some group or host, each once, except those in `loadedPaths`. */
function readVarsFiles(
  files: Files,
  folders: readonly VarsFolder[],
  loadedPaths: ReadonlySet<string>,
): readonly FileLayer[] {
  const seen = new Set([...loadedPaths].map((path) => files.system.realPath(path)));
  return folders.flatMap((folder) =>
    folder.entries.flatMap((entry) => {
      const { kind } = folder;
      const owner = folder.findOwner(entry);
      return folder.findFiles(entry).flatMap((path) => {
        const target = files.system.realPath(path);
        if (isNotForAnsible(path) || !addIfNew(seen, target)) return [];
        const name = kind === 'group_vars' ? owner : undefined;
        return { ...readVarsFile(files, { kind, owner, path }), name, order: undefined };
      });
    }),
  );
}
