/**
 * The mocha reporter of `npm test`. It shows how many files are done, names each test that fails or is skipped as soon as
 * it does, and ends with mocha's own summary, which `.ci/run` reads. The reporter option `files` is the number of files,
 * and `interval` the seconds between two lines of progress.
 */
import Mocha from 'mocha';

const { EVENT_RUN_END, EVENT_TEST_END, EVENT_TEST_FAIL, EVENT_TEST_PENDING } =
  Mocha.Runner.constants;

/** The seconds between two lines of progress. A terminal has one line, which is rewritten. */
const defaultInterval = process.stdout.isTTY ? 1 : 20;

export default class ProgressReporter extends Mocha.reporters.Base {
  #seenFiles = new Set();
  #fileCount;

  constructor(runner, options) {
    super(runner, options);
    const { files, interval = defaultInterval } = options.reporterOption;
    this.#fileCount = Number(files);
    // A parallel run reports a file only at its end, which for a law can take a quarter of an hour.
    const timer = setInterval(() => this.#showProgress(), interval * 1000).unref();
    runner.on(EVENT_TEST_FAIL, (test) => print(`  failed: ${test.fullTitle()}\n`));
    runner.on(EVENT_TEST_PENDING, (test) => print(`  skipped: ${test.fullTitle()}\n`));
    runner.on(EVENT_TEST_END, (test) => this.#seenFiles.add(test.file));
    runner.once(EVENT_RUN_END, () => {
      clearInterval(timer);
      this.#showProgress();
      print('');
      this.epilogue();
    });
  }

  #showProgress() {
    const seconds = Math.round((Date.now() - this.stats.start) / 1000);
    const line = `  file ${this.#seenFiles.size} of ${this.#fileCount}, after ${seconds} s`;
    print(process.stdout.isTTY ? line : `${line}\n`);
  }
}

/** On a terminal, the text replaces the line of progress. */
function print(text) {
  process.stdout.write(process.stdout.isTTY ? `\r\u001b[K${text}` : text);
}
