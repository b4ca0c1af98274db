/** `explain -r` and `hosts -r`, against the same question in each environment, one after the other. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { findAnsibles } from '../scripts/tools/ansible-core.mjs';
import { measureInTurn, table } from './measure.mjs';
import { provideCore } from './ordinary.mjs';
import { describeFigure } from './verdict.mjs';

/** The processor time with `-r`, divided by the sum of those of the environments. */
const limit = 1;

/** Each environment has this share of the hosts. */
const shares = { production: 0.8, staging: 0.15, dev: 0.05 };

const projects = [
  { format: 'typed', count: 100 },
  { format: 'typed', count: 10_000 },
  { format: 'ordinary', count: 10_000 },
];

/** The arguments, and a text that the end of each answer has. */
const questions = [
  [['explain', 'retention_days'], 'retention_days'],
  [['explain', 'backup_url'], 'backup_url'],
  [['explain', 'host1', 'retention_days'], 'retention_days'],
  [['hosts', 'web', '--where', 'retention_days > 1', '--format', 'csv'], 'host'],
];

/** Returns the section. */
export async function measureRecursive(bench, rounds) {
  const env = provideCore(bench, (await findAnsibles()).cores.at(-1));
  const rows = projects.flatMap(({ format, count }) => {
    const cwd = writeProject(bench.work, format, count);
    const choices = [['-r'], ...Object.keys(shares).map((name) => ['-i', name])];
    return questions.map(([args, expected]) => {
      const commands = choices.map((choice) => ({
        command: [bench.tool, ...args, ...choice],
        env,
        expected,
        cwd,
      }));
      const [together, ...each] = measureInTurn(commands, rounds).map(
        ({ processorSeconds }) => processorSeconds,
      );
      const sum = each.reduce((total, seconds) => total + seconds);
      const question = `\`${args.slice(0, 3).join(' ')}\``;
      const title = `recursive: ${question}, ${count} hosts, ${format}`;
      return [
        format,
        count.toLocaleString('en'),
        question,
        ...[together, sum].map((seconds) => `${seconds.toFixed(2)} s`),
        describeFigure(title, together / sum, limit),
      ];
    });
  });
  return `## Several environments

Processor times for three environments. With \`-r\`, a question may take no longer than in the environments one by one. \`backup_url\`
is a template, which only \`-r\` evaluates.

${table(['inventories', 'hosts', 'question', '`-r`', 'one by one', 'ratio'], rows)}`;
}

/** Returns the folder. Every environment has `host1`. */
function writeProject(work, format, count) {
  const folder = join(work, `recursive-${format}-${count}`);
  for (const [index, [name, share]] of Object.entries(shares).entries()) {
    mkdirSync(join(folder, name, 'group_vars'), { recursive: true });
    const write = (file, text) => writeFileSync(join(folder, name, file), text);
    const hosts = `host[1:${count * share}]`;
    if (format === 'ordinary') write('hosts', `[web]\n${hosts}\n`);
    else write('inventory.yaml', `tags: {web: {}}\nhosts: [{name: "${hosts}", tags: [web]}]\n`);
    write(
      'group_vars/all.yml',
      `retention_days: 7\nstage: ${name}\nbackup_url: "s3://{{ stage }}"\n`,
    );
    write('group_vars/web.yml', `retention_days: ${30 - index * 10}\n`);
  }
  mkdirSync(join(folder, '.git'));
  return folder;
}
