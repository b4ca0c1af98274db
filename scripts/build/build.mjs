/**
 * Generates the schema validators, the catalogue of diagnostic codes, and the script and styles of the
 * HTML report. Then builds `dist/`:
 *   dist/cli.cjs                  the program that `bin/inventory-script` loads, with just enough code to answer from the cache
 *   dist/hot.cjs                  loaded to compute an answer for Ansible
 *   dist/program.cjs              loaded for the full command line
 *   dist/complete.cjs             loaded for shell completion
 *   dist/usage.cjs                loaded to distinguish commands from files: the definitions of the commands as data
 *   dist/full-parse.cjs, dist/expressions.cjs, dist/validate-sections.cjs, …  modules that are loaded only when needed (`lateModules`)
 *   dist/compiled/                the code that V8 compiles for common commands; only for this Node, so it is not published
 *   dist/built                    when the last successful build started, for `build-if-stale.mjs`
 *   dist/index.js, dist/index.d.ts  the library and its types; its dependencies are imported, not bundled
 *   dist/THIRD-PARTY-LICENSES.txt the licences of all bundled packages
 * With `SKIP_TYPES=1` it omits `index.d.ts`, which takes most of the time.
 * Prints nothing on success. On failure, prints the cause on stderr and exits with code 1.
 */
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  readdirSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { basename, join } from 'node:path';
import { common, fromRoot, importOrExplain, writeIfChanged } from './build-files.mjs';
import { buildCatalogue } from './catalogue.mjs';
import { licensesOf } from './licenses.mjs';
import { usageAsData } from './usage-data.mjs';
import { buildValidators } from './validators.mjs';

/** Placeholder for the name of the build, which is only known when all parts are built. */
const buildMark = '(the build)';

/** The modules that `src/cli/parts.ts` loads, and the file that each is built to. */
const partFiles = [
  ['src/cli/ansible/hot.ts', 'hot.cjs'],
  ['src/cli/program.ts', 'program.cjs'],
  ['src/cli/completion/complete.ts', 'complete.cjs'],
  ['src/cli/usage.ts', 'usage.cjs'],
];

try {
  const { build } = await importOrExplain('esbuild');
  buildCatalogue();
  const generated = [
    ...(await buildValidators(build)),
    ...(existsSync(fromRoot('packages/report-page')) ? [await buildPage(build)] : []),
  ];
  for (const entry of ['src/cli/main.ts', 'src/index.ts']) {
    if (!existsSync(fromRoot(entry))) throw new Error(`${entry} does not exist`);
  }
  const parts = await buildParts(build);
  const [library] = await Promise.all([
    buildLibrary(build),
    process.env.SKIP_TYPES === '1' ? undefined : buildTypes(),
  ]);
  const digest = digestOf(parts);
  const isCompiled = existsSync(
    fromRoot('dist/compiled', `${digest}-${process.version}-${process.arch}`),
  );
  if (!isCompiled) rmSync(fromRoot('dist/compiled'), { recursive: true, force: true });
  for (const { path, text } of [...nameBuild(parts, digest), ...library.outputFiles])
    writeIfChanged(path, text);
  writeIfChanged(
    fromRoot('dist/THIRD-PARTY-LICENSES.txt'),
    licensesOf(
      fromRoot(),
      [...generated, ...parts, library].map((each) => each.metafile),
    ),
  );
  if (!isCompiled) precompile(digest);
  writeFileSync(fromRoot('dist/built'), String(performance.timeOrigin));
} catch (error) {
  const isReported = Array.isArray(error.errors);
  console.error(
    `build: ${isReported ? 'the sources cannot be bundled (see above)' : error.message}`,
  );
  process.exitCode = 1;
}

