/**
 * Script and plugin without a cache: a complete run of `ansible-playbook` with one task on one host, on
 * the oldest and the newest supported ansible-core. `bench` holds the paths and environments of
 * `run.mjs`.
 */
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { commandOf, findAnsibles } from '../scripts/tools/ansible-core.mjs';
import { cost, measureInTurn, table } from './measure.mjs';
import { describeFigure } from './verdict.mjs';

const count = 10_000;
const pluginName = 'inventory_script.core.inventory';

/** The plugin may take this many times as long as the script, where it has nothing to share. */
const maxPluginToScript = 1.3;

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
        const title = `script: ${basename(file)} on ${ansible.version}, plugin / script`;
        return `${describeFigure(title, plugin.seconds / script.seconds, maxPluginToScript)} on ${ansible.version}`;
      })
      .join(' and '),
  );
  return `The plugin's time over that of the script is ${large} for \`vars\`, and ${small} for two hosts.`;
}

/** The script with each value of `ansible.variables`. Returns the section. */
export async function measureScript(bench, { shapes, rounds }) {
  const { cores, play } = await preparePlays(bench);
  const modes = ['hosts', 'groups'];
  const rows = shapes
    .filter((shape) => shape !== 'vars')
    .map((shape) => {
      const plays = cores.flatMap((ansible) =>
        modes.map((mode) => play(ansible, bench.inventoryFile(shape, count, mode), 'script')),
      );
      return [`\`${shape}\``, ...measureInTurn(plays, rounds).map(cost)];
    });
  const headings = cores.flatMap(({ version }) => modes.map((mode) => `${version}, \`${mode}\``));
  const note = shapes.includes('vars')
    ? `\n${compareWithScript({ bench, cores, play, rounds })}\n`
    : '';
  return `## Without the plugin

A play with one task on one of ${count.toLocaleString('en')} hosts through the script, with each value of [\`ansible.variables\`](ansible.md).

${table(['shape', ...headings], rows)}${note}`;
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
