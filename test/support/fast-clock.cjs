/**
 * For `node --require`: a fake clock for the thread that shows progress. Its first two waits time out at once, and move
 * the clock on. The main thread stays blocked until then, as it would in a long synchronous run.
 */
const threads = require('node:worker_threads');

function useFakeClock(signal) {
  const { wait } = Atomics;
  let now = 0;
  let waits = 0;
  Date.now = () => now;
  Atomics.wait = (cells, index, value, timeout) => {
    now += timeout;
    if (++waits <= 2) return 'timed-out';
    Atomics.store(signal, 0, 1);
    Atomics.notify(signal, 0);
    return wait(cells, index, value);
  };
}

if (threads.isMainThread)
  threads.Worker = class extends threads.Worker {
    constructor(source, options) {
      const signal = new Int32Array(new SharedArrayBuffer(4));
      super(source, { ...options, workerData: { ...options.workerData, signal } });
      Atomics.wait(signal, 0, 0, 20_000);
    }
  };
else useFakeClock(threads.workerData.signal);
