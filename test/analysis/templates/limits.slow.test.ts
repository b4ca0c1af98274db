/** The limits of the engine hold for a whole command, and the output grows with the input. */
import { expect } from 'chai';
import { runCommandLine } from '../../support/command-line.js';
import { memorySystem } from '../../support/memory-system.js';

function run(vars: Record<string, unknown>, ...args: string[]) {
  const hosts = [{ name: 'web[1:300]' }];
  const system = memorySystem(
    { '/fleet/inventory.yaml': JSON.stringify({ vars, hosts }) },
    { cwd: '/fleet' },
  );
  return runCommandLine(system, args);
}

function chain(length: number, template: (previous: string) => string): Record<string, string> {
  const links = Array.from(
    { length },
    (_, index) => [`v${index + 1}`, template(`v${index}`)] as const,
  );
  return { v0: 'x', ...Object.fromEntries(links) };
}

describe('templates that take much work', () => {
  for (const [resource, costly] of [
    [
      'steps',
      '{{ inventory_hostname[:0] }}{{ ([0] * 99000) | list | list | list | list | length }}',
    ],
    ['text', '{{ (inventory_hostname * 150000) | length }}'],
  ])
    it(`use up the ${resource} of the command, while small ones are still evaluated`, async () => {
      const vars = { costly, small: '{{ inventory_hostname | upper }}' };
      const columns = ['--format', 'csv', '--columns', 'vars.costly,vars.small'];
      const rows = (await run(vars, 'hosts', '--evaluate', ...columns)).stdout
        .trimEnd()
        .split('\n');
      expect(rows[1]).to.match(/^\d+,WEB1$/);
      expect(rows[300]).to.match(/exceeds the limits.*,WEB300$/);
    });

  it('are evaluated once if all hosts give them the same values', async () => {
    const vars = { size: 99000, costly: '{{ range(size) | list | list | list | length }}' };
    const { stdout } = await run(vars, 'hosts', '--evaluate', '--where', 'costly == size');
    expect(stdout.trimEnd().split('\n')).to.have.length(300);
  });

  it('are not printed for every host if that is too much text', async () => {
    const vars = { large: { shown: "{{ {'text': ['x' * 900000] * 15, 'port': 22} }}" } };
    const columns = ['--format', 'csv', '--columns', 'vars.large.shown.port'];
    const { stdout, stderr } = await run(vars, 'hosts', '--evaluate', ...columns);
    expect(stdout.split('\n')[1]).to.equal('22');
    expect(stderr).to.include('too large to print');
  });

  it('are explained once, however many routes lead to them', async () => {
    const vars = chain(40, (name) => `{{ ${name} }}{{ ${name}_again[:0] }}`);
    for (const name of Object.keys(vars)) vars[`${name}_again`] = `{{ ${name} }}`;
    const { stdout } = await run(vars, 'explain', 'web1', 'v40', '-v');
    expect(stdout).to.include('evaluated  "x"  with');
    expect(stdout.split('\n').length).to.be.below(400);
  });

  for (const link of ['+1', '.a', '|e', '()', ' or 1', ' if 1'])
    it(`stop at a long chain of \`${link}\`, also in a branch that is not taken`, async () => {
      const vars = { s: 1, v: `{{ 1 if s else s${link.repeat(19_000)} }}` };
      const { exitCode, stdout } = await run(vars, 'explain', 'web1', 'v', '--json');
      expect(exitCode).to.equal(0);
      expect(stdout).to.include('"kind": "limit"').and.include('nested too deeply');
    });

  it('stop at text that doubles, and at a chain that is too long', async () => {
    const doubling = await run(
      chain(60, (name) => `{{ ${name} }}{{ ${name} }}`),
      'get',
      'web1',
      'v60',
      '--evaluate',
    );
    expect(doubling.stderr).to.include('exceeds the limits');
    const long = await run(
      chain(20_000, (name) => `{{ ${name} }}`),
      'get',
      'web1',
      'v20000',
      '--evaluate',
    );
    expect(long.stderr).to.include('nested too deeply');
  });
});
