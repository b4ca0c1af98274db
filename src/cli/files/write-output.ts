/**
 * Writes the result of a command to standard output or to the `--output` file. Existing files are
 * replaced only with `--force`. The file has permissions that are no wider than those of the
 * inventory.
 */
import { resolve } from 'node:path';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { System, WriteFailure } from '../../base/platform/system.js';
import { displayName } from '../../base/source/display-name.js';
import { nowhere } from '../../base/source/source.js';
import type { CommandResult } from '../terminal/output.js';
import { diagnosticsText } from '../terminal/report-failure.js';
import { isReadOnly } from '../../base/platform/replace-file.js';
import { shellWord } from '../../base/text/shell-word.js';
import { writeDerived, type DerivedFile, type FileOrigin } from './derived-file.js';

interface OutputRequest {
  readonly output: string | undefined;
  readonly force: boolean;
  readonly colour: boolean | undefined;
  readonly origin: FileOrigin;
}

/**
 * Writes the text to its destination and returns the result; existing files are replaced
 * atomically.
 */
export async function writeOutput(
  system: System,
  { output, force, colour, origin }: OutputRequest,
  result: CommandResult & { readonly stdout: string },
): Promise<CommandResult> {
  if (output === undefined || output === '-') return result;
  const faults = await writeText(system, output, result.stdout, { force, origin });
  if (faults.length === 0) return { ...result, stdout: '' };
  return {
    exitCode: 1,
    stdout: '',
    stderr: result.stderr + diagnosticsText(system, faults, colour),
  };
}

/** Writes `text` to a new file, or with `force` replaces an existing one. Returns the errors. */
export async function writeText(
  system: System,
  output: string,
  text: string,
  { force, origin }: Pick<OutputRequest, 'force' | 'origin'>,
): Promise<readonly Diagnostic[]> {
  const path = resolve(system.cwd, output);
  if (system.kindOf(path) === 'folder')
    return [notWritten(system, output, 'it is a folder', 'choose a file in it')];
  const replaces = force && system.kindOf(path) === 'file';
  return await writeOutputFiles(system, [{ output, text, origin, replaces }]);
}

export interface OutputFile extends Omit<DerivedFile, 'path'> {
  /** The path as the user has named it. */
  readonly output: string;
}

/** Writes answers for people, in which secrets are hidden. */
export async function writeOutputFiles(
  system: System,
  files: readonly OutputFile[],
  confirm: () => boolean = () => true,
): Promise<readonly Diagnostic[]> {
  const located = files.map((file) => ({
    ...file,
    path: resolve(system.cwd, file.output),
    hidesSecrets: true,
  }));
  return await writeDerived(system, located, {
    leakCode: 'report/not-written',
    describeFailure: ({ file, ...failure }) =>
      notWritten(system, file.output, failure.detail, helpFor(system, file.path, failure)),
    confirm,
  });
}

function helpFor(system: System, path: string, { failure }: WriteFailure): string | undefined {
  if (failure === 'exists') return 'choose another name, or replace it with `--force`';
  return failure === 'forbidden' && isReadOnly(system, path)
    ? `choose another name, or run \`chmod u+w ${shellWord(path)}\``
    : undefined;
}

export function notWritten(
  system: System,
  output: string,
  detail: string,
  help?: string,
): Diagnostic {
  const path = resolve(system.cwd, output);
  const name = displayName(system, path);
  return diagnostic('report/not-written', nowhere, `\`${name}\` cannot be written: ${detail}`, {
    help,
  });
}
