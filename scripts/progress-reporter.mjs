/**
 * The mocha reporter of `npm test`. It shows how many files are done, names each test that fails or is skipped as soon as
 * it does, and ends with mocha's own summary, which `.ci/run` reads. The reporter option `files` is the number of files.
 */
import Mocha from 'mocha';

const { EVENT_RUN_END, EVENT_TEST_END, EVENT_TEST_FAIL, EVENT_TEST_PENDING } =
  Mocha.Runner.constants;

/** The seconds between two lines of progress in a log. A terminal has one line, which is rewritten. */
const logInterval = 20;

export default class ProgressReporter extends Mocha.reporters.Base {
  #seenFiles = new Set();
  #loggedAt = 0;
  #fileCount;

  constructor(runner, options) {
    super(runner, options);
    this.#fileCount = Number(options.reporterOption.files);
    runner.on(EVENT_TEST_FAIL, (test) => print(`  failed: ${test.fullTitle()}\n`));
    runner.on(EVENT_TEST_PENDING, (test) => print(`  skipped: ${test.fullTitle()}\n`));
    runner.on(EVENT_TEST_END, (test) => this.#showProgress(test.file));
    runner.once(EVENT_RUN_END, () => {
      print('');
      this.epilogue();
    });
  }

  #showProgress(file) {
    if (this.#seenFiles.has(file)) return;
    const done = this.#seenFiles.add(file).size;
    const seconds = Math.round((Date.now() - this.stats.start) / 1000);
    const line = `  file ${done} of ${this.#fileCount}, after ${seconds} s`;
    if (process.stdout.isTTY) {
      print(line);
    } else if (done === this.#fileCount || seconds >= this.#loggedAt + logInterval) {
      print(`${line}\n`);
      this.#loggedAt = seconds;
    }
  }
}

/** On a terminal, the text replaces the line of progress. */
function print(text) {
  process.stdout.write(process.stdout.isTTY ? `\r\u001b[K${text}` : text);
}
