/**
 * `--watch`: reruns a command when one of its inputs changes: the content or existence of a file,
 * the entries of a folder that a glob searched, or the target of a link. The file system calls of a
 * run are recorded and repeated after every event, so that only a real difference causes a new run.
 * Ctrl-C stops it.
 */
import { revalidate, observeReads, type Observation } from '../../ansible/cache/observe.js';
import type { System } from '../../base/platform/system.js';
import { displayName } from '../../base/source/display-name.js';
import { escapeControls } from '../../base/text/terminal.js';
import { deliver, isTerminal, writeErr, type CommandResult } from '../terminal/output.js';
import { watchFiles } from './watch-files.js';

type WatchedCommand = (system: System) => CommandResult | Promise<CommandResult>;

/**
 * The quiet period before the next run. It is needed because programs write files in several steps.
 */
const quietMilliseconds = 100;
/** The polling interval if the machine does not support file events. */
const pollMilliseconds = 1000;

/** Runs until it is interrupted. */
export async function watchCommand(
  system: System,
  command: WatchedCommand,
): Promise<CommandResult> {
  const signal = createChangeSignal();
  let changed: readonly string[] = [];
  for (let runs = 0; !signal.isInterrupted(); runs++) {
    const { result, observations } = await runOnce(system, command);
    show(system, result, { number: runs, changed, watchesFiles: observations.length > 0 });
    changed = await waitForChanges(system, observations, signal);
  }
  signal.dispose();
  if (isTerminal('stderr')) writeErr('\n');
  return { exitCode: 0, stdout: '', stderr: '' };
}

/** Returns the paths that have changed, or none after Ctrl-C. */
async function waitForChanges(
  system: System,
  observations: readonly Observation[],
  signal: ChangeSignal,
): Promise<readonly string[]> {
  const targets = { paths: pathsOf(observations, false), folders: pathsOf(observations, true) };
  while (!signal.isInterrupted()) {
    let poll: NodeJS.Timeout | undefined;
    const stop = watchFiles(system, targets, signal.notify, () => {
      poll ??= setTimeout(signal.notify, pollMilliseconds);
    });
    try {
      // Finds the changes from before the watching started. Later ones cause events.
      const changed = differences(system, observations);
      if (changed.length > 0) return changed;
      await signal.waitUntilSettled();
    } finally {
      clearTimeout(poll);
      stop();
    }
  }
  return [];
}

async function runOnce(
  system: System,
  command: WatchedCommand,
): Promise<{ readonly result: CommandResult; readonly observations: readonly Observation[] }> {
  for (;;) {
    const observer = observeReads(system);
    const result = await command(observer.system);
    const observations = observer.observations();
    if (observations !== undefined) return { result, observations };
    // A file changed during the run, so wait briefly and run again.
    await new Promise((resolve) => setTimeout(resolve, quietMilliseconds));
  }
}

/**
 * Returns the folders that were listed if `isListed` is true, otherwise all other observed paths.
 */
function pathsOf(observations: readonly Observation[], isListed: boolean): readonly string[] {
  return [
    ...new Set(
      observations
        .filter(({ question }) => (question === 'names') === isListed)
        .map(({ path }) => path),
    ),
  ];
}

/** The paths that have changed since they were read. */
function differences(system: System, observations: readonly Observation[]): readonly string[] {
  return [
    ...new Set(
      observations
        .filter((observation) => revalidate(system, [observation]) === undefined)
        .map(({ path }) => path),
    ),
  ];
}

interface WatchRun {
  /** The number of previous runs. */
  readonly number: number;
  /** The paths whose changes caused it. */
  readonly changed: readonly string[];
  /** False if the run did not read any files, so that there is nothing to watch. */
  readonly watchesFiles: boolean;
}

/**
 * Shows the result of a run. A terminal is cleared first; elsewhere, a line on standard error
 * separates the runs.
 */
function show(
  system: System,
  result: CommandResult,
  { number, changed, watchesFiles }: WatchRun,
): void {
  const onScreen = isTerminal('stdout') && isTerminal('stderr');
  const names = changed.map((path) => escapeControls(displayName(system, path)));
  const cause =
    names.length === 0
      ? ''
      : `${names.slice(0, 3).join(', ')}${names.length > 3 ? ` and ${names.length - 3} more` : ''} changed`;
  if (onScreen) writeErr('\x1b[2J\x1b[3J\x1b[H');
  else if (number > 0) writeErr(`inventory-script: ${cause}\n`);
  deliver(result);
  if (onScreen)
    writeErr(
      `\n${cause === '' ? '' : `${cause}; `}watching${watchesFiles ? ' for changes' : ''}, press Ctrl-C to stop\n`,
    );
}

/** Lets the watch loop wait for file events and for Ctrl-C. */
interface ChangeSignal {
  readonly notify: () => void;
  /** Waits for an event, followed by a quiet period. Returns immediately after Ctrl-C. */
  waitUntilSettled(): Promise<void>;
  isInterrupted(): boolean;
  dispose(): void;
}

function createChangeSignal(): ChangeSignal {
  let hasEvent = false;
  let isInterrupted = false;
  let wake: () => void = () => undefined;
  const notify = (): void => {
    hasEvent = true;
    wake();
  };
  const end = (): void => {
    isInterrupted = true;
    wake();
  };
  process.on('SIGINT', end).on('SIGTERM', end);
  const pause = (milliseconds?: number): Promise<void> =>
    new Promise((resolve) => {
      const timer =
        milliseconds === undefined
          ? setInterval(() => undefined, 2 ** 30)
          : setTimeout(resolve, milliseconds);
      wake = () => {
        clearTimeout(timer);
        resolve();
      };
    });
  return {
    notify,
    async waitUntilSettled() {
      while (!hasEvent && !isInterrupted) await pause();
      while (hasEvent && !isInterrupted) {
        hasEvent = false;
        await pause(quietMilliseconds);
      }
    },
    isInterrupted: () => isInterrupted,
    dispose() {
      process.off('SIGINT', end).off('SIGTERM', end);
    },
  };
}
