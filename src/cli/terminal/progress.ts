/**
 * Shows the elapsed time and the number of files read during a long run. The line appears after two
 * seconds if standard error is a terminal, and is erased before anything else is printed. The main
 * thread works synchronously, so a worker thread draws the line. The two communicate through shared
 * memory.
 */
import type { Machine } from '../../base/platform/machine.js';
import { overlay, type System } from '../../base/platform/system.js';
import { isTerminal } from './output.js';

/** Cells of the shared memory. */
const done = 0;
const filesRead = 1;
const painted = 2;
const cleared = 3;

/**
 * The worker's source code. It waits for the work to finish, shows progress if that takes long, and
 * clears it at the end.
 */
const painter = `
const { writeSync } = require('node:fs');
const cells = new Int32Array(require('node:worker_threads').workerData);
const start = Date.now();
const write = (text) => { try { writeSync(2, '\\r\\x1b[K' + text); } catch {} };
let shows = false;
while (Atomics.wait(cells, ${done}, 0, shows ? 200 : 2000) === 'timed-out') {
  Atomics.store(cells, ${painted}, 1);
  if (Atomics.load(cells, ${done}) !== 0) break;
  shows = true;
  const files = Atomics.load(cells, ${filesRead});
  write('inventory-script: running for ' + Math.round((Date.now() - start) / 1000) + ' s, ' + files + (files === 1 ? ' file' : ' files') + ' read');
}
if (shows) write('');
Atomics.store(cells, ${cleared}, 1);
Atomics.notify(cells, ${cleared});
`;

/** Runs the work with a `system` that counts the files it reads. */
export async function withProgress<T>(
  system: System,
  work: (system: System) => T | Promise<T>,
): Promise<T> {
  if (!isTerminal('stderr') || system.env.TERM === 'dumb') return await work(system);
  const cells = new Int32Array(new SharedArrayBuffer(16));
  const { Worker } = process.getBuiltinModule('node:worker_threads');
  const worker = new Worker(painter, { eval: true, workerData: cells.buffer });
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
