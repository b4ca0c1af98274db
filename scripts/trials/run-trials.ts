/** Runs the gate on each row of a list, and prints a line for each row, then the counts. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { outcomesOfMode, type Mode } from './modes.js';
import { checkOutSides, cloneShared, type Workplace } from './revisions.js';

const outcomesWithoutVerdict = ['exit code 2', 'crashed', 'not run'] as const;

type Outcome = (typeof outcomesOfMode)[Mode][number] | (typeof outcomesWithoutVerdict)[number];

export interface Trial {
  readonly mode: Mode;
  /** The text of a list, whose head explains its columns. */
  readonly list: string;
  readonly words: readonly string[];
  readonly program: string;
  readonly clones: string;
}

/** A failure or a warning in the JSON of `diff`. Only a warning has a code. */
interface Finding {
  readonly code?: string;
  readonly place?: string;
  readonly subject?: string;
  readonly variable?: string;
  readonly reason?: string;
}

interface Result {
  readonly outcome: Outcome;
  readonly details: readonly string[];
}

const codesAboutNames = new Set([
  'lint/conditional-failure',
  'lint/left-undefined',
  'lint/never-set',
  'lint/self-reference',
  'lint/undefined-variable',
  'lint/unmatched-name',
]);

/** Returns whether any rows were selected, and the gate gave a verdict on each. */
export function runTrials(trial: Trial, print: (line: string) => void): boolean {
  const rows = trial.list
    .split('\n')
    .filter((row) => row !== '' && !row.startsWith('#'))
    .filter((row) => trial.words.length === 0 || trial.words.some((word) => row.includes(word)));
  const counts = new Map<Outcome, number>(
    [...outcomesOfMode[trial.mode], ...outcomesWithoutVerdict].map((outcome) => [outcome, 0]),
  );
  const home = mkdtempSync(join(tmpdir(), 'trials-'));
  // The user's settings of Git and Ansible must not run a hook or change a result.
  const env = { PATH: process.env.PATH, HOME: home, LANG: 'C.UTF-8', GIT_CONFIG_NOSYSTEM: '1' };
  try {
    for (const row of rows) {
      const { outcome, details } = runRow(trial, row, { cwd: join(home, 'project'), env });
      counts.set(outcome, (counts.get(outcome) ?? 0) + 1);
      print(`${outcome}: ${row}`);
      for (const detail of details) print(`    ${detail.replaceAll(`${home}/`, '')}`);
    }
  } finally {
    rmSync(home, { recursive: true, force: true });
  }
  const summary = [...counts].map(([outcome, count]) => `${outcome} ${count}`);
  print(`Of ${rows.length}: ${summary.join(', ')}`);
  return rows.length > 0 && outcomesWithoutVerdict.every((outcome) => counts.get(outcome) === 0);
}

function runRow({ mode, program, clones }: Trial, row: string, clone: Workplace): Result {
  const [project = '', commit = '', ...flags] = row.split(' ');
  const undefinedName = mode === 'fixes' ? flags.shift() : undefined;
  const [owner, name, ...folder] = project.split('/');
  let sides: readonly string[];
  try {
    cloneShared(join(clones, `${owner}+${name}`), clone);
    sides = checkOutSides(mode, commit, clone);
  } catch (error) {
    return { outcome: 'not run', details: lastLines(String(error)) };
  }
  const gate = ['--tasks', '--fail-on', 'warning', '--without-hosts', '--json'];
  const { status, stdout, stderr, error } = spawnSync(
    program,
    ['diff', ...sides, ...gate, ...flags],
    { cwd: join(clone.cwd, ...folder), env: clone.env, encoding: 'utf8', maxBuffer: 2 ** 30 },
  );
  if (error !== undefined) return { outcome: 'not run', details: [error.message] };
  if (status === 2) return { outcome: 'exit code 2', details: lastLines(stderr) };
  const findings = readFindings(status, stdout);
  if (findings === undefined) return { outcome: 'crashed', details: lastLines(stderr) };
  if (mode === 'quiet') return judgeQuietness(findings);
  const details = findings.map(describeFinding);
  if (status === 0) return { outcome: mode === 'fixes' ? 'missed' : 'passed', details };
  if (undefinedName === undefined) return { outcome: 'stopped', details };
  const isNamed = findings.some((finding) => mentions(finding, undefinedName));
  return { outcome: isNamed ? 'caught' : 'stopped without the name', details };
}

/** Returns undefined unless the JSON has the verdict of the exit code, since a crash can exit with 1 too. */
function readFindings(status: number | null, stdout: string): readonly Finding[] | undefined {
  try {
    const review = JSON.parse(stdout) as { gate: string; failures: Finding[]; warnings: Finding[] };
    const agrees = review.gate === 'fails' ? status === 1 : status === 0;
    return agrees ? [...review.failures, ...review.warnings] : undefined;
  } catch {
    return undefined;
  }
}

function judgeQuietness(findings: readonly Finding[]): Result {
  const aboutNames = findings.filter(
    ({ code, variable }) => variable !== undefined || codesAboutNames.has(code ?? ''),
  );
  const otherFindings = findings.filter((finding) => !aboutNames.includes(finding));
  const otherCodes = [...new Set(otherFindings.map(({ code }) => code ?? 'failure'))];
  const counts = `${aboutNames.length} about names, ${otherFindings.length} others`;
  return {
    outcome: aboutNames.length > 0 ? 'warned' : 'quiet',
    details: [...aboutNames.map(describeFinding), [counts, ...otherCodes].join(' ')],
  };
}

function mentions({ subject, variable, reason }: Finding, name: string): boolean {
  return [subject, variable, reason].some((text) => text?.split(/\W+/).includes(name));
}

function describeFinding({ code, place, subject, variable, reason }: Finding): string {
  return [code ?? 'failure', place, subject ?? variable ?? reason].filter(Boolean).join(' ');
}

function lastLines(text: string): readonly string[] {
  return text.split('\n').filter(Boolean).slice(-4);
}
