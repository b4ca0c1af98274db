/** The npm package as users get it: packed and installed once, then run and imported from there. */
import { execFileSync, spawnSync } from 'node:child_process';
import { readFileSync, statSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { expect } from 'chai';
import manifest from '../../package.json' with { type: 'json' };
import { projectRoot as root, temporaryFolder } from '../support/ansible.js';

/** Each part that loads late adds a few files to `dist/`. */
const maxFiles = 600;
const maxUnpackedBytes = 15e6;

const inventory = `#!/usr/bin/env inventory-script
plugin: inventory-script
include: ["more/*.yaml"]
hosts: [{name: gena}, {name: lanst, vars: {rack: [a3
  ]}}]
`;

describe('the package', function () {
  const folder = temporaryFolder('package');
  const tarball = join(folder, `release/inventory-script-${manifest.version}.tgz`);
  const installed = join(folder, 'lib/node_modules/inventory-script');
  let paths: string[] = [];

  before(() => {
    execFileSync(process.execPath, [
      join(root, 'scripts/release/package.mjs'),
      'npm',
      '--out',
      folder,
    ]);
    execFileSync(
      'npm',
      [
        'install',
        '--global',
        '--prefix',
        folder,
        '--no-audit',
        '--no-fund',
        '--prefer-offline',
        tarball,
      ],
      {
        stdio: 'pipe',
        env: { NODE_EXTRA_CA_CERTS: process.env.DOWNLOAD_CA_CERTS, ...process.env },
      },
    );
    paths = run('tar', ['-tzf', tarball])
      .trim()
      .replace(/^package\//gm, '')
      .split('\n');
    writeFileSync(join(folder, 'inventory.yaml'), inventory, { mode: 0o755 });
  });

  const run = (
    program: string,
    args: readonly string[],
    env: Readonly<Record<string, string>> = {},
  ): string =>
    execFileSync(program, [...args], {
      cwd: folder,
      encoding: 'utf8',
      env: {
        HOME: process.env.HOME,
        ...env,
        PATH: [join(folder, 'bin'), process.env.PATH].join(delimiter),
      },
    });

  it('contains the built program, the library with its types, the documents and the license', () => {
    expect(paths).to.include.members([
      'LICENSE',
      'README.md',
      'CHANGELOG.md',
      'bin/inventory-script',
      'bin/package.json',
      'dist/cli.cjs',
      'dist/index.js',
      'dist/index.d.ts',
      'dist/THIRD-PARTY-LICENSES.txt',
      'docs/format.md',
      'man/inventory-script.1',
      'docs/inventory.schema.json',
    ]);
  });

  it('contains nothing else, and stays small', () => {
    const expected = [
      /^(?:LICENSE|(?:README|CHANGELOG|SECURITY)\.md|package\.json)$/,
      /^bin\/(?:inventory-script|package\.json)$/,
      /^dist\/(?:[\w-]+\.cjs|index\.js|index\.d\.ts|THIRD-PARTY-LICENSES\.txt)$/,
      /^docs\/.+\.(?:md|svg|schema\.json)$/,
      /^examples\/(?!.*(?:\/made\/|\/\.[\w-]+\.state\.))/,
      /^man\/inventory-script\.1$/,
    ];
    expect(paths.filter((path) => !expected.some((pattern) => pattern.test(path)))).to.deep.equal(
      [],
    );
    expect(paths).to.have.length.below(maxFiles);
    expect(paths.reduce((sum, path) => sum + statSync(join(installed, path)).size, 0)).to.be.below(
      maxUnpackedBytes,
    );
  });

  it('has no install scripts, and depends only on packages that are not bundled', () => {
    const read = (path: string): string => readFileSync(join(installed, path), 'utf8');
    expect(JSON.parse(read('package.json')))
      .to.include.keys('repository', 'homepage', 'bugs', 'author')
      .and.not.have.property('scripts');
    const code = paths
      .filter((path) => /^dist\/.*js$/.test(path))
      .map(read)
      .join('');
    const unused = Object.keys(manifest.dependencies).filter(
      (name) => !new RegExp(`(?:from|\\()\\s*"${name}"`).test(code),
    );
    expect(unused, 'these belong in devDependencies').to.deep.equal([]);
  });

  it('passes a dry run of npm publish without warnings', () => {
    // No server listens at this address. The token only prevents the warning about logging in.
    const registry = [
      '--registry=http://127.0.0.1:9',
      '--//127.0.0.1:9/:_authToken=none',
      '--offline',
    ];
    const { status, stdout, stderr } = spawnSync(
      'npm',
      ['publish', tarball, '--dry-run', '--loglevel=warn', '--no-update-notifier', ...registry],
      {
        cwd: folder,
        encoding: 'utf8',
        env: { PATH: process.env.PATH, HOME: folder },
      },
    );
    expect({ status, stdout, stderr }).to.deep.equal({
      status: 0,
      stdout: `+ inventory-script@${manifest.version}\n`,
      stderr: '',
    });
  });

  it('runs from a global installation, including through a shebang and with lazily loaded packages', () => {
    expect(run('inventory-script', ['--version'])).to.match(
      /^inventory-script \d+\.\d+\.\d+ \(Node /,
    );
    const listed = JSON.parse(run(join(folder, 'inventory.yaml'), ['--list'])) as {
      all: { hosts: string[] };
      _meta: { hostvars: Record<string, object> };
    };
    expect(listed.all.hosts).to.deep.equal(['gena', 'lanst']);
    expect(listed._meta.hostvars.lanst).to.have.property('rack').that.deep.equals(['a3']);
    expect(run('inventory-script', ['show', '--format', 'yaml'])).to.include('name: lanst');
    expect(run('inventory-script', ['graph', '--format', 'svg'])).to.match(
      /^<svg [^]*lanst[^]*<\/svg>\n$/,
    );
    expect(run('inventory-script', ['--help'])).to.include('validate');
  });

  it('installs its manual where `man` looks', () => {
    const page = join(folder, 'share/man/man1/inventory-script.1');
    expect(readFileSync(page, 'utf8')).to.equal(
      readFileSync(join(root, 'man/inventory-script.1'), 'utf8'),
    );
  });

  it('can be imported as a library by a project that installs it', () => {
    const script = `
      import { everything, loadInventory, nodeSystem, resolveHosts } from 'inventory-script';
      const { value } = loadInventory(nodeSystem, ${JSON.stringify(join(folder, 'inventory.yaml'))});
      console.log(resolveHosts(value, everything).value.hosts.map((each) => each.host.name).join());
    `;
    // `lib` has the package in its `node_modules`, like a project.
    writeFileSync(join(folder, 'lib/use.mjs'), script);
    expect(run('node', ['lib/use.mjs'])).to.equal('gena,lanst\n');
    writeFileSync(
      join(folder, 'lib/use.mts'),
      `import { loadInventory, nodeSystem, type Inventory } from 'inventory-script';
      const { inventory }: { inventory: Inventory } = loadInventory(nodeSystem, 'inventory.yaml').value;
      // @ts-expect-error a path is a string
      loadInventory(nodeSystem, 5);
      export { inventory };`,
    );
    const options = [
      '--noEmit',
      '--strict',
      '--lib',
      'es2023',
      '--skipDefaultLibCheck',
      '--module',
      'nodenext',
    ];
    for (const name of ['typescript', '@typescript/native']) {
      const compiler = join(root, 'node_modules', name, 'bin/tsc');
      expect(run('node', [compiler, ...options, 'lib/use.mts']), name).to.equal('');
    }
  });
});
