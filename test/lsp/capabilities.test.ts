/** The server keeps to the protocol's lifecycle, and sends an editor only what that has declared. */
import { expect } from 'chai';
import {
  CompletionItemKind,
  ErrorCodes,
  SymbolKind,
  type ApplyWorkspaceEditParams,
  type ClientCapabilities,
  type CodeAction,
  type Command,
  type CompletionItem,
  type Hover,
  type PublishDiagnosticsParams,
  type ResponseError,
  type SemanticTokens,
  type SymbolInformation,
} from 'vscode-languageserver/node';
import { toMarkup } from '../../src/lsp/protocol/markup.js';
import { usualCapabilities } from '../support/editor/client-capabilities.js';
import { ProtocolEditor, uriOf, useEditors } from '../support/editor/protocol-editor.js';

const tags = 'tags:\n  web: {description: the `web` tier}\n';
const withTypo = { 'inventory.yaml': `${tags}hosts: [{name: web1, tags: [w|>be]}]\n` };
const valid = { 'inventory.yaml': `${tags}hosts: [{name: web1, tags: [w|>eb]}]\n` };

describe('the lifecycle of the server', () => {
  const initialize = { processId: null, capabilities: {}, rootUri: uriOf('') };
  const codeOf = (request: Promise<unknown>): Promise<number | undefined> =>
    request.then(
      () => undefined,
      (error: unknown) => (error as ResponseError).code,
    );
  const open = (editor: ProtocolEditor): Promise<void> =>
    editor.notify('textDocument/didOpen', {
      textDocument: {
        uri: uriOf(editor.name),
        languageId: 'yaml',
        version: 1,
        text: editor.document().getText(),
      },
    });

  it('refuses requests and drops notifications before `initialize`', async () => {
    const editor = new ProtocolEditor(valid);
    await open(editor);
    for (const request of [editor.ask('textDocument/hover'), editor.shutDown()].map(codeOf))
      expect(await request).to.equal(ErrorCodes.ServerNotInitialized);
    await editor.request('initialize', initialize);
    expect(await editor.ask('textDocument/completion')).to.deep.equal([]);
    await open(editor);
    expect(await editor.ask('textDocument/completion')).not.to.deep.equal([]);
    await editor.shutDown();
  });

  it('refuses a second `initialize`, and every request after `shutdown`', async () => {
    const editor = new ProtocolEditor(valid);
    await editor.request('initialize', initialize);
    const codes = [await codeOf(editor.request('initialize', initialize))];
    await editor.shutDown();
    for (const method of ['textDocument/hover', 'textDocument/completion', 'initialize'])
      codes.push(await codeOf(editor.ask(method, initialize)));
    codes.push(await codeOf(editor.shutDown()));
    expect(new Set(codes)).to.deep.equal(new Set([ErrorCodes.InvalidRequest]));
  });
});

