/** The files that the standalone binary carries: those of `dist/`, and the packages that they load late. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { build } from 'esbuild';

/**
 * Returns the `files`, as texts by the name under which the program requires them, and esbuild's
 * `metafile` for the packages. Requires `npm run build`.
 */
export async function listProgramFiles(root) {
  const parts = readdirSync(join(root, 'dist'))
    .filter((name) => name.endsWith('.cjs'))
    .map((name) => [name, readFileSync(join(root, 'dist', name), 'utf8')]);
  const names = lazyPackageNames(root);
  const bundles = await Promise.all(names.map((name) => bundlePackage(root, name)));
  const packages = bundles.map(({ outputFiles }, index) => [names[index], outputFiles[0].text]);
  const inputs = Object.assign({}, ...bundles.map(({ metafile }) => metafile.inputs));
  return { files: new Map([...parts, ...packages]), metafile: { inputs } };
}

function bundlePackage(root, name) {
  return build({
    absWorkingDir: root,
    stdin: { contents: `module.exports = require(${JSON.stringify(name)});`, resolveDir: root },
    bundle: true,
    write: false,
    metafile: true,
    platform: 'node',
    target: 'node24',
    format: 'cjs',
    legalComments: 'none',
    logLevel: 'warning',
    minifySyntax: true,
    minifyWhitespace: true,
  });
}

/** The names of the packages that the program loads on demand, sorted. */
export function lazyPackageNames(root) {
  const names = new Set();
  for (const name of readdirSync(join(root, 'src'), { recursive: true, encoding: 'utf8' })) {
    if (!name.endsWith('.ts')) continue;
    for (const [, packageName] of readFileSync(join(root, 'src', name), 'utf8').matchAll(
      /lazyPackage\(\s*'([^']+)'/g,
    ))
      names.add(packageName);
  }
  return [...names].sort();
}
