/** What reading the playbooks adds to `explain`, beside the time to merely walk and read their files. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { measureInTurn, table } from './measure.mjs';
import { judge } from './verdict.mjs';

const sizes = [300, 3000];
const filesPerRole = 10;
const rolesPerPlay = 10;
const questions = ['one role reads it', 'every role reads it', 'with `--playbook`'];
/** As multiples of the time to walk and read, for each of the three questions. Parsing alone takes five times that. */
const limits = [8, 32, 8];

const walk = `const fs = require('node:fs');
let length = 0;
for (const entry of fs.readdirSync(process.argv[2], { recursive: true, withFileTypes: true }))
  if (entry.isFile()) length += fs.readFileSync(entry.parentPath + '/' + entry.name, 'utf8').length;
console.log('read', length);
`;

/** Sets the exit code if a limit is missed. */
export function measurePlaybooks({ work, tool, env }, rounds) {
  const script = join(work, 'walk.cjs');
  writeFileSync(script, walk);
  const measureProject = (roleCount) => {
    const folder = join(work, `playbooks-${roleCount}`);
    generateRoles(folder, roleCount);
    const explain = (...args) => ({
      command: ['sh', '-c', 'cd "$0" && exec "$@"', folder, tool, 'explain', 'web1', ...args],
      env,
      expected: roleCount === 0 ? 'wins' : 'default of role',
    });
    const commands = [
      { command: [process.execPath, script, folder], env, expected: 'read' },
      explain('role7_value1'),
      explain('log_level'),
      explain('role7_value1', ...(roleCount === 0 ? [] : ['--playbook', 'site.yml'])),
    ];
    return measureInTurn(commands, Math.max(rounds, 7)).map((run) => run.processorSeconds);
  };
  const empty = measureProject(0);
  const added = sizes.map((size) => measureProject(size).map((time, index) => time - empty[index]));
  const rows = added.map(([reading, ...explains], index) => {
    for (const [column, time] of explains.entries()) {
      const title = `playbooks: ${questions[column]}`;
      judge(`${title}, ${sizes[index]} roles`, time / reading, limits[column]);
      if (index > 0) judge(`${title}, growth`, time / added[0][column + 1], 10);
    }
    const milliseconds = (time) => `${Math.round(time * 1000)} ms`;
    return [
      `${sizes[index]} roles, ${(sizes[index] * filesPerRole).toLocaleString('en')} files`,
      milliseconds(reading),
      ...explains.map((time) => `${milliseconds(time)} (${(time / reading).toFixed(1)}×)`),
    ];
  });
  return `## Playbooks in \`explain\`

The processor time that playbooks and roles add to \`explain HOST VARIABLE\`. All plays apply to the host, and each has ${rolesPerPlay} roles. The limits
are ${limits.join(', ')} times what a script needs to walk and read the files, and ten times as long for ten times the files.

${table(['project', 'walk and read', ...questions], rows)}`;
}

export function generateRoles(folder, roleCount) {
  const write = (path, text) => {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  };
  mkdirSync(join(folder, '.git'), { recursive: true });
  write(
    'inventory.yaml',
    'tags: {web: {vars: {role7_value1: 1, log_level: info}}}\nhosts: [{name: "web[1:9]", tags: [web]}]\n',
  );
  const plays = [];
  for (let index = 0; index < roleCount; index++) {
    for (const [path, text] of Object.entries(filesOfRole(`role${index}`, index)))
      write(`roles/role${index}/${path}`, text);
    if (index % rolesPerPlay === 0)
      plays.push(`- name: Play ${index / rolesPerPlay}\n  hosts: web\n  roles:\n`);
    plays.push(`    - role${index}\n`);
  }
  if (roleCount > 0) write('site.yml', plays.join(''));
}

/** Every fifth role has a dependency, and every tenth includes another role and sets a fact. */
function filesOfRole(name, index) {
  const lines = (count, line) =>
    `---\n${Array.from({ length: count }, (_, number) => line(number)).join('\n')}\n`;
  const task = (number) => `- name: Step ${number} of ${name}
  ansible.builtin.lineinfile:
    path: /etc/${name}/settings.conf
    line: "value${number} = {{ ${name}_value${number} }} {{ log_level }}"
  when: ${name}_enabled | bool
  notify: Restart ${name}
`;
  const parts = ['install', 'configure', 'users', 'service', 'check'];
  const extra = `- ansible.builtin.include_role:\n    name: role${index - 3}\n- ansible.builtin.set_fact:\n    ${name}_done: true\n`;
  return {
    'defaults/main.yml':
      lines(20, (number) => `${name}_value${number}: text ${number}`) +
      (index === 0 ? 'log_level: warn\n' : ''),
    'vars/main.yml': lines(5, (number) => `${name}_package${number}: package-${number}`),
    'meta/main.yml': `---\ngalaxy_info:\n  license: MIT\ndependencies:${index % 5 === 4 ? `\n  - role${index - 1}` : ' []'}\n`,
    'handlers/main.yml': `---\n- name: Restart ${name}\n  ansible.builtin.service:\n    name: ${name}\n    state: restarted\n`,
    'tasks/main.yml':
      lines(parts.length, (number) => `- ansible.builtin.import_tasks: ${parts[number]}.yml`) +
      (index % 10 === 9 ? extra : ''),
    ...Object.fromEntries(parts.map((part) => [`tasks/${part}.yml`, lines(6, task)])),
  };
}
