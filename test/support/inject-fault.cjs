/**
 * Preloaded into the program, this counts its steps: changes of the disk, and answers of HTTP servers. After the step
 * FAULT_STEP, it sends the signal FAULT to the process, or with `full` refuses all that needs space. Without FAULT, it
 * prints the number of steps.
 */
const channels = require('node:diagnostics_channel');
const fs = require('node:fs');

const { FAULT: fault, FAULT_STEP: faultyStep } = process.env;
let steps = 0;

function countStep() {
  if (++steps === Number(faultyStep) && fault !== 'full') process.kill(process.pid, fault);
}

function watch(name, { needsSpace, isStep = () => true }) {
  const real = fs[name];
  fs[name] = (...args) => {
    if (!isStep(...args)) return real(...args);
    if (needsSpace && fault === 'full' && steps + 1 >= Number(faultyStep))
      throw Object.assign(new Error('no space left on device'), { code: 'ENOSPC' });
    const result = real(...args);
    countStep();
    return result;
  };
}

const creates = (_, flags) => flags === 'wx' || (flags & fs.constants.O_CREAT) !== 0;
watch('openSync', { needsSpace: true, isStep: creates });
for (const name of ['writeFileSync', 'writeSync'])
  watch(name, { needsSpace: true, isStep: (file, text) => file > 2 && text.length > 0 });
for (const name of ['mkdirSync', 'linkSync']) watch(name, { needsSpace: true });
for (const name of ['renameSync', 'unlinkSync']) watch(name, { needsSpace: false });
channels.subscribe('http.client.response.finish', countStep);

if (fault === undefined) process.on('exit', () => fs.writeSync(2, `steps: ${steps}\n`));
