/**
 * Measures the language server on a large inventory: `node bench/editor.mjs [--hosts 10000] [--shape fleet] [--edits 200] [--json]`.
 * Prints the time from an edit to all diagnostics (first, second, median and maximum), the time of a completion, and the memory in
 * use after the edits. `--edits 10000` shows whether memory grows. Also prints the time to the diagnostics of a broken text, and
 * the time from a key to its completion while typing through the built server (`typing.mjs`).
 */
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build } from 'esbuild';
import { generate } from './generate.mjs';
import { measureTyping } from './typing.mjs';

// Bundled as in the released program, not transpiled at run time.
const root = fileURLToPath(new URL('..', import.meta.url));
const outfile = join(root, '.cache', 'bench', 'editor.cjs');
const contents = `export { createSession } from './lsp/session/session.js'; export { complete } from './lsp/complete/complete.js'; export { nodeSystem } from './base/platform/system.js';`;
await build({
  stdin: { contents, resolveDir: join(root, 'src'), loader: 'ts' },
  outfile,
  bundle: true,
  platform: 'node',
  format: 'cjs',
  target: 'node20.19',
  logLevel: 'error',
});
const { createSession, complete, nodeSystem } = (await import(outfile)).default;

const option = (name, otherwise) =>
  process.argv.includes(`--${name}`)
    ? process.argv[process.argv.indexOf(`--${name}`) + 1]
    : otherwise;
const hosts = Number(option('hosts', '10000'));
const edits = Number(option('edits', '200'));
const text = generate(option('shape', 'fleet'), hosts);
const path = '/bench/inventory.yaml';
const session = createSession(nodeSystem);

/** Elapsed milliseconds; `cpu` holds the processor time of each edit, which is more reliable on a busy machine. */
const cpu = [];
function timed(work) {
  const start = process.hrtime.bigint();
  work();
  return Number(process.hrtime.bigint() - start) / 1e6;
}

function summary(times) {
  const sorted = [...times].sort((a, b) => a - b);
  return `median ${sorted[sorted.length >> 1].toFixed(0)} ms, worst ${sorted.at(-1).toFixed(0)} ms`;
}

/**
 * Returns the text after one edit. Edits alternate between the first tag's order and a comment
 * after the last host.
 */
function edited(editNumber) {
  return editNumber % 2 === 0
    ? text.replace(/^( {4}order: )(\d+)/m, (_, lead) => `${lead}${(editNumber % 9) + 1}`)
    : `${text.trimEnd()} # ${editNumber}\n`;
}

const first = timed(() => {
  session.put(path, text);
  session.update();
});
// Warm up, as the server does when a large inventory is open and idle.
for (let count = 0; count < 2; count++) Array.from(session.warmUp());
const times = [];
const completions = [];
/**
 * Megabytes in use after garbage collection: after the first edit, and after each fifth of the
 * edits.
 */
const heapSizes = [];
for (let index = 0; index < edits; index++) {
  const now = edited(index);
  const before = process.cpuUsage();
  times.push(
    timed(() => {
      session.put(path, now);
      session.update();
    }),
  );
  const { user, system } = process.cpuUsage(before);
  cpu.push((user + system) / 1000);
  const [located] = session.locateCached(path);
  const lastTags = now.lastIndexOf('tags: [') + 7;
  completions.push(
    timed(() =>
      complete({ system: nodeSystem, located, analyses: session.analyses() }, now, lastTags),
    ),
  );
  if (index === 0 || (index + 1) % Math.max(1, edits / 5) === 0) {
    globalThis.gc?.();
    heapSizes.push(process.memoryUsage().heapUsed / 2 ** 20);
    console.log(`after ${index + 1} edits: ${heapSizes.at(-1).toFixed(0)} MB held`);
  }
}
/** An open bracket in the first tag, then in the last host. */
const broken = Array.from({ length: 10 }, (_, count) => {
  const offset = 7 + (count % 2 === 0 ? text.indexOf('order: ') : text.lastIndexOf('tags: ['));
  session.put(path, `${text.slice(0, offset)}[${text.slice(offset)}`);
  return timed(() => session.update());
});
const program = join(root, 'bin', 'inventory-script');
const steady = await measureTyping(program, text, () => 60);
/** Pauses of growing length, so that keys arrive in every phase of the analysis. */
const hesitant = await measureTyping(program, text, (key) => (key % 4 === 0 ? 60 + 5 * key : 60));
/**
 * Other processes inflate the elapsed time, and concurrent garbage collection inflates the
 * processor time, so use the smaller of the two.
 */
const cost = times.map((time, index) => Math.min(time, cpu[index]));
const median = (values) => [...values].sort((a, b) => a - b)[values.length >> 1];
if (process.argv.includes('--json'))
  console.log(
    JSON.stringify({
      hosts,
      edits,
      first: cost[0],
      second: cost[1],
      median: median(cost.slice(1)),
      completion: median(completions),
      broken: median(broken),
      typingMedian: median(steady.completions),
      typingWorst: Math.max(...steady.completions),
      held: heapSizes,
    }),
  );
console.log(
  `${hosts} hosts, ${(text.length / 1e6).toFixed(1)} MB of text; first diagnostics ${first.toFixed(0)} ms`,
);
console.log(
  `diagnostics after an edit: the first ${times[0]?.toFixed(0)} ms, the second ${times[1]?.toFixed(0)} ms, of the later ones ${summary(times.slice(1))}`,
);
console.log(
  `processor time of an edit: the first ${cpu[0]?.toFixed(0)} ms, the second ${cpu[1]?.toFixed(0)} ms, of the later ones ${summary(cpu.slice(1))}`,
);
console.log(`completion: ${summary(completions)}`);
console.log(`diagnostics of a broken text: ${summary(broken)}`);
for (const [title, typing] of [
  ['a key every 60 ms', steady],
  ['typing with pauses', hesitant],
])
  console.log(
    `${title}: completion ${summary(typing.completions)}; diagnostics ${typing.diagnostics.toFixed(0)} ms after the last key`,
  );
