/**
 * Tagging and publishing, in a small repository. `npm` and `gh` are replaced by scripts that record
 * how they were called.
 */
import { spawnSync, type SpawnSyncReturns } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect } from 'chai';
import { parse } from 'yaml';
import manifest from '../../package.json' with { type: 'json' };
import { projectRoot, temporaryFolder } from '../support/ansible.js';

const json = (value: object): string => `${JSON.stringify(value, null, 2)}\n`;

function versionedFiles(version: string): Record<string, string> {
  const ref = version === '0.9.0' ? 'main' : `v${version}`;
  return {
    'package.json': json({ name: 'inventory-script', version }),
    'packages/vscode/package.json': json({ version }),
    'packages/collection/galaxy.yml': `name: core\nversion: ${version}\n`,
    'package-lock.json': json({
      version,
      packages: {
        '': { version },
        'packages/vscode': { version },
        'node_modules/other': { version: '0.9.0' },
      },
    }),
    'docs/guides/ci.md': `npm install inventory-script@${version}\nuses: a/inventory-script@v${version}\nrepo: a/inventory-script\n  rev: v${version}\nrepo: a/other\n  rev: v0.9.0\n`,
    'docs/ci.md': `remote: a/inventory-script/${ref}/gitlab.yml\n  inputs:\n    version: ${ref}\nrepo: a/other\n  rev: main\n`,
    'man/inventory-script.1': '',
  };
}

describe('a release', () => {
  let folder = '';
  const read = (path: string): string => readFileSync(join(folder, path), 'utf8');
  const release = 'node "$SCRIPTS/release.mjs"';
  const publish = 'node "$SCRIPTS/publish.mjs"';

  function shell(script: string): SpawnSyncReturns<string> {
    const PATH = [join(folder, 'build/bin'), process.env.PATH].join(':');
    return spawnSync('sh', ['-ec', script], {
      cwd: folder,
      encoding: 'utf8',
      env: { PATH, HOME: folder, SCRIPTS: join(projectRoot, 'scripts/release') },
    });
  }

  beforeEach(() => {
    folder = temporaryFolder('release');
    const files = {
      ...versionedFiles('0.9.0'),
      '.gitignore': 'build/\n',
      '.gitconfig': '[user]\nname = Anna\nemail = anna@example.org\n',
      'CHANGELOG.md': '# Changelog\n\n## Unreleased\n\n- New.\n\n## 0.9.0 - 2026-01-01\n\n- Old.\n',
      'build/bin/npm': '#!/bin/sh\necho "npm $*" >> build/calls\ntest "$2" != "$FAILING"\n',
      'build/bin/gh': '#!/bin/sh\n{ echo "gh $*"; cat; } >> build/calls\n',
      'build/calls': '',
      'build/release/inventory-script-0.9.0.tgz': 'package',
    };
    for (const [path, text] of Object.entries(files)) {
      mkdirSync(dirname(join(folder, path)), { recursive: true });
      writeFileSync(join(folder, path), text, { mode: 0o755 });
    }
    shell(
      'git init -b main; git add .; git commit -m Start; cd build/release; sha256sum *.tgz > SHA256SUMS',
    );
  });

  it('sets the version everywhere, runs the tests, commits and tags', () => {
    expect(shell(`${release} 0.10.0`)).to.include({ status: 0, stderr: '' });
    for (const [path, text] of Object.entries(versionedFiles('0.10.0')))
      expect(read(path)).to.equal(text);
    expect(read('CHANGELOG.md')).to.match(
      /## Unreleased\n\n## 0\.10\.0 - \d{4}-\d\d-\d\d\n\n- New\./,
    );
    expect(read('build/calls')).to.equal(
      'npm run build\nnpm run docs\nnpm run test:release\nnpm run test:guides\n',
    );
    expect(shell('git describe --dirty; git log --format=%s').stdout).to.equal(
      'v0.10.0\nRelease 0.10.0\nStart\n',
    );
  });

  const unchanged = [
    ['in a dry run', '', '1.0.0 --dry-run', 0, 'docs/guides/ci.md'],
    [
      'if npm took the flag for a dry run',
      'export npm_config_dry_run=true',
      '1.0.0',
      0,
      'would change',
    ],
    ['for an invalid version', '', 'v1.0', 2, 'expected a version'],
    ['for a lower version', '', '0.8.11', 1, 'lower than the current version'],
    ['if the tag exists', 'git tag v1.0.0', '1.0.0', 1, 'already exists'],
    ['on another branch', 'git switch -qc topic', '1.0.0', 1, 'git switch main'],
    ['with uncommitted files', 'touch notes', '1.0.0', 1, 'uncommitted changes'],
    [
      'behind the upstream',
      'git commit -q --allow-empty -m More; git branch ahead; git reset -q HEAD~; git branch -qu ahead',
      '1.0.0',
      1,
      'git pull',
    ],
    [
      'without changelog entries',
      'echo "## Unreleased" > CHANGELOG.md; git commit -qam Empty',
      '1.0.0',
      1,
      'no entries',
    ],
    [
      'if the tests fail',
      'export FAILING=test:release',
      '1.0.0',
      1,
      '`npm run test:release` failed',
    ],
    [
      'if the tag cannot be created',
      'git tag v1.0.0/blocked',
      '1.0.0',
      1,
      'the version is unchanged',
    ],
  ] as const;
  for (const [title, preparation, args, exitCode, message] of unchanged) {
    it(`changes nothing ${title}`, () => {
      const snapshot = '{ git status --short; git show-ref; }';
      const { status, stdout } = shell(
        `${preparation}\n${snapshot} > build/before\n${release} ${args} 2>&1`,
      );
      expect(stdout).to.include(message);
      expect(status).to.equal(exitCode);
      expect(shell(snapshot).stdout).to.equal(read('build/before'));
    });
  }

  it('is published with provenance, checksums and its section of the changelog', () => {
    expect(shell(`${publish} npm v0.9.0 --yes; ${publish} github v0.9.0 --yes`)).to.include({
      status: 0,
      stderr: '',
    });
    expect(read('build/calls').replaceAll('./build/release/', '').split('\n')).to.deep.equal([
      'npm publish inventory-script-0.9.0.tgz --provenance --access public',
      'gh release create v0.9.0 --verify-tag --title v0.9.0 --notes-file - SHA256SUMS inventory-script-0.9.0.tgz',
      '- Old.',
    ]);
  });

  it('is not published without --yes, under another tag, or with a damaged file', () => {
    expect(shell(`${publish} npm v0.9.0`).stdout).to.include('with --yes');
    expect(shell(`${publish} npm v1.0.0 --yes`).stderr).to.include('does not match package.json');
    writeFileSync(join(folder, 'build/release/inventory-script-0.9.0.tgz'), 'damaged');
    expect(shell(`${publish} npm v0.9.0 --yes`).stderr).to.include('does not match its checksum');
    expect(read('build/calls')).to.equal('');
  });
});

