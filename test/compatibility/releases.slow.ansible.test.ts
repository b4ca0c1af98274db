/**
 * The two promises of `docs/stability.md`. Each folder of `test/fixtures/releases/` has the public
 * names of a release, a program and a play that were written against it, and data that it stored.
 * If a test here fails, fix the product: these folders never change.
 */
import { createHash } from 'node:crypto';
import {
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { run } from '../../scripts/tools/ansible-core.mjs';
import { ansibleVersions, projectRoot, temporaryFolder, tool } from '../support/ansible.js';
import { withCollection } from '../support/plugin.js';
import { edit } from '../support/services.js';
import { runInProcess } from '../support/tool.js';
import { listPublicNames, runCheckout } from './public-names.js';

const releases = join(projectRoot, 'test/fixtures/releases');

/** The digest of each release's folder. Only add lines. */
const digests = {
  e76b492: 'c09226beed3670c810215ce741333fb7',
  '09c6eed1': '9e36e8dfdf5dbc15c3cd939db57e8b61',
  '2c15739f': '70f9aa0ffd8e9c3f3a5d8dd45b08551f',
  '194a1258': '1fc497693049ddfbcc615eededa8b752',
  '636b1fe3': '3d3909aaee5aa0b641ed1c0d02f7af08',
  '42e0bf04': '51b5144b887c7bc0a7b4704938180d01',
  bc254e18: 'd2eb961046c67a28c05f81a8828a239e',
  '5ed37c89': '11413bc7675cdb1147254c7a769382c9',
  '0595ac76': '30752b89a66e32adf64804079d519802',
  bb91f34f: '7d9e84c98d72eac9242a4111de3a1519',
  '86539c19': '85bad0f39f6863068c1780813761f326',
};

const newest = Object.keys(digests).at(-1);

/**
 * Most releases have the same plays. So only the release tests run them all; other runs take the newest,
 * and those with the oldest state and the oldest records of files.
 */
const replayed =
  process.env.ALL_RECORDS === '1' ? Object.keys(digests) : ['e76b492', 'bc254e18', newest];

/**
 * Wrong results that were corrected, each with an upgrade note. On `all`, the secret sources of one
 * inventory reached the hosts of another. And `lint --strict` passed a role that includes a missing file.
 */
const corrected = [
  '.all.vars.inventory_secret_sources.',
  '`lint fleet --strict --format json` exits with 0',
];

function digestFolder(folder: string): string {
  const digest = createHash('sha256');
  for (const name of readdirSync(folder, { recursive: true, encoding: 'utf8' }).sort()) {
    const path = join(folder, name);
    if (statSync(path).isFile()) digest.update(`${name}\0`).update(readFileSync(path));
  }
  return digest.digest('hex').slice(0, 32);
}

function copyRelease(name: string): string {
  const project = temporaryFolder('release');
  cpSync(join(releases, name), project, { recursive: true });
  return project;
}

/**
 * Releases listed a `set_fact` after the only reader in `possible_values`, which was wrong and has an
 * upgrade note. A fact that may come before the reader must still give all fields of that list.
 */
function addPossibleFact(project: string): void {
  const path = join(project, 'plays/roles/app/tasks/main.yml');
  const task = '- {set_fact: {app_port: 1}, when: ansible_os_family == "Debian"}\n';
  if (existsSync(path)) writeFileSync(path, task + readFileSync(path, 'utf8'));
}

/**
 * Releases took `lint FOLDER` to include the playbooks of the folders beside it, which has an upgrade note. A misspelled
 * name in the folder's own playbooks must still give the fields that such a finding gave there.
 */
function addMisspelledName(project: string): void {
  if (!existsSync(join(project, 'calls-misspelled'))) return;
  const play = '- {hosts: app1, tasks: [{debug: {msg: "{{ app_pot }}"}}]}\n';
  for (const folder of ['calls', 'plays']) writeFileSync(join(project, folder, 'slip.yml'), play);
}

/**
 * Releases deleted a file without a record if it had the service's content, which lost files of the
 * host. The upgrade note asks for `state: absent` on such a config.
 */
function markUnrecordedFile(project: string): void {
  if (existsSync(join(project, 'root/var/lib/inventory-script/files'))) return;
  const path = 'path: /etc/legacy.conf';
  edit(join(project, 'cloud/inventory.yaml'), path, `${path}, state: absent`);
}

it('every frozen release has a digest', () => {
  expect(readdirSync(releases)).to.include.members(Object.keys(digests));
  const frozen = readdirSync(releases).filter((name) =>
    existsSync(join(releases, name, 'names.txt')),
  );
  expect(frozen).to.have.members(Object.keys(digests));
});

it('frozen snapshots of format 1 are still current, and give the same hosts', async () => {
  const cwd = join(projectRoot, 'test/fixtures/snapshots/format-1');
  expect(digestFolder(cwd)).to.equal('6885ea2b71145b9a8c1f4f2951e9715e');
  const { stdout, stderr } = await run(process.execPath, [tool, '--list'], { cwd });
  expect(stderr).to.equal('');
  expect(stdout).to.include('9007199254740993').and.include('"weight": 1.0');
  expect(JSON.parse(stdout)).to.have.deep.nested.property(
    '_meta.hostvars',
    JSON.parse(readFileSync(join(cwd, 'hostvars.json'), 'utf8')),
  );
});

for (const [name, digest] of Object.entries(digests)) {
  describe(`release ${name}:`, () => {
    it('its frozen files are unchanged', () => {
      expect(digestFolder(join(releases, name))).to.equal(digest);
    });

    it('every export, field, code, flag, variable and exit code still exists', async () => {
      const project = copyRelease(name);
      addPossibleFact(project);
      addMisspelledName(project);
      // The newest release repeats the commands of the others, so only it starts the executable.
      const runLine =
        name === newest ? undefined : (line: string) => runInProcess(line.split(' '), project);
      const current = new Set(await listPublicNames(projectRoot, project, runLine));
      const released = readFileSync(join(project, 'names.txt'), 'utf8').trim().split('\n');
      const lost = released.filter((line) => !current.has(line));
      expect(lost.filter((line) => !corrected.some((name) => line.includes(name)))).to.deep.equal(
        [],
      );
    }).timeout(600_000);

    it('its program runs', async () => {
      const project = copyRelease(name);
      mkdirSync(join(project, 'node_modules'));
      symlinkSync(projectRoot, join(project, 'node_modules/inventory-script'));
      const { code, stderr } = await run(process.execPath, ['program.mjs'], { cwd: project });
      expect({ code, stderr }).to.deep.equal({ code: 0, stderr: '' });
    });

    if (replayed.includes(name))
      it('its play runs on the values of its state', async () => {
        const cwd = copyRelease(name);
        const vault = existsSync(join(cwd, 'password')) ? ['--vault-password-file=password'] : [];
        for (const ansible of await ansibleVersions()) {
          const args = ['-i', 'fleet/inventory.yaml', 'play.yml', ...vault];
          const { code, stdout, stderr } = await ansible.run('ansible-playbook', args, { cwd });
          expect(code, stdout + stderr).to.equal(0);
          expect(stdout.match(/^web\d +: ok=1 /gm)).to.have.length(2);
        }
      });

    if (replayed.includes(name) && existsSync(join(releases, name, 'deploy.yml'))) {
      it('its play reads a snapshot through the plugin, and applies services with the role', async () => {
        for (const ansible of await ansibleVersions()) {
          const cwd = copyRelease(name);
          markUnrecordedFile(cwd);
          // Without the source, the hosts can only come from the snapshot.
          rmSync(join(cwd, 'cloud/machines.json'));
          const args = ['-i', 'cloud/plugin.yml', 'deploy.yml', '-e', 'ansible_connection=local'];
          const { code, stdout, stderr } = await ansible.run('ansible-playbook', args, {
            cwd,
            env: withCollection,
          });
          expect(code, stdout + stderr).to.equal(0);
          // The records of bc254e18 do not say who created a file.
          expect(stderr).to.match(
            name === 'bc254e18' ? /^\[WARNING\]: legacy, config.main: \S+ is deleted,[^[]*$/ : /^$/,
          );
          expect(stdout).to.match(/^web1 +: ok=\d+ +changed=[1-9]/m);
        }
      });
    }

    it('its state keeps every value through a write', async () => {
      const project = copyRelease(name);
      const read = (): string => readFileSync(join(project, 'core/.inventory.state.json'), 'utf8');
      const parse = (): { lineage: string; serial: number; exports: object } =>
        JSON.parse(read().replace(/\b\d{20,}\b(?![\w"-])/g, '"$&"')) as ReturnType<typeof parse>;
      const before = parse();
      const line = 'apply -i core --set later=now --allow-sensitive';
      expect(await runCheckout(projectRoot, project, line)).to.include({ code: 0 });
      const after = parse();
      expect(after).to.include({ lineage: before.lineage, serial: before.serial + 1 });
      expect(after.exports).to.deep.include(before.exports);
    });
  });
}
