/**
 * Types into a large inventory through the built language server, as an editor does: every key
 * press sends the change and a request for completion, followed by the requests that editors send
 * automatically. The text is broken most of the time.
 */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';
import { startServer } from './language-client.mjs';

const typed =
  '  - name: typed.example.org\n    transport: {type: ssh, host: "10.9.9.9"}\n    tags: [site1, role1, nope]';

/**
 * Types a host at the end of `text`, with a pause of `pauseBefore(index)` milliseconds before each key. Returns the milliseconds from each key to its
 * completion, and from the last key to its diagnostics.
 */
export async function measureTyping(program, text, pauseBefore) {
  const folder = mkdtempSync(join(tmpdir(), 'typing-'));
  const path = join(folder, 'inventory.yaml');
  writeFileSync(path, text);
  const { connection, diagnosticsThat, stop } = await startServer(program, folder);
  try {
    const uri = pathToFileURL(path).href;
    const opened = diagnosticsThat(() => true);
    await connection.sendNotification('textDocument/didOpen', {
      textDocument: { uri, languageId: 'yaml', version: 0, text },
    });
    await opened;
    const reported = diagnosticsThat((diagnostics) =>
      diagnostics.some(({ message }) => message.includes('`nope`')),
    );
    const { completions, lastKey } = await type(
      connection,
      uri,
      text.split('\n').length - 1,
      pauseBefore,
    );
    return { completions, diagnostics: (await reported) - lastKey };
  } finally {
    stop();
    rmSync(folder, { recursive: true });
  }
}

async function type(connection, uri, line, pauseBefore) {
  const textDocument = { uri };
  const completions = [];
  let position = { line, character: 0 };
  let lastKey = 0;
  for (const [index, key] of [...typed].entries()) {
    await sleep(pauseBefore(index));
    const start = (lastKey = performance.now());
    void connection.sendNotification('textDocument/didChange', {
      textDocument: { uri, version: index + 1 },
      contentChanges: [{ range: { start: position, end: position }, text: key }],
    });
    position =
      key === '\n'
        ? { line: position.line + 1, character: 0 }
        : { line: position.line, character: position.character + 1 };
    const completion = connection.sendRequest('textDocument/completion', {
      textDocument,
      position,
    });
    completions.push(completion.then(() => performance.now() - start));
    const params = {
      textDocument,
      position,
      range: { start: { line: Math.max(0, line - 50), character: 0 }, end: position },
      context: { diagnostics: [] },
    };
    // The server refuses any of these requests that the next key press makes obsolete.
    for (const method of ['inlayHint', 'codeAction', 'documentHighlight', 'semanticTokens/range'])
      connection.sendRequest(`textDocument/${method}`, params).catch(() => undefined);
  }
  return { completions: await Promise.all(completions), lastKey };
}
