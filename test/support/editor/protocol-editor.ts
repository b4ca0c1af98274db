/** An editor that speaks the protocol to a server in the same process, about files in memory below `/fleet`. */
import { EventEmitter, once } from 'node:events';
import { PassThrough } from 'node:stream';
import {
  createConnection,
  createMessageConnection,
  StreamMessageReader,
  StreamMessageWriter,
  type ClientCapabilities,
  type Diagnostic,
  type InitializeResult,
  type Location,
  type Position,
  type PublishDiagnosticsParams,
  type ServerCapabilities,
  type WorkspaceEdit,
} from 'vscode-languageserver/node';
import { TextDocument } from 'vscode-languageserver-textdocument';
import type { System } from '../../../src/base/platform/system.js';
import { serveConnection } from '../../../src/lsp/server.js';
import { validatePath } from '../../../src/inventory/pipeline.js';
import { usualCapabilities } from './client-capabilities.js';
import { memorySystem, type MemoryEntry } from '../memory-system.js';

export type Files = Readonly<Record<string, string>>;

export interface EditorOptions {
  /** Each section replaces that of `usualCapabilities`. */
  readonly capabilities?: ClientCapabilities;
  readonly initializationOptions?: object;
  /** Relative to `/fleet`, which is the default. */
  readonly folders?: readonly string[];
  /** The editor's answers to requests of the server, by method; null by default. */
  readonly answers?: Readonly<Record<string, () => unknown>>;
}

export const uriOf = (name: string): string => `file:///fleet/${name}`;
const nameOf = (uri: string): string => uri.slice(uriOf('').length);

/** A connection to a server in the same process, which records what the server sends. */
export class ServerConnection {
  private readonly connection;
  private readonly messages: { readonly method: string; readonly params: unknown }[] = [];
  private readonly events = new EventEmitter();

  constructor(system: System, answers: EditorOptions['answers'] = {}) {
    const [up, down] = [new PassThrough(), new PassThrough()];
    serveConnection(
      system,
      (options) =>
        createConnection(new StreamMessageReader(up), new StreamMessageWriter(down), options),
      { inventory: undefined, version: '0.0.0' },
    );
    this.connection = createMessageConnection(
      new StreamMessageReader(down),
      new StreamMessageWriter(up),
    );
    const record = (method: string, params: unknown): void => {
      this.messages.push({ method, params });
      this.events.emit('message');
    };
    this.connection.onNotification(record);
    this.connection.onUnhandledProgress((params) => {
      record('$/progress', params);
    });
    this.connection.onRequest((method, params) => {
      record(method, params);
      return answers[method]?.() ?? null;
    });
    this.connection.listen();
  }

  request<T>(method: string, params: object = {}): Promise<T> {
    return this.connection.sendRequest(method, params);
  }

  shutDown(): Promise<void> {
    return this.connection.sendRequest('shutdown');
  }

  notify(method: string, params: object): Promise<void> {
    return this.connection.sendNotification(method, params);
  }

  /** The parameters of all messages with this method that the server has sent. */
  received<T>(method: string): T[] {
    return this.messages
      .filter((message) => message.method === method)
      .map(({ params }) => params as T);
  }

  /** Waits until the latest message with this method meets a condition. */
  async next<T>(method: string, isExpected: (params: T) => boolean = () => true): Promise<T> {
    return await this.until(() => this.received<T>(method).slice(-1).find(isExpected));
  }

  async until<T>(probe: () => T | undefined): Promise<T> {
    for (;;) {
      const result = probe();
      if (result !== undefined) return result;
      await once(this.events, 'message');
    }
  }
}

export class ProtocolEditor extends ServerConnection {
  capabilities: ServerCapabilities = {};
  /** The name of the open file. */
  readonly name: string;
  readonly position: Position;
  private readonly texts: Record<string, string>;
  private readonly disk: Map<string, MemoryEntry>;

