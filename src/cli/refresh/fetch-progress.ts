/** Reports slow sources on standard error, in whole lines, so that a CI log shows them too. */
import { escapeControls } from '../../base/text/terminal.js';
import { isTerminal, writeErr } from '../terminal/output.js';

const firstReportSeconds = 2;
const reportIntervalSeconds = 10;

export async function trackFetch<T>(sourceName: string, fetching: Promise<T>): Promise<T> {
  let seconds = 0;
  const report = (text: string): void => {
    // A terminal may show the general progress line, which this one replaces.
    writeErr(`${isTerminal('stderr') ? '\r\u001b[K' : ''}${escapeControls(sourceName)}: ${text}\n`);
  };
  const timer = setInterval(() => {
    seconds++;
    if (seconds === firstReportSeconds || seconds % reportIntervalSeconds === 0)
      report(`still fetching after ${seconds} s`);
  }, 1000);
  try {
    return await fetching;
  } finally {
    clearInterval(timer);
  }
}
