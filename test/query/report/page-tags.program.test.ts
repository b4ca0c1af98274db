/** What the page of `report` knows about a tag. */
import { expect } from 'chai';
import { runCommandLine } from '../../support/command-line.js';
import { memorySystem } from '../../support/memory-system.js';

describe('report', () => {
  it('has the priority of the tags that set one', async () => {
    const text = 'hosts: [{name: a, tags: [x, y]}]\ntags: {x: {priority: 5}, y: {}}\n';
    const system = memorySystem({ '/inventory.yaml': text });
    const { stdout } = await runCommandLine(system, ['report', '-o', '-']);
    expect(stdout).to.include('{"name":"x","order":0,"priority":5,');
    expect(stdout).to.include('{"name":"y","order":0,"location":');
  });

  it('has the pattern of a tag', async () => {
    const text = 'hosts: [{name: a}, {name: b}]\ntags: {x: {match: [all, "!b"]}}\n';
    const system = memorySystem({ '/inventory.yaml': text });
    const { stdout } = await runCommandLine(system, ['report', '-o', '-']);
    expect(stdout).to.include('"includes":[],"patterns":["all, !b"],');
  });
});
