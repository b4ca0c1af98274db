/** Tells whether the process that has left a lock or an unfinished file is still at work. */
import { readFileSync, readlinkSync } from 'node:fs';

/** Whether a process with this ID is running on this machine. A killed one keeps its ID until its parent waits for it. */
export function isRunning(processId: number): boolean {
  try {
    process.kill(processId, 0);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ESRCH') return false;
  }
  return readStatus(processId)?.hasEnded !== true;
}

/**
 * Returns the boot ID and PID namespace on Linux. Unlike the host name, these tell containers
 * apart.
 */
export function processSpace(): string | undefined {
  try {
    return `${readFileSync('/proc/sys/kernel/random/boot_id', 'latin1').trim()} ${readlinkSync('/proc/self/ns/pid')}`;
  } catch {
    return undefined;
  }
}

interface ProcessStatus {
  readonly hasEnded: boolean;
  /** In clock ticks since the boot. */
  readonly start: string | undefined;
}

/** Undefined outside Linux, and where `/proc` shows the processes of another namespace. */
export function readStatus(processId: number): ProcessStatus | undefined {
  try {
    if (readlinkSync('/proc/self') !== String(process.pid)) return undefined;
    const line = readFileSync(`/proc/${processId}/stat`, 'latin1');
    // These are the fields from the third on. The second is the name, which may have any character.
    const fields = line.slice(line.lastIndexOf(')') + 2).split(' ');
    return { hasEnded: fields[0] === 'Z', start: fields[19] };
  } catch {
    return undefined;
  }
}
