/**
 * An extension that lets tests run functions in the extension host. It connects to a Unix socket of the test and exchanges
 * JSON-RPC over it.
 */
import { connect } from 'node:net';
import { runInThisContext } from 'node:vm';
import * as vscode from 'vscode';
import { createMessageConnection } from 'vscode-languageserver-protocol/node';
import type { Api } from '../../src/extension.js';

/** The API passed to functions that tests evaluate. Paths are relative to the workspace. */
export const host = {
  vscode,
  uri: (path: string) =>
    vscode.Uri.joinPath(vscode.workspace.workspaceFolders?.[0]?.uri ?? vscode.Uri.file('/'), path),
  pathOf: (uri: vscode.Uri) => vscode.workspace.asRelativePath(uri),
  status: () => {
    const extension = vscode.extensions.getExtension<Api>('inventory-script.inventory-script');
    return extension?.isActive === true ? extension.exports.status() : undefined;
  },
  editor: () => {
    if (vscode.window.activeTextEditor === undefined) throw new Error('no editor is active');
    return vscode.window.activeTextEditor;
  },
  /** Runs a command such as `vscode.executeHoverProvider` for the cursor of the active editor. */
  atCursor: <Result>(command: string, ...parameters: unknown[]): Thenable<Result> => {
    const { document, selection } = host.editor();
    return vscode.commands.executeCommand<Result>(
      command,
      document.uri,
      selection.active,
      ...parameters,
    );
  },
};

export function activate(): void {
  const socket = connect(process.env.PROBE_SOCKET ?? '');
  const connection = createMessageConnection(socket, socket);
  connection.onRequest(
    'evaluate',
    ({ source, parameters }: { source: string; parameters: unknown[] }) => {
      const action = runInThisContext(`(${source})`) as (...values: unknown[]) => unknown;
      return action(host, ...parameters);
    },
  );
  connection.listen();
}
