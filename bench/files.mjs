/** What rendering the files of hosts adds, in the project of `playbooks.mjs` with two templates in each role. */
import { execFileSync } from 'node:child_process';
import { appendFileSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { cost, measureInTurn, table } from './measure.mjs';
import { generateRoles } from './playbooks.mjs';
import { judge } from './verdict.mjs';

const roleCount = 300;

/** Each command has the end of its output, so that a run which renders nothing does not count. */
const comparisons = [
  {
    plain: ['explain web1 role7_value1', 'default of role'],
    rendering: ['render web1 /etc/role7/main.conf', 'value2 = text edited'],
    limit: 1.5,
  },
];

/** Sets the exit code if a limit is missed. */
export function measureFiles({ work, tool, env }, rounds) {
  const folder = join(work, 'files');
  generateProject(folder);
  const toCommand = ([line, expected]) => {
    const script = `cd "$0" && "$1" ${line}; test $? = 0`;
    return { command: ['sh', '-c', script, folder, tool], env, expected };
  };
  const rows = comparisons.map(({ plain, rendering, limit }) => {
    const [before, after] = measureInTurn([plain, rendering].map(toCommand), rounds).map(
      ({ processorSeconds }) => processorSeconds,
    );
    judge(`files: \`${rendering[0]}\``, after / before, limit);
    return [
      `\`${rendering[0]}\``,
      `${after.toFixed(2)} s (${(after / before).toFixed(2)}×)`,
      `\`${plain[0]}\`: ${before.toFixed(2)} s`,
      `${limit}×`,
    ];
  });
  return `## Files on hosts

Processor times for ${roleCount} roles with two templates each, on 9 hosts.

${table(['command', 'time', 'compared with', 'limit'], rows)}

${measureHostsFile({ work, tool, env }, rounds)}

${measureUntouchedLoop({ work, tool, env }, rounds)}`;
}

/** Ten times the hosts may take ten times as long, and 400 MB. */
function measureHostsFile({ work, tool, env }, rounds) {
  const folders = [100, 1000].map((count) =>
    generateHostsFile(join(work, `hosts-file-${count}`), count),
  );
  const rows = ['diff --tasks'].map((line) => {
    const script = `cd "$0" && "$1" ${line}; test $? = 1`;
    const [few, many] = measureInTurn(
      folders.map((folder) => ({
        command: ['sh', '-c', script, folder, tool],
        env,
        expected: '/etc/hosts',
      })),
      rounds,
    );
    const ratio = many.processorSeconds / few.processorSeconds;
    judge(`files: growth of \`${line}\``, ratio, 10);
    judge(`files: megabytes of \`${line}\``, many.megabytes, 400);
    return [`\`${line}\``, cost(few), cost(many), `${ratio.toFixed(1)}×`, '10×, 400 MB'];
  });
  return `Each host gets an \`/etc/hosts\` with its own name and the addresses of all hosts. One address is edited.

${table(['command', '100 hosts', '1,000 hosts', 'processor time', 'limit'], rows)}`;
}

function generateHostsFile(folder, count) {
  const hosts = Array.from(
    { length: count },
    (_, n) => `  - {name: n${n}, vars: {ip: 10.0.${n >> 8}.${n % 256}}}\n`,
  );
  const files = {
    'inventory.yaml': `hosts:\n${hosts.join('')}`,
    'site.yml': '- {hosts: all, tasks: [template: {src: hosts.j2, dest: /etc/hosts}]}\n',
    'hosts.j2':
      '127.0.1.1 {{ inventory_hostname }}\n{% for name in groups.all %}\n{{ hostvars[name].ip }} {{ name }}\n{% endfor %}\n',
  };
  commitFiles(folder, files);
  writeFileSync(
    join(folder, 'inventory.yaml'),
    files['inventory.yaml'].replace('10.0.0.5}', '10.9.9.9}'),
  );
  return folder;
}

/** Ten times the items in a loop that the change does not touch may take twice as long. */
function measureUntouchedLoop({ work, tool, env }, rounds) {
  const commands = [30, 300].map((count) => {
    const folder = generateLoop(join(work, `loop-${count}`), count);
    const script = 'cd "$0" && "$1" diff --tasks; test $? = 1';
    return { command: ['sh', '-c', script, folder, tool], env, expected: '/etc/motd' };
  });
  const [few, many] = measureInTurn(commands, rounds);
  const ratio = many.processorSeconds / few.processorSeconds;
  judge('files: growth with an untouched loop', ratio, 2);
  const row = ['`diff --tasks`', cost(few), cost(many), `${ratio.toFixed(1)}×`, '2×'];
  return `Each of 100 hosts includes three tasks for every user. A file that another task copies is edited.

${table(['command', '30 users', '300 users', 'processor time', 'limit'], [row])}`;
}

function generateLoop(folder, count) {
  const users = Array.from({ length: count }, (_, n) => ({ name: `user${n}`, groups: ['staff'] }));
  commitFiles(folder, {
    'inventory.yaml': 'hosts: [{name: "web[1:100]"}]\n',
    'users.yml': JSON.stringify({ users }),
    'site.yml': `- hosts: all
  vars_files: [users.yml]
  tasks:
    - {include_tasks: user.yml, loop: "{{ users }}"}
    - copy: {src: motd.txt, dest: /etc/motd}
`,
    'user.yml': `- user: {name: "{{ item.name }}", groups: "{{ item.groups }}", comment: "{{ inventory_hostname }}"}
- authorized_key: {user: "{{ item.name }}", key: "{{ lookup('file', 'keys/' + item.name + '.pub') }}"}
- copy: {src: "{{ inventory_dir }}/profiles/{{ item.name }}", dest: "/home/{{ item.name }}/{{ inventory_hostname }}"}
`,
    'motd.txt': 'Welcome\n',
  });
  appendFileSync(join(folder, 'motd.txt'), 'Goodbye\n');
  return folder;
}

function commitFiles(folder, files) {
  mkdirSync(folder, { recursive: true });
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  commitAll(folder);
}

function commitAll(folder) {
  const identity = ['-c', 'user.name=bench', '-c', 'user.email=bench@example.org'];
  for (const args of [['init'], ['add', '.'], ['commit', '--no-gpg-sign', '-m', 'Start']])
    execFileSync('git', [...identity, ...args], { cwd: folder, stdio: 'ignore' });
}

function generateProject(folder) {
  generateRoles(folder, roleCount);
  for (let index = 0; index < roleCount; index++) addTemplates(folder, `role${index}`);
  commitAll(folder);
  const defaults = join(folder, 'roles/role7/defaults/main.yml');
  writeFileSync(defaults, readFileSync(defaults, 'utf8').replace('text 2', 'text edited'));
}

/** One template differs for each host, and has a fact and a loop over other hosts. The other is the same for all. */
function addTemplates(folder, name) {
  const role = join(folder, 'roles', name);
  const values = Array.from({ length: 20 }, (_, n) => `value${n} = {{ ${name}_value${n} }}\n`);
  const templates = {
    'main.conf': `# {{ ansible_managed }}
[node]
name = {{ inventory_hostname }}
{% if ansible_memtotal_mb > 4096 %}
threads = 4
{% endif %}
{% for peer in groups.web %}
peer = {{ peer }} {{ hostvars[peer].log_level }}
{% endfor %}
[values]
${values.join('')}`,
    environment: `LOG_LEVEL={{ log_level | upper }}\nPACKAGE={{ ${name}_package0 }}\n`,
  };
  mkdirSync(join(role, 'templates'));
  for (const [file, text] of Object.entries(templates)) {
    writeFileSync(join(role, 'templates', `${file}.j2`), text);
    appendFileSync(
      join(role, 'tasks/configure.yml'),
      `- name: Write ${file}
  ansible.builtin.template:
    src: ${file}.j2
    dest: /etc/${name}/${file}
    mode: "0644"
  notify: Restart ${name}
`,
    );
  }
}
