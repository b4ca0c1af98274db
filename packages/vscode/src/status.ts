/** Shows the state of the server in the status bar, and enables menu items while a file of an inventory is active. */
import { commands, Disposable, languages, LanguageStatusSeverity, window, workspace } from 'vscode';
import { yamlSelector } from './selectors.js';
import type { Server } from './server.js';

export function showStatus(server: Server): Disposable {
  const item = languages.createLanguageStatusItem('inventoryScript.server', yamlSelector);
  item.name = item.text = 'inventory-script';
  item.command = { title: 'Show Log', command: 'inventoryScript.showLog' };
  const updateMenus = async (): Promise<void> => {
    const document = window.activeTextEditor?.document;
    const isInventoryFile = document !== undefined && (await server.isInventoryFile(document));
    if (document === window.activeTextEditor?.document)
      await commands.executeCommand(
        'setContext',
        'inventoryScript.isInventoryFile',
        isInventoryFile,
      );
  };
  return Disposable.from(
    item,
    window.onDidChangeActiveTextEditor(updateMenus),
    workspace.onDidSaveTextDocument(updateMenus),
    server.onDidChangeStatus(async () => {
      const status = server.status();
      item.busy = status.state === 'starting';
      item.detail =
        status.state === 'running' ? `${status.version} (${status.program.origin})` : status.state;
      item.severity =
        status.state === 'failed'
          ? LanguageStatusSeverity.Error
          : LanguageStatusSeverity.Information;
      await updateMenus();
    }),
  );
}
