/** Collects the counts and the failures of a run, and groups the failures by kind. */
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { writeFiles, type Files } from '../repository.js';

/** Takes what is found out about one project. */
export interface Verdict {
  readonly count: (what: string) => void;
  /** `kind` has nothing that is particular to the project. */
  readonly fail: (kind: string, reason: string) => void;
}

const shownExamples = 2;

export function startVerdicts(folder: string) {
  const counts = new Map<string, number>();
  /** Kind → seed → the first reason. */
  const failures = new Map<string, Map<number, string>>();
  const sizes = new Map<number, number>();
  return {
    counts,
    about: (seed: number): Verdict => ({
      count: (what) => void counts.set(what, (counts.get(what) ?? 0) + 1),
      fail: (kind, reason) => {
        const reasons = failures.get(kind) ?? new Map<number, string>();
        failures.set(kind, reasons);
        if (!reasons.has(seed)) reasons.set(seed, reason);
      },
    }),
    /** Writes the project to `SEED/old` and `SEED/new`, if it has a failure. */
    keep: (seed: number, before: Files, after: Files): void => {
      const own = join(folder, String(seed));
      rmSync(own, { recursive: true, force: true });
      if (![...failures.values()].some((reasons) => reasons.has(seed))) return;
      sizes.set(seed, JSON.stringify(before).length);
      writeFiles(join(own, 'old'), before);
      writeFiles(join(own, 'new'), after);
    },
    /** For each kind, its smallest projects. */
    describeFailures: (): string[] =>
      [...failures]
        .sort(([left], [right]) => left.localeCompare(right))
        .map(([kind, reasons]) => {
          const examples = [...reasons]
            .sort(([left], [right]) => (sizes.get(left) ?? 0) - (sizes.get(right) ?? 0))
            .slice(0, shownExamples)
            .map(([seed, reason]) => `\n    ${join(folder, String(seed))}: ${reason}`);
          return `${kind} (projects: ${reasons.size})${examples.join('')}`;
        }),
  };
}

export function show(value: unknown): string {
  return value === undefined ? 'nothing' : JSON.stringify(value);
}
