/** What a test run prints while it runs, and at its end. */
import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { projectRoot, temporaryFolder } from '../support/ansible.js';

function runMocha(cwd: string, mode: string, reporterOptions: string) {
  return spawnSync(
    process.execPath,
    [
      join(projectRoot, 'node_modules/mocha/bin/mocha.js'),
      `--reporter=${join(projectRoot, 'scripts/progress-reporter.mjs')}`,
      `--reporter-option=${reporterOptions}`,
      '--jobs=2',
      '--no-color',
      mode,
      '*.cjs',
    ],
    { cwd, encoding: 'utf8' },
  );
}

describe('the reporter of a test run', () => {
  for (const mode of ['--parallel', '--no-parallel'])
    it(`shows progress, failed and skipped tests and a summary, but no other title, with ${mode}`, () => {
      const cwd = temporaryFolder('reporter');
      writeFileSync(join(cwd, 'a.cjs'), "it('holds', () => {}); it.skip('waits');");
      writeFileSync(join(cwd, 'b.cjs'), "it('breaks', () => { throw new Error('the reason'); });");
      const { status, stdout } = runMocha(cwd, mode, 'files=2');
      expect(status).to.equal(1);
      expect(stdout).to.match(/^ {2}file 2 of 2, after \d+ s$/m);
      expect(stdout).to.include('  failed: breaks\n').and.include('  skipped: waits\n');
      expect(stdout).to.match(/^ {2}1 passing \(.*\)\n {2}1 pending\n {2}1 failing$/m);
      expect(stdout).to.include('the reason').and.not.include('holds');
    });

  it('shows progress before the first file has ended', () => {
    const cwd = temporaryFolder('reporter');
    writeFileSync(join(cwd, 'a.cjs'), "it('waits', (done) => { setTimeout(done, 50); });");
    const { status, stdout } = runMocha(cwd, '--parallel', 'files=1,interval=0.01');
    expect(status).to.equal(0);
    expect(stdout).to.match(/^ {2}file 0 of 1, after \d+ s$/m);
  });
});
