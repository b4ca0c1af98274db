/** The read-only preview of a template for one host. Its URI holds the request, so it needs no other state. */
import { basename } from 'node:path';
import { Disposable, EventEmitter, Uri, ViewColumn, window, workspace } from 'vscode';
import type { PreviewRequest, Server } from './server.js';

const scheme = 'inventory-script-preview';

/** Milliseconds without an edit before the visible previews are renewed. */
const pause = 400;

/** Asks for the host, if there are several. From an editor's title bar, `resource` is that file. */
export async function openPreview(server: Server, resource: Uri | undefined): Promise<void> {
  const template = resource ?? window.activeTextEditor?.document.uri;
  if (template?.scheme !== 'file') throw new Error('Open a template first.');
  const { hosts, notes } = await server.templateHosts(template);
  if (hosts.length === 0) throw new Error(notes.join(' '));
  const hasSeveral = hosts.some(({ environment }) => environment !== hosts[0]?.environment);
  const items = hosts.map(({ environment, host, paths }) => ({
    environment,
    label: host,
    description: paths.join(', ') + (hasSeveral ? ` in ${environment}` : ''),
  }));
  const choice =
    items.length === 1
      ? items[0]
      : await window.showQuickPick(items, {
          placeHolder: 'Select a host',
          matchOnDescription: true,
        });
  if (choice === undefined) return;
  const { environment, label: host } = choice;
  const request: PreviewRequest = { uri: template.toString(), environment, host };
  const path = `${basename(template.fsPath, '.j2')} (${host})`;
  await window.showTextDocument(Uri.from({ scheme, path, query: JSON.stringify(request) }), {
    viewColumn: ViewColumn.Beside,
    preserveFocus: true,
  });
}

export function providePreviews(server: Server): Disposable {
  const changes = new EventEmitter<Uri>();
  const watcher = workspace.createFileSystemWatcher('**');
  let timer: NodeJS.Timeout | undefined;
  const renew = (): void => {
    clearTimeout(timer);
    timer = setTimeout(() => {
      for (const { document } of window.visibleTextEditors)
        if (document.uri.scheme === scheme) changes.fire(document.uri);
    }, pause);
  };
  return Disposable.from(
    changes,
    watcher,
    new Disposable(() => {
      clearTimeout(timer);
    }),
    workspace.registerTextDocumentContentProvider(scheme, {
      onDidChange: changes.event,
      // After a rejection, the editor would go on showing the old text.
      provideTextDocumentContent: ({ query }) =>
        describe(server, JSON.parse(query) as PreviewRequest).catch(String),
    }),
    workspace.onDidChangeTextDocument(({ document }) => {
      if (document.uri.scheme === 'file') renew();
    }),
    ...[
      watcher.onDidChange,
      watcher.onDidCreate,
      watcher.onDidDelete,
      workspace.onDidCloseTextDocument,
      workspace.onDidChangeConfiguration,
      window.onDidChangeVisibleTextEditors,
      server.onDidChangeStatus,
    ].map((event) => event(renew)),
  );
}

/** The errors and notes come first, where a long file cannot hide them. */
async function describe(server: Server, request: PreviewRequest): Promise<string> {
  const { paths, text, errors, notes } = await server.preview(request);
  return [
    ...(paths.length === 0 ? [] : [`${paths.join(', ')} on ${request.host}`]),
    ...errors.map((error) => `error: ${error}`),
    ...notes.map((note) => `note: ${note}`),
    '─'.repeat(40),
    text,
  ].join('\n');
}
