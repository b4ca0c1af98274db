/** The warnings of `diff --fail-on warning` that `lint` cannot find, because they compare two sides. */
import { delimiter } from 'node:path';
import { expect } from 'chai';
import { ansibleVersions } from '../../support/ansible.js';
import { runCommandLine } from '../../support/command-line.js';
import { testRepository } from '../../support/repository.js';
import { filesOf } from './gate-projects.js';
import { nameRows, outputRows, roleRows, type WarningRow } from './gate-warning-rows.js';

const newest = (await ansibleVersions()).at(-1);

interface Warning {
  readonly code: string;
  /** Such as `site.yml:3:5`. */
  readonly place: string;
  readonly subject: string;
  readonly suggestion?: string | null;
  readonly remark?: string | null;
}

/** An empty `inventory.yaml` in a row stands for none. */
function filesAt({ title, files }: WarningRow, side: 'old' | 'new'): Record<string, string> {
  const all = Object.entries(filesOf({ title, files, gate: 'passes' }, side));
  return Object.fromEntries(
    all.filter(([path]) => path !== 'inventory.yaml' || files[path] !== ''),
  );
}

async function listWarnings(row: WarningRow): Promise<readonly Warning[]> {
  const old = filesAt(row, 'old');
  const { commit, system } = testRepository(old);
  const deleted = Object.fromEntries(Object.keys(old).map((path) => [path, undefined]));
  commit({ ...deleted, ...filesAt(row, 'new') });
  // Only an inventory that is not typed needs Ansible.
  const programs = 'inventory.yaml' in old ? [] : [newest?.programs];
  const env = { ...system().env, PATH: [...programs, process.env.PATH].join(delimiter) };
  const flags = ['--tasks', '--fail-on', 'warning', '--json'];
  const { stdout, stderr } = await runCommandLine({ ...system(), env }, [
    'diff',
    'HEAD~1',
    'HEAD',
    ...flags,
  ]);
  expect(stdout, stderr).not.to.equal('');
  return (JSON.parse(stdout) as { warnings: readonly Warning[] }).warnings;
}

function summarize({ subject, place, suggestion }: Warning): string {
  return [subject, place.replace(/:\d+$/, ''), suggestion ?? []].flat().join(' ');
}

/** A failure, or a more exact warning of `lint`, would take the place of this one. An unread vault prevents the failure. */
function withoutRivals(row: WarningRow): WarningRow {
  const settings = `${row.files['ansible.cfg'] ?? ''}\n[inventory_script_lint]\nlint/never-set = off\nlint/unread-variable = off`;
  const vault =
    row.remark || 'ansible.cfg' in row.files
      ? {}
      : { 'host_vars/web1.yml': '$ANSIBLE_VAULT;1.1;AES256\n3031' };
  return { ...row, files: { ...vault, ...row.files, 'ansible.cfg': settings } };
}

for (const [code, rows] of [
  ['lint/left-undefined', nameRows.map(withoutRivals)],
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
