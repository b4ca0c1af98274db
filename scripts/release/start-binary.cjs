/**
 * The first script of the standalone binary. The binary carries the files of the npm package as
 * assets, and these hooks let `require` find them. A run then compiles only the parts that it
 * needs, and Node.js keeps their compiled code as it does for the npm package.
 */
'use strict';
const { createRequire, registerHooks } = require('node:module');
const path = require('node:path');
const { getAsset, getAssetKeys } = require('node:sea');
const { pathToFileURL } = require('node:url');

// The parts seem to lie beside the binary.
const folder = path.dirname(process.execPath);
const assets = new Set(getAssetKeys());
const assetsByUrl = new Map();

registerHooks({
  resolve(specifier, context, next) {
    const name = specifier.startsWith(`${folder}/`)
      ? specifier.slice(folder.length + 1)
      : specifier.replace(/^\.\//, '');
    if (!assets.has(name)) return next(specifier, context);
    const url = pathToFileURL(path.join(folder, name)).href;
    assetsByUrl.set(url, name);
    return { url, format: 'commonjs', shortCircuit: true };
  },
  load(url, context, next) {
    const name = assetsByUrl.get(url);
    if (name === undefined) return next(url, context);
    return { source: getAsset(name, 'utf8'), format: 'commonjs', shortCircuit: true };
  },
});

// An inventory next to the wrapper, or next to a link to it, is the default.
process.argv[1] = process.env.INVENTORY_SCRIPT_CALLED_AS ?? process.execPath;
createRequire(process.execPath)('./cli.cjs');