describe('the workflows', () => {
  const folder = join(projectRoot, '.github/workflows');
  const text = readdirSync(folder)
    .map((file) => readFileSync(join(folder, file), 'utf8'))
    .join('');

  it('run scripts that exist', () => {
    expect(manifest.scripts).to.include.keys(text.match(/(?<=run: npm run )\S+/g) ?? []);
    const paths = text.match(/(?<=run: (?:node )?)\S+\/\S+/g) ?? [];
    expect(paths).to.include('.ci/run');
    expect(paths.filter((path) => !existsSync(join(projectRoot, path)))).to.deep.equal([]);
  });

  it('publish nothing before the release tests have passed', () => {
    const { jobs } = parse(readFileSync(join(folder, 'release.yml'), 'utf8')) as {
      jobs: Record<string, { needs?: string | string[]; steps?: { run?: string }[] }>;
    };
    const listCommands = (name: string): (string | undefined)[] => [
      ...[jobs[name]?.needs ?? []].flat().flatMap(listCommands),
      ...(jobs[name]?.steps ?? []).map(({ run }) => run),
    ];
    for (const name of ['github', 'npm', 'pypi'])
      expect(listCommands(name), name).to.include.members([
        'npm run test:release -- ${{ matrix.part }}',
        'npm run package -- all',
      ]);
  });

  it('test every supported line of Node.js', () => {
    expect(/node: \[.*\]/.exec(text)?.[0].match(/[\d.]+/g)).to.deep.equal(
      manifest.engines.node.match(/[\d.]+/g),
    );
  });
});
