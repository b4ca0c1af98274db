/** Gives the rules the files and hosts of a project, in the same way for both kinds of inventory. */
import type { VarsUse } from '../analysis/vars-use/vars-use.js';
import { isNotForAnsible } from '../analysis/vars-use/project-text.js';
import type { Files } from '../ansible/files/files.js';
import type { OpenInventory } from '../ansible/layers/open-inventory.js';
import type { Project } from '../analysis/playbooks/model.js';
import { readPlaySettings, type PlaySettings } from '../ansible/vars-files/play-settings.js';
import { openPlayFolders } from '../ansible/vars-files/precedence.js';
import { readVarsFile } from '../inventory/vars-files/read-vars-file.js';
import type { VarsFolder } from '../inventory/vars-files/vars-folder.js';
import { groupedBy } from '../base/data/grouped-by.js';
import { once } from '../base/data/memo.js';
import { isWithin } from '../base/source/relative-path.js';
import type { Source } from '../base/source/source.js';
import type { FileLayer } from '../inventory/resolve/host-files.js';
import type { ResolvedInventory } from '../inventory/resolve/resolved-host.js';
import type { ProjectInputs } from './inputs.js';
import { openPlayViews } from './play-views.js';
import { listAcceptingFiles } from './plays/unloaded-vars.js';
import { listUnloadableFiles } from './plays/unloadable-files.js';
import { collectOverrides } from './precedence/overrides.js';
import { isOwnLayer, rankTypedLayers } from './precedence/typed-layers.js';
import { findReadVariables } from './trace-values.js';
import { describeUnread, listSourceTexts } from './unread-sources.js';
import {
  scanInventories,
  scanTaskFiles,
  scanVarsFiles,
  type LintedFile,
} from './written/scanned-file.js';

/** The project around an inventory. */
export interface LintedProject {
  /** Covers all playbooks, so that nothing is called unused because another was named. */
  readonly use: VarsUse;
  /** The playbooks of `--playbook`, or else all. */
  readonly named: Project;
  readonly playbookDir: string | undefined;
  readonly shownFolder: string | undefined;
}

export function openInputs(
  inventory: OpenInventory,
  resolved: ResolvedInventory,
  { use, named, playbookDir, shownFolder }: LintedProject,
): ProjectInputs {
  const { files } = inventory;
  const isTyped = inventory.format === 'typed';
  const views = openPlayViews(inventory, resolved, use.project.plays, playbookDir);
  const playFolders = [undefined, ...views.all.map(({ folder }) => folder)];
  const folders = listVarsFolders(
    files,
    playFolders.map((folder) => inventory.readSettings(folder)),
  );
  // A large typed inventory would cost much here, and has nothing for these rules.
  const ownViews = isTyped && folders.length === 0 && !inventory.merged ? [] : views.all;
  const listHosts = once(() => ownViews.flatMap((view) => view.listHosts()));
  const ofHosts = new Set(listHosts().flatMap(({ layers }) => layers));
  const layers = [...ofHosts].filter((layer) => !isTyped || !isOwnLayer(layer));
  const paths = new Set(layers.map(({ vars }) => vars.source.path));
  const { unread, findUnread, gaps } = describeUnread(inventory);
  const others = once(() => (unread === undefined ? [] : readVarsFiles(files, folders, paths)));
  const isReadInside = createInsideTest(inventory, resolved);
  const scanned = [...scanInventories(inventory), ...scanVarsFiles(files, folders, paths)];
  return {
    files: {
      use,
      folders,
      playbookDir,
      shownFolder,
      sources: listSourceTexts(inventory),
      scanned,
      scanTasks: () => scanPlayFiles(use, folders, scanned),
      listLayers: () => [...layers, ...others()],
      listUnread: () => [
        ...ownViews
          .flatMap((view) => view.listUnread())
          .filter(
            ({ code }) =>
              !isTyped || code === 'ansible/unread-vars-file' || code === 'syntax/too-large',
          ),
        ...others().flatMap((file) => file.unread ?? []),
      ],
    },
    hosts: {
      inventory,
      resolved,
      views,
      unread,
      findUnread,
      gaps,
      listOverrides: once(() =>
        collectOverrides(
          isTyped ? rankTypedLayers(inventory, listHosts()) : listHosts(),
          isReadInside,
        ),
      ),
    },
    playbooks: use.project.plays.length === 0 ? undefined : named,
  };
}

