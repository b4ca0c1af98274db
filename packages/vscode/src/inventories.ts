/**
 * Finds the inventories that a command applies to, and saves them because commands read from disk.
 */
import { existsSync } from 'node:fs';
import { CancellationError, languages, window, workspace, type Uri } from 'vscode';
import { yamlSelector } from './selectors.js';
import type { Server } from './server.js';

/** Saves the modified files that belong to an inventory. */
export async function saveInventories(server: Server): Promise<void> {
  for (const document of workspace.textDocuments) {
    if (!document.isDirty || languages.match(yamlSelector, document) === 0) continue;
    if ((await server.inventories(document.uri)).length > 0) await document.save();
  }
}

/** The inventories of `file`, or all in the workspace if it belongs to none. Rejects if there are none. */
export async function findInventories(server: Server, file?: Uri): Promise<[Uri, ...Uri[]]> {
  const owners = file?.scheme === 'file' ? await server.inventories(file) : [];
  const inventories = owners.length > 0 ? owners : await server.inventories();
  // The server also knows files that were deleted but are still open.
  const [first, ...rest] = inventories.filter(({ fsPath }) => existsSync(fsPath));
  if (first === undefined)
    throw new Error(
      'This workspace has no inventory. Run "Inventory: Create Inventory…", or set inventoryScript.inventory.',
    );
  return [first, ...rest];
}

/** Like `findInventories`, but asks the user to choose if there are several. */
export async function pickInventory(server: Server, file: Uri | undefined): Promise<Uri> {
  const inventories = await findInventories(server, file);
  if (inventories.length === 1) return inventories[0];
  const items = inventories.map((uri) => ({ label: workspace.asRelativePath(uri), uri }));
  const choice = await window.showQuickPick(items, { placeHolder: 'Select an inventory' });
  if (choice === undefined) throw new CancellationError();
  return choice.uri;
}
