/**
 * Appends the seconds of each test file to the file that `TEST_TIMES` names. The time since the last test counts for the
 * next one, so a file's time includes its loading and its `before` hooks.
 */
import { appendFileSync } from 'node:fs';

const log = process.env.TEST_TIMES;
const secondsByFile = new Map();
let lastEnd = 0;

export const mochaHooks = {
  afterEach() {
    const { file } = this.currentTest;
    const now = process.uptime();
    secondsByFile.set(file, (secondsByFile.get(file) ?? 0) + now - lastEnd);
    lastEnd = now;
  },
  afterAll() {
    for (const [file, seconds] of secondsByFile)
      appendFileSync(log, `${seconds.toFixed(1)}\t${file}\n`);
    secondsByFile.clear();
  },
};
