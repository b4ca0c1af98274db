/** What playbooks with many `vars_files` add to `lint`, beside the time to merely parse the project's files. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { measureInTurn, table } from './measure.mjs';
import { judge } from './verdict.mjs';

const sizes = [90, 360];
const [hostsPerGroup, filesPerPlay, rolesPerPlay, valuesPerFile, sharedFiles] = [4, 12, 4, 25, 40];
/** The ratios belong to the sizes. The larger project has a higher one, because start-up weighs less in its time for parsing. */
const limits = { ratios: [15, 30], growth: 5 };

const parser = fileURLToPath(import.meta.resolve('js-yaml'));
const parseAll = `import fs from 'node:fs';
import { load } from ${JSON.stringify(parser)};
let count = 0;
for (const entry of fs.readdirSync(process.argv[2], { recursive: true, withFileTypes: true }))
  if (entry.name.endsWith('.yml') && load(fs.readFileSync(entry.parentPath + '/' + entry.name, 'utf8'))) count++;
console.log('parsed', count);
`;

/** Sets the exit code if a limit is missed. */
export function measureLint({ work, tool, env }, rounds) {
  const script = join(work, 'parse-all.mjs');
  writeFileSync(script, parseAll);
  const results = sizes.map((size) => {
    const folder = join(work, `lint-${size}`);
    generateLintProject(folder, size);
    const lint = ['sh', '-c', 'cd "$0" && exec "$@"', folder, tool, 'lint'];
    return measureInTurn(
      [
        { command: [process.execPath, script, folder], env, expected: 'parsed' },
        { command: lint, env, expected: 'is unused' },
      ],
      rounds,
    );
  });
  const rows = results.map(([parsing, lint], index) => {
    const ratio = lint.processorSeconds / parsing.processorSeconds;
    const growth = lint.processorSeconds / results[0][1].processorSeconds;
    judge(`lint: ${sizes[index]} playbooks`, ratio, limits.ratios[index]);
    if (index > 0) judge('lint: growth', growth, limits.growth);
    return [
      `${sizes[index]} playbooks, ${sizes[index] * hostsPerGroup} hosts`,
      `${parsing.processorSeconds.toFixed(2)} s`,
      `${lint.processorSeconds.toFixed(2)} s (${ratio.toFixed(1)}×), ${Math.round(lint.megabytes)} MB`,
      index === 0 ? '' : growth.toFixed(1),
    ];
  });
  return `## Playbooks in \`lint\`

Processor time. Each playbook has ${rolesPerPlay} roles and ${filesPerPlay + 1} \`vars_files\`, one of them with a template in its name. They override values of the
inventory, and some variables files are unused. The limits are ${limits.ratios.join(' and ')} times what js-yaml needs to parse the files, and ${limits.growth} times as long for
four times the project.

${table(['project', 'parse', '`lint`', 'growth'], rows)}`;
}

/** Each playbook has a group, a role and a variables file of its own. The other files and roles are shared. */
export function generateLintProject(folder, size) {
  const write = (path, text) => {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  };
  const values = (prefix, value) =>
    lines(valuesPerFile, (number) => `${prefix}_value${number}: ${value}`);
  mkdirSync(join(folder, '.git'), { recursive: true });
  write('ansible.cfg', '[defaults]\ninventory = inventory/inventory.yaml\nroles_path = roles\n');
  write(
    'inventory/inventory.yaml',
    `tags:\n${lines(size, (index) => `  app${index}: {}`)}hosts:\n${lines(size, (index) => `  - {name: "app${index}-[1:${hostsPerGroup}]", tags: [app${index}]}`)}`,
  );
  write('inventory/group_vars/all.yml', 'stage: production\n');
  for (const stage of ['production', 'staging']) write(`vars/${stage}.yml`, values('stage', stage));
  for (let index = 0; index < sharedFiles; index++) {
    write(`vars/common${index}.yml`, values(`common${index}`, 'from the play'));
    writeRole(write, `common${index}`, values(`common${index}`, 'default'));
  }
  for (let index = 0; index < size; index++) {
    const name = `app${index}`;
    const common = (offset) => `common${(index + offset) % sharedFiles}`;
    write(`inventory/group_vars/${name}.yml`, values(name, 1) + values(common(0), 'from a group'));
    write(`inventory/host_vars/${name}-1.yml`, `${name}_value0: 2\n`);
    if (index % 3 === 0) write(`inventory/group_vars/retired_${name}.yml`, values(name, 3));
    write(`vars/${name}.yml`, `${name}_value1: 4\n`);
    writeRole(write, name, values(name, 'default'));
    write(
      `playbooks/${name}.yml`,
      `- hosts: ${name}\n  vars_files:\n    - ../vars/${name}.yml\n    - "../vars/{{ stage }}.yml"\n${lines(filesPerPlay - 1, (offset) => `    - ../vars/${common(offset)}.yml`)}  roles:\n    - ${name}\n${lines(rolesPerPlay - 1, (offset) => `    - ${common(offset)}`)}`,
    );
  }
}

function writeRole(write, name, defaults) {
  write(`roles/${name}/defaults/main.yml`, defaults);
  write(`roles/${name}/tasks/main.yml`, '- template: {src: app.j2, dest: /etc/app.conf}\n');
  write(
    `roles/${name}/templates/app.j2`,
    lines(valuesPerFile, (number) => `value${number} = {{ ${name}_value${number} }}`),
  );
}

function lines(count, line) {
  return Array.from({ length: count }, (_, index) => `${line(index)}\n`).join('');
}
