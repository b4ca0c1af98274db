/** `explain HOST --against OTHER`, beside `explain HOST`. */
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { findAnsibles } from '../scripts/tools/ansible-core.mjs';
import { generate } from './generate.mjs';
import { measureInTurn, table } from './measure.mjs';
import { provideCore, writeProject } from './ordinary.mjs';
import { generateRoles } from './playbooks.mjs';
import { judge } from './verdict.mjs';

const sizes = [10, 10_000];
const roleCount = 30;
const maxRatio = 1.5;

/** Sets the exit code if the limit is missed. */
export async function measureAgainst(bench, rounds) {
  const { cores } = await findAnsibles();
  const env = provideCore(bench, cores.at(-1));
  const rows = sizes.flatMap((count) =>
    listCases(bench, count).map(({ title, source, hosts: [host, other] }) => {
      const explain = [bench.tool, '-i', source, 'explain', host];
      const cwd = dirname(source);
      const [alone, against] = measureInTurn(
        [
          { command: explain, env, cwd },
          { command: [...explain, '--against', other], env, cwd, expected: 'only one runs' },
        ],
        rounds,
      );
      const ratio = against.seconds / alone.seconds;
      judge(`against: ${title}, ${count} hosts`, ratio, maxRatio);
      const times = [alone, against].map(({ seconds }) => `${seconds.toFixed(2)} s`);
      return [title, count.toLocaleString('en'), ...times, ratio.toFixed(2)];
    }),
  );
  return `## \`explain --against\`

Each project has ${roleCount} roles, and a template that reads the name and the groups of its host (limit: ${maxRatio}).

${table(['inventory', 'hosts', '`explain HOST`', '`--against`', 'ratio'], rows)}`;
}

/** Writes a typed and an ordinary project. */
function listCases({ work }, count) {
  const typed = join(work, `against-typed-${count}`, 'inventory.yaml');
  const ordinary = writeProject(join(work, `against-ordinary-${count}`), count);
  const cases = [
    { title: 'typed', source: typed, hosts: ['host5.example.org', 'host8.example.org'] },
    { title: 'ordinary', source: ordinary, hosts: ['host5', 'host8'] },
  ];
  for (const { source, hosts } of cases) addPlays(dirname(source), hosts[0]);
  writeFileSync(typed, generate('fleet', count));
  return cases;
}

function addPlays(folder, host) {
  mkdirSync(join(folder, 'group_vars'), { recursive: true });
  generateRoles(folder, roleCount);
  rmSync(join(folder, 'inventory.yaml'));
  const site = join(folder, 'site.yml');
  writeFileSync(site, readFileSync(site, 'utf8').replaceAll('hosts: web', 'hosts: all'));
  writeFileSync(join(folder, 'lone.yml'), `- hosts: ${host}\n  roles: [role1]\n`);
  const template =
    'banner: "{{ inventory_hostname }} {{ group_names | join }} {{ log_level | default(0) }}"\n';
  writeFileSync(join(folder, 'group_vars', 'all.yml'), template, { flag: 'a' });
}
