/**
 * The package for npm. It is packed from a copy, so that it has no install scripts and packing
 * never rebuilds `dist/`.
 */
import { cpSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { manifest, root, run, withScratch } from './common.mjs';

const developmentFields = ['scripts', 'devDependencies', 'workspaces'];

/** Writes the tarball to the folder `release` and returns its path. */
export function buildNpmPackage({ release }) {
  return withScratch(release, async (scratch) => {
    const included = manifest.files.filter((path) => !path.startsWith('!'));
    for (const path of [...included, 'README.md', 'LICENSE'])
      cpSync(join(root, path), join(scratch, path), { recursive: true, verbatimSymlinks: true });
    const fields = Object.entries(manifest).filter(([name]) => !developmentFields.includes(name));
    writeFileSync(
      join(scratch, 'package.json'),
      `${JSON.stringify(Object.fromEntries(fields), null, 2)}\n`,
    );
    await run('npm', ['pack', '--pack-destination', release], { cwd: scratch });
    return join(release, `${manifest.name}-${manifest.version}.tgz`);
  });
}
