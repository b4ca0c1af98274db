/** The commands that run `explain`, `diff`, `report` and `init`. They reject with a message for the user. */
import { resolve } from 'node:path';
import { Uri, window, workspace } from 'vscode';
import { pickInventory, saveInventories } from './inventories.js';
import type { Reports } from './reports.js';
import { folderOf, run } from './run.js';
import type { Server } from './server.js';
import type { TextViews } from './text-views.js';

/** Shows which hosts get the value at the cursor, and what overrides it on the others. */
export async function explainAtCursor(server: Server, views: TextViews): Promise<void> {
  const editor = window.activeTextEditor;
  if (editor === undefined || (await server.inventories(editor.document.uri)).length === 0)
    throw new Error(
      'There is nothing to explain here. Put the cursor on a variable of an inventory.',
    );
  const { document } = editor;
  const inventory = await pickInventory(server, document.uri);
  // Saving can format the file and move the cursor.
  await saveInventories(server);
  const { line, character } = editor.selection.active;
  const column = Array.from(document.lineAt(line).text.slice(0, character)).length + 1;
  const folder = folderOf(inventory);
  const position = `${document.uri.fsPath}:${line + 1}:${column}`;
  const { stdout, stderr } = await run(server.program(), folder, [
    'explain',
    '-i',
    inventory.fsPath,
    '--at',
    position,
  ]);
  if (stdout === '') throw new Error(stderr);
  await views.show('Explanation', stdout, folder);
}

/** Shows what the uncommitted changes mean for each host. */
export async function diffAgainstHead(server: Server, views: TextViews): Promise<void> {
  const inventory = await pickInventory(server, window.activeTextEditor?.document.uri);
  await saveInventories(server);
  const folder = folderOf(inventory);
  const { stdout, stderr } = await run(server.program(), folder, [
    'diff',
    '-i',
    inventory.fsPath,
    '--git',
    'HEAD',
  ]);
  if (stdout === '') throw new Error(stderr);
  await views.show('Changes since HEAD', stdout, folder);
}

/** Opens the report. If the command was run from an editor's title bar, `resource` is that file. */
export async function openReport(
  server: Server,
  reports: Reports,
  resource: Uri | undefined,
): Promise<void> {
  const inventory = await pickInventory(server, resource ?? window.activeTextEditor?.document.uri);
  await saveInventories(server);
  await reports.show(inventory);
}

/** Creates an executable inventory and its `ansible.cfg` in a folder that the user names. */
export async function createInventory(server: Server): Promise<void> {
  const folders = workspace.workspaceFolders ?? [];
  if (folders.length === 0)
    throw new Error('No folder is open. Open the folder for the inventory first.');
  const root = folders.length === 1 ? folders[0] : await window.showWorkspaceFolderPick();
  if (root === undefined) return;
  const name = await window.showInputBox({
    prompt: `Folder for the inventory, relative to ${root.name}`,
    value: '.',
  });
  if (name === undefined) return;
  const folder = resolve(root.uri.fsPath, name);
  const { exitCode, stderr } = await run(server.program(), root.uri, ['init', folder]);
  if (exitCode !== 0) throw new Error(stderr);
  await window.showTextDocument(Uri.file(resolve(folder, 'inventory.yaml')));
}
