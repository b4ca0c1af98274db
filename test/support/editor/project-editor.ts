/** An editor with several open files in a project, which is in memory or, if Ansible has to read it, on disk. */
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';
import { TextDocument } from 'vscode-languageserver-textdocument';
import type {
  CodeAction,
  CompletionItem,
  Diagnostic,
  Hover,
  Location,
  PublishDiagnosticsParams,
} from 'vscode-languageserver/node';
import { nodeSystem, overlay, type System } from '../../../src/base/platform/system.js';
import { temporaryFolder, type Ansible } from '../ansible.js';
import { usualCapabilities } from './client-capabilities.js';
import { memorySystem, type MemoryEntry } from '../memory-system.js';
import { ServerConnection, type Files } from './protocol-editor.js';

export interface Disk {
  readonly system: System;
  /** Without a text, it removes the file. */
  write(name: string, text?: string): void;
}

export function createDisk(files: Files, ansible?: Ansible): Disk {
  const disk = ansible ? realDisk(ansible) : memoryDisk();
  for (const [name, text] of Object.entries(files)) disk.write(name, text);
  return disk;
}

function memoryDisk(): Disk {
  const system = memorySystem({}, { cwd: '/fleet' });
  const files = system.files as Map<string, MemoryEntry>;
  return {
    system,
    write(name, text) {
      if (text === undefined) files.delete(`/fleet/${name}`);
      else files.set(`/fleet/${name}`, text);
    },
  };
}

function realDisk({ programs }: Ansible): Disk {
  const cwd = temporaryFolder('project');
  return {
    system: overlay(nodeSystem, {
      cwd,
      env: { PATH: [programs, '/usr/bin', '/bin'].join(delimiter), HOME: cwd },
    }),
    write(name, text) {
      mkdirSync(dirname(join(cwd, name)), { recursive: true });
      if (text === undefined) rmSync(join(cwd, name));
      else writeFileSync(join(cwd, name), text, { mode: text.startsWith('#!') ? 0o755 : 0o644 });
    },
  };
}

export class ProjectEditor extends ServerConnection {
  /** The open files. */
  readonly texts = new Map<string, string>();
  private version = 0;

  constructor(readonly disk: Disk) {
    super(disk.system);
  }

  uri(name = ''): string {
    return `file://${join(this.disk.system.cwd, name)}`;
  }

  /** What the editor shows. */
  text(name: string): string {
    const file = this.disk.system.readFile(join(this.disk.system.cwd, name));
    return this.texts.get(name) ?? ('bytes' in file ? Buffer.from(file.bytes).toString() : '');
  }

  /** Opens or edits a file, and does not save it. */
  async type(name: string, text = this.text(name)): Promise<void> {
    const [textDocument, before] = [
      { uri: this.uri(name), version: ++this.version },
      this.texts.get(name),
    ];
    this.texts.set(name, text);
    if (before === undefined)
      await this.notify('textDocument/didOpen', {
        textDocument: { ...textDocument, languageId: 'plaintext', text },
      });
    else if (before !== text)
      await this.notify('textDocument/didChange', { textDocument, contentChanges: [{ text }] });
  }

  async close(name: string): Promise<void> {
    if (this.texts.delete(name))
      await this.notify('textDocument/didClose', { textDocument: { uri: this.uri(name) } });
  }

  /** Changes, creates or removes a file on disk, and reports that. */
  async save(name: string, text?: string): Promise<void> {
    this.disk.write(name, text);
    await this.notify('workspace/didChangeWatchedFiles', {
      changes: [{ uri: this.uri(name), type: text === undefined ? 3 : 2 }],
    });
  }

  /** `place` is an offset, or a part of the text with the cursor `|>` in it. */
  async at<T>(
    method: string,
    name: string,
    place: string | number,
    params: object = {},
  ): Promise<T> {
    await this.type(name);
    const start =
      typeof place === 'number' ? place : this.text(name).indexOf(place.replace('|>', ''));
    if (start < 0) throw new Error(`${name} lacks ${place}`);
    const position = this.document(name).positionAt(
      start + (typeof place === 'number' ? 0 : place.indexOf('|>')),
    );
    const range = { start: position, end: position };
    return await this.request(`textDocument/${method}`, {
      textDocument: { uri: this.uri(name) },
      position,
      range,
      ...params,
    });
  }

  async hover(name: string, place: string | number): Promise<string | undefined> {
    return (
      (await this.at<Hover | null>('hover', name, place))?.contents as { value: string } | undefined
    )?.value;
  }

  /** Each as `file:line`. */
  async places(
    method: string,
    name: string,
    place: string,
    includeDeclaration = false,
  ): Promise<string[]> {
    const locations = await this.at<Location[]>(method, name, place, {
      context: { includeDeclaration },
    });
    return locations.map(({ uri, range }) => `${this.nameOf(uri)}:${range.start.line + 1}`);
  }

  /** Replaces the file by a text with the cursor `|>`. The best items come first. */
  async complete(name: string, marked: string): Promise<CompletionItem[]> {
    await this.type(name, marked.replace('|>', ''));
    const items = await this.at<CompletionItem[]>('completion', name, marked.indexOf('|>'));
    return items.sort((a, b) => ((a.sortText ?? '') < (b.sortText ?? '') ? -1 : 1));
  }

  /** The text of the file after each quick fix, by title. */
  async fixes(name: string, place: string): Promise<Record<string, string>> {
    const actions = await this.at<CodeAction[]>('codeAction', name, place, {
      context: { diagnostics: [] },
    });
    const apply = ({ edit }: CodeAction): string =>
      TextDocument.applyEdits(this.document(name), edit?.changes?.[this.uri(name)] ?? []);
    return Object.fromEntries(actions.map((action) => [action.title, apply(action)]));
  }

  /** The current diagnostics of all files, sorted, each as `file:line code`, or as `describe` words it. */
  findings(describe = ({ code }: Diagnostic): string => String(code)): string[] {
    const latest = new Map(
      this.received<PublishDiagnosticsParams>('textDocument/publishDiagnostics').map((own) => [
        own.uri,
        own.diagnostics,
      ]),
    );
    return [...latest]
      .flatMap(([uri, diagnostics]) =>
        diagnostics.map(
          (own) => `${this.nameOf(uri)}:${own.range.start.line + 1} ${describe(own)}`,
        ),
      )
      .sort();
  }

  /** Waits until there is this finding, or with `isPresent` false, until it is gone. */
  async finding(expected: string, isPresent = true): Promise<void> {
    await this.until(() => this.findings().includes(expected) === isPresent || undefined);
  }

  private nameOf(uri: string): string {
    return uri.slice(this.uri().length + 1);
  }

  private document(name: string): TextDocument {
    return TextDocument.create(this.uri(name), 'plaintext', 1, this.text(name));
  }
}

/** Call this in a `describe`. The result starts an editor, which is shut down after the test. */
export function useProjectEditors(): (
  project: Files | Disk,
  settings?: object,
) => Promise<ProjectEditor> {
  const editors: ProjectEditor[] = [];
  afterEach(() => Promise.all(editors.splice(0).map((editor) => editor.shutDown())));
  return async (project, initializationOptions = {}) => {
    const editor = new ProjectEditor(
      typeof project.write === 'function' ? (project as Disk) : createDisk(project as Files),
    );
    editors.push(editor);
    await editor.request('initialize', {
      processId: null,
      capabilities: usualCapabilities,
      initializationOptions,
      rootUri: editor.uri(),
    });
    await editor.notify('initialized', {});
    return editor;
  };
}
