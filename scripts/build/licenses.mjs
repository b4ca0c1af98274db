/** Collects the licences that must be shipped with bundled packages. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

/**
 * The licence texts of every package that has a file in one of the bundles. Paths in `metafiles`
 * are relative to `root`.
 */
export function licensesOf(root, metafiles) {
  const folders = new Set();
  for (const { inputs } of metafiles) {
    for (const path of Object.keys(inputs)) {
      const match = /^(?:.*\/)?node_modules\/(?:@[^/]+\/)?[^/]+/.exec(path);
      if (match) folders.add(match[0]);
    }
  }
  const texts = [...folders].sort().map((folder) => {
    const { name, version, license } = JSON.parse(
      readFileSync(join(root, folder, 'package.json'), 'utf8'),
    );
    const file = [
      'LICENSE',
      'LICENSE.md',
      'LICENSE.txt',
      'license',
      'license.md',
      'LICENCE',
      'LICENSE-MIT',
      'LICENSE-MIT.txt',
      'License.txt',
    ]
      .map((fileName) => join(root, folder, fileName))
      // Some packages of AWS's SDK omit the text that the others have.
      .concat(name.startsWith('@aws-sdk/') ? join(root, folder, '../core/LICENSE') : [])
      .find((path) => existsSync(path));
    if (file === undefined) throw new Error(`no licence text found in ${folder}`);
    return `${name} ${version} (${license})\n\n${readFileSync(file, 'utf8').trim()}\n`;
  });
  return texts.join(`\n${'-'.repeat(78)}\n\n`);
}
