/**
 * `npm run release -- X.Y.Z`: sets the version in manifests, changelog and documentation, runs the tests, commits and tags. If a
 * step fails, the files are restored. Nothing is pushed or published. With `--dry-run`, only checks and lists the files to change.
 * Works on the repository in the working directory. Exit codes: 1 if the release cannot be made, 2 for incorrect usage.
 */
import { execFileSync, spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { changesOf } from './changelog.mjs';

const releaseBranch = 'main';
const steps = ['build', 'docs', 'test:release', 'test:guides'];

/**
 * References to a release, as in `OWNER/inventory-script@v1.2.3`, or in `rev: v1.2.3` below the URL
 * of this repository.
 */
const pinnedVersion =
  /(inventory-script(?:\.git)?[@#/]v?|inventory-script.*\n(?:.*inputs:\n)?[\s#]*(?:rev|ref|version): v)\d+\.\d+\.\d+/g;
/** Until there is a tag, the pages name the branch. */
const pinnedBranch =
  /(inventory-script(?:\.git)?[@#/]|inventory-script.*\n(?:.*inputs:\n)?[\s#]*(?:rev|ref|version): )main\b/;

const args = process.argv.slice(2);
// npm consumes the flag if it comes before `--`.
const isDryRun = args.includes('--dry-run') || process.env.npm_config_dry_run === 'true';
const version = args.filter((arg) => arg !== '--dry-run').join(' ');
const tag = `v${version}`;

if (!/^(?:0|[1-9]\d*)(?:\.(?:0|[1-9]\d*)){2}$/.test(version)) {
  console.error(
    'release: expected a version such as 1.2.3\nusage: npm run release -- X.Y.Z [--dry-run]',
  );
  process.exit(2);
}

try {
  checkRepository();
  const edits = planEdits();
  if (isDryRun)
    console.log(`${tag} would change:\n${edits.map(({ path }) => `  ${path}`).join('\n')}`);
  else release(edits);
} catch (error) {
  console.error(`release: ${error.message}`);
  process.exitCode = 1;
}

function checkRepository() {
  const current = JSON.parse(readFileSync('package.json', 'utf8')).version;
  if (git('branch', '--show-current') !== releaseBranch)
    throw new Error(`releases are made from ${releaseBranch}; run \`git switch ${releaseBranch}\``);
  const status = git('status', '--porcelain=v2', '--branch');
  if (/^[^#]/m.test(status))
    throw new Error('the working tree has uncommitted changes; commit or remove them');
  if (/^# branch\.ab \S+ -[1-9]/m.test(status))
    throw new Error(`${releaseBranch} is behind its upstream; run \`git pull\``);
  if (git('tag', '--list', tag) !== '')
    throw new Error(`the tag ${tag} already exists; choose a higher version`);
  if (version.localeCompare(current, 'en', { numeric: true }) < 0)
    throw new Error(`${version} is lower than the current version, ${current}`);
  if (changesOf(readFileSync('CHANGELOG.md', 'utf8'), 'Unreleased') === '')
    throw new Error(
      'CHANGELOG.md has no entries below "## Unreleased"; describe the changes there',
    );
}

/** `{ path, text }` for each file that changes. */
function planEdits() {
  const patterns = [
    'package.json',
    'package-lock.json',
    'packages/*/package.json',
    '*.md',
    '*.yml',
    '*.yaml',
    ':!test',
    ':!packages/*/test/*',
  ];
  return git('ls-files', '-z', '--', ...patterns)
    .split('\0')
    .filter(Boolean)
    .flatMap((path) => {
      const original = readFileSync(path, 'utf8');
      const text = withVersion(path, original);
      return text === original ? [] : [{ path, text }];
    });
}

function withVersion(path, text) {
  if (path === 'CHANGELOG.md')
    return text.replace(
      /^## Unreleased$/m,
      `$&\n\n## ${version} - ${new Date().toISOString().slice(0, 10)}`,
    );
  if (path.endsWith('/galaxy.yml')) return text.replace(/^version: .*/m, `version: ${version}`);
  if (!path.endsWith('.json')) return withPinnedVersion(text);
  const manifest = JSON.parse(text);
  if (manifest.version === undefined) return text;
  manifest.version = version;
  for (const [folder, entry] of Object.entries(manifest.packages ?? {}))
    if (!folder.includes('node_modules/') && 'version' in entry) entry.version = version;
  return `${JSON.stringify(manifest, null, 2)}\n`;
}

function withPinnedVersion(text) {
  let pinned = text.replace(pinnedVersion, (_, prefix) => prefix + version);
  while (pinnedBranch.test(pinned)) pinned = pinned.replace(pinnedBranch, `$1v${version}`);
  return pinned;
}

function release(edits) {
  // Ctrl-C stops the running step. This process keeps running so that it can restore the files.
  process.on('SIGINT', () => undefined);
  const start = git('rev-parse', 'HEAD');
  try {
    for (const { path, text } of edits) writeFileSync(path, text);
    for (const step of steps)
      if (spawnSync('npm', ['run', step], { stdio: 'inherit' }).status !== 0)
        throw new Error(`\`npm run ${step}\` failed`);
    git('commit', '--all', '--message', `Release ${version}`);
    git('tag', '--annotate', '--message', `inventory-script ${version}`, tag);
  } catch (error) {
    git('reset', '--quiet', start);
    git('restore', '--', 'man', ...edits.map(({ path }) => path));
    throw new Error(`${error.message.trim()}; the version is unchanged`, { cause: error });
  }
  console.log(
    `Tagged ${tag}. To publish it, run: git push --atomic origin ${releaseBranch} ${tag}`,
  );
}

function git(...words) {
  return execFileSync('git', words, { encoding: 'utf8', stdio: 'pipe' }).trim();
}
