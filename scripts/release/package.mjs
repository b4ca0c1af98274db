/**
 * `npm run package`: builds the artefacts of a release (see `usage`) from `dist/`, and prints the path and size of each.
 * Exit codes: 2 for incorrect usage, 3 if a program or package that the build needs is not available.
 */
import { mkdirSync, readdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { architectures, buildBinary, nodeFor, wrapperFor } from './artefacts/binary.mjs';
import { buildCollection } from './artefacts/collection.mjs';
import { manifest, root, run, sha256, Unavailable } from './artefacts/common.mjs';
import { findComponents, licencesText, sbomText } from './artefacts/components.mjs';
import { buildArchive, buildDeb, buildRpm } from './artefacts/linux-packages.mjs';
import { buildNpmPackage } from './artefacts/npm-package.mjs';
import { buildWheel } from './artefacts/wheel.mjs';
import { listProgramFiles } from './program-files.mjs';

const usage = `usage: npm run package -- [FORMAT …] [--arch x64|arm64] [--out DIR] [--cache DIR] [--uncompressed]

  FORMAT          binary (default), wheel, archive, deb, rpm, sbom, npm, vsix, collection, or all
  --arch          build for one architecture instead of both
  --out           output folder (default: build); all formats except binary go to DIR/release
  --cache         download folder for Node.js (default: .cache/package)
  --uncompressed  skip compression for wheel, archive, deb and rpm (much faster)`;

const binaryFormats = {
  wheel: buildWheel,
  archive: buildArchive,
  deb: buildDeb,
  rpm: buildRpm,
  sbom: buildSbom,
};
const portableFormats = { npm: buildNpmPackage, vsix: buildExtension, collection: buildCollection };
const allFormats = ['binary', ...Object.keys(binaryFormats), ...Object.keys(portableFormats)];

try {
  const options = readOptions();
  // Installed files must be readable by all users.
  process.umask(0o022);
  mkdirSync(options.release, { recursive: true });
  removeOtherVersions(options.release);
  if (options.formats.some((format) => !(format in portableFormats))) await buildForLinux(options);
  await buildFormats(portableFormats, options);
  writeChecksums(options.release);
} catch (error) {
  if (!(error instanceof Unavailable)) throw error;
  console.error(`package: ${error.message}`);
  process.exitCode = 3;
}

function readOptions() {
  try {
    const { values, positionals } = parseArgs({
      allowPositionals: true,
      options: {
        arch: { type: 'string', multiple: true, default: architectures },
        out: { type: 'string', default: join(root, 'build') },
        cache: { type: 'string' },
        uncompressed: { type: 'boolean' },
      },
    });
    const formats = positionals.flatMap((format) => (format === 'all' ? allFormats : format));
    for (const format of formats)
      if (!allFormats.includes(format)) throw new Error(`unknown format \`${format}\``);
    for (const arch of values.arch)
      if (!architectures.includes(arch)) throw new Error(`unknown architecture \`${arch}\``);
    return {
      formats: formats.length === 0 ? ['binary'] : formats,
      architectures: values.arch,
      out: resolve(values.out),
      release: resolve(values.out, 'release'),
      cache: values.cache && resolve(values.cache),
      uncompressed: values.uncompressed,
    };
  } catch (error) {
    console.error(`package: ${error.message}\n${usage}`);
    return process.exit(2);
  }
}

async function buildForLinux(options) {
  if (process.platform !== 'linux' || !architectures.includes(process.arch))
    throw new Unavailable(
      `expected Linux on x64 or arm64, got ${process.platform}-${process.arch}`,
    );
  const node = await nodeFor(process.arch, options.cache);
  const { files, metafile } = await listProgramFiles(root);
  const components = await findComponents(metafile, node);
  writeFileSync(join(options.out, 'inventory-script'), wrapperFor(''), { mode: 0o755 });
  writeFileSync(join(options.out, 'LICENSES.txt'), licencesText(components));
  for (const arch of options.architectures) {
    const binary = await buildBinary(files, { ...options, arch });
    report(binary);
    await buildFormats(binaryFormats, { ...options, arch, binary, components });
  }
}

async function buildFormats(builders, options) {
  for (const [format, build] of Object.entries(builders))
    if (options.formats.includes(format)) report(await build(options));
}

function buildSbom({ arch, release, binary, components }) {
  const path = join(release, `${manifest.name}-${manifest.version}-linux-${arch}.cdx.json`);
  writeFileSync(path, sbomText(components, binary));
  return path;
}

async function buildExtension({ release }) {
  const path = join(release, `${manifest.name}-${manifest.version}.vsix`);
  await run(process.execPath, [join(root, 'scripts/release/package-vscode.mjs'), path]);
  return path;
}

function artefactsIn(release) {
  return readdirSync(release)
    .filter((file) => /^inventory[-_]script[-_]/.test(file))
    .sort();
}

function removeOtherVersions(release) {
  for (const file of artefactsIn(release))
    if (/\d+\.\d+\.\d+/.exec(file)?.[0] !== manifest.version) rmSync(join(release, file));
}

function writeChecksums(release) {
  const lines = artefactsIn(release).map((file) => `${sha256(join(release, file))}  ${file}\n`);
  writeFileSync(join(release, 'SHA256SUMS'), lines.join(''));
}

function report(path) {
  console.log(`${(statSync(path).size / 1e6).toFixed(2).padStart(7)} MB  ${path}`);
}
