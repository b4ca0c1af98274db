/** Converts candidates to completion items, with the features that the editor supports. */
import {
  CompletionItemKind,
  InsertTextFormat,
  type CompletionItem,
  type CompletionList,
} from 'vscode-languageserver/node';
import type { Candidate } from '../complete/candidate.js';
import type { Client } from './client.js';
import { maxHosts } from '../complete/complete-names.js';
import { toMarkup } from './markup.js';
import type { OpenDocument } from './positions.js';

const itemKinds: Readonly<Record<Candidate['kind'], CompletionItemKind>> = {
  field: CompletionItemKind.Property,
  value: CompletionItemKind.EnumMember,
  reference: CompletionItemKind.Reference,
  file: CompletionItemKind.File,
  folder: CompletionItemKind.Folder,
  type: CompletionItemKind.TypeParameter,
  variable: CompletionItemKind.Variable,
  tag: CompletionItemKind.Constant,
  service: CompletionItemKind.Module,
  binary: CompletionItemKind.Unit,
  config: CompletionItemKind.Unit,
  process: CompletionItemKind.Unit,
  upstream: CompletionItemKind.Module,
  export: CompletionItemKind.Value,
  'secret source': CompletionItemKind.Constant,
  'host source': CompletionItemKind.Module,
  'source field': CompletionItemKind.Field,
  host: CompletionItemKind.Constant,
  function: CompletionItemKind.Function,
  keyword: CompletionItemKind.Keyword,
  snippet: CompletionItemKind.Snippet,
};

/** An editor that lists no kinds knows only those up to `Reference`. */
const olderKinds: ReadonlyMap<CompletionItemKind, CompletionItemKind> = new Map([
  [CompletionItemKind.Folder, CompletionItemKind.File],
  [CompletionItemKind.EnumMember, CompletionItemKind.Value],
  [CompletionItemKind.Constant, CompletionItemKind.Value],
  [CompletionItemKind.TypeParameter, CompletionItemKind.Class],
]);

/** The VS Code command that opens the menu. Other editors can implement it under the same name. */
const reopen = { title: 'Continue completion', command: 'editor.action.triggerSuggest' };
/** Matches inserted text after which there is more to complete. */
const unfinished = /(?:[./<]|: |\$0[\]}]?)$/;

/** A list that was cut short is marked as incomplete, so that the editor asks again as the user types. */
export function toCompletions(
  candidates: readonly Candidate[],
  document: OpenDocument,
  client: Client,
): CompletionItem[] | CompletionList {
  const { completionItem: support, completionItemKind } =
    client.capabilities.textDocument?.completion ?? {};
  const replacedKinds = completionItemKind?.valueSet === undefined ? olderKinds : undefined;
  const formats = support?.documentationFormat;
  const items = candidates.flatMap((offer): CompletionItem[] => {
    const { label, kind, detail, documentation, start, end, rank, filter = label } = offer;
    const snippet = support?.snippetSupport === true ? offer.snippet : undefined;
    if (kind === 'snippet' && snippet === undefined) return [];
    const newText = snippet ?? offer.insert;
    const item: CompletionItem = {
      label,
      kind: replacedKinds?.get(itemKinds[kind]) ?? itemKinds[kind],
      sortText: `${rank}${label}`,
      filterText: filter,
      textEdit: {
        range: { start: document.positionAt(start), end: document.positionAt(end) },
        newText,
      },
    };
    if (detail !== undefined) item.detail = detail;
    if (documentation !== undefined) {
      const markup = toMarkup(documentation, formats);
      item.documentation = formats === undefined ? markup.value : markup;
    }
    if (snippet !== undefined) item.insertTextFormat = InsertTextFormat.Snippet;
    if (kind !== 'snippet' && unfinished.test(newText) && client.hasCommand(reopen.command))
      item.command = reopen;
    return [item];
  });
  return candidates.filter(({ kind }) => kind === 'host').length < maxHosts
    ? items
    : { isIncomplete: true, items };
}
