/**
 * One random slip in a valid project, with `ansible-playbook --syntax-check` of each core as the judge. We never refuse what it
 * accepts, and find nine tenths of what it refuses, apart from unknown modules. `SLIP_CASES` sets their number, and `SEED` the first seed.
 */
import { expect } from 'chai';
import { ansibleVersions, type Ansible } from '../../../support/ansible.js';
import { askBoth } from '../../../support/analysis/refusals.js';
import { makeSlip, otherFiles, validProject } from '../../../support/analysis/slips.js';

const slipCount = Number(process.env.SLIP_CASES ?? 10);
const firstSeed = Number(process.env.SEED ?? 1);

async function judgeSlips(ansible: Ansible): Promise<void> {
  const valid = await askBoth(ansible, { ...validProject, ...otherFiles });
  expect(valid).to.deep.equal({ error: undefined, ours: 'accepted', reasons: [] });
  const wrong: string[] = [];
  const missed: string[] = [];
  const counts = { accepted: 0, refused: 0, unread: 0, 'unknown module': 0 };
  for (let seed = firstSeed; seed < firstSeed + slipCount; seed++) {
    const { description, files } = makeSlip(seed);
    const { error, ours, reasons } = await askBoth(ansible, { ...files, ...otherFiles });
    if (error === undefined && ours !== 'accepted') wrong.push(`${description}: ${reasons.join()}`);
    else if (error === undefined || ours !== 'accepted') counts[ours]++;
    else if (error.includes("couldn't resolve module")) counts['unknown module']++;
    else missed.push(`${description}: ${/ERROR.*/.exec(error)?.[0] ?? error}`);
  }
  const summary = { ...counts, missed: missed.length, wrong: wrong.length };
  console.log([`      ${ansible.label}: ${JSON.stringify(summary)}`, ...missed].join('\n'));
  expect(wrong).to.deep.equal([]);
  // Among a few slips, a single miss may be more than a tenth.
  const allowed = Math.max(1, (counts.refused + counts.unread + missed.length) / 10);
  expect(missed.length, missed.join('\n')).to.be.at.most(allowed);
}

describe('a slip in a playbook', () => {
  it('is refused by us only if Ansible refuses it, and nearly always then', async function () {
    const versions = await ansibleVersions();
    expect(versions).to.not.be.empty;
    for (const ansible of versions) await judgeSlips(ansible);
  });
});
