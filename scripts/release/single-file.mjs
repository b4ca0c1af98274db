/**
 * Bundles the whole program into a single CommonJS file. It includes the parts that the installed program loads from separate files
 * and the packages that it loads late. Both are still evaluated only when they are needed.
 */
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { build } from 'esbuild';
import { buildMark } from '../build/parts.mjs';
import { usageAsData } from '../build/usage-data.mjs';

/**
 * Returns the bundle's `text` and esbuild's `metafile`. Requires the schema validators, which
 * `npm run build` generates.
 */
export async function bundleSingle(root) {
  const common = {
    absWorkingDir: root,
    platform: 'node',
    target: 'node24',
    charset: 'utf8',
    legalComments: 'none',
    logLevel: 'warning',
  };
  const { outputFiles, metafile } = await build({
    ...common,
    entryPoints: ['src/cli/main.ts'],
    bundle: true,
    write: false,
    metafile: true,
    format: 'cjs',
    plugins: [inlineLazyPackages(root), await usageAsData(build, common)],
    define: {
      'import.meta.url': 'bundleUrl',
      inventoryScriptBuild: JSON.stringify(buildMark),
      inventoryScriptIsSingle: 'true',
    },
    banner: {
      js: `"use strict";const bundleUrl = require('node:url').pathToFileURL(process.execPath + '.cjs').href;`,
    },
    minifySyntax: true,
    minifyWhitespace: true,
  });
  const text = outputFiles[0].text;
  const { version } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
  const buildName = `${version} ${createHash('sha256').update(text).digest('hex')}`;
  return { text: text.replaceAll(buildMark, buildName), metafile };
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

/** Replaces `platform/lazy-package.ts`: includes the packages that its callers name, and evaluates each at its first call. */
function inlineLazyPackages(root) {
  const list = lazyPackageNames(root).map(
    (name) => `${JSON.stringify(name)}: () => require(${JSON.stringify(name)}),`,
  );
  return {
    name: 'inline-lazy-packages',
    setup({ onLoad }) {
      onLoad({ filter: /\/src\/platform\/lazy-package\.ts$/ }, () => ({
        contents: `const packages = { ${list.join(' ')} };\nexport function lazyPackage(name) {\n  let loaded;\n  return () => (loaded ??= packages[name]());\n}\n`,
        loader: 'js',
        resolveDir: join(root, 'src'),
      }));
    },
  };
}
