/**
 * Keeps what real Ansible has answered, under a hash of the question and of Ansible's version. A run
 * asks again every question without a record, and a tenth of the others, which the commit chooses.
 * `ALL_RECORDS=1` asks them all, as a release does, and `UPDATE_GOLDEN=1` renews the records.
 */
import { createHash } from 'node:crypto';
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { projectRoot } from './ansible.js';

export interface RecordSettings {
  readonly folder: string;
  /** Any text. Another one chooses another tenth. */
  readonly commit: string;
  readonly asksAll: boolean;
  readonly renews: boolean;
}

export interface Records {
  /** The answer, unless this run has to ask. A question must hold all that its answer depends on. */
  find(question: unknown): string | undefined;
  /** Takes a fresh answer, and returns the recorded one if that is another. */
  confirm(question: unknown, answer: string): string | undefined;
  /** When renewing, writes the answers that were confirmed. Without all of them, old ones are kept too. */
  save(isComplete: boolean): void;
}

function readSettings(): RecordSettings {
  const { env } = process;
  const head = spawnSync('git', ['rev-parse', 'HEAD'], { cwd: projectRoot, encoding: 'utf8' });
  return {
    folder: join(projectRoot, 'test/fixtures/records'),
    commit: head.status === 0 ? head.stdout.trim() : '',
    asksAll: env.ALL_RECORDS === '1',
    renews: env.UPDATE_GOLDEN === '1',
  };
}

export function digest(...parts: readonly unknown[]): string {
  return createHash('sha256').update(JSON.stringify(parts)).digest('hex').slice(0, 20);
}

/** `name` is that of the file, and `version` that of whatever answers, such as an ansible-core. */
export function openRecords(name: string, version: string, settings = readSettings()): Records {
  const { folder, commit, asksAll, renews } = settings;
  const path = join(folder, `${name}.json`);
  const stored = existsSync(path)
    ? (JSON.parse(readFileSync(path, 'utf8')) as Record<string, string | undefined>)
    : {};
  const fresh: Record<string, string> = {};
  const counts = { all: 0, unrecorded: 0 };
  return {
    find(question) {
      const key = digest(version, question);
      counts.all++;
      if (stored[key] === undefined) counts.unrecorded++;
      const isChosen = Number.parseInt(digest(commit, key).slice(0, 8), 16) % 10 === 0;
      return asksAll || renews || isChosen ? undefined : stored[key];
    },
    confirm(question, answer) {
      const key = digest(version, question);
      fresh[key] = answer;
      return renews || stored[key] === answer ? undefined : stored[key];
    },
    save(isComplete) {
      if (!renews && !asksAll && counts.unrecorded > Math.max(4, counts.all / 4))
        console.error(
          `${name}.json lacks ${counts.unrecorded} of ${counts.all} cases; \`npm test -- --records\` saves that time`,
        );
      if (!renews) return;
      const all = { ...(isComplete ? {} : stored), ...fresh };
      mkdirSync(dirname(path), { recursive: true });
      writeFileSync(path, `${JSON.stringify(all, Object.keys(all).sort(), 1)}\n`);
    },
  };
}
