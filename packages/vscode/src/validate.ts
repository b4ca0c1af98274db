/** "Validate Workspace": runs `validate` on every inventory, open or not, and lists the messages as problems. */
import { resolve } from 'node:path';
import {
  commands,
  Diagnostic,
  DiagnosticRelatedInformation,
  DiagnosticSeverity,
  Location,
  Range,
  Uri,
  window,
} from 'vscode';
import { findInventories, saveInventories } from './inventories.js';
import type { DiagnosticsByFile, Problems } from './problems.js';
import { folderOf, run } from './run.js';
import type { Server } from './server.js';

/** A message and its location in `validate --format json`. Lines and columns start at 1. */
interface Note {
  readonly message: string;
  /** Absent, along with the lines and columns, if the message has no location. */
  readonly file?: string;
  readonly line: number;
  readonly column: number;
  readonly endLine: number;
  readonly endColumn: number;
}

interface Message extends Note {
  readonly code: string;
  readonly severity: string;
  readonly help?: string | null;
  readonly related?: readonly Note[];
}

export async function validateWorkspace(server: Server, problems: Problems): Promise<void> {
  await saveInventories(server);
  const inventories = await findInventories(server);
  const folder = folderOf(inventories[0]);
  const paths = inventories.map(({ fsPath }) => fsPath);
  const { stdout, stderr } = await run(server.program(), folder, [
    'validate',
    '--format=json',
    ...paths,
  ]);
  if (stdout === '') throw new Error(stderr);
  const messages = (JSON.parse(stdout) as { diagnostics: Message[] }).diagnostics;
  const failure = messages.find(({ file }) => file === undefined);
  if (failure !== undefined) throw new Error(failure.message);
  const byFile: DiagnosticsByFile = new Map();
  for (const message of messages) {
    const file = locationOf(message, folder).uri.toString();
    if (!byFile.has(file)) byFile.set(file, []);
    byFile.get(file)?.push(toDiagnostic(message, folder));
  }
  problems.setValidated(byFile);
  if (messages.length > 0) await commands.executeCommand('workbench.panel.markers.view.focus');
  else
    void window.showInformationMessage(
      paths.length === 1 ? 'The inventory is valid.' : `All ${paths.length} inventories are valid.`,
    );
}

function toDiagnostic(message: Message, folder: Uri): Diagnostic {
  const diagnostic = new Diagnostic(
    locationOf(message, folder).range,
    [message.message, message.help].filter(Boolean).join('\n'),
    message.severity === 'error' ? DiagnosticSeverity.Error : DiagnosticSeverity.Warning,
  );
  diagnostic.source = 'inventory-script';
  diagnostic.code = message.code;
  diagnostic.relatedInformation = (message.related ?? [])
    .filter(({ file }) => file !== undefined)
    .map((note) => new DiagnosticRelatedInformation(locationOf(note, folder), note.message));
  return diagnostic;
}

function locationOf({ file = '', line, column, endLine, endColumn }: Note, folder: Uri): Location {
  return new Location(
    Uri.file(resolve(folder.fsPath, file)),
    new Range(line - 1, column - 1, endLine - 1, endColumn - 1),
  );
}
