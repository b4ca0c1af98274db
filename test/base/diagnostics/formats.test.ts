/** Diagnostics for code scanning (SARIF) and for GitHub Actions, and the definitions that use them. */
import { expect } from 'chai';
import { diagnostic } from '../../../src/base/diagnostics/diagnostic.js';
import { renderGithub } from '../../../src/base/diagnostics/render-github.js';
import { runCommandLine } from '../../support/command-line.js';
import { memorySystem } from '../../support/memory-system.js';
import { isSarif, spanIn, unknown, warned } from '../../support/ci/sarif.js';

describe('renderGithub', () => {
  it('writes one line per diagnostic, with columns only for single-line spans', () => {
    expect(renderGithub([unknown, warned])).to.equal(
      '::error title=check/unknown-tag,file=inventory.yaml,line=2,endLine=2,col=22,endColumn=25::unknown tag `ips` in `tags` of host `😀`%0Amore.yaml:1:1: `isp` is here%0Ahelp: did you mean `isp`?\n' +
        '::warning title=check/include-order,file=inventory.yaml,line=1,endLine=2::two lines\n',
    );
  });

  it('escapes characters that would end a property or a command', () => {
    const sample = diagnostic(
      'check/unknown-tag',
      spanIn('x', 'x', 'a,b:c%.yaml'),
      '100%\n::error::no',
    );
    expect(renderGithub([sample])).to.equal(
      '::error title=check/unknown-tag,file=a%2Cb%3Ac%25.yaml,line=1,endLine=1,col=1,endColumn=2::100%25\\n::error::no\n',
    );
  });
});

describe('validate --format', () => {
  it('names no file for errors in the command line', async () => {
    const system = memorySystem({ '/net/inventory.yaml': 'hosts: []\ntags: {web: {}}\n' });
    const run = async (format: string): Promise<string> =>
      (
        await runCommandLine({ ...system, cwd: '/net' }, [
          'validate',
          '--tag',
          'wbe',
          '--format',
          format,
        ])
      ).stdout;
    expect(await run('json')).to.not.match(/"(?:file|line)"/);
    expect(await run('sarif')).to.include('"uri": "."');
    expect(await run('github')).to.match(/^::error title=resolve\/unknown-selection::unknown tag/);
  });

  const broken = 'hosts: [{name: gena, tags: [ips]}]\n';
  const files = { '/repo/fleet/inventory.yaml': broken };

  it('github prints annotations and the summary on standard output, with paths relative to the checkout', async () => {
    const system = memorySystem(files, { cwd: '/repo/fleet', env: { GITHUB_WORKSPACE: '/repo' } });
    const { exitCode, stdout, stderr } = await runCommandLine(system, [
      'validate',
      '--format',
      'github',
    ]);
    expect({ exitCode, stderr }).to.deep.equal({ exitCode: 1, stderr: '' });
    expect(stdout).to.equal(
      '::error title=check/unknown-tag,file=fleet/inventory.yaml,line=1,endLine=1,col=29,endColumn=32::unknown tag `ips` in `tags` of host `gena`\ninventory.yaml: 1 host, 0 tags, 0 services: NOT valid (1 error, 0 warnings)\n',
    );
  });

  for (const [title, more, cwd, workspace, expected] of [
    ['behind a link', {}, '/repo/current', '/repo', 'fleet/inventory.yaml'],
    ['outside a workflow', {}, '/repo', '', 'fleet/inventory.yaml'],
    ['in a workspace that is a link', {}, '/repo/fleet', '/repo/current', 'inventory.yaml'],
    ['in a checkout with a path', { '/repo/fleet/.git': '' }, '/repo', '/repo', 'inventory.yaml'],
    [
      'in a submodule',
      { '/repo/.git': '', '/repo/fleet/.git': '' },
      '/repo',
      '/repo',
      'fleet/inventory.yaml',
    ],
  ] as const)
    it(`github and sarif name a file ${title} as Git does`, async () => {
      const entries = { ...files, ...more, '/repo/current': { linkTo: '/repo/fleet' } };
      const system = memorySystem(entries, { cwd, env: { GITHUB_WORKSPACE: workspace } });
      const run = async (format: string) =>
        (await runCommandLine(system, ['validate', '/repo/current', '--format', format])).stdout;
      expect(await run('github')).to.include(`,file=${expected},`);
      expect(await run('sarif')).to.include(`"uri": "${expected}"`);
    });

  it('sarif prints one document, even if there is no inventory', async () => {
    for (const [entries, exit] of [
      [files, 1],
      [{}, 1],
      [{ '/repo/fleet/inventory.yaml': 'hosts: []\n' }, 0],
    ] as const) {
      const { exitCode, stdout, stderr } = await runCommandLine(
        memorySystem(entries, { cwd: '/repo/fleet' }),
        ['validate', '--format', 'sarif'],
      );
      expect({ exitCode, stderr }).to.deep.equal({ exitCode: exit, stderr: '' });
      expect(isSarif(JSON.parse(stdout)), stdout).to.equal(true);
    }
  });
});
