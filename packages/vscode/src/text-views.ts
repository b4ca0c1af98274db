/** Read-only editors for the output of commands. Locations such as `tags.yaml:8:7` in them are links. */
import { resolve } from 'node:path';
import {
  Disposable,
  DocumentLink,
  EventEmitter,
  languages,
  Range,
  Uri,
  ViewColumn,
  window,
  workspace,
  type TextDocument,
} from 'vscode';

const scheme = 'inventory-script-output';
const locationPattern = /(?<![^\s(])([^\s(]+\.ya?ml):(\d+)(?::(\d+))?/g;

export class TextViews implements Disposable {
  readonly #views = new Map<string, { readonly text: string; readonly folder: Uri }>();
  readonly #changes = new EventEmitter<Uri>();
  readonly #resources = Disposable.from(
    this.#changes,
    workspace.registerTextDocumentContentProvider(scheme, {
      onDidChange: this.#changes.event,
      provideTextDocumentContent: ({ path }) => this.#views.get(path)?.text ?? '',
    }),
    languages.registerDocumentLinkProvider(
      { scheme },
      {
        provideDocumentLinks: (document) => {
          const view = this.#views.get(document.uri.path);
          return view && linksIn(document, view.folder);
        },
      },
    ),
  );

  /**
   * Opens `text` beside the active editor, replacing an earlier view with this title. Its paths are
   * relative to `folder`.
   */
  async show(title: string, text: string, folder: Uri): Promise<void> {
    const uri = Uri.from({ scheme, path: title });
    this.#views.set(uri.path, { text, folder });
    this.#changes.fire(uri);
    const document = await languages.setTextDocumentLanguage(
      await workspace.openTextDocument(uri),
      scheme,
    );
    await window.showTextDocument(document, { viewColumn: ViewColumn.Beside, preserveFocus: true });
  }

  dispose(): void {
    this.#resources.dispose();
  }
}

function linksIn(document: TextDocument, folder: Uri): DocumentLink[] {
  return Array.from(document.getText().matchAll(locationPattern), (match) => {
    const [location, file = '', line = '1', column = '1'] = match;
    return new DocumentLink(
      new Range(
        document.positionAt(match.index),
        document.positionAt(match.index + location.length),
      ),
      Uri.file(resolve(folder.fsPath, file)).with({ fragment: `L${line},${column}` }),
    );
  });
}
