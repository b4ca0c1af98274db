/** The warnings of `diff --fail-on warning` that `lint` cannot find, because they compare two sides. */
import { expect } from 'chai';
import { runCommandLine } from '../../support/command-line.js';
import { testRepository } from '../../support/repository.js';
import { filesOf } from './gate-projects.js';
import { nameRows, outputRows, roleRows, type WarningRow } from './gate-warning-rows.js';

interface Warning {
  readonly code: string;
  /** Such as `site.yml:3:5`. */
  readonly place: string;
  readonly subject: string;
  readonly suggestion?: string | null;
  readonly remark?: string | null;
}

async function listWarnings({ title, files }: WarningRow): Promise<readonly Warning[]> {
  const old = filesOf({ title, files, gate: 'passes' }, 'old');
  const { commit, system } = testRepository(old);
  const deleted = Object.fromEntries(Object.keys(old).map((path) => [path, undefined]));
  commit({ ...deleted, ...filesOf({ title, files, gate: 'passes' }, 'new') });
  const flags = ['--tasks', '--fail-on', 'warning', '--json'];
  const { stdout, stderr } = await runCommandLine(system(), ['diff', 'HEAD~1', 'HEAD', ...flags]);
  expect(stdout, stderr).not.to.equal('');
  return (JSON.parse(stdout) as { warnings: readonly Warning[] }).warnings;
}

function summarize({ subject, place, suggestion }: Warning): string {
  return [subject, place.replace(/:\d+$/, ''), suggestion ?? []].flat().join(' ');
}

for (const [code, rows] of [
  ['lint/left-undefined', nameRows],
  ['lint/uncommitted-role', roleRows],
  ['lint/unparsable-output', outputRows],
] as const)
  describe(`${code}, with Git`, () => {
    for (const row of rows)
      it(`${row.warns.length > 0 ? 'reports' : 'accepts'} ${row.title}`, async () => {
        const warnings = (await listWarnings(row)).filter((warning) => warning.code === code);
        expect(warnings.map(summarize)).to.deep.equal(row.warns);
        if (row.remark !== undefined) expect(warnings[0]?.remark).to.equal(row.remark);
      });
  });