/** Builds the parts of the program. The last one, `cli.cjs`, loads the others. */
async function buildParts(build) {
  const usage = existsSync(fromRoot('src/cli/usage.ts'))
    ? [await usageAsData(build, common())]
    : [];
  mkdirSync(fromRoot('dist'), { recursive: true });
  const late = await Promise.all(lateModules().map((path) => describeLate(build, path)));
  const others = { late, plugins: [loadLate(late), ...usage] };
  const parts = await Promise.all([
    ...late.map(({ path, file }) => {
      const rest = late.filter((other) => other.path !== path);
      return buildPart(build, path, file, { late: rest, plugins: [loadLate(rest), ...usage] });
    }),
    ...partFiles
      .filter(([source]) => existsSync(fromRoot(source)))
      .map(([source, file]) => buildPart(build, source, file, others)),
    buildPart(build, 'src/cli/main.ts', 'cli.cjs', others),
  ]);
  checkLate(late, parts);
  return parts;
}

/** Modules that only some runs need. Their opening comment contains `Loads late: ` and the reason. */
function lateModules() {
  return readdirSync(fromRoot('src'), { recursive: true })
    .filter((name) => name.endsWith('.ts') && !name.endsWith('.d.ts'))
    .map((name) => `src/${name.replaceAll('\\', '/')}`)
    .filter((path) => headOf(readFileSync(fromRoot(path), 'utf8')).includes('Loads late: '))
    .sort();
}

/** The opening comment of a source file. */
function headOf(text) {
  return /^\/\*\*[^]*?\*\//.exec(text)?.[0] ?? '';
}

/**
 * In the build, every export of a late module becomes a function that loads it. An export that is not a function would therefore
 * behave differently in the program and in the sources, so it is an error.
 */
function checkLate(late, parts) {
  const scratch = mkdtempSync(fromRoot('dist/late-'));
  try {
    for (const { outputFiles } of parts)
      writeFileSync(join(scratch, basename(outputFiles[0].path)), outputFiles[0].text);
    const script = `for (const file of process.argv.slice(1)) {
      for (const [name, value] of Object.entries(require(${JSON.stringify(scratch)} + '/' + file))) {
        if (typeof value !== 'function' || /^class\\b/.test(value.toString())) require('node:fs').writeSync(3, file + ' ' + name + '\\n');
      }
    }`;
    const files = late.map(({ file }) => file);
    const run = spawnSync(process.execPath, ['-e', script, ...files], {
      encoding: 'utf8',
      stdio: ['ignore', 'ignore', 'pipe', 'pipe'],
    });
    if (run.status !== 0) throw new Error(`a late module cannot be loaded\n${run.stderr}`);
    const wrong = run.output[3].split('\n').filter(Boolean);
    if (wrong.length === 0) return;
    const lines = wrong.map((line) => {
      const [file, name] = line.split(' ');
      return `${late.find((module) => module.file === file).path} exports ${name}`;
    });
    throw new Error(`late modules can only export functions\n${lines.join('\n')}`);
  } finally {
    rmSync(scratch, { recursive: true, force: true });
  }
}

/** A late module, the file that it is built to, and the names of its exports. */
async function describeLate(build, path) {
  const { metafile } = await build({
    ...common(),
    entryPoints: [fromRoot(path)],
    outfile: fromRoot('dist/late.js'),
    format: 'esm',
    packages: 'external',
  });
  const { exports } = Object.values(metafile.outputs)[0];
  return { path, file: path.replace(/^.*\/|\.ts$/g, '') + '.cjs', exports };
}

function buildPart(build, source, file, { late, plugins }) {
  return build({
    ...common(),
    entryPoints: [fromRoot(source)],
    outfile: fromRoot('dist', file),
    format: 'cjs',
    // Node reads and V8 scans ASCII faster.
    charset: 'ascii',
    plugins,
    external: late.map((each) => `./${each.file}`),
    // yargs looks up where it is installed. With this value it uses our package.json and finds no translations, so that
    // messages are the same on every machine.
    define: {
      'import.meta.url': 'bundleMeta.url',
      inventoryScriptBuild: JSON.stringify(buildMark),
      inventoryScriptIsSingle: 'false',
    },
    banner: {
      js: `"use strict";const bundleMeta = { get url() { return require('node:url').pathToFileURL(__dirname + '/node_modules/bundle.mjs').href; } };`,
    },
    minifySyntax: true,
    minifyWhitespace: true,
  });
}

