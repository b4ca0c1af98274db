/** Delays the signals that end the process, so that a change to several files is never left half done. */

export const terminationSignals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

export interface SignalHold {
  /** Whether a signal is waiting. Work that can still be undone should stop. */
  hasSignal(): boolean;
  /** Ends the hold. If a signal is waiting, it ends the process now. */
  release(): Promise<void>;
}

/** Runs `work` to its end, even if a signal arrives. With `maxDelay`, a signal waits only that many milliseconds. */
export async function withSignalsHeld<T>(
  machine: { holdSignals?(maxDelay?: number): SignalHold },
  work: (hasSignal: () => boolean) => T | Promise<T>,
  maxDelay?: number,
): Promise<T> {
  const hold = machine.holdSignals?.(maxDelay);
  try {
    return await work(() => hold?.hasSignal() === true);
  } finally {
    await hold?.release();
  }
}

export function holdSignals(maxDelay?: number): SignalHold {
  let waiting: NodeJS.Signals | undefined;
  let timer: NodeJS.Timeout | undefined;
  const note = (signal: NodeJS.Signals): void => {
    waiting ??= signal;
    if (maxDelay !== undefined) timer ??= setTimeout(end, maxDelay);
  };
  const end = (): void => {
    clearTimeout(timer);
    for (const signal of terminationSignals) process.off(signal, note);
    // Another listener has received the signal too, and decides what it means.
    if (waiting !== undefined && process.listenerCount(waiting) === 0)
      process.kill(process.pid, waiting);
  };
  for (const signal of terminationSignals) process.on(signal, note);
  return {
    hasSignal: () => waiting !== undefined,
    async release() {
      // Node.js reports signals when it polls, which it does between two rounds of immediates.
      await new Promise((resolve) => {
        setImmediate(() => setImmediate(resolve));
      });
      end();
    },
  };
}
