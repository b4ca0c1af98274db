/** Starts the built language server in a folder, and connects to it as an editor does. */
import { spawn } from 'node:child_process';
import { pathToFileURL } from 'node:url';
import {
  createProtocolConnection,
  StreamMessageReader,
  StreamMessageWriter,
} from 'vscode-languageserver-protocol/node';

export async function startServer(program, folder, env = process.env) {
  const server = spawn(process.execPath, [program, 'lsp', '--stdio'], {
    cwd: folder,
    env,
    stdio: ['pipe', 'pipe', 'inherit'],
  });
  const connection = createProtocolConnection(
    new StreamMessageReader(server.stdout),
    new StreamMessageWriter(server.stdin),
  );
  connection.listen();
  await connection.sendRequest('initialize', {
    processId: process.pid,
    rootUri: pathToFileURL(folder).href,
    capabilities: {
      textDocument: {
        hover: { contentFormat: ['markdown'] },
        codeAction: { codeActionLiteralSupport: { codeActionKind: { valueSet: ['quickfix'] } } },
      },
    },
  });
  await connection.sendNotification('initialized', {});
  return {
    connection,
    pid: server.pid,
    /** Resolves with the time at which the next diagnostics arrive that meet a condition. */
    diagnosticsThat: (isExpected) =>
      new Promise((resolve) => {
        connection.onNotification('textDocument/publishDiagnostics', ({ diagnostics }) => {
          if (isExpected(diagnostics)) resolve(performance.now());
        });
      }),
    stop: () => {
      connection.dispose();
      server.kill();
    },
  };
}
