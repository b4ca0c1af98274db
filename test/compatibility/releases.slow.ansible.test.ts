/**
 * The promises of `docs/stability.md`. Each folder of `test/fixtures/releases/` has data that its commit stored, and a play that
 * reads it. That of the last release also has its public names and a program. The stored data never changes.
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
} from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { run } from '../../scripts/tools/ansible-core.mjs';
import { ansibleVersions, projectRoot, temporaryFolder, tool } from '../support/ansible.js';
import { withCollection } from '../support/plugin.js';
import { edit } from '../support/services/services.js';
import { listPublicNames, runCheckout } from './public-names.js';

const releases = join(projectRoot, 'test/fixtures/releases');

/** The digest of each folder without its `names.txt`. The first four are the first to store a format. */
const digests = {
  e76b492: 'b48bb62a76ddc57cd9b9a647ee3091fa', // inventory, state format 1
  '09c6eed1': '3ed8050cef146623a4ea420e809fdb83', // state format 2, with its history
  '2c15739f': '9dbe0eeef01ecf9d926c3cd96a2efedd', // snapshot format 1
  bc254e18: '43342dd55eca93b667c0e1e1371b9383', // records of files that do not say who created the file
  c43e4c39: 'a8ac2c07a95d578d1de187791264afc3',
};

const release = 'c43e4c39';

function digestFolder(folder: string): string {
  const digest = createHash('sha256');
  for (const name of readdirSync(folder, { recursive: true, encoding: 'utf8' }).sort()) {
    const path = join(folder, name);
    if (name !== 'names.txt' && statSync(path).isFile())
      digest.update(`${name}\0`).update(readFileSync(path));
  }
  return digest.digest('hex').slice(0, 32);
}

function copyRelease(name: string): string {
  const project = temporaryFolder('release');
  cpSync(join(releases, name), project, { recursive: true });
  return project;
}

/** A removal keeps a file without a record, unless its config has `state: absent`. */
function markUnrecordedFile(project: string): void {
  if (existsSync(join(project, 'root/var/lib/inventory-script/files'))) return;
  const path = 'path: /etc/legacy.conf';
  edit(join(project, 'cloud/inventory.yaml'), path, `${path}, state: absent`);
}

it('every frozen folder has a digest', () => {
  expect(readdirSync(releases)).to.have.members(Object.keys(digests));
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
  describe(`the data of ${name}:`, () => {
    it('its frozen files are unchanged', () => {
      expect(digestFolder(join(releases, name))).to.equal(digest);
    });

    it('its play runs on the values of its state', async () => {
      const cwd = copyRelease(name);
      // The upgrade step for a test of a value that is not known yet.
      edit(join(cwd, 'play.yml'), 'later is not defined', "'later' in inventory_unknown");
      const vault = existsSync(join(cwd, 'password')) ? ['--vault-password-file=password'] : [];
      for (const ansible of await ansibleVersions()) {
        const args = ['-i', 'fleet/inventory.yaml', 'play.yml', ...vault];
        const { code, stdout, stderr } = await ansible.run('ansible-playbook', args, { cwd });
        expect(code, stdout + stderr).to.equal(0);
        expect(stdout.match(/^web\d +: ok=1 /gm)).to.have.length(2);
      }
    });

    if (existsSync(join(releases, name, 'deploy.yml'))) {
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

describe(`release ${release}:`, () => {
  it('every export, field, code, flag, variable and exit code still exists', async () => {
    const project = copyRelease(release);
    const current = new Set(await listPublicNames(projectRoot, project));
    const released = readFileSync(join(project, 'names.txt'), 'utf8').trim().split('\n');
    expect(
      released.filter((line) => !current.has(line)),
      'to drop a name, delete its line and give the upgrade step in CHANGELOG.md',
    ).to.deep.equal([]);
  });

  it('its program runs', async () => {
    const project = copyRelease(release);
    mkdirSync(join(project, 'node_modules'));
    symlinkSync(projectRoot, join(project, 'node_modules/inventory-script'));
    const { code, stderr } = await run(process.execPath, ['program.mjs'], { cwd: project });
    expect({ code, stderr }).to.deep.equal({ code: 0, stderr: '' });
  });
});
