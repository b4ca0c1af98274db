/** Describes the process that has started this one. Linux tells it in `/proc`, and other systems through `ps`. */
import { fstatSync, readFileSync, statSync } from 'node:fs';
import { attempt } from './machine-files.js';
import { runNow } from './run-now.js';

export interface ParentProcess {
  /** The words of its command line. Outside Linux, a word with a space counts as several. */
  readonly command: readonly string[];
  /** False only if our standard input is no pipe, or is known to be the parent's own. */
  readonly mayPipeInput: boolean;
}

/** Undefined if the system does not tell. */
export function describeParent(): ParentProcess | undefined {
  let parent: ParentProcess | undefined;
  attempt(() => {
    parent = process.platform === 'linux' ? readProc() : askPs();
  });
  return parent;
}

function readProc(): ParentProcess {
  const folder = `/proc/${process.ppid}`;
  const input = fstatSync(0);
  const isInherited = (): boolean => {
    const { dev, ino } = statSync(`${folder}/fd/0`);
    return dev === input.dev && ino === input.ino;
  };
  return {
    command: readFileSync(`${folder}/cmdline`, 'utf8').split('\0').slice(0, -1),
    mayPipeInput: input.isFIFO() && !isInherited(),
  };
}

function askPs(): ParentProcess {
  const args = ['-ww', '-o', 'args=', '-p', String(process.ppid)];
  const line = Buffer.from(runNow('/bin/ps', args, { cwd: '/', env: {} }).stdout).toString();
  return { command: line.trim().split(' '), mayPipeInput: fstatSync(0).isFIFO() };
}
