/** Real Ansible, `lint` and both levels of the gate agree on each row of `read-rows.ts`. */
import { join } from 'node:path';
import { expect } from 'chai';
import { ansibleVersions, isAtLeast, type Ansible } from '../../support/ansible.js';
import { useConfirmations } from '../../support/confirmed.js';
import { createProject } from '../../support/lint-findings.js';
import { idOf, projectOf, readRows, type ReadRow, type Judge } from './read-rows.js';
import { judgeAddedReads, judgeLostNames } from './verdicts.js';

const versions = await ansibleVersions();

const isUnguarded = ({ verdict }: ReadRow): boolean => verdict === 'unguarded';
const isNeeded = (row: ReadRow): boolean => isUnguarded(row) || row.verdict === 'asked';
const isSlip = (row: ReadRow): boolean => isUnguarded(row) || row.isReliedOn === true;

function listTitles(test: (row: ReadRow) => boolean, judge?: Judge): readonly string[] {
  return readRows
    .filter((row) => test(row) && !row.missedBy?.some((other) => other === judge))
    .map(({ title }) => title);
}

/** Runs all rows in one playbook, and returns the titles of those that fail, with any reason other than the name. */
async function listFailing(ansible: Ansible, rows: readonly ReadRow[]): Promise<readonly string[]> {
  const hosts = rows.map((_, index) => `${idOf(index)} ansible_connection=local\n`).join('');
  const cwd = createProject({ ...projectOf(rows, 'ignore_errors: true'), hosts });
  const variables = { out: join(cwd, 'out'), ansible_python_interpreter: ansible.interpreter };
  const args = ['-i', 'hosts', '-e', JSON.stringify(variables), 'site.yml'];
  const { code, stdout, stderr } = await ansible.run('ansible-playbook', args, {
    cwd,
    env: { ANSIBLE_PIPELINING: '1' },
  });
  expect(code, stdout + stderr).to.equal(0);
  return rows.flatMap(({ title, verdict }, index) => {
    const pattern = new RegExp(`^(?:fatal|failed): \\[${idOf(index)}\\][^]*?ignoring`, 'm');
    const failure = pattern.exec(stdout)?.[0];
    if (failure === undefined) return [];
    return verdict === 'asked' || /undefined|_prot/.test(failure) ? title : `${title}: ${failure}`;
  });
}

describe('reads and guards in every spelling', () => {
  const confirm = useConfirmations('read-table', [new URL(import.meta.url)]);

  for (const ansible of versions)
    it(`fail in ${ansible.label} unless they are optional`, async () => {
      const fails = (row: ReadRow): boolean =>
        isNeeded(row) || (row.failsOnOldCores === true && !isAtLeast(ansible, 2, 19));
      await confirm(ansible, readRows, async (rows) => {
        const expected = rows.filter(fails).map(({ title }) => title);
        expect(await listFailing(ansible, rows)).to.deep.equal(expected);
      });
    });

  it('are reported when a commit adds them, if they have no guard', async () => {
    expect(await judgeAddedReads(readRows)).to.deep.equal({
      lint: listTitles(isSlip, 'lint'),
      warning: listTitles(isSlip),
      failure: listTitles(isUnguarded, 'added read'),
    });
  });

  it('stop a commit that deletes the last definition, unless they are optional', async () => {
    expect(await judgeLostNames(readRows)).to.deep.equal({
      warning: listTitles((row) => isNeeded(row) || isSlip(row)),
      failure: listTitles(isNeeded, 'lost name'),
    });
  });
});
