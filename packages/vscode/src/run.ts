/** Runs CLI commands, for features that the language server does not provide. */
import { execFile } from 'node:child_process';
import { dirname } from 'node:path';
import { CancellationError, ProgressLocation, Uri, window, workspace } from 'vscode';
import { commandLine, type Program } from './program.js';

export interface Output {
  readonly exitCode: number;
  readonly stdout: string;
  readonly stderr: string;
}

const maxOutputBytes = 256 * 1024 * 1024;

/** The folder in which commands for `file` run. Paths in their output are relative to it. */
export function folderOf(file: Uri): Uri {
  return workspace.getWorkspaceFolder(file)?.uri ?? Uri.file(dirname(file.fsPath));
}

/**
 * Runs a command. Resolves regardless of the exit code. Rejects if the program cannot start or the
 * user cancels it. Also rejects in an untrusted workspace, where a command could run programs from
 * the Git configuration or send credentials to a state's URL.
 */
export async function run(
  program: Program,
  folder: Uri,
  words: readonly [string, ...string[]],
): Promise<Output> {
  if (!workspace.isTrusted)
    throw new Error('This command is disabled in Restricted Mode. Trust the workspace to use it.');
  const { command, args, env } = commandLine(program, words);
  const title = `inventory-script ${words[0]}`;
  return await window.withProgress(
    { location: ProgressLocation.Window, title, cancellable: true },
    (_, token) =>
      new Promise<Output>((resolve, reject) => {
        const options = { cwd: folder.fsPath, env, maxBuffer: maxOutputBytes };
        const child = execFile(command, args, options, (error, stdout, stderr) => {
          const exitCode = error === null ? 0 : error.code;
          if (token.isCancellationRequested) reject(new CancellationError());
          else if (typeof exitCode === 'number') resolve({ exitCode, stdout, stderr });
          else reject(new Error(`Cannot run ${title}: ${error?.message ?? ''}`));
        });
        child.stdin?.end();
        token.onCancellationRequested(() => child.kill());
      }),
  );
}