/** Replaces each export of a late module with a stub that loads the module when called. */
function loadLate(late) {
  return {
    name: 'load-late',
    setup({ onLoad }) {
      for (const { path, file, exports } of late) {
        onLoad({ filter: new RegExp(`/${path.replaceAll('.', '\\.')}$`) }, () => ({
          contents: `let part;\nconst load = () => (part ??= require('./${file}'));\n${exports.map((name) => `export const ${name} = (...args) => load().${name}(...args);\n`).join('')}`,
          loader: 'js',
          resolveDir: fromRoot('src'),
        }));
      }
    },
  };
}

/** The program also works without compiled code, so a failure here does not fail the build. */
function precompile(digest) {
  spawnSync(process.execPath, [fromRoot('scripts/build/precompile.mjs'), fromRoot(), digest], {
    env: {
      INVENTORY_SCRIPT_CACHE: '0',
      TMPDIR: process.env.TMPDIR,
      NODE_DISABLE_COMPILE_CACHE: '1',
    },
    stdio: 'ignore',
  });
}

function digestOf(parts) {
  const digest = createHash('sha256');
  for (const { outputFiles } of parts) digest.update(outputFiles[0].text);
  return digest.digest('hex');
}

/** Replaces `buildMark` in the parts with the version and a digest, which identify this build in the cache. */
function nameBuild(parts, digest) {
  const { version } = JSON.parse(readFileSync(fromRoot('package.json'), 'utf8'));
  const name = `${version} ${digest}`;
  return parts.map(({ outputFiles: [{ path, text }] }) => ({
    path,
    text: text.replaceAll(buildMark, name),
  }));
}

function buildLibrary(build) {
  return build({
    ...common(),
    entryPoints: [fromRoot('src/index.ts')],
    outfile: fromRoot('dist/index.js'),
    format: 'esm',
    external: dependencies(),
  });
}

/**
 * The packages that the library imports at run time. ajv is bundled, because the validator needs
 * its internal files.
 */
function dependencies() {
  const { dependencies: all } = JSON.parse(readFileSync(fromRoot('package.json'), 'utf8'));
  return Object.keys(all).filter((name) => name !== 'ajv');
}

/** The types of the library as one file, which includes those of packages in this repository. */
async function buildTypes() {
  const [{ rollup }, { default: dts }] = await Promise.all([
    importOrExplain('rollup'),
    importOrExplain('rollup-plugin-dts'),
  ]);
  const bundle = await rollup({
    input: fromRoot('src/index.ts'),
    plugins: [
      dts({ tsconfig: fromRoot('tsconfig.build.json'), includeExternal: [/^@inventory-script\//] }),
    ],
    external: (name) => !/^[./]|^@inventory-script\//.test(name),
    onwarn: ({ message }) => {
      throw new Error(`the types cannot be built\n${message}`);
    },
  });
  const { output } = await bundle.generate({ format: 'es' });
  await bundle.close();
  writeIfChanged(fromRoot('dist/index.d.ts'), output[0].code);
}

/** Builds a module that exports the HTML report's script and style sheet as strings, for inlining in the page. */
async function buildPage(build) {
  const options = { ...common(), platform: 'browser', target: 'es2022', minify: true };
  const [code, style] = await Promise.all([
    build({
      ...options,
      entryPoints: [fromRoot('packages/report-page/src/main.tsx')],
      outfile: fromRoot('page.js'),
      format: 'iife',
      jsx: 'automatic',
      jsxImportSource: 'preact',
    }),
    build({
      ...options,
      entryPoints: [fromRoot('packages/report-page/src/page.css')],
      outfile: fromRoot('page.css'),
    }),
  ]);
  const [script, css] = [code, style].map(({ outputFiles }) => outputFiles[0].text.trim());
  if (/<\/script|<!--/i.test(script) || /<\/style/i.test(css))
    throw new Error('the script or the style sheet of the page would close its own HTML element');
  const target = fromRoot('src/report/page.generated');
  const head = '// Generated from packages/report-page by scripts/build/build.mjs. Do not edit.\n';
  writeIfChanged(
    `${target}.js`,
    `${head}export const script = ${JSON.stringify(script)};\nexport const style = ${JSON.stringify(css)};\n`,
  );
  writeIfChanged(
    `${target}.d.ts`,
    `${head}export declare const script: string;\nexport declare const style: string;\n`,
  );
  return code;
}
