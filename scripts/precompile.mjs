/**
 * `precompile.mjs ROOT DIGEST`: runs common commands on the examples, and saves the code that V8
 * compiled for them in `dist/compiled/`, where `bin/inventory-script` and `src/cache/code-cache.ts`
 * look for it. The code is valid only for this build digest and this version of Node.js.
 */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import Module, { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { Script } from 'node:vm';
import { at, writeIfChanged } from './build-files.mjs';

const digest = process.argv[3];
const require = createRequire(at('dist/cli.cjs'));
const hostsByExample = {
  'examples/inventory/richt.yaml': 'gena',
  'examples/company/network/production': 'bastion.prod.example.org',
  'examples/company/web/staging': 'web.stg.example.org',
};
const commandLines = Object.entries(hostsByExample).flatMap(([example, host]) =>
  [['--list'], ['--host', host], ['validate'], ['explain', host]].map((args) => [
    at(example),
    ...args,
  ]),
);
// Cached runs come last, so that the program's parts are first loaded with the cache off.
const cachedLines = [commandLines[0], commandLines[0], commandLines[1]];
const cacheFolder = mkdtempSync(join(tmpdir(), 'inventory-script-'));
process.on('exit', () => rmSync(cacheFolder, { recursive: true, force: true }));
const scripts = new Map();
// The code of `hot.cjs` is taken after the first `--list`: every run pays for loading any more.
let hotCode;

require.extensions['.cjs'] = (module, path) => {
  const script =
    scripts.get(basename(path)) ??
    new Script(Module.wrap(readFileSync(path, 'utf8')), { filename: path });
  if (dirname(path) === at('dist')) scripts.set(basename(path), script);
  script.runInThisContext()(module.exports, createRequire(path), module, path, dirname(path));
};

// The program runs when it is loaded, and has finished when the event loop is empty.
process.on('beforeExit', () => {
  hotCode ??= scripts.get('hot.cjs')?.createCachedData();
  if (commandLines.length === 0)
    Object.assign(process.env, {
      INVENTORY_SCRIPT_CACHE: '1',
      INVENTORY_SCRIPT_CACHE_DIR: cacheFolder,
    });
  const args = commandLines.shift() ?? cachedLines.shift();
  if (args === undefined) {
    save();
    return;
  }
  process.argv = [process.execPath, at('bin/inventory-script'), ...args];
  Reflect.deleteProperty(require.cache, require.resolve('./cli.cjs'));
  globalThis.setImmediate(() => require('./cli.cjs'));
});

function save() {
  const runtime = `${process.version}-${process.arch}`;
  for (const [name, script] of scripts) {
    const code = name === 'hot.cjs' ? hotCode : script.createCachedData();
    if (name === 'cli.cjs')
      writeIfChanged(
        at(`dist/compiled/cli-${runtime}.bin`),
        Buffer.concat([readFileSync(at('dist', name)), code]),
      );
    else writeIfChanged(at(`dist/compiled/${digest}-${runtime}/${name}.bin`), code);
  }
}
