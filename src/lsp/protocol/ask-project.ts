/** Answers a request about a position from the project around its file. */
import type { TextDocumentPositionParams } from 'vscode-languageserver/node';
import type { ProjectView } from '../project/open-environment.js';
import type { Cursor } from '../project/variable-at.js';
import { unitOffset } from './positions.js';
import type { RequestContext } from './request-context.js';

/** Undefined if the file belongs to no project. */
export async function askProject<T>(
  { projects, paths, client }: RequestContext,
  { textDocument, position }: TextDocumentPositionParams,
  feature: (views: readonly ProjectView[], cursor: Cursor) => T | Promise<T>,
): Promise<T | undefined> {
  const path = paths.pathOf(textDocument.uri);
  if (path === undefined || !projects.has(path)) return undefined;
  const answer = async (): Promise<T> =>
    await feature(await projects.open(path), {
      path,
      offsetIn: (source) => unitOffset(source, position),
    });
  return await (projects.isOpen()
    ? answer()
    : client.withProgress('Reading the Ansible project', answer));
}
