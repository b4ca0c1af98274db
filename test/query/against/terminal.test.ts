/** In a terminal, `explain --against` cuts long values so that their difference stays visible. */
import { expect } from 'chai';
import { withScreen } from '../../../src/cli/terminal/screen.js';
import { runCommandLine } from '../../support/command-line.js';
import { memorySystem } from '../../support/memory-system.js';

const packages = Array.from({ length: 20 }, (_, index) => `package${index}`);
const start = 'a long sentence that both hosts share, '.repeat(3);

const files = {
  '/p/inventory.yaml': 'hosts: [{name: one.example.org}, {name: two.example.org}]\n',
  '/p/host_vars/one.example.org.yml': `motd: ${start}until here\npackages: [${packages.join(', ')}, vim]\n`,
  '/p/host_vars/two.example.org.yml': `motd: ${start}but no further\npackages: [${packages.join(', ')}]\n`,
};

async function compare(...flags: readonly string[]): Promise<string> {
  const system = withScreen(memorySystem(files, { cwd: '/p' }), () => 80);
  const args = ['explain', 'one.example.org', '--against', 'two.example.org', '--no-color'];
  return (await runCommandLine(system, [...args, ...flags])).stdout;
}

describe('explain --against in a terminal', () => {
  it('shows where long texts part, and the items that only one list has', async () => {
    expect((await compare()).split('\n').slice(2, -1)).to.deep.equal([
      '  motd      < …h hosts share, until here"      host_vars/….yml:1',
      '            > …h hosts share, but no further"  host_vars/….yml:1',
      '  packages  < […, "vim"]  host_vars/….yml:2',
      '            > […]         host_vars/….yml:2',
    ]);
  });

  it('only names the variables if very many values differ, unless one is asked for', async () => {
    const limits = Array.from({ length: 50 }, (_, index) => `key${index}`);
    const varsWith = (value: number): string =>
      JSON.stringify({
        port: value,
        limits: Object.fromEntries(limits.map((key) => [key, value])),
      });
    const inventory = `hosts: [{name: a, vars: ${varsWith(1)}}, {name: b, vars: ${varsWith(2)}}]`;
    const system = withScreen(
      memorySystem({ '/p/inventory.yaml': inventory }, { cwd: '/p' }),
      () => 80,
    );
    const run = async (...path: readonly string[]): Promise<string> =>
      (await runCommandLine(system, ['explain', 'a', ...path, '--against=b', '--no-color'])).stdout;
    expect(await run())
      .to.include('51 values')
      .and.include(': limits (50), port\n');
    expect(await run('limits')).to.match(/limits\.key49 +< 1 /);
  });

  it('cuts nothing with --verbose', async () => {
    expect(await compare('-v'))
      .to.include('"package19", "vim"]')
      .and.include('host_vars/one.example.org.yml:2')
      .and.not.include('…');
  });
});
