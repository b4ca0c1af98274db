/** Formatting over the protocol. */
import { expect } from 'chai';
import type { TextEdit } from 'vscode-languageserver/node';
import { uriOf, useEditors } from '../support/editor/protocol-editor.js';

describe('formatting in an editor', () => {
  const startEditor = useEditors();
  const text = 'vars:   {icon: "😀" ,b: 1}\r\nhosts:\r\n- name: "web1"\r\n';
  const format = async (name: string, content: string, range?: object): Promise<unknown> => {
    const editor = await startEditor({ [name]: content });
    const method = range === undefined ? 'textDocument/formatting' : 'textDocument/rangeFormatting';
    const edits = await editor.ask<TextEdit[]>(method, {
      range,
      options: { tabSize: 8, insertSpaces: false },
    });
    return editor.edited({ changes: { [uriOf(name)]: edits } })[name];
  };

  it('formats a file as the command does, whatever the tab size', async () => {
    expect(await format('inventory.yaml', text)).to.equal(
      'vars: {icon: "😀", b: 1}\r\nhosts:\r\n  - name: web1\r\n',
    );
  });

  it('formats a range', async () => {
    const range = { start: { line: 2, character: 0 }, end: { line: 3, character: 0 } };
    expect(await format('inventory.yaml', text, range)).to.equal(
      text.replace('- name: "web1"', '  - name: web1'),
    );
  });

  it("leaves broken files and other tools' files alone", async () => {
    expect(await format('inventory.yaml', `${text}tags: {`)).to.equal(`${text}tags: {`);
    expect(await format('site.yaml', '-   hosts: all\n')).to.equal('-   hosts: all\n');
  });
});
