/** What hosts or environments share must be paid for once. */
import { execFileSync } from 'node:child_process';
import { appendFileSync, mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { findAnsibles } from '../scripts/tools/ansible-core.mjs';
import { findAnsibleLint } from '../scripts/tools/ansible-lint.mjs';
import { cost, measureInTurn, table } from './measure.mjs';
import { provideCore } from './ordinary.mjs';
import { judge } from './verdict.mjs';

const limits = { megabytes: 400, tenEnvironments: 2 };
const lines = (count, lineOf) =>
  Array.from({ length: count }, (_, index) => lineOf(index)).join('');

export async function measureSharing(bench, rounds) {
  const { cores } = await findAnsibles();
  const env = provideCore(bench, cores.at(-1));
  const measure = (folders, words, expected) =>
    measureInTurn(
      folders.map((cwd) => ({ command: [bench.tool, ...words], env, cwd, expected })),
      rounds,
    );
  const fleet = writeFleet(join(bench.work, 'sharing-hosts'));
  const ofHosts = [
    [['hosts', '-i', 'hosts.ini'], 'web'],
    [['lint', '-i', 'hosts.ini'], 'hosts.ini'],
    [['diff', '-i', 'hosts.ini', 'HEAD', '--fail-on', 'warning'], 'tz'],
  ].map(([words, expected]) => {
    const [result] = measure([fleet], words, expected);
    judge(`sharing: memory of ${words[0]}`, result.megabytes, limits.megabytes);
    return [words[0], cost(result)];
  });
  const projects = [1, 10].map((count) =>
    writeEnvironments(join(bench.work, `sharing-${count}`), count),
  );
  const ofEnvironments = [
    [['lint', '-r'], 'no findings'],
    [['diff', '-r', 'HEAD', '--fail-on', 'warning'], 'restart'],
  ].map(([words, expected]) => {
    const [one, ten] = measure(projects, words, expected);
    const ratio = ten.seconds / one.seconds;
    judge(`sharing: ${words[0]} of ten environments`, ratio, limits.tenEnvironments);
    return [words[0], cost(one), cost(ten), ratio.toFixed(2)];
  });
  const linter = await findAnsibleLint();
  const [ours, theirs] = measureInTurn(
    [
      { command: [bench.tool, 'lint'], env, cwd: projects[0], expected: 'no findings' },
      {
        command: ['sh', '-c', 'ansible-lint --offline site.yml 2>&1; true'],
        env: { ...env, PATH: `${linter}:${env.PATH}` },
        cwd: projects[0],
        expected: 'fqcn',
      },
    ],
    rounds,
  );
  return `## Shared values and roles

5,000 INI hosts that share 110 kB (limit: ${limits.megabytes} MB), and equal environments with 20 roles (limit: ${limits.tenEnvironments}).

${table(['Command', '5,000 hosts'], ofHosts)}

${table(['Command', 'One environment', 'Ten', 'Ratio'], ofEnvironments)}

With one environment, \`lint\` takes ${cost(ours)}, and ansible-lint ${cost(theirs)}.`;
}

function writeFleet(folder) {
  const keys = lines(700, (index) => `  - {name: user${index}, key: ${'k'.repeat(64)}}\n`);
  const sizes = lines(300, (index) => `size${index}: ${'x'.repeat(150)}\n`);
  commit(folder, {
    'hosts.ini': '[web]\nweb[1:5000]\n',
    'group_vars/all.yml': `users:\n${keys}${sizes}`,
  });
  appendFileSync(join(folder, 'group_vars/all.yml'), 'tz: UTC\n');
  return folder;
}

function writeEnvironments(folder, count) {
  const files = {
    'site.yml': `- hosts: web\n  roles:\n${lines(20, (role) => `    - part${role}\n`)}`,
  };
  for (let role = 0; role < 20; role++) {
    const name = (task) => `part${role}_size${task}`;
    files[`roles/part${role}/defaults/main.yml`] = lines(30, (task) => `${name(task)}: ${task}\n`);
    files[`roles/part${role}/tasks/main.yml`] = lines(
      30,
      (task) =>
        `- {copy: {dest: /etc/${name(task)}, content: "{{ ${name(task)} + base }}"}, when: ${name(task)} > 0}\n`,
    );
  }
  for (let index = 0; index < count; index++) {
    files[`inventories/site${index}/hosts.ini`] = '[web]\nweb[1:10]\n';
    files[`inventories/site${index}/group_vars/web.yml`] = 'base: 80\n';
  }
  commit(folder, files);
  appendFileSync(join(folder, 'roles/part0/tasks/main.yml'), '- command: restart\n');
  return folder;
}

function commit(folder, files) {
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  const author = ['-c', 'user.name=bench', '-c', 'user.email=bench@example.org'];
  for (const args of [['init'], ['add', '--all'], [...author, 'commit', '-m', 'Start']])
    execFileSync('git', args, { cwd: folder, stdio: 'ignore' });
}
