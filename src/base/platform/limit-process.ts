/**
 * Ends a program that runs too long or prints too much, together with the programs that it started.
 * Loads late: only the commands of host sources have limits.
 */

export interface RunLimits {
  readonly milliseconds: number;
  /** Applies to standard output and standard error together. */
  readonly bytes: number;
}

export type ExceededLimit = 'time' | 'output';

interface Pipe {
  on(event: 'data', listener: (chunk: { readonly length: number }) => void): unknown;
  destroy(): unknown;
}

/** A child process that leads its own process group. */
interface GroupLeader {
  readonly pid?: number | undefined;
  readonly stdout: Pipe | null;
  readonly stderr: Pipe | null;
  on(event: 'close' | 'error', listener: () => void): unknown;
}

const signals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;
const running = new Set<() => void>();

/** Returns a function that reports which limit the program has exceeded, if any. */
export function limitProcess(
  child: GroupLeader,
  limits: RunLimits,
): () => ExceededLimit | undefined {
  let exceeded: ExceededLimit | undefined;
  const kill = (): void => {
    try {
      if (child.pid !== undefined) process.kill(-child.pid, 'SIGKILL');
    } catch {
      // The group has already ended.
    }
  };
  const stop = (limit: ExceededLimit): void => {
    exceeded ??= limit;
    kill();
    // A process that has left the group could keep the pipes open for ever.
    for (const pipe of [child.stdout, child.stderr]) pipe?.destroy();
  };
  const timer = setTimeout(stop, limits.milliseconds, 'time');
  let bytes = 0;
  for (const pipe of [child.stdout, child.stderr])
    pipe?.on('data', ({ length }) => {
      if ((bytes += length) > limits.bytes) stop('output');
    });
  // The terminal does not send Ctrl+C to another process group.
  if (running.size === 0)
    for (const signal of signals) process.prependOnceListener(signal, killAll);
  running.add(kill);
  const release = (): void => {
    clearTimeout(timer);
    running.delete(kill);
    if (running.size === 0) for (const signal of signals) process.off(signal, killAll);
  };
  child.on('close', release);
  child.on('error', release);
  return () => exceeded;
}

/** Ends the programs, and then this process, unless another listener is about to do that. */
function killAll(signal: string): void {
  for (const kill of running) kill();
  if (process.listenerCount(signal) === 0) process.kill(process.pid, signal);
}
