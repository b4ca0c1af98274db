/**
 * `npm run package:vscode [-- FILE]`: packs the VS Code extension, by default to `build/inventory-script-<version>.vsix`, and prints
 * the path. The extension has the version of the program, and contains its build from `dist/` in the folder `server/`.
 */
import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { basename, dirname, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build } from 'esbuild';
import { licensesOf } from '../build/licenses.mjs';
import { lazyPackageNames } from './program-files.mjs';
import { findExtensionTools } from '../tools/vscode-tools.mjs';

const root = fileURLToPath(new URL('../..', import.meta.url));
const source = join(root, 'packages/vscode');
const readJson = (...path) => JSON.parse(readFileSync(join(...path), 'utf8'));
const { name, version, license, homepage, repository, bugs, keywords } = readJson(
  root,
  'package.json',
);

/**
 * Packages that the program loads on demand. Graphviz is omitted, because no command of the
 * extension draws a graph.
 */
const lazyPackages = lazyPackageNames(root).filter((id) => !id.includes('graphviz'));

const output = resolve(process.argv[2] ?? join(root, 'build', `${name}-${version}.vsix`));
const stage = mkdtempSync(join(tmpdir(), 'inventory-script-vsix-'));
try {
  copyFiles();
  await bundleCode();
  await pack();
  console.log(output);
} catch (error) {
  console.error(`package:vscode: ${error.message}`);
  process.exitCode = 1;
} finally {
  rmSync(stage, { recursive: true, force: true });
}

function copyFiles() {
  for (const file of ['README.md', 'CHANGELOG.md', 'icon.png', 'snippets.json', 'syntaxes'])
    cpSync(join(source, file), join(stage, file), { recursive: true });
  for (const file of ['LICENSE', 'docs/inventory.schema.json'])
    cpSync(join(root, file), join(stage, basename(file)));
  // The program does not use the library.
  const filter = (path) => !basename(path).startsWith('index.');
  for (const folder of ['bin', 'dist'])
    cpSync(join(root, folder), join(stage, 'server', folder), { recursive: true, filter });
  const manifest = {
    ...readJson(source, 'manifest.json'),
    version,
    license,
    homepage,
    repository,
    bugs,
    keywords,
  };
  writeFileSync(join(stage, 'package.json'), JSON.stringify(manifest, null, 2));
  writeFileSync(
    join(stage, 'server/bin/lsp.js'),
    `require('../dist/server.cjs').serveStandardStreams('${version}');\n`,
  );
  writeFileSync(join(stage, 'server/package.json'), JSON.stringify({ name, version }));
}

async function bundleCode() {
  const require = createRequire(import.meta.url);
  const { metafile } = await build({
    absWorkingDir: root,
    entryPoints: [
      { in: join(source, 'src/extension.ts'), out: 'extension' },
      ...lazyPackages.map((id) => ({
        in: require.resolve(id),
        out: `server/node_modules/${id}/index`,
      })),
    ],
    outdir: stage,
    bundle: true,
    external: ['vscode'],
    platform: 'node',
    target: 'node20.19',
    minifySyntax: true,
    minifyWhitespace: true,
    legalComments: 'none',
    metafile: true,
  });
  writeFileSync(join(stage, 'THIRD-PARTY-LICENSES.txt'), licensesOf(root, [metafile]));
}

/**
 * The marketplace only shows images with absolute URLs, so README links point to this version's
 * tag.
 */
async function pack() {
  const vsce = join(await findExtensionTools(), '@vscode/vsce/vsce');
  const base = (kind) => `${homepage.split('#')[0]}/${kind}/v${version}/packages/vscode`;
  const links = ['--baseContentUrl', base('blob'), '--baseImagesUrl', base('raw')];
  mkdirSync(dirname(output), { recursive: true });
  execFileSync(
    process.execPath,
    [vsce, 'package', '--no-dependencies', ...links, '--out', output],
    { cwd: stage, stdio: 'pipe' },
  );
}
