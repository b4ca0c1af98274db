/** Entry point of the extension: starts the language server and registers the commands. */
import { commands, window, workspace, type ExtensionContext } from 'vscode';
import { createInventory, diffAgainstHead, explainAtCursor, openReport } from './commands.js';
import { selectEnvironment, showEnvironment } from './environments.js';
import { lensCommands } from './lenses.js';
import { openPreview, providePreviews } from './previews.js';
import { Problems } from './problems.js';
import { contributeSchema } from './red-hat.js';
import { Reports } from './reports.js';
import { Server } from './server.js';
import { showError } from './show-error.js';
import { showStatus } from './status.js';
import { TextViews } from './text-views.js';
import { validateWorkspace } from './validate.js';

/** The API that other extensions get through `exports`. */
export type Api = Pick<Server, 'status'>;

let activeServer: Server | undefined;

export async function activate(context: ExtensionContext): Promise<Api> {
  const { extensionPath, subscriptions } = context;
  const log = window.createOutputChannel('inventory-script', { log: true });
  const problems = new Problems();
  const server = new Server(context, log, problems);
  const views = new TextViews();
  const reports = new Reports(server);
  const handlers: Readonly<Record<string, (...parameters: never[]) => unknown>> = {
    ...lensCommands,
    'inventoryScript.explain': () => explainAtCursor(server, views),
    'inventoryScript.diff': () => diffAgainstHead(server, views),
    'inventoryScript.report': (resource) => openReport(server, reports, resource),
    'inventoryScript.preview': (resource) => openPreview(server, resource),
    'inventoryScript.validate': () => validateWorkspace(server, problems),
    'inventoryScript.create': () => createInventory(server),
    'inventoryScript.selectEnvironment': () => selectEnvironment(server),
    'inventoryScript.suggest': () => server.suggest(),
    'inventoryScript.restart': () => server.restart(),
    'inventoryScript.showLog': () => {
      log.show();
    },
  };
  subscriptions.push(
    log,
    problems,
    views,
    reports,
    providePreviews(server),
    showStatus(server),
    showEnvironment(server),
    workspace.onDidGrantWorkspaceTrust(() => server.restart()),
    workspace.onDidChangeConfiguration((change) => server.configure(change)),
  );
  for (const [name, handler] of Object.entries(handlers))
    subscriptions.push(
      commands.registerCommand(name, async (...parameters: never[]) => {
        try {
          await handler(...parameters);
        } catch (error) {
          void showError(error, log);
        }
      }),
    );
  activeServer = server;
  contributeSchema(extensionPath, server).catch((error: unknown) => {
    log.warn('Cannot register the schema with the YAML extension.', error);
  });
  await server.restart();
  return { status: () => server.status() };
}

export async function deactivate(): Promise<void> {
  await activeServer?.stop();
}