  constructor(files: Files, answers: EditorOptions['answers'] = {}) {
    const system = memorySystem({}, { cwd: '/fleet' });
    super(system, answers);
    const entries = Object.entries(files);
    const [name = '', marked = ''] =
      entries.find(([, text]) => text.includes('|>')) ?? entries[0] ?? [];
    this.name = name;
    this.texts = { ...files, [name]: marked.replace('|>', '') };
    this.position = this.document(name).positionAt(marked.indexOf('|>'));
    this.disk = system.files as Map<string, MemoryEntry>;
    for (const [file, text] of Object.entries(this.texts)) this.write(file, text);
  }

  /** Sends a request about the cursor. */
  ask<T>(method: string, params: object = {}): Promise<T> {
    const { name, position } = this;
    return this.request(method, {
      textDocument: { uri: uriOf(name) },
      position,
      ...params,
    });
  }

  /** Waits until the diagnostics of the open file have codes that meet a condition. */
  async diagnostics(
    isExpected: (codes: readonly unknown[]) => boolean = () => true,
  ): Promise<Diagnostic[]> {
    return await this.until(() => {
      const latest = this.received<PublishDiagnosticsParams>(
        'textDocument/publishDiagnostics',
      ).findLast(({ uri }) => uri === uriOf(this.name))?.diagnostics;
      return latest && isExpected(latest.map(({ code }) => code)) ? latest : undefined;
    });
  }

  /** Changes a file on disk, without a notification. */
  write(name: string, text: string): void {
    this.texts[name] = text;
    this.disk.set(`/fleet/${name}`, text);
  }

  document(name = this.name): TextDocument {
    return TextDocument.create(uriOf(name), 'yaml', 1, this.texts[name] ?? '');
  }

  /** `file:line text` */
  describe({ uri, range }: Location): string {
    return `${nameOf(uri)}:${range.start.line + 1} ${this.document(nameOf(uri)).getText(range)}`;
  }

  /** All files as they would be after an edit. */
  edited({ changes = {} }: WorkspaceEdit = {}): Files {
    const texts = { ...this.texts };
    for (const [uri, edits] of Object.entries(changes))
      texts[nameOf(uri)] = TextDocument.applyEdits(this.document(nameOf(uri)), edits);
    return texts;
  }
}

/**
 * Call this in a `describe`. The result starts an editor, which is shut down after the test, and opens the file that contains
 * the cursor `|>`, or else the first one.
 */
export function useEditors(): (files: Files, options?: EditorOptions) => Promise<ProtocolEditor> {
  const editors: ProtocolEditor[] = [];
  afterEach(() => Promise.all(editors.splice(0).map((editor) => editor.shutDown())));
  return async (
    files,
    { capabilities = {}, initializationOptions, folders = [''], answers } = {},
  ) => {
    const editor = new ProtocolEditor(files, answers);
    editors.push(editor);
    const workspaceFolders = folders.map((name) => ({ name, uri: uriOf(name) }));
    const result = await editor.ask<InitializeResult>('initialize', {
      processId: null,
      capabilities: { ...usualCapabilities, ...capabilities },
      initializationOptions,
      workspaceFolders,
    });
    editor.capabilities = result.capabilities;
    await editor.notify('initialized', {});
    await editor.notify('textDocument/didOpen', {
      textDocument: {
        uri: uriOf(editor.name),
        languageId: 'yaml',
        version: 1,
        text: editor.document().getText(),
      },
    });
    return editor;
  };
}

/** The messages of the errors that `validate` finds in one of these files. */
export function errorsIn(files: Files, name: string): string[] {
  const system = memorySystem(
    Object.fromEntries(Object.entries(files).map(([file, text]) => [`/fleet/${file}`, text])),
  );
  return validatePath(system, `/fleet/${name}`)
    .diagnostics.filter(({ severity }) => severity === 'error')
    .map(({ message }) => message);
}
