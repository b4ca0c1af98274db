/** `scripts/side-by-side.mjs` runs package scripts in parallel, and prints the output of each in one piece. */
import { spawnSync } from 'node:child_process';
import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { projectRoot, temporaryFolder } from '../support/ansible.js';

function runScripts(
  scripts: Readonly<Record<string, string>>,
  ...names: readonly string[]
): { cwd: string; status: number | null; stdout: string } {
  const cwd = temporaryFolder('scripts');
  writeFileSync(join(cwd, 'package.json'), JSON.stringify({ scripts }));
  const { status, stdout } = spawnSync(
    process.execPath,
    [join(projectRoot, 'scripts/side-by-side.mjs'), ...names],
    { cwd, encoding: 'utf8' },
  );
  return { cwd, status, stdout };
}

describe('scripts side by side', () => {
  it('run at the same time', () => {
    // Each script waits for the first step of the other.
    const meet = (ownName: string, peerName: string): string =>
      `touch ${ownName}; until test -e ${peerName}; do sleep 0.1; done; echo ${ownName}`;
    const { status, stdout } = runScripts(
      { a: meet('one', 'two'), b: meet('two', 'one') },
      'a',
      'b',
    );
    expect(status).to.equal(0);
    expect(stdout.trim().split('\n').sort()).to.deep.equal(['one', 'two']);
  });

  it('all run to completion, and failed ones are printed last, with both streams', () => {
    const { cwd, status, stdout } = runScripts(
      { bad: 'echo out; echo err >&2; exit 3', good: 'sleep 0.5; echo fine; touch done' },
      'bad',
      'good',
    );
    expect(status).to.equal(1);
    expect(stdout).to.match(/^fine\n(?:out\nerr|err\nout)\nbad failed with exit code 3\n$/);
    expect(existsSync(join(cwd, 'done'))).to.equal(true);
  });

  it('fail if they do not exist', () => {
    expect(runScripts({}, 'nothing').status).to.equal(1);
  });
});
