/** Keeps the session and the projects in sync with the editor's open documents. */
import type { TextDocument } from 'vscode-languageserver-textdocument';
import type { TextDocuments } from 'vscode-languageserver/node';
import { maxFileBytes, type System } from '../../base/platform/system.js';
import { isVaultText } from '../../base/secrecy/vault-text.js';
import { decodeText } from '../../base/source/decode.js';
import type { RequestContext } from './request-context.js';

/** An editor may show the plain text of an encrypted file. Such a document counts as closed, as does one past the size limit. */
export function followDocuments(
  documents: TextDocuments<TextDocument>,
  { paths, session, projects }: Pick<RequestContext, 'paths' | 'session' | 'projects'>,
  system: System,
  onChange: () => void,
): void {
  const encrypted = new Set<string>();
  const lookAt = (path: string): void => {
    const file = system.readFile(path);
    const text = 'bytes' in file ? decodeText(file.bytes.subarray(0, 64)) : undefined;
    if (text?.ok === true && isVaultText(text.value.text)) encrypted.add(path);
    else encrypted.delete(path);
  };
  const close = (path: string): void => {
    session().close(path);
    projects.change({ path, isClosed: true });
  };
  const put = (path: string, text: string): void => {
    if (Buffer.byteLength(text) > maxFileBytes) close(path);
    else {
      session().put(path, text);
      projects.change({ path, text });
    }
  };
  const follow =
    (findPath: (uri: string) => string | undefined, update: (path: string, text: string) => void) =>
    ({ document }: { readonly document: TextDocument }): void => {
      const path = findPath(document.uri);
      if (path === undefined) return;
      update(path, document.getText());
      onChange();
    };
  const open = (uri: string): string | undefined => paths.open(uri);
  documents.onDidOpen(follow(open, lookAt));
  documents.onDidChangeContent(
    follow(open, (path, text) => {
      if (!encrypted.has(path)) put(path, text);
    }),
  );
  documents.onDidClose(follow((uri) => paths.close(uri), close));
  documents.onDidSave(
    follow(open, (path, text) => {
      lookAt(path);
      if (encrypted.has(path)) close(path);
      else put(path, text);
      session().touch([path]);
      projects.change({ path });
    }),
  );
}
