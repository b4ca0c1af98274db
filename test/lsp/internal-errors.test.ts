/** The message of an exception may quote a secret, so it must not reach the editor. */
import { expect } from 'chai';
import type { LogMessageParams } from 'vscode-languageserver/node';
import { uriOf, useEditors } from '../support/editor/protocol-editor.js';

describe('an exception in the language server', () => {
  const start = useEditors();
  const files = { 'inventory.yaml': 'hosts: [{name: a}]\n' };
  const isCrash = ({ message }: LogMessageParams): boolean => /internal error|failed/.test(message);

  // Invalid parameters make the handlers throw. The end of the engine's message stands for a secret.
  for (const method of ['hover', 'references', 'inlayHint', 'semanticTokens/full'])
    it(`fails a ${method} request without its message`, async () => {
      const editor = await start(files);
      const response = await editor
        .ask(`textDocument/${method}`, { textDocument: null })
        .catch(String);
      expect(response).to.include('internal error').and.not.include("'uri'");
      const { message } = await editor.next('window/logMessage', isCrash);
      expect(message).to.include('TypeError').and.not.include("'uri'");
    });

  it('is logged without its message if a notification causes it', async () => {
    const editor = await start(files);
    await editor.notify('textDocument/didChange', {
      textDocument: { uri: uriOf(editor.name), version: 2 },
    });
    const { message } = await editor.next('window/logMessage', isCrash);
    expect(message).to.include('TypeError').and.not.include("'length'");
  });
});
