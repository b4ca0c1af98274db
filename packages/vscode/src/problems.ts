/**
 * The entries in the Problems view, each shown once. The server reports on the inventories of open files. "Validate Workspace" adds
 * the other files; its results for a file last until the server reports on it, the file changes, or the command runs again.
 */
import { Disposable, languages, Uri, workspace, type Diagnostic } from 'vscode';

/** The sources under which Red Hat's YAML and Ansible extensions report invalid YAML. */
const otherParsers = new Set<unknown>(['YAML', 'Ansible [YAML]']);
/** The codes of errors that every YAML parser reports. */
const commonCodes = new Set<unknown>([
  'syntax/invalid',
  'syntax/duplicate-key',
  'syntax/unknown-tag',
  'syntax/unknown-anchor',
]);

/** Diagnostics by the URI of their file. */
export type DiagnosticsByFile = Map<string, Diagnostic[]>;

export class Problems implements Disposable {
  readonly #collection = languages.createDiagnosticCollection('inventory-script');
  readonly #live: DiagnosticsByFile = new Map();
  #validated: DiagnosticsByFile = new Map();
  readonly #watcher = workspace.createFileSystemWatcher('**/*.{yaml,yml}');
  readonly #resources = Disposable.from(
    this.#collection,
    this.#watcher,
    this.#watcher.onDidChange(this.#invalidate.bind(this)),
    this.#watcher.onDidDelete(this.#invalidate.bind(this)),
    workspace.onDidChangeTextDocument(({ document, contentChanges }) => {
      if (contentChanges.length > 0) this.#invalidate(document.uri);
    }),
    languages.onDidChangeDiagnostics(({ uris }) => {
      for (const uri of uris) this.#show(uri);
    }),
  );

  setLive(uri: Uri, diagnostics: Diagnostic[]): void {
    if (diagnostics.length === 0) this.#live.delete(uri.toString());
    else this.#live.set(uri.toString(), diagnostics);
    this.#invalidate(uri);
  }

  setValidated(diagnostics: DiagnosticsByFile): void {
    const files = new Set([...this.#validated.keys(), ...diagnostics.keys()]);
    this.#validated = diagnostics;
    for (const file of files) this.#show(Uri.parse(file));
  }

  clear(): void {
    this.#live.clear();
    this.#validated.clear();
    this.#collection.clear();
  }

  dispose(): void {
    this.#resources.dispose();
  }

  #invalidate(uri: Uri): void {
    this.#validated.delete(uri.toString());
    this.#show(uri);
  }

  #show(uri: Uri): void {
    const live = this.#live.get(uri.toString()) ?? [];
    const liveKeys = new Set(live.map(keyOf));
    const validated = this.#validated
      .get(uri.toString())
      ?.filter((diagnostic) => !liveKeys.has(keyOf(diagnostic)));
    const diagnostics = withoutDuplicates(uri, [...live, ...(validated ?? [])]);
    // Setting diagnostics triggers this method again, so set them only if they have changed.
    const published = this.#collection.get(uri) ?? [];
    if (
      diagnostics.length !== published.length ||
      diagnostics.some((diagnostic, index) => diagnostic !== published[index])
    )
      this.#collection.set(uri, diagnostics);
  }
}

/** Omits syntax errors on lines where another extension already shows one. */
function withoutDuplicates(uri: Uri, diagnostics: Diagnostic[]): Diagnostic[] {
  if (diagnostics.length === 0) return diagnostics;
  const parserErrors = languages
    .getDiagnostics(uri)
    .filter(({ source }) => otherParsers.has(source));
  const lines = new Set(parserErrors.map(({ range }) => range.start.line));
  return diagnostics.filter(
    (diagnostic) => !commonCodes.has(codeOf(diagnostic)) || !lines.has(diagnostic.range.start.line),
  );
}

function codeOf({ code = '' }: Diagnostic): string | number {
  return typeof code === 'object' ? code.value : code;
}

function keyOf(diagnostic: Diagnostic): string {
  return `${diagnostic.range.start.line} ${codeOf(diagnostic)}`;
}