/** For a project in `folder` that has no inventory. */
export function openInputsWithoutHosts(
  files: Files,
  folder: string,
  { use, named, playbookDir, shownFolder }: LintedProject,
): ProjectInputs {
  const { plays } = use.project;
  const settings = readPlaySettings(files.system, [folder], playbookDir, files.config());
  const folders = listVarsFolders(files, [
    settings,
    ...[...new Set(plays.map((play) => play.folder.path))].map((playbookFolder) => ({
      ...settings,
      playbookFolder,
    })),
  ]);
  const layers = readVarsFiles(files, folders, new Set());
  const scanned = scanVarsFiles(files, folders, new Set());
  return {
    files: {
      use,
      folders,
      shownFolder,
      sources: [],
      scanned,
      scanTasks: () => scanTaskFiles(use.project, listBrokenSources(use, scanned)),
      listLayers: () => layers,
      listUnread: () => layers.flatMap((file) => file.unread ?? []),
    },
    playbooks: plays.length === 0 ? undefined : named,
  };
}

/** Returns a test for the variables that the expressions or exports of a typed inventory may read. */
function createInsideTest(
  { loaded }: OpenInventory,
  { inventory }: ResolvedInventory,
): (name: string) => boolean {
  const listRead = once(() => findReadVariables(inventory));
  return (name) =>
    loaded?.exports.length !== 0 || [name, 'vars', 'hostvars'].some((word) => listRead().has(word));
}

function scanPlayFiles(
  use: VarsUse,
  folders: readonly VarsFolder[],
  scanned: readonly LintedFile[],
): readonly LintedFile[] {
  const accepting = listAcceptingFiles(use.project).filter(
    ({ path }) => !folders.some((folder) => isWithin(folder.path, path)),
  );
  return scanTaskFiles(use.project, [...accepting, ...listBrokenSources(use, scanned)]);
}

/** The files that are not valid YAML, for their ignore comments. Omits those in `scanned`. */
function listBrokenSources(use: VarsUse, scanned: readonly LintedFile[]): readonly Source[] {
  const paths = once(() => new Set(scanned.map(({ root }) => root.source.path)));
  return [...listUnloadableFiles(use).values()]
    .map(({ span }) => span.source)
    .filter(({ path }) => !paths().has(path));
}

function listVarsFolders(
  { system }: Files,
  settings: readonly PlaySettings[],
): readonly VarsFolder[] {
  const folders = settings.flatMap((play) => openPlayFolders(system, play).all);
  return [...groupedBy(folders, ({ path }) => system.realPath(path)).values()].map(
    ([first]) => first,
  );
}

/** The files that Ansible would read for some group or host, each once, except those in `used`. */
function readVarsFiles(
  files: Files,
  folders: readonly VarsFolder[],
  used: ReadonlySet<string>,
): readonly FileLayer[] {
  const seen = new Set([...used].map((path) => files.system.realPath(path)));
  return folders.flatMap((folder) =>
    folder.entries.flatMap((entry) => {
      const [{ kind }, owner] = [folder, folder.findOwner(entry)];
      return folder.findFiles(entry).flatMap((path) => {
        const target = files.system.realPath(path);
        if (seen.has(target) || isNotForAnsible(path)) return [];
        seen.add(target);
        const name = kind === 'group_vars' ? owner : undefined;
        return { ...readVarsFile(files, { kind, owner, path }), name, order: undefined };
      });
    }),
  );
}
