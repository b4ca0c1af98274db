/** Shows where the time of a test run goes. Each test process logs its files with `test/support/time-files.mjs`. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import { root } from './test-files.mjs';

const maxFiles = 20;

/** Starts a log for the processes that this one starts. Returns a function that ends it, and describes its slowest files. */
export function startTiming() {
  const folder = mkdtempSync(join(tmpdir(), 'test-times-'));
  const log = join(folder, 'times.tsv');
  writeFileSync(log, '');
  process.env.TEST_TIMES = log;
  return () => {
    const text = readFileSync(log, 'utf8');
    rmSync(folder, { recursive: true });
    return describeSlowest(text);
  };
}

/** A file that has run on several versions of Node.js counts with the sum of its times. */
export function describeSlowest(log) {
  const secondsByFile = new Map();
  for (const line of log.split('\n').filter(Boolean)) {
    const [seconds, file] = line.split('\t');
    secondsByFile.set(file, (secondsByFile.get(file) ?? 0) + Number(seconds));
  }
  if (secondsByFile.size === 0) return '';
  const total = [...secondsByFile.values()].reduce((sum, seconds) => sum + seconds, 0);
  const rows = [...secondsByFile]
    .sort(([, left], [, right]) => right - left)
    .slice(0, maxFiles)
    .map(([file, seconds]) => `${seconds.toFixed(0).padStart(6)} s  ${relative(root, file)}\n`);
  return `The slowest files (several run at once; all ${secondsByFile.size} add up to ${total.toFixed(0)} s):\n${rows.join('')}`;
}
