/** `--list` of an inventory with declared types and a file in `host_vars` for each host, against Ansible's reading of the same files. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { measureInTurn, table } from './measure.mjs';
import { provideCore } from './ordinary.mjs';
import { preparePlays } from './until-play.mjs';
import { judge } from './verdict.mjs';

const [few, many] = [2500, 10_000];
const limits = { growth: 4.5, ofAnsible: 1 };

/** Returns the section. */
export async function measureBeside(bench, rounds) {
  const { cores } = await preparePlays(bench);
  const [small, large] = [few, many].map((count) => writeProject(bench.work, count));
  const list = (folder) => ({
    command: [bench.tool, join(folder, 'inventory.yaml'), '--list'],
    env: bench.env,
    expected: 'host',
  });
  const ofAnsible = {
    command: ['ansible-inventory', '-i', join(large, 'hosts'), '--list'],
    env: provideCore(bench, cores.at(-1)),
    expected: 'host',
  };
  const times = measureInTurn([list(small), list(large), ofAnsible], rounds).map(
    ({ processorSeconds }) => processorSeconds,
  );
  judge('beside: growth of `--list`', times[1] / times[0], limits.growth);
  judge('beside: `--list` / ansible-inventory', times[1] / times[2], limits.ofAnsible);
  const headings = ['2,500 hosts', '10,000 hosts', '`ansible-inventory`, 10,000 hosts'];
  return `## Declared types and \`host_vars\`

Processor times of \`--list\`. Four times the hosts may take ${limits.growth} times as long, and no longer than Ansible needs with an INI inventory.

${table(headings, [times.map((seconds) => `${seconds.toFixed(2)} s`)])}`;
}

/** Returns the folder. Its variables are required, so `--list` fails unless it has read every file. */
function writeProject(work, count) {
  const folder = join(work, `beside-${count}`);
  for (const name of ['group_vars', 'host_vars', '.git'])
    mkdirSync(join(folder, name), { recursive: true });
  const write = (name, text) => writeFileSync(join(folder, name), text);
  write('hosts', `[web]\nhost[1:${count}]\n`);
  write(
    'inventory.yaml',
    `variables:
  domain: {type: hostname, required: true}
  http_port: {type: port, required: true}
  rack: {type: string, required: true}
tags: {web: {}}
hosts: [{name: "host[1:${count}]", tags: [web]}]
`,
  );
  write('group_vars/web.yml', 'domain: example.org\nhttp_port: 80\n');
  for (let host = 1; host <= count; host++)
    write(`host_vars/host${host}.yml`, `http_port: ${8000 + host}\nrack: r${host % 40}\n`);
  return folder;
}
