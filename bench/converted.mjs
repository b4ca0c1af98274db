/**
 * The start of a play after `import`, against the INI inventory that it was made from. Each of 10,000
 * hosts is in three of 100 groups, each group has a file with 30 variables, and every fifth host has one too. `bench` holds the paths and
 * environments of `run.mjs`.
 */
import { execFileSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { cost, measureInTurn, table } from './measure.mjs';
import { provideCore } from './ordinary.mjs';
import { preparePlays } from './until-play.mjs';
import { judge } from './verdict.mjs';

const [hostCount, groupCount, variableCount] = [10_000, 100, 30];

/** On the newest core, a play may take this many times as long as with the INI inventory. */
const limits = { script: 1.9, plugin: 1 };

/** Returns the section. */
export async function measureConverted(bench, rounds) {
  const { cores, play } = await preparePlays(bench);
  const folder = join(bench.work, 'converted');
  writeProject(folder);
  const importSeconds = convert(bench, folder, cores.at(-1));
  const rows = cores.map((ansible) => {
    const routes = Object.keys(limits);
    const [ini, ...converted] = measureInTurn(
      [
        play(ansible, join(folder, 'hosts')),
        ...routes.map((route) => play(ansible, join(folder, 'inventory.yaml'), route)),
      ],
      rounds,
    );
    const cells = routes.map((route, index) => {
      const ratio = converted[index].seconds / ini.seconds;
      if (ansible === cores.at(-1)) judge(`converted: ${route} / INI`, ratio, limits[route]);
      return `${cost(converted[index])} (${ratio.toFixed(2)}×)`;
    });
    return [ansible.version, cost(ini), ...cells];
  });
  return `## After \`import\`

How long a play takes on one of ${hostCount.toLocaleString('en')} hosts with \`group_vars\` (limits on the newest core: ${limits.script} and ${limits.plugin} times
the INI inventory). The import took ${importSeconds.toFixed(0)} s.

${table(['ansible-core', 'INI', 'script', 'plugin'], rows)}`;
}

function writeProject(folder) {
  const members = Array.from({ length: groupCount }, () => []);
  // Each host is in one group of each third, and few hosts have the same three.
  for (let host = 0; host < hostCount; host++)
    for (const group of [host % 33, 33 + (Math.floor(host / 33) % 33), 66 + ((7 * host) % 34)])
      members[group].push(`host${host}.example.org`);
  // Without `.git`, the import would take this repository for the project.
  for (const name of ['group_vars', 'host_vars', '.git'])
    mkdirSync(join(folder, name), { recursive: true });
  const sections = members.map((hosts, group) => `[group${group}]\n${hosts.join('\n')}\n`);
  writeFileSync(join(folder, 'hosts'), sections.join(''));
  for (let host = 0; host < hostCount; host += 5)
    writeFileSync(
      join(folder, 'host_vars', `host${host}.example.org.yml`),
      `setting_0_0: of ${host}\n`,
    );
  for (const group of members.keys()) {
    const lines = Array.from(
      { length: variableCount },
      (_, index) => `setting_${group % 10}_${index}: value ${index} of group ${group}\n`,
    );
    writeFileSync(join(folder, 'group_vars', `group${group}.yml`), lines.join(''));
  }
}

/** Returns the seconds that the import took. */
function convert(bench, folder, ansible) {
  const start = performance.now();
  execFileSync(bench.tool, ['import', '-i', 'hosts', '-o', 'inventory.yaml'], {
    cwd: folder,
    env: provideCore(bench, ansible),
  });
  return (performance.now() - start) / 1000;
}
