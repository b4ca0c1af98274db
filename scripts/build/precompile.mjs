/**
 * `precompile.mjs ROOT DIGEST`: runs common commands on the examples, and saves the code that V8
 * compiled for them in `dist/compiled/`, where `bin/inventory-script` and `src/cache/installed-code.ts`
 * look for it. The code is valid only for this build digest and this version of Node.js.
 */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import vm from 'node:vm';
import { fromRoot, writeIfChanged } from './build-files.mjs';

const digest = process.argv[3];
const require = createRequire(import.meta.url);
const program = require.resolve(fromRoot('bin/inventory-script'));
const hostsByExample = {
  'examples/inventory/richt.yaml': 'gena',
  'examples/company/network/production': 'bastion.prod.example.org',
  'examples/company/web/staging': 'web.stg.example.org',
};
const commandLines = Object.entries(hostsByExample).flatMap(([example, host]) =>
  [['--list'], ['--host', host], ['validate'], ['explain', host]].map((args) => [
    fromRoot(example),
    ...args,
  ]),
);
// Cached runs come last, so that the program's parts are first loaded with the cache off.
const cachedLines = [commandLines[0], commandLines[0], commandLines[1]];
const cacheFolder = mkdtempSync(join(tmpdir(), 'inventory-script-'));
process.on('exit', () => rmSync(cacheFolder, { recursive: true, force: true }));
const scripts = new Map();
// Capture the compiled code of `hot.cjs` after the first `--list`. Anything compiled later would
// only add to the load time of every run.
let hotCode;

// All runs share one script for each file, so that the script accumulates the code compiled in
// every run.
vm.Script = new Proxy(vm.Script, {
  construct(Script, [text, { filename }]) {
    const name = basename(filename);
    if (!scripts.has(name)) scripts.set(name, new Script(text, { filename }));
    return scripts.get(name);
  },
});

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
  process.argv = [process.execPath, program, ...args];
  Reflect.deleteProperty(require.cache, program);
  globalThis.setImmediate(() => require(program));
});

function save() {
  const runtime = `${process.version}-${process.arch}`;
  for (const [name, script] of scripts) {
    const code = name === 'hot.cjs' ? hotCode : script.createCachedData();
    if (name === 'cli.cjs')
      writeIfChanged(
        fromRoot(`dist/compiled/cli-${runtime}.bin`),
        Buffer.concat([readFileSync(fromRoot('dist', name)), code]),
      );
    else writeIfChanged(fromRoot(`dist/compiled/${digest}-${runtime}/${name}.bin`), code);
  }
}