describe('an editor that declares nothing', () => {
  const start = useEditors();
  const open = (files: Record<string, string>, declared: ClientCapabilities = {}) =>
    start(files, { capabilities: { textDocument: {}, workspace: {}, ...declared } });
  const actionsIn = <T>(editor: ProtocolEditor): Promise<T[]> =>
    editor.ask('textDocument/codeAction', {
      range: { start: editor.position, end: editor.position },
      context: { diagnostics: [] },
    });

  it('gets hovers and documentation as plain text, and only the first kinds', async () => {
    const editor = await open(valid);
    expect((await editor.ask<Hover>('textDocument/hover')).contents).to.deep.equal({
      kind: 'plaintext',
      value: 'tag web, order 0\n\nthe web tier\n\n1 host: web1',
    });
    const [item] = await editor.ask<CompletionItem[]>('textDocument/completion');
    expect(item).to.include({ documentation: 'the web tier', kind: CompletionItemKind.Value });
  });

  it('is offered no code actions, and no options for renaming', async () => {
    const editor = await open(withTypo);
    expect(editor.capabilities).to.include({ codeActionProvider: false, renameProvider: true });
    expect(await actionsIn(editor)).to.deep.equal([]);
  });

  it('gets quick fixes as commands once it can apply edits', async () => {
    const editor = await open(withTypo, { workspace: { applyEdit: true } });
    const [fix = expect.fail('no fix')] = await actionsIn<Command>(editor);
    expect(fix).to.have.keys('title', 'command', 'arguments');
    expect(editor.capabilities.codeActionProvider).to.equal(true);
    expect(editor.capabilities.executeCommandProvider?.commands).to.include(fix.command);
    await editor.request('workspace/executeCommand', fix);
    const { edit } = await editor.next<ApplyWorkspaceEditParams>('workspace/applyEdit');
    expect(editor.edited(edit)['inventory.yaml']).to.include('tags: [web]');
  });

  it('gets no preferred action once it takes literals', async () => {
    const { codeActionLiteralSupport } = usualCapabilities.textDocument.codeAction;
    const textDocument = { codeAction: { codeActionLiteralSupport } };
    const [fix] = await actionsIn<CodeAction>(await open(withTypo, { textDocument }));
    expect(fix).to.have.keys('title', 'kind', 'diagnostics', 'edit');
  });

  it('gets related places in the message, and neither tags nor versions', async () => {
    const twice = await open({ 'inventory.yaml': 'hosts:\n  - name: a\n  - name: a\n' });
    const unused = await open({ 'inventory.yaml': `${tags}hosts: [{name: a}]\n` });
    const [clash] = await twice.diagnostics();
    const [finding] = await unused.diagnostics((codes) => codes.includes('lint/unused-tag'));
    expect(clash?.message).to.include('\ninventory.yaml:2:11: first defined here');
    for (const diagnostic of [clash, finding])
      expect(diagnostic).to.have.keys('range', 'severity', 'code', 'source', 'message');
    const published = await twice.next<PublishDiagnosticsParams>('textDocument/publishDiagnostics');
    expect(published).to.have.keys('uri', 'diagnostics');
  });

  it('gets a flat list of symbols, of the first kinds', async () => {
    const editor = await open(valid);
    const symbols = await editor.ask<SymbolInformation[]>('textDocument/documentSymbol');
    const named = await editor.ask<SymbolInformation[]>('workspace/symbol', { query: 'web1' });
    expect(symbols.map(({ name, containerName }) => [name, containerName])).to.deep.equal([
      ['tags', undefined],
      ['web', 'tags'],
      ['hosts', undefined],
      ['web1', 'hosts'],
    ]);
    expect([symbols[3]?.kind, named[0]?.kind]).to.deep.equal([SymbolKind.Class, SymbolKind.Class]);
  });

  it('gets only the semantic tokens that it lists', async () => {
    const semanticTokens = {
      requests: {},
      formats: [],
      tokenTypes: ['struct'],
      tokenModifiers: [],
    };
    const editor = await open(valid, { textDocument: { semanticTokens } });
    const { data } = await editor.ask<SemanticTokens>('textDocument/semanticTokens/full');
    const type = editor.capabilities.semanticTokensProvider?.legend.tokenTypes.indexOf('struct');
    expect(data).to.deep.equal([2, 15, 'web1'.length, type, 0]);
  });

  it('is asked for nothing, and shown no progress', async () => {
    const editor = await open(valid);
    await editor.ask('workspace/symbol', { query: '' });
    for (const method of [
      'client/registerCapability',
      'workspace/configuration',
      'window/workDoneProgress/create',
      '$/progress',
    ])
      expect(editor.received(method), method).to.deep.equal([]);
  });
});

describe('Markdown as plain text', () => {
  for (const [markdown, plain] of [
    ['**Wins** on 1 host: `web[1:2]`', 'Wins on 1 host: web[1:2]'],
    ['*In `prod`*\n\n`**a** \\*`  \nnext', 'In prod\n\n**a** \\*\nnext'],
    ['`` a`b `` and \\[x\\]', 'a`b and [x]'],
    ['**type** `T`\n\n```yaml\na: "`b` **c**"\n```', 'type T\n\na: "`b` **c**"'],
  ] as const)
    it(`turns ${JSON.stringify(markdown)} into ${JSON.stringify(plain)}`, () => {
      expect(toMarkup(markdown).value).to.equal(plain);
    });

  it("follows the order of the editor's formats", () => {
    expect(toMarkup('a', ['plaintext', 'markdown']).kind).to.equal('plaintext');
    expect(toMarkup('a', ['html', 'markdown', 'plaintext']).kind).to.equal('markdown');
  });
});
