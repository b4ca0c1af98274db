/** Types of `python-checkers.mjs`. */
import type { RunResult } from './ansible-core.mjs';

export function findPythonCheckers(): Promise<
  (checker: 'ruff' | 'mypy', args: readonly string[], cwd: string) => Promise<RunResult>
>;
