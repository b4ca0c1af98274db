/**
 * Connects a session to the language server protocol. Every answer is computed from the current files.
 * Loads late: only `lsp` needs it.
 */
import {
  TextDocuments,
  TextDocumentSyncKind,
  type Connection,
  type ConnectionOptions,
  type InitializeParams,
  type InitializeResult,
} from 'vscode-languageserver/node';
import { hasOwnSection } from '../inventory/load/recognize.js';
import { nodeSystem, overlay, type System } from '../base/platform/system.js';
import { connect, type Channel } from './protocol/channel.js';
import { Client } from './protocol/client.js';
import { followDocuments } from './protocol/follow-documents.js';
import { followWorkspace } from './protocol/follow-workspace.js';
import { guardHandlers } from './protocol/guard-handlers.js';
import { observeDisk } from './session/observe-disk.js';
import { createPaths, type Paths } from './protocol/paths.js';
import { diagnosticsPublisher } from './protocol/publish-diagnostics.js';
import { Projects } from './project/projects.js';
import { RequestQueue } from './protocol/request-queue.js';
import { Scheduler, type ScheduledWork } from './session/scheduler.js';
import { serveFeatures, featureCapabilities } from './protocol/serve-features.js';
import { createSession, type Session } from './session/session.js';
import { textDocuments } from './protocol/text-documents.js';

export interface ServerOptions {
  readonly inventory: string | undefined;
  readonly version: string;
}

/** Serves one client. The process ends when the client disconnects. */
export function serve(system: System, channel: Channel, options: ServerOptions): void {
  serveConnection(system, (connectionOptions) => connect(channel, connectionOptions), options);
}

/** Serves the client at the other end of the connection that `open` creates. */
export function serveConnection(
  system: System,
  open: (options: ConnectionOptions) => Connection,
  { inventory, version }: ServerOptions,
): void {
  const scheduler: Scheduler = new Scheduler(
    workAfterEdit(() => ({ client, session, requests, publish })),
  );
  const requests = new RequestQueue(scheduler);
  const onCrash = (error: unknown): void => {
    client.logCrash(error);
  };
  const connection = guardHandlers(requests.connect(open), onCrash);
  const documents = guardHandlers(new TextDocuments(textDocuments), onCrash);
  const client = new Client(connection, system.env);
  const disk = observeDisk(system);
  const paths = createPaths(
    () => session.folders()[0] ?? system.cwd,
    (path) => session.nameOf(path),
  );
  let session: Session = createSession(system, { inventory });
  const projects = createProjects(system, client, () => {
    // Otherwise the analysis that is under way publishes them.
    if (scheduler.isCurrent()) publish();
  });
  const context = { session: () => session, projects, documents, paths, client };
  const publish: () => void = diagnosticsPublisher({ ...context, connection });
  connection.onInitialize((params): InitializeResult => {
    client.initialize(params);
    const folders = foldersOf(params, paths);
    // Behave as if `validate` were run in the first workspace folder.
    const cwd = folders[0] ?? system.cwd;
    session = createSession(overlay(disk.system, { cwd }), { inventory, folders });
    requests.start();
    return initializeResult(client, version);
  });
  connection.onInitialized(() => {
    client.log('info', `inventory-script ${version} serves ${paths.home()}`);
    const onChange = (): void => {
      scheduler.restart();
      client.refresh();
    };
    followWorkspace({ connection, client, session, projects, paths, disk, inventory, onChange });
  });
  followDocuments(documents, context, system, () => {
    scheduler.restart();
  });
  documents.onDidOpen(({ document }) => {
    if (hasOwnSection(document.getText()))
      client.inBackground(
        client.withProgress('Checking the inventory', () => scheduler.caughtUp()),
      );
  });
  serveFeatures(connection, system, context);
  documents.listen(connection);
  connection.listen();
}

function initializeResult(client: Client, version: string): InitializeResult {
  return {
    capabilities: {
      positionEncoding: 'utf-16',
      textDocumentSync: { openClose: true, change: TextDocumentSyncKind.Incremental, save: true },
      ...featureCapabilities(client),
    },
    serverInfo: { name: 'inventory-script', version },
  };
}

/** The client's workspace folders. Older clients only send one. */
function foldersOf(params: InitializeParams, paths: Paths): string[] {
  const { rootUri } = params as unknown as Readonly<Record<string, unknown>>;
  const uris =
    params.workspaceFolders?.map((folder) => folder.uri) ??
    (typeof rootUri === 'string' ? [rootUri] : []);
  return uris.flatMap((uri) => paths.folderOf(uri) ?? []);
}

interface Server {
  readonly client: Client;
  readonly session: Session;
  readonly requests: RequestQueue;
  readonly publish: () => void;
}

function workAfterEdit(server: () => Server): ScheduledWork {
  let warmUpsLeft = 2;
  return {
    *analyse() {
      yield* server().session.analyse();
      server().publish();
    },
    *answer() {
      const { session, requests } = server();
      // Precompute these in separate steps, or the first request would compute them all at once.
      for (const analysis of requests.isEmpty() ? [] : session.analyses()) {
        analysis.bestResolution();
        yield;
        analysis.mentions();
        yield;
      }
      yield* requests.answer();
    },
    *idle(isLarge) {
      yield* server().session.lint();
      server().publish();
      while (isLarge && warmUpsLeft-- > 0) yield* server().session.warmUp();
    },
    onError(error) {
      server().client.logCrash(error);
    },
  };
}

function createProjects(system: System, client: Client, onFindings: () => void): Projects {
  const lost = 'so the hosts of INI and YAML inventories, and their values, are not known';
  return new Projects(system, {
    onFindings,
    onMissingAnsible() {
      client.warn(
        client.isTrusted
          ? `Ansible was not found, ${lost}. Install ansible-core, or name its folder in the setting inventoryScript.ansiblePath.`
          : `Ansible is not started in a workspace that you do not trust, ${lost}.`,
      );
    },
    onCrash(text) {
      client.log('error', `internal error: ${text}`);
    },
  });
}

/**
 * Equivalent to the `lsp` command. The VS Code extension calls it directly to avoid loading the
 * CLI.
 */
export function serveStandardStreams(version: string): void {
  serve(nodeSystem, { kind: 'stdio' }, { inventory: undefined, version });
}
