/** Drives a running workbench from tests. Paths are relative to the workspace. */
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { expect } from 'chai';
import type { Page } from 'playwright-core';
import type { Hover, MarkdownString } from 'vscode';
import type { MessageConnection } from 'vscode-languageserver-protocol';
import { maxWaitMilliseconds, projectRoot } from './launch.js';
import type { host } from './probe.js';

/** Repeats `check` until it passes, and rejects with its last error if it never does. */
export async function eventually(check: () => unknown): Promise<void> {
  const deadline = Date.now() + maxWaitMilliseconds;
  for (;;) {
    try {
      await check();
      return;
    } catch (error) {
      if (Date.now() > deadline) throw error;
      await pause(100);
    }
  }
}

export class Workbench {
  constructor(
    readonly page: Page,
    private readonly probe: MessageConnection,
  ) {}

  /**
   * Runs `action` in the extension host. It cannot capture variables; its parameters and result are
   * sent as JSON.
   */
  evaluate<Parameters extends unknown[], Result>(
    action: (api: typeof host, ...parameters: Parameters) => Result,
    ...parameters: Parameters
  ): Promise<Awaited<Result>> {
    return this.probe.sendRequest('evaluate', { source: action.toString(), parameters });
  }

  async command(name: string, ...parameters: unknown[]): Promise<void> {
    await this.evaluate(
      async ({ vscode }, id, values) => {
        await vscode.commands.executeCommand(id, ...values);
      },
      name,
      parameters,
    );
  }

  /** Opens a file with the cursor after the first occurrence of `prefix`. */
  async open(path: string, prefix = ''): Promise<void> {
    await this.evaluate(
      async ({ vscode, uri }, file, text) => {
        const document = await vscode.workspace.openTextDocument(uri(file));
        const offset = document.getText().indexOf(text);
        if (offset < 0) throw new Error(`${file} does not contain ${text}`);
        const cursor = document.positionAt(offset + text.length);
        await vscode.window.showTextDocument(document, {
          selection: new vscode.Range(cursor, cursor),
          viewColumn: vscode.ViewColumn.One,
        });
      },
      path,
      prefix,
    );
  }

  /** Opens a file and replaces text in it, without saving. The cursor ends up after the new text. */
  async replace(path: string, oldText: string, newText: string): Promise<void> {
    await this.open(path, oldText);
    await this.evaluate(
      async ({ vscode, editor }, before, after) => {
        const { document } = editor();
        const offset = document.getText().indexOf(before);
        const range = new vscode.Range(
          document.positionAt(offset),
          document.positionAt(offset + before.length),
        );
        if (
          !(await editor().edit((edit) => {
            edit.replace(range, after);
          }))
        )
          throw new Error('the edit was rejected');
      },
      oldText,
      newText,
    );
    await this.open(path, newText);
  }

  /** The errors and warnings of a file, sorted: our codes, and `other: MESSAGE` for those of other extensions. */
  problems(path: string): Promise<string[]> {
    return this.evaluate(
      ({ vscode, uri }, file) =>
        vscode.languages
          .getDiagnostics(uri(file))
          .filter(({ severity }) => severity <= vscode.DiagnosticSeverity.Warning)
          .map(({ source = '', code = '', message }) => {
            if (source !== 'inventory-script') return `other: ${message}`;
            return String(typeof code === 'object' ? code.value : code);
          })
          .sort(),
      path,
    );
  }

  async expectProblems(path: string, problems: readonly string[]): Promise<void> {
    await eventually(async () => {
      expect(await this.problems(path)).to.deep.equal(problems);
    });
  }

  /** Waits until the server is running from the given origin, or is in the given state. */
  async expectServer(originOrState: string): Promise<void> {
    await eventually(async () => {
      const server = await this.evaluate(({ status }) => status());
      expect(server?.state === 'running' ? server.program.origin : server?.state).to.equal(
        originOrState,
      );
    });
  }

  /** Leaves Restricted Mode. */
  async trust(): Promise<void> {
    await this.command('workbench.trust.manage');
    await this.page
      .locator('.workspace-trust-editor .monaco-button', { hasText: /^Trust$/ })
      .dispatchEvent('click');
  }

  /** Waits until the hovers at the cursor match `pattern`, and returns their text. */
  async expectHover(pattern: RegExp): Promise<string> {
    let text = '';
    await eventually(async () => {
      text = await this.evaluate(async ({ atCursor }) =>
        (await atCursor<Hover[]>('vscode.executeHoverProvider'))
          .flatMap(({ contents }) => contents)
          .map((part) => (part as MarkdownString).value)
          .join('\n'),
      );
      expect(text).to.match(pattern);
    });
    return text;
  }

  /** The text of the active editor. */
  text(): Promise<string> {
    return this.evaluate(({ editor }) => editor().document.getText());
  }

  /** Waits until the output of a command is shown and matches `pattern`. */
  async expectOutput(pattern: RegExp): Promise<void> {
    await eventually(async () => {
      const output = await this.evaluate(({ vscode }) =>
        vscode.window.visibleTextEditors
          .find(({ document }) => document.languageId === 'inventory-script-output')
          ?.document.getText(),
      );
      expect(output).to.match(pattern);
    });
  }

  /** Sets a user setting of the extension. */
  async configure(key: string, value: unknown): Promise<void> {
    await this.evaluate(
      ({ vscode }, name, setting) =>
        vscode.workspace.getConfiguration('inventoryScript').update(name, setting, true),
      key,
      value,
    );
  }

  /** Waits until an element with this text is visible. */
  async sees(selector: string, hasText: string | RegExp): Promise<void> {
    await this.page.locator(selector).filter({ hasText, visible: true }).first().waitFor();
  }

  /** Waits until the completion menu has selected an item with this text, and inserts it. */
  async accept(label: string): Promise<void> {
    await this.sees('.suggest-widget.visible .monaco-list-row.focused', label);
    await this.command('acceptSelectedSuggestion');
  }

  /** Discards unsaved changes, and closes editors, the panel and notifications. */
  async reset(): Promise<void> {
    await this.evaluate(async ({ vscode }) => {
      for (const document of vscode.workspace.textDocuments.filter(({ isDirty }) => isDirty)) {
        await vscode.window.showTextDocument(document);
        await vscode.commands.executeCommand('workbench.action.revertAndCloseActiveEditor');
      }
      for (const name of [
        'workbench.action.closeAllGroups',
        'workbench.action.closePanel',
        'notifications.clearAll',
      ])
        await vscode.commands.executeCommand(name);
    });
  }

  /** With `UPDATE_GOLDEN=1`, updates a screenshot in the extension's README. */
  async picture(name: string): Promise<void> {
    if (process.env.UPDATE_GOLDEN !== '1') return;
    // Colours and code lenses may still be loading when the test's own condition is met.
    await pause(3000);
    await this.page.screenshot({
      path: join(projectRoot, 'packages/vscode/images', `${name}.png`),
    });
  }
}
