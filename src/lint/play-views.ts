/**
 * Lists the *layers* of every host, which are the maps of variables that it gets, lowest precedence first. Ansible also
 * reads the `group_vars` and `host_vars` beside a playbook, so there is one such list, a *view*, for each folder of playbooks.
 */
import { resolve } from 'node:path';
import { layersOf } from '../ansible/layers/host-layers.js';
import type { OpenInventory } from '../ansible/layers/open-inventory.js';
import { viewAsPlay } from '../ansible/layers/play-view.js';
import type { Play } from '../analysis/playbooks/model.js';
import { memo, once } from '../base/data/memo.js';
import type { Diagnostic } from '../base/diagnostics/diagnostic.js';
import type { Layer } from '../inventory/resolve/layer.js';
import type { ResolvedHost, ResolvedInventory } from '../inventory/resolve/resolved-host.js';
import { varsFoldersIn } from '../analysis/vars-use/vars-paths.js';

export interface HostLayers {
  readonly name: string;
  readonly host: ResolvedHost;
  readonly layers: readonly Layer[];
}

export interface FolderView {
  /** Undefined for the folder that is guessed if there is no playbook. */
  readonly folder: string | undefined;
  readonly listHosts: () => readonly HostLayers[];
  /** Warnings about what cannot be read. */
  readonly listUnread: () => readonly Diagnostic[];
}

export interface PlayViews {
  readonly all: readonly FolderView[];
  of(play: Play): FolderView;
  /** The hosts of all views. Each view has every host, so a host may occur several times. */
  listHosts(): readonly HostLayers[];
}

/** `playbookDir` is the value of `--playbook-dir`, which counts for all plays. */
export function openPlayViews(
  inventory: OpenInventory,
  resolved: ResolvedInventory,
  plays: readonly Play[],
  playbookDir: string | undefined,
): PlayViews {
  const { system } = inventory.files;
  const views = new Map<string | undefined, FolderView>();
  const listVarsFolders = (folder: string): readonly string[] =>
    varsFoldersIn(resolve(system.cwd, folder))
      .filter((path) => system.kindOf(path) === 'folder')
      .map((path) => system.realPath(path));
  // Folders that link to the same variables, or have none, give the same view.
  const open = (folder: string | undefined): FolderView =>
    memo(views, folder && listVarsFolders(folder).join('\n'), () => {
      const view = once(() => viewAsPlay(inventory, resolved, { playbookDir: folder }));
      const describe = (host: ResolvedHost): HostLayers => ({
        name: host.host.name,
        host,
        layers: layersOf(host, resolved.inventory),
      });
      const listHosts = once(() => view().value.hosts.map(describe));
      return { folder, listHosts, listUnread: () => view().diagnostics };
    });
  const of = (play: Play): FolderView => open(playbookDir ?? play.folder.path);
  const all = plays.length === 0 ? [open(playbookDir)] : [...new Set(plays.map(of))];
  return { all, of, listHosts: () => all.flatMap((view) => view.listHosts()) };
}
