/** What the steps of `init` have done. Their commands to try are printed last, below one heading. */
import type { TextResult } from '../terminal/output.js';

export interface Report extends TextResult {
  readonly next?: readonly string[];
}

export function joinReports(...reports: readonly Report[]): TextResult {
  const commands = reports.flatMap(({ next = [] }) => next.map((line) => `  ${line}\n`)).join('');
  return {
    exitCode: reports.find(({ exitCode }) => exitCode !== 0)?.exitCode ?? 0,
    stdout: reports.map(({ stdout }) => stdout).join('') + (commands && `\nnext:\n${commands}`),
    stderr: reports.map(({ stderr }) => stderr).join(''),
  };
}
