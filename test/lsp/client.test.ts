/**
 * How the server works with the editor: symbols, lenses and their commands, settings, log, progress
 * and files on disk.
 */
import { expect } from 'chai';
import type {
  CodeLens,
  Command,
  Location,
  LogMessageParams,
  ShowDocumentParams,
  SymbolInformation,
} from 'vscode-languageserver-protocol';
import { files } from '../support/editor/editor-fleet.js';
import { uriOf, useEditors, type ProtocolEditor } from '../support/editor/protocol-editor.js';

const commands = ['inventoryScript.showHosts', 'inventoryScript.showReferences'];

async function lensOf(editor: ProtocolEditor, name: string): Promise<Command | undefined> {
  const lenses = await editor.ask<CodeLens[]>('textDocument/codeLens');
  const lens = lenses.find(({ range }) => editor.document().getText(range) === name);
  return (await editor.ask<CodeLens>('codeLens/resolve', lens)).command;
}

describe('the language server', () => {
  const open = useEditors();

  it('finds symbols in inventories that are not open, the best match first', async () => {
    const editor = await open({ 'play.yaml': '- hosts: all\n', ...files });
    const search = async (query: string): Promise<string[]> =>
      (await editor.ask<SymbolInformation[]>('workspace/symbol', { query })).map(
        ({ location, containerName = '' }) => `${editor.describe(location)} (${containerName})`,
      );
    expect(await search('vpcid')).to.deep.equal([
      'network/inventory.yaml:2 VpcId (type in network)',
      'network/inventory.yaml:4 vpc_id (export in network)',
    ]);
    expect(await search('ntp')).to.deep.equal(['common.yaml:2 ntp (variable in fleet)']);
    expect(await search('gena')).to.deep.equal(['inventory.yaml:18 gena (host in fleet)']);
  });

  it("gives the hosts of a lens to the editor's command", async () => {
    const editor = await open(files, { initializationOptions: { commands } });
    const lens = await lensOf(editor, 'app');
    const [uri, , locations, names] = (lens?.arguments ?? []) as [
      string,
      unknown,
      Location[],
      string[],
    ];
    expect(lens).to.include({ title: '2 of 3 hosts', command: commands[0] });
    expect([uri, locations.map((location) => editor.describe(location)), names]).to.deep.equal([
      uriOf('inventory.yaml'),
      ['inventory.yaml:17 "web[1:2]"'],
      ['web1', 'web2'],
    ]);
    expect(editor.capabilities.executeCommandProvider).to.equal(undefined);
  });

  it('counts the references to an export in inventories that are not open', async () => {
    const editor = await open(
      { ...files, 'network/inventory.yaml': `|>${files['network/inventory.yaml']}` },
      { initializationOptions: { commands } },
    );
    expect(await lensOf(editor, 'port')).to.include({ title: '1 reference', command: commands[1] });
    expect(await lensOf(editor, 'dns')).to.include({ title: '0 references' });
  });

  it('opens the chosen host itself for an editor without such commands', async () => {
    const editor = await open(files, {
      capabilities: { window: { showDocument: { support: true } } },
      answers: { 'window/showMessageRequest': () => ({ title: 'gena' }) },
    });
    await editor.ask('workspace/executeCommand', await lensOf(editor, 'env'));
    const { uri, selection } =
      await editor.next<Required<ShowDocumentParams>>('window/showDocument');
    expect(editor.describe({ uri, range: selection })).to.equal('inventory.yaml:18 gena');
  });

  it('lists the hosts in a message if the editor cannot open files', async () => {
    const editor = await open(files);
    await editor.ask('workspace/executeCommand', await lensOf(editor, 'home'));
    expect(await editor.next('window/showMessage')).to.include({
      message: '2 of 3 hosts: web1, web2',
    });
  });

  it('applies settings without a restart', async () => {
    let settings = {};
    const editor = await open(
      { 'inventory.yaml': 'tags: {a: {}, b: {}}\nhosts: [{name: x, tags: [a]}]\n' },
      {
        capabilities: { workspace: { configuration: true, codeLens: { refreshSupport: true } } },
        answers: { 'workspace/configuration': () => [settings] },
      },
    );
    await editor.diagnostics((codes) => codes.includes('lint/unused-tag'));
    settings = { lint: false, codeLens: false, inlayHints: false };
    await editor.notify('workspace/didChangeConfiguration', { settings: null });
    await editor.diagnostics((codes) => codes.length === 0);
    const range = { start: editor.position, end: { line: 9, character: 0 } };
    expect(await editor.ask('textDocument/codeLens')).to.deep.equal([]);
    expect(await editor.ask('textDocument/inlayHint', { range })).to.deep.equal([]);
    expect(editor.received('workspace/codeLens/refresh')).not.to.have.length(0);
  });

  it('takes the inventory from settings that the editor pushes', async () => {
    const editor = await open({ 'odd.yaml': 'vars: {a: 1}\n' });
    await editor.notify('workspace/didChangeConfiguration', {
      settings: { inventoryScript: { inventory: 'odd.yaml' } },
    });
    expect((await editor.diagnostics()).map(({ code }) => code)).to.deep.equal(['schema/no-hosts']);
  });

  it('logs its start and invalid settings', async () => {
    const editor = await open(files, { initializationOptions: { lint: 'no' } });
    await editor.diagnostics();
    expect(editor.received<LogMessageParams>('window/logMessage')).to.deep.equal([
      { type: 1, message: 'inventoryScript.lint: expected a boolean, got "no"' },
      { type: 3, message: 'inventory-script 0.0.0 serves /fleet' },
    ]);
  });

  it('shows progress until the diagnostics of an opened inventory are ready', async () => {
    const editor = await open(files, { capabilities: { window: { workDoneProgress: true } } });
    await editor.next<{ value: { kind: string } }>(
      '$/progress',
      ({ value }) => value.kind === 'end',
    );
    expect(editor.received('$/progress')[0]).to.have.nested.property(
      'value.title',
      'Checking the inventory',
    );
    expect(editor.received('textDocument/publishDiagnostics')).not.to.have.length(0);
  });

  it('reports the progress of a search', async () => {
    const editor = await open(files);
    await editor.ask('workspace/symbol', { query: '', workDoneToken: 7 });
    expect(editor.received('$/progress')).to.deep.equal([
      { token: 7, value: { kind: 'begin', title: 'Searching inventories' } },
      { token: 7, value: { kind: 'end' } },
    ]);
  });

  it('notices a new file for an editor that cannot watch', async () => {
    const editor = await open({
      'inventory.yaml': 'include: [tags/*.yaml]\nhosts: [{name: x, tags: [a, b]}]\n',
      'tags/a.yaml': 'tags: {a: {}}\n',
    });
    await editor.diagnostics((codes) => codes.includes('check/unknown-tag'));
    editor.write('tags/b.yaml', 'tags: {b: {}}\n');
    await editor.diagnostics((codes) => !codes.includes('check/unknown-tag'));
  });

  it('notices a change outside the folders that the editor watches', async () => {
    const editor = await open(
      {
        'web/inventory.yaml': 'include: [../tags.yaml]\nhosts: [{name: x, tags: [a]}]\n',
        'tags.yaml': 'tags: {a: {}}\n',
      },
      {
        folders: ['web'],
        capabilities: { workspace: { didChangeWatchedFiles: { dynamicRegistration: true } } },
      },
    );
    await editor.diagnostics((codes) => codes.length === 0);
    editor.write('tags.yaml', 'tags: {b: {}}\n');
    await editor.diagnostics((codes) => codes.includes('check/unknown-tag'));
  });
});
