/** The script that repeats the trials of the gate, on a small history and with programs that are made to fail. */
import { expect } from 'chai';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { runTrials, type Trial } from '../../scripts/trials/run-trials.js';
import { testRepository, writeFiles } from '../support/repository.js';
import { temporaryFolder } from '../support/temporary-folder.js';

describe('the script of the trials', () => {
  const clones = temporaryFolder('clones');
  const program = fileURLToPath(new URL('../../bin/inventory-script', import.meta.url));

  before(() => {
    const repository = testRepository({
      'inventory.yaml': 'hosts:\n  - {name: web1, vars: {max_clients: 5}}\n',
      'site.yml': '- hosts: all\n  roles: [web]\n',
    });
    const messages = { slip: '{{ max_client }}', fix: '{{ max_clients }}', edit: 'hello' };
    for (const [tag, message] of Object.entries(messages)) {
      repository.commit({ 'roles/web/tasks/main.yml': `- debug: {msg: "${message}"}\n` });
      repository.git('tag', tag);
    }
    repository.git('clone', '--bare', '.', join(clones, 'acme+bare/repo'));
    repository.git('clone', '.', join(clones, 'acme+site'));
  });

  function run(trial: Pick<Trial, 'mode' | 'list'> & Partial<Trial>): {
    isComplete: boolean;
    lines: readonly string[];
  } {
    const lines: string[] = [];
    const isComplete = runTrials({ words: [], program, clones, ...trial }, (line) => {
      lines.push(line);
    });
    return { isComplete, lines };
  }

  it('counts a revert as caught only if the gate names the variable', () => {
    const list = 'acme/bare fix max_client\nacme/site fix max\nacme/site edit max_clients\n';
    const { isComplete, lines } = run({ mode: 'fixes', list });
    expect(isComplete).to.equal(true);
    expect(lines.filter((line) => !line.startsWith(' '))).to.deep.equal([
      'caught: acme/bare fix max_client',
      'stopped without the name: acme/site fix max',
      'missed: acme/site edit max_clients',
      'Of 3: caught 1, stopped without the name 1, missed 1, exit code 2 0, crashed 0, not run 0',
    ]);
  });

  it('reviews the ordinary commits that the words select', () => {
    const list = '# acme/site\nacme/site slip\nacme/site edit\nacme/bare edit\n';
    const { lines } = run({ mode: 'ordinary', list, words: ['site'] });
    expect(lines).to.include.members(['stopped: acme/site slip', 'passed: acme/site edit']);
    expect(lines.at(-1)).to.contain('Of 2: stopped 1, passed 1,');
  });

  it('counts all reads of a project as new', () => {
    const { lines } = run({ mode: 'quiet', list: 'acme/site slip\nacme/site fix\n' });
    expect(lines[0]).to.equal('warned: acme/site slip');
    expect(lines[1]).to.match(/roles\/web\/tasks\/main\.yml:1.* max_client$/);
    expect(lines).to.include('quiet: acme/site fix');
  });

  for (const [outcome, script, row] of [
    ['crashed', 'exit 1', 'acme/site edit'],
    ['exit code 2', 'exit 2', 'acme/site edit'],
    ['not run', 'exit 0', 'acme/absent edit'],
  ] as const)
    it(`reports "${outcome}" instead of a verdict`, () => {
      const folder = temporaryFolder('program');
      writeFiles(folder, { program: `#!/bin/sh\n${script}\n` });
      const result = run({ mode: 'ordinary', list: row, program: join(folder, 'program') });
      expect(result.isComplete).to.equal(false);
      expect(result.lines[0]).to.equal(`${outcome}: ${row}`);
    });
});
