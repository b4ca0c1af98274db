/** Keeps the session and the projects in sync with the editor's folders and settings, and with files on disk. */
import { isAbsolute } from 'node:path';
import { DidChangeWatchedFilesNotification, type Connection } from 'vscode-languageserver/node';
import { listTypedSources } from '../../ansible/environments/configured-sources.js';
import { resolveSources } from '../../ansible/environments/source-format.js';
import { findExtraVarsFault, withExtraVars } from '../../ansible/vars-files/extra-vars.js';
import { overlay } from '../../base/platform/system.js';
import type { Client } from './client.js';
import { isWithin } from '../../base/source/relative-path.js';
import type { ObservedDisk } from '../session/observe-disk.js';
import type { Paths } from './paths.js';
import type { Projects } from '../project/projects.js';
import type { Session } from '../session/session.js';

interface WorkspaceContext {
  readonly connection: Connection;
  readonly client: Client;
  readonly session: Session;
  readonly projects: Projects;
  readonly paths: Paths;
  readonly disk: ObservedDisk;
  /** The inventory given on the command line. The editor setting overrides it. */
  readonly inventory: string | undefined;
  /** Called after the session has learned of a change. */
  readonly onChange: () => void;
}

/** The polling interval for files that the editor does not watch. */
const pollMilliseconds = 500;

/** Call this once the editor has sent `initialized`. */
export function followWorkspace(workspace: WorkspaceContext): void {
  followFolders(workspace);
  followFiles(workspace);
  applySettings(workspace);
  workspace.client.followSettings(() => {
    applySettings(workspace);
    workspace.onChange();
  });
}

function applySettings({
  client,
  session,
  projects,
  paths,
  disk,
  inventory,
}: WorkspaceContext): void {
  const { settings } = client;
  const system = overlay(disk.system, { cwd: paths.home() });
  const [path] =
    settings.inventory === '' ? [inventory] : resolveSources(system, [settings.inventory]);
  const sources = path !== undefined && isAbsolute(path) ? [path] : [];
  if (sources.some((source) => system.kindOf(source) === undefined))
    client.log('error', `inventoryScript.inventory: ${sources.join()} does not exist`);
  // A folder, or the file of our plugin, stands for its typed inventory.
  const [entry = sources.find((source) => system.kindOf(source) !== 'folder')] = listTypedSources(
    system,
    sources,
  );
  session.configure({ inventory: entry, lint: settings.lint });
  const { environment, ansiblePath } = settings;
  const { isTrusted } = client;
  // An `@FILE` can lead out of the workspace.
  const extraVars = isTrusted ? settings.extraVars : [];
  const fault = findExtraVarsFault(withExtraVars(system, extraVars));
  if (fault !== undefined) client.warn(`inventoryScript.extraVars: ${fault}`);
  projects.configure(
    { folders: session.folders(), isTrusted, ansiblePath, extraVars, environment, inventory: path },
    settings.lint,
  );
}

function followFolders(workspace: WorkspaceContext): void {
  const { connection, client, session, paths, onChange } = workspace;
  if (client.capabilities.workspace?.workspaceFolders !== true) return;
  connection.workspace.onDidChangeWorkspaceFolders(({ added, removed }) => {
    const removedFolders = new Set(removed.map(({ uri }) => paths.folderOf(uri)));
    session.setFolders([
      ...session.folders().filter((folder) => !removedFolders.has(folder)),
      ...added.flatMap(({ uri }) => paths.folderOf(uri) ?? []),
    ]);
    applySettings(workspace);
    onChange();
  });
}

/**
 * Watches files, and polls those that the editor does not cover: upstreams and included files can
 * be outside its folders.
 */
function followFiles({
  connection,
  client,
  session,
  projects,
  paths,
  disk,
  onChange,
}: WorkspaceContext): void {
  const touch = (changedPaths: readonly string[]): void => {
    if (changedPaths.length === 0) return;
    client.log('debug', `changed on disk: ${changedPaths.join(', ')}`);
    session.touch(changedPaths);
    onChange();
  };
  connection.onDidChangeWatchedFiles(({ changes }) => {
    const changedPaths = changes.flatMap(({ uri }) => paths.pathOf(uri) ?? []);
    for (const path of changedPaths) projects.change({ path });
    const dependencies = new Set(session.dependencies());
    touch(changedPaths.filter((path) => /\.ya?ml$/.test(path) || dependencies.has(path)));
  });
  let isWatching = false;
  if (client.capabilities.workspace?.didChangeWatchedFiles?.dynamicRegistration === true)
    client.inBackground(
      connection.client
        .register(DidChangeWatchedFilesNotification.type, {
          watchers: [{ globPattern: '**/*' }],
        })
        .then(() => (isWatching = true)),
    );
  const isWatched = (path: string): boolean =>
    isWatching &&
    /\.ya?ml$/.test(path) &&
    session.folders().some((folder) => isWithin(folder, path));
  const timer = setInterval(() => {
    try {
      touch(disk.changedAmong(session.dependencies().filter((path) => !isWatched(path))));
      projects.poll();
    } catch (error) {
      client.logCrash(error);
    }
  }, pollMilliseconds).unref();
  connection.onShutdown(() => {
    clearInterval(timer);
    projects.stop();
  });
}
