/** What the steps of `init` have done. Their commands to try are printed last, below one heading. */
import type { System } from '../../base/platform/system.js';
import { writeFiles } from '../../base/platform/write-files.js';
import { displayName } from '../../base/source/display-name.js';
import { escapeControls } from '../../base/text/terminal.js';
import type { TextResult } from '../terminal/output.js';
import { failureMessage } from '../terminal/report-failure.js';

export interface Report extends TextResult {
  readonly next?: readonly string[];
}

export const nothingDone: Report = { exitCode: 0, stdout: '', stderr: '' };

/** Creates a file that does not exist yet, and reports it. */
export async function createStarter(
  system: System,
  path: string,
  text: string,
  mode: number,
): Promise<Report> {
  const name = escapeControls(displayName(system, path));
  const failure = await writeFiles(system, [{ path, text, mode }]);
  return failure === undefined
    ? { ...nothingDone, stdout: `wrote ${name}\n` }
    : failureMessage(`\`${name}\` cannot be written: ${failure.detail}`);
}

export function joinReports(...reports: readonly Report[]): TextResult {
  const commands = reports.flatMap(({ next = [] }) => next.map((line) => `  ${line}\n`)).join('');
  return {
    exitCode: reports.find(({ exitCode }) => exitCode !== 0)?.exitCode ?? 0,
    stdout: reports.map(({ stdout }) => stdout).join('') + (commands && `\nnext:\n${commands}`),
    stderr: reports.map(({ stderr }) => stderr).join(''),
  };
}
