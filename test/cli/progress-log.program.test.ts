/** Without a terminal, a long review prints a line every half minute. */
import { spawnSync, type SpawnSyncReturns } from 'node:child_process';
import { join } from 'node:path';
import { expect } from 'chai';
import { projectRoot, tool } from '../support/ansible.js';
import { testRepository } from '../support/repository.js';

const withFastClock = {
  NODE_OPTIONS: `--require ${JSON.stringify(join(projectRoot, 'test/support/fast-clock.cjs'))}`,
};
const progress =
  'inventory-script: running for 30 s, 0 files read\ninventory-script: running for 60 s, 0 files read\n';

function runNode(args: readonly string[], env: NodeJS.ProcessEnv): SpawnSyncReturns<string> {
  const repository = testRepository({ 'inventory.yaml': 'hosts: [{name: web1}]\n' });
  repository.commit({ 'inventory.yaml': 'hosts: [{name: web1}, {name: web2}]\n' });
  return spawnSync(process.execPath, args, {
    cwd: repository.root,
    env: { ...process.env, ...env },
    encoding: 'utf8',
  });
}

describe('progress without a terminal', () => {
  it('is a line on standard error every half minute of a review', () => {
    const { status, stdout, stderr } = runNode([tool, 'diff', 'HEAD~1'], withFastClock);
    expect({ status, stderr }).to.deep.equal({ status: 1, stderr: progress });
    expect(stdout).to.include('web2').and.not.include('running for');
  });

  it('is not shown by other commands', () => {
    expect(runNode([tool, 'hosts'], withFastClock)).to.include({ status: 0, stderr: '' });
  });

  it('reaches the log of a CI job, which collects the other messages', () => {
    const env = { ...withFastClock, INPUT_BASE: 'HEAD~1', INPUT_COMMENT: 'true' };
    const result = runNode([join(projectRoot, 'scripts/action/check.mjs')], env);
    expect(result).to.include({ status: 0, stdout: '', stderr: progress });
  });
});
