/**
 * `npm start`: a demonstration with a real Ansible. Shows the groups of `examples/apply`, then applies its services to the folder
 * `.cache/start`, which the next run replaces. Finds an ansible-core or installs one in `.cache/`.
 */
import { mkdir, rm, symlink } from 'node:fs/promises';
import { delimiter, dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { commandOf, findAnyAnsible, isolatedEnv, run } from './tools/ansible-core.mjs';

const root = dirname(dirname(fileURLToPath(import.meta.url)));
const example = join(root, 'examples', 'apply');
const tool = join(root, 'bin', 'inventory-script');

process.exitCode = await main();

async function main() {
  const ansible = await findAnyAnsible();
  if (ansible === undefined) {
    print(
      'ansible-core is not available: install Python 3.9 or newer with pip, or Debian’s package ansible-core.',
    );
    return 1;
  }
  const work = join(root, '.cache', 'start');
  await rm(work, { recursive: true, force: true });
  await mkdir(work, { recursive: true });
  const target = join(work, 'hosts');
  try {
    await mkdir(join(work, 'bin'));
    await symlink(tool, join(work, 'bin', 'inventory-script'));
    const path = [join(work, 'bin'), dirname(process.execPath), process.env.PATH ?? ''].join(
      delimiter,
    );
    const env = isolatedEnv(ansible, work, {
      PATH: path,
      ANSIBLE_CONFIG: join(example, 'ansible.cfg'),
      ANSIBLE_COLLECTIONS_PATH: join(example, 'collections'),
    });
    print(`ansible-core ${ansible.label}; the inventory is examples/apply/inventory.yaml`);
    for (const [description, program, args] of steps(target)) {
      print(`\n${description}\n  $ ${[program, ...args].map(quoted).join(' ')}\n`);
      const line =
        program === 'inventory-script' ? { command: tool, args: [] } : commandOf(ansible, program);
      const { code } = await run(line.command, [...line.args, ...args], {
        cwd: example,
        env,
        inherit: true,
      });
      if (code !== 0) {
        print(`\n${program} failed with exit code ${code}; its output is in ${target}`);
        return 1;
      }
    }
    print(
      `\nDone. The files of each host are in ${target}; nothing else on this machine was changed. Next: README.md`,
    );
    return 0;
  } finally {
    await Promise.all(
      [join(work, 'bin'), join(work, '.ansible')].map((folder) =>
        rm(folder, { recursive: true, force: true }),
      ),
    );
  }
}

/** Returns the steps of the demonstration as `[description, program, arguments]`. */
function steps(target) {
  return [
    [
      'Where each variable of a host comes from:',
      'inventory-script',
      ['inventory.yaml', 'explain', 'gena', 'vars.vmango'],
    ],
    [
      'Ansible reads it as groups of hosts:',
      'ansible-inventory',
      ['-i', 'inventory.yaml', '--graph'],
    ],
    [
      'A playbook applies the services of every host, writing only to `.cache/start`:',
      'ansible-playbook',
      [
        '-i',
        'inventory.yaml',
        'inventory_script.core.deploy',
        '--diff',
        '-e',
        `services_root=${target}/{{ inventory_hostname }}`,
      ],
    ],
  ];
}

/** Quotes an argument for the shell. */
function quoted(argument) {
  return /^[\w./=-]+$/.test(argument) ? argument : `'${argument}'`;
}

function print(text) {
  process.stdout.write(`${text}\n`);
}
