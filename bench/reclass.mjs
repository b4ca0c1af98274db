/** Compares with reclass and reclass-rs: each prints all nodes with their merged parameters as JSON. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { buildFolder, cacheRoot } from '../scripts/tools/cache-folder.mjs';
import { debianPackages, unpackDebian } from '../scripts/tools/debian-packages.mjs';
import { programOnPath } from '../scripts/tools/on-path.mjs';
import { installIntoFolder } from '../scripts/tools/pip-install.mjs';
import { findPythons } from '../scripts/tools/pythons.mjs';
import { cost, measureInTurn, table } from './measure.mjs';
import { writeReclassTree } from './peers.mjs';

const requirement = 'reclass-rs==0.11.0';
const program = `
import json, sys
from reclass_rs import Reclass
tree = sys.argv[1]
inventory = Reclass(nodes_path=tree + "/nodes", classes_path=tree + "/classes").inventory()
sys.stdout.write(json.dumps(inventory.as_dict()))
`;

/** Returns the section with its table: time and memory for each number of nodes. */
export async function measureReclass({ work, tool, env, inventoryFile }, { sizes, rounds }) {
  const [original, rust] = [await findReclass(), await findReclassRs()];
  const cases = ['fleet', 'tags'].flatMap((shape) => sizes.map((count) => ({ shape, count })));
  const rows = cases.map(({ shape, count }) => {
    const tree = join(work, `reclass-${shape}-${count}`);
    writeReclassTree(tree, shape, count);
    const commands = [
      {
        command: [original.command, '-b', tree, '--inventory', '--output', 'json'],
        env: { ...env, ...original.env },
      },
      { command: [rust.command, '-c', program, tree], env: { ...env, ...rust.env } },
      { command: [tool, inventoryFile(shape, count), '--list'], env },
      { command: [tool, inventoryFile(shape, count, 'groups'), '--list'], env },
    ];
    const costs = measureInTurn(commands, rounds);
    const ratio = (costs[1].seconds / costs[2].seconds).toFixed(1);
    return [`\`${shape}\``, count.toLocaleString('en'), ...costs.map(cost), ratio];
  });
  const tools = ['reclass', requirement.replace('==', ' '), '`hosts` mode', '`groups` mode'];
  return `## Compared with reclass

Each tag is a class and each host is a node. All nodes are merged and printed as JSON.

${table(['shape', 'nodes', ...tools, 'reclass-rs / `hosts` mode'], rows)}`;
}

/** Finds reclass on the PATH, or unpacks Debian's package into `.cache/`. */
async function findReclass() {
  const command = programOnPath('reclass');
  if (command !== undefined) return { command, env: {} };
  const folder = join(cacheRoot, 'reclass');
  const unpack = async (staging) => unpackDebian(staging, await debianPackages('reclass'));
  if (!existsSync(folder)) await buildFolder(folder, unpack, () => true);
  return {
    command: join(folder, 'usr/bin/reclass'),
    env: { PYTHONPATH: join(folder, 'usr/lib/python3/dist-packages') },
  };
}

/** Installs reclass-rs into `.cache/`, and returns the Python that runs it. */
async function findReclassRs() {
  const [python] = await findPythons(9);
  const folder = join(cacheRoot, 'reclass-rs', `python3.${python.minor}`);
  const install = (staging) => installIntoFolder(staging, python, [requirement]);
  if (!existsSync(folder)) await buildFolder(folder, install, () => true);
  return { command: python.path, env: { PYTHONPATH: folder } };
}
