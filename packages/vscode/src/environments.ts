/** The item in the status bar that shows the chosen environment, and the list from which to choose it. */
import { Disposable, languages, StatusBarAlignment, window, workspace } from 'vscode';
import { projectSelector } from './selectors.js';
import type { Server } from './server.js';

const allLabel = 'All environments';

/** The item is visible only if there is a choice. */
export function showEnvironment(server: Server): Disposable {
  const item = window.createStatusBarItem('inventoryScript.environment', StatusBarAlignment.Right);
  item.name = 'Ansible Environment';
  item.tooltip = 'Select the Ansible environment whose values and findings are shown';
  item.command = 'inventoryScript.selectEnvironment';
  let requestCount = 0;
  const update = async (): Promise<void> => {
    const request = ++requestCount;
    // The request fails while the server does not run.
    const names = await server.environments().catch(() => []);
    if (request !== requestCount) return;
    item.text = `$(server-environment) ${findChosen(names) ?? allLabel}`;
    if (names.length > 1) item.show();
    else item.hide();
  };
  return Disposable.from(
    item,
    server.onDidChangeStatus(update),
    workspace.onDidChangeWorkspaceFolders(update),
    workspace.onDidChangeConfiguration(async (change) => {
      if (change.affectsConfiguration('inventoryScript')) await update();
    }),
    workspace.onDidSaveTextDocument(async (document) => {
      if (languages.match(projectSelector, document) > 0) await update();
    }),
    window.onDidChangeActiveTextEditor(async (editor) => {
      if (editor && languages.match(projectSelector, editor.document) > 0) await update();
    }),
  );
}

/** Asks for an environment, and writes it to the settings of the workspace. */
export async function selectEnvironment(server: Server): Promise<void> {
  const names = await server.environments();
  if (names.length === 0) throw new Error('This workspace has no inventory.');
  const chosen = findChosen(names) ?? '';
  const items = ['', ...names].map((name) => ({
    name,
    label: name === '' ? allLabel : name,
    description: name === chosen ? 'current' : '',
  }));
  const choice = await window.showQuickPick(items, { placeHolder: 'Select an environment' });
  if (choice === undefined) return;
  const isGlobal = workspace.workspaceFolders === undefined;
  await workspace.getConfiguration('inventoryScript').update('environment', choice.name, isGlobal);
}

/** If the setting names no environment of the workspace, the server shows all. */
function findChosen(names: readonly string[]): string | undefined {
  const setting = workspace.getConfiguration('inventoryScript').get<string>('environment');
  return names.find((name) => name === setting);
}
