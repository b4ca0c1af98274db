/** A tag may include a tag that its pattern demands, so that its `group_vars` can win. */
import { expect } from 'chai';
import { runCommandLine } from '../../support/command-line.js';
import { memorySystem } from '../../support/memory-system.js';

const run = (inventory: string, files: Readonly<Record<string, string>>, line: string) =>
  runCommandLine(
    memorySystem({ ...files, '/p/inventory.yaml': inventory }, { cwd: '/p' }),
    line.split(' '),
  );

describe('a tag that matches a part of a nested tag', () => {
  const files = { '/p/group_vars/web.yml': 'a: 1\n', '/p/group_vars/part.yml': 'a: 2\n' };
  const withPart = (fields: string, more = ''): string =>
    `tags:\n  linux: {}\n  eu: {hosts: [w1, x]}\n  web: {order: 1, includes: [linux], hosts: [w1, w2]}\n  part: {order: 2, ${fields}}\n${more}hosts: [{name: w1}, {name: w2}, {name: x}, {name: y}]\n`;

  it('gets a warning, until it includes that tag', async () => {
    const before = await run(withPart('match: "web:&eu"'), files, 'lint');
    expect(before.stderr).to.match(/add `web` to the `includes` of `part`.*\[lint\/shallow-match]/);
    const cured = withPart('match: "web:&eu", includes: [web]');
    expect((await run(cured, files, 'lint')).stderr).not.to.include('lint/shallow-match');
    expect((await run(cured, files, 'get w1 a')).stdout).to.equal('2\n');
  });

  it('passes the hosts that it lists on to other patterns, also below a second such tag', async () => {
    const more = `  inner: {order: 3, match: "part:&eu", includes: [part], hosts: [y]}\n  copy: {match: web}\n`;
    const inventory = withPart('match: "web:&eu", includes: [web], hosts: [x]', more);
    const { stdout } = await run(inventory, {}, '--list');
    expect(JSON.parse(stdout)).to.deep.nested.include({ 'copy.hosts': ['w1', 'w2', 'x', 'y'] });
  });

  it('cannot include a tag that its pattern does not demand', async () => {
    for (const pattern of ['web:eu', 'eu:!web', 'linux:&eu']) {
      const { stderr } = await run(withPart(`match: "${pattern}", includes: [web]`), {}, '--list');
      expect(stderr, pattern).to.include('[check/match-cycle]');
    }
  });
});
