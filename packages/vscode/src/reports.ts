/**
 * Shows each inventory's HTML report in a webview, and refreshes it when one of its files is saved.
 */
import { createHash } from 'node:crypto';
import {
  languages,
  ViewColumn,
  window,
  workspace,
  type Disposable,
  type Uri,
  type WebviewPanel,
} from 'vscode';
import { folderOf, run } from './run.js';
import { yamlSelector } from './selectors.js';
import type { Server } from './server.js';

/**
 * The page navigates by URL fragment, but a webview only scrolls when such a link is clicked. This
 * script follows the links, restores the current view after a refresh, and removes the editor's
 * default styles.
 */
const adapter = `{
  const editor = acquireVsCodeApi();
  document.getElementById('_defaultStyles')?.remove();
  history.replaceState(null, '', editor.getState() ?? '#/');
  addEventListener('hashchange', () => editor.setState(location.hash));
  addEventListener('click', (event) => {
    const link = event.target.closest('a[href^="#/"]');
    if (link === null) return;
    event.preventDefault();
    location.hash = link.getAttribute('href');
  }, true);
}`;

export class Reports implements Disposable {
  readonly #panels = new Map<string, WebviewPanel>();
  #refreshes = Promise.resolve();
  readonly #listener = workspace.onDidSaveTextDocument((document) => {
    if (this.#panels.size === 0 || languages.match(yamlSelector, document) === 0) return;
    this.#refreshes = this.#refreshes
      .then(() => this.#refresh(document.uri))
      .catch(() => {
        window.setStatusBarMessage('$(warning) The inventory report could not be updated', 10_000);
      });
  });

  constructor(private readonly server: Server) {}

  /** Rejects with the program's message if it writes no page. */
  async show(inventory: Uri): Promise<void> {
    const page = await this.#render(inventory);
    const panel = this.#panels.get(inventory.fsPath) ?? this.#createPanel(inventory);
    panel.webview.html = page;
    panel.reveal();
  }

  dispose(): void {
    this.#listener.dispose();
    for (const panel of this.#panels.values()) panel.dispose();
  }

  async #refresh(file: Uri): Promise<void> {
    for (const inventory of await this.server.inventories(file)) {
      if (!this.#panels.has(inventory.fsPath)) continue;
      const page = await this.#render(inventory);
      const panel = this.#panels.get(inventory.fsPath);
      if (panel !== undefined) panel.webview.html = page;
    }
  }

  #createPanel(inventory: Uri): WebviewPanel {
    const title = `Report: ${workspace.asRelativePath(inventory)}`;
    const panel = window.createWebviewPanel('inventoryScript.report', title, ViewColumn.Beside, {
      enableScripts: true,
      localResourceRoots: [],
    });
    this.#panels.set(inventory.fsPath, panel);
    panel.onDidDispose(() => this.#panels.delete(inventory.fsPath));
    return panel;
  }

  /** Renders the report. Its content security policy is extended only by the adapter's hash. */
  async #render(inventory: Uri): Promise<string> {
    const { stdout, stderr } = await run(this.server.program(), folderOf(inventory), [
      'report',
      '-i',
      inventory.fsPath,
      '--output=-',
    ]);
    if (stdout === '') throw new Error(stderr);
    const digest = createHash('sha256').update(adapter).digest('base64');
    return stdout
      .replace('script-src ', `script-src 'sha256-${digest}' `)
      .replace('</head>', `<script>${adapter}</script></head>`);
  }
}
