/**
 * `npm run compare -- PROJECT -i INVENTORY [FLAG …]`: compares the built program's `explain` and
 * `get --evaluate` with its `hosts --evaluate`, in the folder PROJECT. The flags, such as
 * `--playbook site.yml`, go to all three. Exits with 1 after a crash or a disagreement, and with 2 if
 * the project cannot be read. `TOOL` names another program. Nothing is written to the project.
 */
import { spawnSync } from 'node:child_process';
import { resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { compareCommands, type RunCommand } from './compare-commands.js';

const [folder, ...flags] = process.argv.slice(2);
const tool =
  process.env.TOOL ?? fileURLToPath(new URL('../../bin/inventory-script', import.meta.url));
// npm starts a script in the folder of the package.
const cwd = resolve(process.env.INIT_CWD ?? '.', folder ?? '.');

const run: RunCommand = (args) => {
  const { status, stdout, stderr, error } = spawnSync(tool, args, {
    cwd,
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'pipe'],
    maxBuffer: 2 ** 30,
  });
  if (error !== undefined) throw error;
  return Promise.resolve({ exitCode: status ?? -1, stdout, stderr });
};

if (folder === undefined || !flags.includes('-i')) {
  console.error('usage: npm run compare -- PROJECT -i INVENTORY [FLAG …]');
  process.exitCode = 2;
} else {
  let count = 0;
  let faulty = 0;
  const refusal = await compareCommands(run, flags, ({ host, name, kind }, faults) => {
    count++;
    if (faults.length > 0) faulty++;
    console.log(`${faults.length > 0 ? 'FAULT' : 'ok   '} ${host} ${name} (${kind})`);
    for (const fault of faults) console.log(`      ${fault}`);
  });
  console.log(refusal ?? `${count} variables, ${faulty} with a crash or a disagreement`);
  process.exitCode = refusal === undefined ? Math.min(faulty, 1) : 2;
}
