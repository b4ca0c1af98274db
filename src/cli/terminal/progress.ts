/**
 * Shows the elapsed time and the number of files read during a long run. If standard error is a terminal, the line
 * appears after two seconds, and is erased before anything else is printed. A log gets a new line every half minute.
 * The main thread works synchronously, so a worker thread draws the line. The two communicate through shared memory.
 */
import type { Machine } from '../../base/platform/machine.js';
import { overlay, type System } from '../../base/platform/system.js';
import { isTerminal } from './output.js';

/** Cells of the shared memory. */
const done = 0;
const filesRead = 1;
const painted = 2;
const cleared = 3;

/** When the line is written, in milliseconds, and the text around it. */
interface Style {
  readonly delay: number;
  readonly interval: number;
  /** Erases the line before. */
  readonly erase: string;
  readonly end: string;
}

const onTerminal: Style = { delay: 2000, interval: 200, erase: '\r\x1b[K', end: '' };
const inLog: Style = { delay: 30_000, interval: 30_000, erase: '', end: '\n' };

/**
 * The worker's source code. It waits for the work to finish, shows progress if that takes long, and
 * clears it at the end.
 */
const painter = `
const { writeSync } = require('node:fs');
const { cells, style, descriptor } = require('node:worker_threads').workerData;
const start = Date.now();
const write = (text) => { try { writeSync(descriptor, style.erase + text); } catch {} };
let shows = false;
while (Atomics.wait(cells, ${done}, 0, shows ? style.interval : style.delay) === 'timed-out') {
  Atomics.store(cells, ${painted}, 1);
  if (Atomics.load(cells, ${done}) !== 0) break;
  shows = true;
  const files = Atomics.load(cells, ${filesRead});
  write('inventory-script: running for ' + Math.round((Date.now() - start) / 1000) + ' s, ' + files + (files === 1 ? ' file' : ' files') + ' read' + style.end);
}
if (shows) write('');
Atomics.store(cells, ${cleared}, 1);
Atomics.notify(cells, ${cleared});
`;

/** Runs the work with a `system` that counts the files it reads. Without a terminal, only `logsProgress` shows anything. */
export async function withProgress<T>(
  system: System,
  work: (system: System) => T | Promise<T>,
  { logsProgress = false }: { readonly logsProgress?: boolean } = {},
): Promise<T> {
  const canErase = isTerminal('stderr') && system.env.TERM !== 'dumb';
  if (!canErase && !logsProgress) return await work(system);
  const cells = new Int32Array(new SharedArrayBuffer(16));
  const workerData = canErase
    ? { cells, style: onTerminal, descriptor: 2 }
    : { cells, style: inLog, descriptor: Number(system.env.INVENTORY_SCRIPT_PROGRESS_FD) || 2 };
  const { Worker } = process.getBuiltinModule('node:worker_threads');
  // By default, a worker reserves so much address space that the process can abort under `ulimit -v`.
  const resourceLimits = { codeRangeSizeMb: 4 };
  const worker = new Worker(painter, { eval: true, workerData, resourceLimits });
  worker.on('error', () => undefined).unref();
  try {
    return await work(observedSystem(system, cells));
  } finally {
    stopPainter(cells);
  }
}

function stopPainter(cells: Int32Array): void {
  Atomics.store(cells, done, 1);
  Atomics.notify(cells, done);
  if (Atomics.load(cells, painted) === 1) Atomics.wait(cells, cleared, 0, 1000);
}

function observedSystem(system: System, cells: Int32Array): System {
  return overlay(system, {
    readFile(path, maxBytes) {
      Atomics.add(cells, filesRead, 1);
      return system.readFile(path, maxBytes);
    },
    // Drawing the progress line would erase a prompt, including that of a password script.
    machine() {
      const machine = system.machine();
      if (!isTerminal('stderr')) return machine;
      const secrets: Machine['secrets'] = {
        ...machine.secrets,
        prompt(question) {
          stopPainter(cells);
          return machine.secrets.prompt(question);
        },
        run(program) {
          stopPainter(cells);
          return machine.secrets.run(program);
        },
      };
      return { ...machine, secrets };
    },
  });
}
