/** Starts the thread in which a project is linted. Without a build, or if that fails, it is linted in this one. */
import { fileURLToPath } from 'node:url';
import { once } from '../../base/data/memo.js';
import type { System } from '../../base/platform/system.js';
import { openLinter, type LintAnswer, type LintRequest } from './lint-worker.js';

declare const inventoryScriptBuild: string | undefined;

/** Call it only after the last answer has come. `undefined` means that the thread has ended, and all is to be sent again. */
type Linter = (request: LintRequest) => Promise<LintAnswer | undefined>;

const start = "require(require('node:worker_threads').workerData).serveLint()";

export function startLinter(system: System): Linter {
  const here = once(() => openLinter(system));
  if (typeof inventoryScriptBuild !== 'string') return here();
  // Each edit leaves a whole analysis behind. By default, a heap grows to four times what is in use before it is collected.
  process.getBuiltinModule('node:v8').setFlagsFromString('--heap-growing-percent=30');
  const { Worker } = process.getBuiltinModule('node:worker_threads');
  // In the build, this URL lies in a folder beside the built files.
  const workerData = fileURLToPath(new URL('../lint-worker.cjs', import.meta.url));
  // The standard output of the process carries the protocol.
  const worker = new Worker(start, {
    eval: true,
    workerData,
    stdout: true,
    resourceLimits: { stackSizeMb: 4 },
  });
  let [hasEnded, lintsHere] = [false, false];
  let settle: (answer: LintAnswer | undefined) => void = () => undefined;
  const end = (): void => {
    hasEnded = true;
    settle(undefined);
  };
  worker.on('message', (answer: LintAnswer) => {
    settle(answer);
  });
  worker.on('error', end).on('exit', end).unref();
  return async (request) => {
    if (lintsHere) return await here()(request);
    const answer = hasEnded
      ? undefined
      : await new Promise<LintAnswer | undefined>((resolve) => {
          settle = resolve;
          worker.postMessage(request);
        });
    lintsHere = answer === undefined;
    return answer;
  };
}
