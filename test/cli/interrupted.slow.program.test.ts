/**
 * After a full disk, Ctrl-C, SIGKILL or a second run at the same time, the next run leaves the same files as a run that
 * nothing has disturbed. FAULT_STEPS sets how many steps of each command are tried.
 */
import { cpSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { nodeSystem } from '../../src/base/platform/system.js';
import { newRecord, recordText } from '../../src/inventory/state/lock-record.js';
import { pickSteps, runWithFault, type Ending, type Place } from '../support/faulty-runs.js';
import { writeFiles } from '../support/repository.js';
import { temporaryFolder } from '../support/temporary-folder.js';
import { runInProcess } from '../support/tool.js';

const stepCount = Number(process.env.FAULT_STEPS ?? 2);

interface Writer {
  readonly line: string;
  /** The fault must not even change its output. */
  readonly writesOnlyCache?: true;
  /** It refuses to replace the file of an earlier run. */
  readonly writesOnce?: true;
  readonly findsLock?: true;
}

const writers: readonly Writer[] = [
  { line: '--list', writesOnlyCache: true },
  { line: '--list --plugin-format=2 --refresh-cache', writesOnlyCache: true },
  { line: 'live.yml --list --no-cache' },
  { line: 'state unlock', findsLock: true },
  { line: 'state purge' },
  { line: 'state pull copy.json', writesOnce: true },
  { line: 'hosts -o hosts.txt --force' },
  { line: 'graph -o graph.txt', writesOnce: true },
  { line: 'report inventory.yaml --index pages/all' },
  { line: 'collection install collections' },
];

const files = {
  'inventory.yaml': 'hosts: [{name: a}]\nexports: {count: {type: integer}}\n',
  'hosts.txt': 'old\n',
  'pool.json': '[{"name": "b"}]',
  'live.yml': `host_sources:
  pool: {type: json, command: [cat, pool.json], max_age: 5m, fields: {name: hostname}}
hosts: [{each: pool, name: "\${pool.name}"}]
`,
};

/** The names of the files, without digests and without Node's compiled code. */
function listFiles({ cwd }: Place): readonly string[] {
  return readdirSync(cwd, { recursive: true, encoding: 'utf8' })
    .filter((name) => !name.startsWith('.cache/v8') && statSync(join(cwd, name)).isFile())
    .map((name) => name.replaceAll(/[\da-f]{8,}/g, 'DIGEST'))
    .sort();
}

for (const { line, writesOnlyCache, writesOnce, findsLock } of writers)
  describe(`\`${line}\` survives`, function () {
    const original = temporaryFolder('original');
    const readState = (cwd: string): string =>
      readFileSync(join(cwd, '.inventory.state.json'), 'utf8');
    let clean: Ending;
    let cleanFiles: readonly string[];

    function copyProject(): Place {
      const cwd = temporaryFolder('copy');
      cpSync(original, cwd, { recursive: true });
      const cache = join(cwd, '.cache');
      return { cwd, env: { INVENTORY_SCRIPT_CACHE: '1', INVENTORY_SCRIPT_CACHE_DIR: cache } };
    }

    before(async () => {
      writeFiles(original, files);
      for (const value of ['count=1', 'count=2', 'count=3'])
        expect(await runInProcess(['apply', '--set', value], original)).to.include({ code: 0 });
      const dead = { ...newRecord(nodeSystem, 'apply', 600_000), processId: 2 ** 30 };
      if (findsLock) writeFileSync(join(original, '.inventory.state.json.lock'), recordText(dead));
      const place = copyProject();
      clean = await runWithFault(place, line);
      expect(clean.status, clean.stderr).to.equal(0);
      cleanFiles = listFiles(place);
    });

    async function expectRecovery(place: Place, title: string): Promise<void> {
      const { status, stdout, stderr } = await runWithFault(place, line);
      if (!writesOnce || !stderr.includes('already exists'))
        expect(status, `${title}: ${stderr}`).to.equal(0);
      if (writesOnlyCache) expect(stdout, title).to.equal(clean.stdout);
      // The claim of a killed `state unlock` blocks nothing, and goes with the next change of the state.
      const isKept = (name: string): boolean => !findsLock || !name.includes('.lock.claim-');
      expect(listFiles(place).filter(isKept), title).to.deep.equal(cleanFiles);
      expect(readState(place.cwd), title).to.equal(readState(original));
    }

    for (const fault of ['full', 'SIGINT', 'SIGKILL'] as const)
      it(fault === 'full' ? 'a full disk' : fault, async () => {
        for (const step of pickSteps(clean, stepCount)) {
          const place = copyProject();
          const title = `step ${step}`;
          const { status, stdout, stderr } = await runWithFault(place, line, fault, step);
          if (fault !== 'full') expect(status, `${title}: ${stderr}`).to.equal(fault);
          else if (writesOnlyCache) expect([status, stdout]).to.deep.equal([0, clean.stdout]);
          else if (status !== 0) expect(stderr, title).to.include('no space left');
          if (findsLock && fault === 'SIGINT') expect(listFiles(place)).to.deep.equal(cleanFiles);
          await expectRecovery(place, title);
        }
      });

    it('a second run at the same time', async () => {
      const place = copyProject();
      const runs = await Promise.all([runWithFault(place, line), runWithFault(place, line)]);
      const failed = runs.filter(({ status }) => status !== 0);
      expect(failed.length, failed[0]?.stderr).to.be.at.most(writesOnce || findsLock ? 1 : 0);
      await expectRecovery(place, 'afterwards');
    });
  });
