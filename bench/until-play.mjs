/**
 * The time that users wait for: a complete run of `ansible-playbook` with one task on one host, on
 * the oldest and newest supported ansible-core. Each inventory is measured as a static YAML
 * inventory, as a script that only prints ready-made JSON (the output of inventory-script with
 * `variables: hosts`), and with inventory-script in both modes, with and without its cache.
 */
import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { commandOf, findAnsibles } from '../scripts/tools/ansible-core.mjs';
import { cost, measureInTurn, table } from './measure.mjs';
import { writeReadyScript, writeStaticYaml } from './peers.mjs';

const columns = [
  'static YAML inventory',
  'ready-made JSON',
  '`hosts` mode',
  '`hosts` mode, cached',
  '`groups` mode',
  '`groups` mode, cached',
  'lower bound',
];

/**
 * Returns the section with its table, and the rows as data: `{version, shape, count, costs}`. `bench` holds the paths and
 * environments of `run.mjs`.
 */
export async function measurePlays(bench, { shapes, sizes, rounds }) {
  const { cores, missing } = await findAnsibles();
  const playbook = join(bench.work, 'play.json');
  const task = { debug: { msg: 'the play started' } };
  writeFileSync(
    playbook,
    JSON.stringify([{ hosts: 'host7.example.org', gather_facts: false, tasks: [task] }]),
  );
  const rows = [];
  for (const shape of shapes) {
    for (const count of sizes) {
      const sources = writeSources(bench, shape, count);
      for (const ansible of cores) {
        const { command, args, env } = commandOf(ansible, 'ansible-playbook');
        const commands = sources.map(({ path, isWarm }) => ({
          command: [command, ...args, '-i', path, playbook],
          env: bench.ansibleEnv({ ...(isWarm ? bench.warm : bench.env), ...env }),
          expected: 'the play started',
        }));
        const costs = measureInTurn(commands, rounds);
        rows.push({ version: ansible.version, shape, count, costs });
        process.stderr.write(
          `${ansible.version} ${shape} ${count}: ${costs.map(cost).join(' | ')}\n`,
        );
      }
    }
  }
  return { section: sectionOf(rows, missing), rows };
}

/** Writes the same hosts as several sources, in the order of `columns`, and fills the cache for those that use it. */
function writeSources({ work, tool, env, warm, inventoryFile }, shape, count) {
  const pathOf = (name) => join(work, `${shape}-${name}-${count}`);
  const list = (file, environment) =>
    spawnSync(tool, [file, '--list'], { env: environment, maxBuffer: 2 ** 30 }).stdout;
  const ours = ['hosts', 'groups'].map((mode) => {
    const file = inventoryFile(shape, count, mode);
    const path = pathOf(`play-${mode}`);
    writeFileSync(path, `#!/bin/sh\nexec '${tool}' '${file}' "$@"\n`, { mode: 0o755 });
    list(file, warm);
    return { path, file };
  });
  writeStaticYaml(`${pathOf('static')}.yaml`, shape, count);
  const output = list(ours[0].file, env);
  writeReadyScript(pathOf('ready'), output);
  writeReadyScript(pathOf('bound'), withoutRepeats(output));
  return [
    { path: `${pathOf('static')}.yaml`, isWarm: false },
    { path: pathOf('ready'), isWarm: false },
    ...ours.flatMap(({ path }) => [false, true].map((isWarm) => ({ path, isWarm }))),
    { path: pathOf('bound'), isWarm: false },
  ];
}

/** Keeps each value in the output of `--list` only on the first host that has it. */
function withoutRepeats(output) {
  const inventory = JSON.parse(output);
  const entries = new Set();
  for (const variables of Object.values(inventory._meta.hostvars)) {
    for (const [name, value] of Object.entries(variables)) {
      const entry = JSON.stringify([name, value]);
      if (entries.has(entry)) delete variables[name];
      entries.add(entry);
    }
  }
  return JSON.stringify(inventory);
}

function sectionOf(rows, missing) {
  const tableOf = (headings, cellsOf) =>
    table(
      ['ansible-core', 'shape', 'hosts', ...headings],
      rows.map(({ version, shape, count, costs }) => [
        version,
        `\`${shape}\``,
        count.toLocaleString('en'),
        ...cellsOf(costs),
      ]),
    );
  const ratios = tableOf(
    [
      '`groups` / static',
      '`groups` / ready-made',
      'lower bound / ready-made',
      'memory, `groups` / `hosts`',
    ],
    ([yaml, ready, hosts, , groups, , bound]) =>
      [
        groups.seconds / yaml.seconds,
        groups.seconds / ready.seconds,
        bound.seconds / ready.seconds,
        groups.megabytes / hosts.megabytes,
      ].map((ratio) => ratio.toFixed(2)),
  );
  return `## Time until a play starts

![Time until a play starts](performance.svg)

Each cell shows how long \`ansible-playbook\` takes to run one task on one host, and the memory of the largest process.
The [shapes](#method) are described at the end of this page.

- *Ready-made JSON* is a script that only prints a file with the variables of every host.
- The two modes of inventory-script are the values of the setting [\`ansible.variables\`](ansible.md).
- *Lower bound* is the same file with each value kept on only one host. That is not a usable inventory: it shows what Ansible
  needs even if sharing values costs nothing.
- The static inventory has neither services nor merged maps.

${tableOf(columns, (costs) => costs.map(cost))}
The same figures as ratios:

${ratios}${missing.map((line) => `\nNot measured: ansible-core ${line}.\n`).join('')}`;
}
