/** The extremes: start-up on a small inventory, and inventories far larger than any real one. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { cost, measureInTurn, table } from './measure.mjs';

/** Differences of a few milliseconds need many rounds. */
const startUpRounds = 41;

/** Returns the section that compares commands on a small example with an empty script. */
export function measureStartUp({ work, tool, env, warm }) {
  const file = fileURLToPath(new URL('../examples/inventory/richt.yaml', import.meta.url));
  const commands = {
    'empty Node.js script': { command: [process.execPath, join(work, 'empty.cjs')], env },
    '`--list`': { command: [tool, file, '--list'], env },
    '`--list`, cached': { command: [tool, file, '--list'], env: warm },
    '`--host`, cached': { command: [tool, file, '--host', 'gena'], env: warm },
    '`validate`': { command: [tool, file, 'validate'], env },
    '`explain`': { command: [tool, file, 'explain', 'gena'], env },
  };
  const times = measureInTurn(Object.values(commands), startUpRounds).map(({ seconds }) => seconds);
  const rows = Object.keys(commands).map((title, index) => [
    title,
    `${Math.round(times[index] * 1000)} ms`,
    (times[index] / times[0]).toFixed(2),
  ]);
  return `## Start-up

Commands on \`examples/inventory/richt.yaml\`; medians of ${startUpRounds} rounds.

${table(['command', 'time', 'ratio'], rows)}`;
}

/** Returns the section with the time and memory of `--list` on very large inventories. */
export function measureLimits({ work, tool, env }, rounds) {
  const flowMaps = repeated(
    400_000,
    (host) =>
      `  - {name: host${host}.example.org, tags: [web], vars: {rack: r${host % 100}, port: ${host % 9000}, disk: {size: ${host}, kind: solid-state}}}\n`,
  );
  const ranges = repeated(100, (site) => `  - {name: "s${site}-[0000:9999]", tags: [web]}\n`);
  const rows = [
    [`400,000 hosts in ${Math.round(flowMaps.length / 1e6)} MB of flow maps`, flowMaps],
    ['1,000,000 hosts in 100 ranges', ranges],
  ].map(([title, hosts]) => {
    const file = join(work, 'large.yaml');
    writeFileSync(file, `tags: {web: {vars: {port: 80}}}\nhosts:\n${hosts}`);
    return [title, cost(measureInTurn([{ command: [tool, file, '--list'], env }], rounds)[0])];
  });
  return `## Very large inventories\n\n${table(['inventory', '`--list`, cold'], rows)}`;
}

function repeated(count, lineOf) {
  return Array.from({ length: count }, (_, index) => lineOf(index)).join('');
}
