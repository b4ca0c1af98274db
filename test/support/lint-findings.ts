/** Runs `lint` on a small project, and describes each finding in one line. */
import { expect } from 'chai';
import { nodeSystem, type System } from '../../src/base/platform/system.js';
import { temporaryFolder } from './ansible.js';
import { runCommandLine } from './command-line.js';
import { writeFiles, type Files } from './repository.js';

export interface Place {
  readonly file?: string;
  readonly line?: number;
  readonly column?: number;
  readonly message: string;
}

export interface ReportedFinding extends Place {
  readonly code: string;
  readonly severity: string;
  readonly help?: string;
  readonly related: readonly Place[];
  readonly suggestions?: readonly (Record<'line' | 'column' | 'endLine' | 'endColumn', number> & {
    readonly replacement: string;
  })[];
}

export function createProject(files: Files): string {
  const folder = temporaryFolder('lint');
  writeFiles(folder, files);
  return folder;
}

/** The real system in a new project, without the machine's settings and without Ansible. */
export function systemWith(files: Files, env: Readonly<Record<string, string>> = {}): System {
  const cwd = createProject(files);
  return { ...nodeSystem, cwd, env: { HOME: cwd, ...env } };
}

export async function listFindings(
  system: System,
  args: readonly string[],
): Promise<readonly ReportedFinding[]> {
  const { stdout, stderr } = await runCommandLine(system, ['lint', '--format', 'json', ...args]);
  expect(stderr).to.equal('');
  return (JSON.parse(stdout) as { diagnostics: ReportedFinding[] }).diagnostics;
}

/** Each expected line is `FILE:LINE SEVERITY CODE: TEXT`, where TEXT is a part of the message or of its help. */
export function expectFindings(
  findings: readonly ReportedFinding[],
  expected: readonly string[],
): void {
  const lines = findings.map(
    ({ file = '', line = 0, severity, code, message, help = '' }, index) => {
      const text = expected[index]?.replace(/^.*?: /, '');
      const whole = `${message} (${help})`;
      return `${file}:${line} ${severity} ${code}: ${text !== undefined && whole.includes(text) ? text : whole}`;
    },
  );
  expect(lines).to.deep.equal(expected);
}

/** What a project shows, its files, its findings in order, and more arguments of `lint`. */
export type LintRow = readonly [
  title: string,
  files: Files,
  findings: readonly string[],
  args?: string,
];
