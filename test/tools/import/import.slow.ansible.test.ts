/**
 * Runs `import --all-variables` against the newest Ansible, and with `ALL_CORES=1` the oldest too. Every inventory in `fixtures/import` is
 * either converted and verified, or rejected with the expected message.
 * `args.json` contains the arguments if they are not `-i hosts`. `programs.txt` contains `real` if
 * the fixture needs its own Ansible configuration, or `none` to run without Ansible. If the cores
 * differ, the oldest has separate golden files.
 */
import { existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { nodeSystem, type System } from '../../../src/base/platform/system.js';
import { copyOfSources, importIn, importServers } from '../../support/import.js';
import type { AnsibleServer } from '../../support/ansible-server.js';
import { fixtureFolder } from '../../support/golden.js';
import { ansibleVersions } from '../../support/ansible.js';

const updates = process.env.UPDATE_GOLDEN === '1';
const servers = (await importServers()).slice(updates || process.env.ALL_CORES === '1' ? 0 : -1);
const cases = readdirSync(fixtureFolder('import')).sort();

/** The written file and the messages, with {here} for the folder of the sources. */
interface Imported {
  readonly exitCode: number;
  readonly inventory: string;
  readonly report: string;
}

describe('import', () => {
  it('has an Ansible and enough test cases', async () => {
    expect(await ansibleVersions()).to.have.length.greaterThan(1);
    expect(cases.filter(isImported)).to.have.length.of.at.least(40);
  });

  for (const name of cases) {
    it(name, async function () {
      const results = await Promise.all(servers.map((server) => importCase(name, server)));
      const [newest] = results.slice(-1);
      if (newest === undefined) throw new Error('no Ansible');
      expect(results.map(({ exitCode }) => exitCode)).to.deep.equal(
        results.map(() => newest.exitCode),
      );
      for (const [index, { inventory, report }] of [...results].reverse().entries()) {
        const isOldest = index > 0;
        compare(name, 'inventory.yaml', inventory, isOldest ? newest.inventory : undefined);
        compare(name, 'report.txt', report, isOldest ? newest.report : undefined);
      }
    });
  }
});

async function importCase(name: string, server: AnsibleServer): Promise<Imported> {
  const folder = copyOfSources(name);
  const { exitCode, stdout, stderr } = await importIn(
    systemOf(name, server, folder),
    '--all-variables',
    ...argumentsOf(name),
  );
  const maskFolder = (text: string): string => text.replaceAll(folder, '{here}');
  return { exitCode, inventory: maskFolder(stdout), report: maskFolder(stderr) };
}

function systemOf(name: string, server: AnsibleServer, folder: string): System {
  const path = join(fixtureFolder('import', name), 'programs.txt');
  switch (existsSync(path) ? readFileSync(path, 'utf8').trim() : '') {
    case 'real':
      return server.realSystemIn(folder);
    case 'none':
      return { ...nodeSystem, cwd: folder, env: { PATH: folder } };
    default:
      return server.systemIn(folder);
  }
}

function argumentsOf(name: string): readonly string[] {
  const path = join(fixtureFolder('import', name), 'args.json');
  return existsSync(path) ? (JSON.parse(readFileSync(path, 'utf8')) as string[]) : ['-i', 'hosts'];
}

function isImported(name: string): boolean {
  return existsSync(join(fixtureFolder('import', name), 'inventory.yaml'));
}

/** Compares with the golden file. For the oldest core, `newest` is the result of the newest one. */
function compare(name: string, file: string, actual: string, newest: string | undefined): void {
  const folder = fixtureFolder('import', name);
  const [common, oldestFile] = [join(folder, file), join(folder, file.replace('.', '.oldest.'))];
  if (updates) {
    if (newest === undefined) write(common, actual);
    else if (actual === newest) rmSync(oldestFile, { force: true });
    else write(oldestFile, actual);
  }
  const path = newest !== undefined && existsSync(oldestFile) ? oldestFile : common;
  expect(actual, `${path}; run with UPDATE_GOLDEN=1 to write it, then read it`).to.equal(
    existsSync(path) ? readFileSync(path, 'utf8') : '',
  );
}

function write(path: string, text: string): void {
  if (text === '') rmSync(path, { force: true });
  else writeFileSync(path, text);
}
