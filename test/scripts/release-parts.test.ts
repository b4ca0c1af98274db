/** The parts of `npm run test:release`. */
import { spawnSync } from 'node:child_process';
import { expect } from 'chai';
import { projectRoot } from '../support/ansible.js';
import { documentsOf } from '../support/ci/ci-jobs.js';

function runRelease(...words: string[]) {
  const args = ['scripts/test.mjs', '--release', ...words];
  return spawnSync(process.execPath, args, { cwd: projectRoot, encoding: 'utf8' });
}

describe('the parts of the release tests', () => {
  it('are listed, also in the workflow, each with the number of its files, which add up to all test files', () => {
    const { status, stdout } = runRelease('--list');
    expect(status).to.equal(0);
    const counts = new Map(
      [...stdout.matchAll(/^(\S+) +(\d+) files? /gm)].map(([, name, count]) => [
        name,
        Number(count),
      ]),
    );
    expect(counts.get('diff-law')).to.equal(2);
    expect([...counts.values()]).to.not.include(0);
    const [workflow] = documentsOf('.github/workflows/release.yml') as [
      { jobs: { 'release-tests': { strategy: { matrix: { part: string[] } } } } },
    ];
    expect(workflow.jobs['release-tests'].strategy.matrix.part).to.deep.equal([...counts.keys()]);
    counts.delete('other-nodes');
    const search = spawnSync(
      'find',
      ['test', 'packages', '-name', 'node_modules', '-prune', '-o', '-name', '*.test.ts', '-print'],
      { cwd: projectRoot, encoding: 'utf8' },
    );
    expect([...counts.values()].reduce((sum, count) => sum + count)).to.equal(
      search.stdout.trim().split('\n').length,
    );
  });

  it('refuse an unknown name before anything runs', () => {
    const { status, stdout, stderr } = runRelease('host', 'laws');
    expect({ status, stdout }).to.deep.equal({ status: 2, stdout: '' });
    expect(stderr).to.match(/^There is no part `laws`\. The parts are: host, /);
  });
});
