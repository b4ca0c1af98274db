/**
 * The time that users wait for: a complete run of `ansible-playbook` with one task on one host, on
 * the oldest and the newest supported ansible-core. `bench` holds the paths and environments of
 * `run.mjs`.
 */
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { commandOf, findAnsibles } from '../scripts/tools/ansible-core.mjs';
import { cost, measureInTurn, table } from './measure.mjs';
import { writeStaticJson, writeStaticYaml } from './peers.mjs';
import { judge } from './verdict.mjs';

const count = 10_000;
const pluginName = 'inventory_script.core.inventory';

/** The largest share of each cost that the plugin may need. */
const limits = {
  oldest: { yaml: 0.5 },
  newest: { yaml: 0.15, json: 0.7, memory: 0.45 },
  script: 1.3,
  tenTimesTheHosts: 10,
  megabytes: 1000,
};

/**
 * The plugin against static inventories and the script. Returns the section, and the rows of the newest
 * core for the chart. Static YAML is slow, and measured once.
 */
export async function measurePlugin(bench, { shapes, rounds }) {
  const { cores, missing, play } = await preparePlays(bench);
  const tools = { bench, cores, play, rounds };
  const rows = compareWithStatic(
    tools,
    shapes.filter((shape) => shape !== 'vars'),
  );
  const lines = [
    ...(shapes.includes('vars') ? [compareWithScript(tools)] : []),
    ...(shapes.includes('fleet') ? [describeGrowth(tools, rows)] : []),
    ...missing.map((line) => `Not measured: ansible-core ${line}.`),
  ];
  const headings = ['static YAML', 'static JSON', 'plugin', 'time / YAML', 'time / JSON'];
  const section = `## Time until a play starts

How long \`ansible-playbook\` takes to run one task on one of ${count.toLocaleString('en')} hosts without a cache, and the memory of the
largest process, for each shape. The static inventories have neither services nor merged maps. YAML is measured once.

${table(
  ['ansible-core', 'shape', ...headings, 'memory / YAML'],
  rows.map(({ cells }) => cells),
)}
${lines.map((line) => `- ${line}\n`).join('')}`;
  return { section, rows: rows.filter(({ isNewest }) => isNewest) };
}

/** Judges a figure if it has a limit, and returns its text, which is bold if it misses the limit. */
function describeFigure(title, figure, limit, digits = 2) {
  const text = figure.toFixed(digits);
  if (limit === undefined || judge(`plays: ${title}`, figure, limit)) return text;
  return `**${text}** (limit: ${limit})`;
}

function compareWithStatic({ bench, cores, play, rounds }, shapes) {
  for (const shape of shapes) {
    writeStaticYaml(join(bench.work, `static-${shape}.yaml`), shape, count);
    writeStaticJson(join(bench.work, `static-${shape}.json`), shape, count);
  }
  return cores.flatMap((ansible) =>
    shapes.map((shape) => {
      const isNewest = ansible === cores.at(-1);
      const limit = isNewest ? limits.newest : limits.oldest;
      const playStatic = (form) => play(ansible, join(bench.work, `static-${shape}.${form}`));
      const [yaml] = measureInTurn([playStatic('yaml')], 1);
      const [json, plugin] = measureInTurn(
        [playStatic('json'), play(ansible, bench.inventoryFile(shape, count), 'plugin')],
        rounds,
      );
      const title = `\`${shape}\` on ${ansible.version}`;
      const cells = [
        ansible.version,
        `\`${shape}\``,
        ...[yaml, json, plugin].map(cost),
        describeFigure(`${title}, time / YAML`, plugin.seconds / yaml.seconds, limit.yaml),
        describeFigure(`${title}, time / JSON`, plugin.seconds / json.seconds, limit.json),
        describeFigure(`${title}, memory / YAML`, plugin.megabytes / yaml.megabytes, limit.memory),
      ];
      process.stderr.write(`${cells.join(' | ')}\n`);
      return { version: ansible.version, isNewest, shape, count, yaml, json, plugin, cells };
    }),
  );
}

