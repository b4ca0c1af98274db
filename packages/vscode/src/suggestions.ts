/** Client-side completion: decides when the menu opens, and offers a template for empty files. */
import {
  commands,
  CompletionItem,
  CompletionItemKind,
  SnippetString,
  window,
  type TextDocument,
} from 'vscode';
import type { LanguageClient, Middleware } from 'vscode-languageclient/node';
import snippets from '../snippets.json' with { type: 'json' };

/** The editor's command that opens the menu. The server attaches it to items after which more can be completed. */
export const triggerSuggest = 'editor.action.triggerSuggest';

/** Matches a line that ends where a key or value is expected. */
const unfinished = /[ [{./<]$/;

/**
 * Opens the menu only if the server has suggestions. Otherwise the editor would fill it with arbitrary words of the file, and Enter
 * would insert the first one.
 */
export async function suggestIfUseful(client: LanguageClient | undefined): Promise<void> {
  const editor = window.activeTextEditor;
  if (client?.isRunning() !== true || editor?.selection.isEmpty !== true) return;
  const { document, selection } = editor;
  const cursor = selection.active;
  if (!unfinished.test(document.lineAt(cursor).text.slice(0, cursor.character))) return;
  const position = client.code2ProtocolConverter.asTextDocumentPositionParams(document, cursor);
  const result = await client
    .sendRequest<Completions<unknown>>('textDocument/completion', position)
    .catch(() => null);
  if (itemsOf(result).length > 0 && editor.selection.isEqual(selection))
    await commands.executeCommand(triggerSuggest);
}

export function completionMiddleware(
  isInventoryFile: (document: TextDocument) => Promise<boolean>,
): Middleware {
  return {
    async provideCompletionItem(...parameters) {
      const [document, position, context, token, next] = parameters;
      const result = await next(document, position, context, token);
      const items = itemsOf(result);
      for (const { command } of items)
        if (command?.command === triggerSuggest) command.command = 'inventoryScript.suggest';
      // A snippet with a prefix would be offered at every position of every YAML file.
      const isEmpty = document.lineCount <= 2 && /^\w*\s*$/.test(document.getText());
      if (items.length > 0 && isEmpty && (await isInventoryFile(document)))
        items.push(templateItem());
      return result;
    },
  };
}

type Completions<Item> = Item[] | { readonly items: Item[] } | null | undefined;

function itemsOf<Item>(completions: Completions<Item>): Item[] {
  return Array.isArray(completions) ? completions : (completions?.items ?? []);
}

function templateItem(): CompletionItem {
  const item = new CompletionItem('new inventory', CompletionItemKind.Snippet);
  item.detail = snippets.Inventory.description;
  item.insertText = new SnippetString(snippets.Inventory.body.join('\n'));
  item.sortText = '0';
  item.preselect = true;
  return item;
}
