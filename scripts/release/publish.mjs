/**
 * `node scripts/release/publish.mjs npm|github TAG [--yes]`: publishes the files in `build/release` of the working directory, after checking
 * the tag, the changelog and the checksums. Without `--yes`, it only prints the command. The release workflow runs it.
 */
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { sha256 } from './artefacts/common.mjs';
import { changesOf } from './changelog.mjs';

const folder = './build/release';
const [target, tag, confirmation] = process.argv.slice(2);

try {
  if (!['npm', 'github'].includes(target) || tag === undefined)
    throw new Error('usage: node scripts/release/publish.mjs npm|github TAG [--yes]');
  const { name, version } = JSON.parse(readFileSync('package.json', 'utf8'));
  const notes = changesOf(readFileSync('CHANGELOG.md', 'utf8'), version);
  if (tag !== `v${version}` || notes === '')
    throw new Error(
      `${tag} does not match package.json and CHANGELOG.md; create tags with \`npm run release\``,
    );
  const files = verifiedFiles();
  const [program, ...args] =
    target === 'npm'
      ? ['npm', 'publish', `${folder}/${name}-${version}.tgz`, '--provenance', '--access', 'public']
      : [
          'gh',
          'release',
          'create',
          tag,
          '--verify-tag',
          '--title',
          tag,
          '--notes-file',
          '-',
          ...files,
        ];
  if (confirmation === '--yes')
    execFileSync(program, args, {
      input: target === 'github' ? notes : '',
      stdio: ['pipe', 'inherit', 'inherit'],
    });
  else console.log(`with --yes, this runs: ${program} ${args.join(' ')}`);
} catch (error) {
  console.error(`publish: ${error.message}`);
  process.exitCode = 1;
}

/** Verifies the checksums, and returns the paths of `SHA256SUMS` and of the files that it lists. */
function verifiedFiles() {
  const list = `${folder}/SHA256SUMS`;
  const paths = readFileSync(list, 'utf8')
    .trim()
    .split('\n')
    .map((line) => {
      const [digest, file] = line.split('  ');
      if (sha256(`${folder}/${file}`) !== digest)
        throw new Error(
          `${file} does not match its checksum; run \`npm run package -- all\` again`,
        );
      return `${folder}/${file}`;
    });
  return [list, ...paths];
}
