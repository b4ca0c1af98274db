/** Tasks of which each reads the result of the one before. */
import { expect } from 'chai';
import { runCommandLine } from '../../support/command-line.js';
import { memorySystem } from '../../support/memory-system.js';

describe('a chain of 300 results', () => {
  it('is followed to its limit, and leaves a doubt', async () => {
    const links = Array.from(
      { length: 300 },
      (_, index) => `    - {command: "next {{ step${index}.rc }}", register: step${index + 1}}\n`,
    );
    const site = `- hosts: all\n  tasks:\n    - {command: start, register: step0}\n${links.join('')}    - command: "last {{ step300.rc }} {{ port > 0 }}"\n`;
    const project = (folder: string, port: number) => ({
      [`${folder}/inventory.yaml`]: `hosts: [{name: web1, vars: {port: ${port}}}]`,
      [`${folder}/site.yml`]: site,
    });
    const system = memorySystem({ ...project('/old', 80), ...project('/new', 81) });
    const { exitCode, stdout } = await runCommandLine(system, ['diff', '/old', '/new', '--tasks']);
    expect(exitCode, stdout).to.equal(1);
    expect(stdout).to.include('command may change on web1').and.include('may read `port`');
  });
});
