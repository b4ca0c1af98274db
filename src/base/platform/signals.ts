/** Delays the signals that end the process, so that a change to several files is never left half done. */

export const terminationSignals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

export interface SignalHold {
  /** Whether a signal is waiting. Work that can still be undone should stop. */
  hasSignal(): boolean;
  /** Ends the hold. If a signal is waiting, it ends the process now. */
  release(): Promise<void>;
}

/** Runs `work` to its end, even if a signal arrives. */
export async function withSignalsHeld<T>(
  machine: { holdSignals?(): SignalHold },
  work: (hasSignal: () => boolean) => T | Promise<T>,
): Promise<T> {
  const hold = machine.holdSignals?.();
  try {
    return await work(() => hold?.hasSignal() === true);
  } finally {
    await hold?.release();
  }
}

export function holdSignals(): SignalHold {
  let waiting: NodeJS.Signals | undefined;
  const note = (signal: NodeJS.Signals): void => {
    waiting ??= signal;
  };
  for (const signal of terminationSignals) process.on(signal, note);
  return {
    hasSignal: () => waiting !== undefined,
    async release() {
      // Node.js reports signals when it polls, which it does between two rounds of immediates.
      await new Promise((resolve) => {
        setImmediate(() => setImmediate(resolve));
      });
      for (const signal of terminationSignals) process.off(signal, note);
      // Another listener has received the signal too, and decides what it means.
      if (waiting !== undefined && process.listenerCount(waiting) === 0)
        process.kill(process.pid, waiting);
    },
  };
}
