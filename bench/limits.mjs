/** The extremes: start-up on a small inventory, and inventories far larger than any real one. */
import { cpSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { generate, generateLists, generateSites } from './generate.mjs';
import { cost, measure, measureInTurn, table } from './measure.mjs';
import { judge } from './verdict.mjs';

/** Differences of a few milliseconds need many rounds. */
const startUpRounds = 41;

const root = fileURLToPath(new URL('..', import.meta.url));

/** The longest that `--list` may take, as a multiple of an empty script, or for `sites` and `lists` of a plain fleet. */
const maxRatios = { small: 3.9, withUpstream: 5.6, sites: 1.3, lists: 1.15 };

/** Compares commands on small examples with an empty script. The run fails if `--list` misses a limit. */
export function measureStartUp({ work, tool, env, warm }) {
  const file = join(root, 'examples/inventory/richt.yaml');
  const upstream = join(work, 'upstream');
  cpSync(join(root, 'examples/upstream'), upstream, { recursive: true });
  const values = ['vpc_id=vpc-0123abcd', 'db={"host": "db.example.org", "port": 5432}'];
  measure(
    [
      tool,
      'apply',
      '-i',
      join(upstream, 'network'),
      ...values.flatMap((value) => ['--set', value]),
    ],
    env,
  );
  const byDefault = {
    ...env,
    INVENTORY_SCRIPT_CACHE: '',
    INVENTORY_SCRIPT_CACHE_DIR: join(work, 'none'),
  };
  const rows = [
    ['`--list`', [file, '--list'], byDefault, maxRatios.small],
    [
      '`--list`, with an upstream',
      [join(upstream, 'web/inventory.yaml'), '--list'],
      byDefault,
      maxRatios.withUpstream,
    ],
    ['`--list`, cached', [file, '--list'], warm],
    ['`--host`, cached', [file, '--host', 'gena'], warm],
    ['`validate`', [file, 'validate'], byDefault],
    ['`explain`', [file, 'explain', 'gena'], byDefault],
  ];
  const [empty, ...times] = measureInTurn(
    [
      { command: [process.execPath, join(work, 'empty.cjs')], env },
      ...rows.map(([, args, env]) => ({ command: [tool, ...args], env })),
    ],
    startUpRounds,
  ).map(({ seconds }) => seconds);
  for (const [index, [title, , , limit]] of rows.entries())
    if (limit !== undefined) judge(`start-up: ${title}`, times[index] / empty, limit);
  const cell = (time) => `${Math.round(time * 1000)} ms (${(time / empty).toFixed(2)}×)`;
  return `## Start-up

Commands on \`examples/inventory/richt.yaml\`, compared with an empty Node.js script, which takes ${Math.round(empty * 1000)} ms.
The row with an upstream lists \`examples/upstream/web\` after its network was applied. Medians of ${startUpRounds} rounds.

${table(
  ['command', 'time', 'limit'],
  rows.map(([title, , , limit], index) => [title, cell(times[index]), limit ? `${limit}×` : '']),
)}`;
}

/** Compares a fleet whose hosts each have their transport with one that has it on tags, and amendments. */
export function measureSites({ work, tool, env }, rounds) {
  const commands = [generate('fleet', 10_000), generateSites(10_000)].map((text, index) => {
    const file = join(work, `sites-${index}.yaml`);
    writeFileSync(file, text);
    return { command: [tool, file, '--list'], env, expected: 'ungrouped' };
  });
  const [plain, sites] = measureInTurn(commands, rounds * 5);
  judge('sites: `--list`', sites.seconds / plain.seconds, maxRatios.sites);
  return `## Transports on tags\n\n${table(
    ['10,000 hosts', '`--list`'],
    [
      ['each with its own transport', cost(plain)],
      ["with a bastion on each site's tag, and 1,000 amendments", cost(sites)],
    ],
  )}`;
}

/** Compares a fleet whose hosts name their tags with the same fleet whose tags list their hosts. */
export function measureLists({ work, tool, env }, rounds) {
  const commands = [generate('fleet', 10_000), generateLists(10_000)].map((text, index) => {
    const file = join(work, `lists-${index}.yaml`);
    writeFileSync(file, text);
    return { command: [tool, file, '--list'], env, expected: 'ungrouped' };
  });
  const [plain, lists] = measureInTurn(commands, rounds * 5);
  judge('lists: `--list`', lists.seconds / plain.seconds, maxRatios.lists);
  const ratio = (time) => `${(lists[time] / plain[time]).toFixed(2)}×`;
  return `## Lists on tags\n\n${table(
    ['10,000 hosts', '`--list`', `time (limit: ${maxRatios.lists}×)`, 'processor time'],
    [
      ['each names its three tags', cost(plain), '', ''],
      ['each tag lists its hosts', cost(lists), ratio('seconds'), ratio('processorSeconds')],
    ],
  )}`;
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
