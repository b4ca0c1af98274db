/** Serves the preview of a template: the hosts that get it, and its content for one of them. */
import {
  ErrorCodes,
  LSPErrorCodes,
  ResponseError,
  type Connection,
} from 'vscode-languageserver/node';
import type { ProjectView } from '../project/open-environment.js';
import { listTemplateHosts, previewTemplate } from '../project/preview.js';
import { propertyOf } from '../session/settings.js';
import type { RequestContext } from './request-context.js';

export function servePreview(
  connection: Connection,
  { paths, projects, client }: RequestContext,
): void {
  const answer = async (
    params: unknown,
    feature: (views: readonly ProjectView[], template: string) => Promise<object> | object,
  ): Promise<object> => {
    const uri = propertyOf(params, 'uri');
    const path = typeof uri === 'string' ? paths.pathOf(uri) : undefined;
    if (path === undefined)
      return new ResponseError(ErrorCodes.InvalidParams, '`uri` must name a file');
    // Only Git knows which files a template must not read.
    if (!client.isTrusted)
      return new ResponseError(LSPErrorCodes.RequestFailed, 'a preview needs a trusted workspace');
    return await feature(await projects.open(path), path);
  };
  connection.onRequest('inventoryScript/templateHosts', (params: unknown) =>
    answer(params, listTemplateHosts),
  );
  connection.onRequest('inventoryScript/preview', async (params: unknown) => {
    const [environment, host] = [propertyOf(params, 'environment'), propertyOf(params, 'host')];
    if (typeof environment !== 'string' || typeof host !== 'string')
      return new ResponseError(ErrorCodes.InvalidParams, '`environment` and `host` must be names');
    return await answer(params, (views, template) =>
      previewTemplate(views, template, { environment, host }),
    );
  });
}