/** The cases in which the plugin has nothing to share. Short runs vary most, so they get more rounds. */
function compareWithScript({ bench, cores, play, rounds }) {
  const [large, small] = [
    [bench.inventoryFile('vars', count), 1],
    [bench.inventoryFile('fleet', 2), 2 * rounds + 1],
  ].map(([file, repeats]) =>
    cores
      .map((ansible) => {
        const plays = ['script', 'plugin'].map((route) => play(ansible, file, route));
        const [script, plugin] = measureInTurn(plays, repeats);
        const title = `${basename(file)} on ${ansible.version}, plugin / script`;
        return `${describeFigure(title, plugin.seconds / script.seconds, limits.script)} on ${ansible.version}`;
      })
      .join(' and '),
  );
  return `The plugin's time over that of the script is ${large} for \`vars\`, and ${small} for two hosts.`;
}

function describeGrowth({ bench, cores, play }, rows) {
  const { version, plugin } = rows.findLast(({ shape }) => shape === 'fleet');
  const file = bench.inventoryFile('fleet', 10 * count);
  const [{ seconds, megabytes }] = measureInTurn([play(cores.at(-1), file, 'plugin')], 1);
  return `\`fleet\` with ten times the hosts takes ${describeFigure('growth', seconds / plugin.seconds, limits.tenTimesTheHosts, 1)} times as long, and ${describeFigure('megabytes', megabytes, limits.megabytes, 0)} MB, on ${version}.`;
}

/** The script with each value of `ansible.variables`. Returns the section. */
export async function measureScript(bench, { shapes, rounds }) {
  const { cores, play } = await preparePlays(bench);
  const modes = ['hosts', 'groups'];
  const rows = shapes.map((shape) => {
    const plays = cores.flatMap((ansible) =>
      modes.map((mode) => play(ansible, bench.inventoryFile(shape, count, mode), 'script')),
    );
    return [`\`${shape}\``, ...measureInTurn(plays, rounds).map(cost)];
  });
  const headings = cores.flatMap(({ version }) => modes.map((mode) => `${version}, \`${mode}\``));
  return `## Without the plugin

The same play through the script, with each value of [\`ansible.variables\`](ansible.md).

${table(['shape', ...headings], rows)}`;
}

/**
 * Returns the cores, and a function that describes a play. Its route is `plugin` or `script` for an
 * inventory of ours, and undefined for any other source.
 */
export async function preparePlays({ work, tool, env: toolEnv, ansibleEnv }) {
  const playbook = join(work, 'play.json');
  const expected = 'the play started';
  const tasks = [{ debug: { msg: expected } }];
  writeFileSync(
    playbook,
    JSON.stringify([{ hosts: 'host1.example.org', gather_facts: false, tasks }]),
  );
  const collections = join(work, 'collections');
  execFileSync(tool, ['collection', 'install', collections], { env: toolEnv });
  const withPlugin = {
    ANSIBLE_COLLECTIONS_PATH: collections,
    ANSIBLE_INVENTORY_ENABLED: `${pluginName},host_list,script,auto,yaml,ini,toml`,
    INVENTORY_SCRIPT_EXECUTABLE: tool,
  };
  const play = (ansible, file, route) => {
    const { command, args, env } = commandOf(ansible, 'ansible-playbook');
    const source = route === 'script' ? `${file}.sh` : file;
    if (route === 'script')
      writeFileSync(source, `#!/bin/sh\nexec '${tool}' '${file}' "$@"\n`, { mode: 0o755 });
    return {
      command: [command, ...args, '-i', source, playbook],
      env: ansibleEnv({ ...toolEnv, ...env, ...(route === 'plugin' ? withPlugin : {}) }),
      expected,
    };
  };
  return { ...(await findAnsibles()), play };
}
