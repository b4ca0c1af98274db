/**
 * The standalone binary and the collection as a Python wheel. pip puts the wrapper into `bin`, the binary into `libexec`, where no
 * PATH leads, and the collection among the packages, where Ansible looks for it. `plugin_utils/choose_program.py` in the collection and
 * `src/base/platform/wheel.ts` rely on these places.
 */
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { wrapperFor } from './binary.mjs';
import {
  linkOrCopy,
  manifest,
  root,
  run,
  sha256,
  Unavailable,
  withScratch,
  write,
} from './common.mjs';

const { name, version } = manifest;
const distribution = `${name.replaceAll('-', '_')}-${version}`;

const metadata = `Metadata-Version: 2.4
Name: ${name}
Version: ${version}
Summary: ${manifest.description}
Author: ${manifest.author}
Keywords: ${manifest.keywords.join(',')}
Project-URL: Homepage, ${manifest.homepage}
Project-URL: Issues, ${manifest.bugs.url}
License-File: LICENSES.txt
Classifier: Framework :: Ansible
Classifier: Operating System :: POSIX :: Linux
Requires-Python: >=3.9
Description-Content-Type: text/markdown

${manifest.description}

This wheel contains the program \`${name}\` and the Ansible collection \`inventory_script.core\`. Install it into the
environment of ansible-core. It does not need Node.js. [The manual](${manifest.homepage}) shows the first steps.
`;

const namespaceNote = `pip installed this collection with ${name}. \`pip uninstall ${name}\` removes both.\n`;

/** Keeps the order and the modes of the files, and gives them all one time. */
const writeZip = `
import os, sys, zipfile
path, method, *names = sys.argv[1:]
with zipfile.ZipFile(path, 'w') as archive:
    for name in names:
        entry = zipfile.ZipInfo(name)
        entry.external_attr = (0o100755 if os.stat(name).st_mode & 0o100 else 0o100644) << 16
        with open(name, 'rb') as file:
            archive.writestr(entry, file.read(), getattr(zipfile, method))
`;

/** Takes what the builders in `linux-packages.mjs` take, and returns the path of the wheel. */
export function buildWheel({ arch, out, release, uncompressed }) {
  return withScratch(out, async (tree) => {
    // Node.js 24 needs glibc 2.28, and no library that this tag does not allow.
    const tag = `py3-none-manylinux_2_28_${{ x64: 'x86_64', arm64: 'aarch64' }[arch]}`;
    const [data, info] = ['data', 'dist-info'].map((kind) => join(tree, `${distribution}.${kind}`));
    const binary = `${name}-linux-${arch}`;
    await run(process.execPath, [join(root, 'bin', name), 'collection', 'install', tree]);
    // pip removes a folder only if the wheel has a file directly in it.
    write(join(tree, 'ansible_collections/inventory_script/README.md'), namespaceNote);
    write(join(data, 'scripts', name), wrapperFor(`../libexec/${name}/`), 0o755);
    linkOrCopy(join(out, binary), join(data, 'data/libexec', name, binary));
    linkOrCopy(join(root, `man/${name}.1`), join(data, `data/share/man/man1/${name}.1`));
    write(join(info, 'licenses/LICENSES.txt'), readFileSync(join(out, 'LICENSES.txt')));
    write(join(info, 'METADATA'), metadata);
    write(
      join(info, 'WHEEL'),
      `Wheel-Version: 1.0\nGenerator: ${name}\nRoot-Is-Purelib: false\nTag: ${tag}\n`,
    );
    const wheel = join(release, `${distribution}-${tag}.whl`);
    const method = uncompressed ? 'ZIP_STORED' : 'ZIP_DEFLATED';
    await run('python3', ['-c', writeZip, wheel, method, ...writeRecord(tree)], {
      cwd: tree,
    }).catch((error) => {
      throw error.code === 'ENOENT' ? new Unavailable('the wheel needs python3') : error;
    });
    return wheel;
  });
}

/** Writes the list by which pip checks and uninstalls the files, and returns their names. */
function writeRecord(tree) {
  const record = `${distribution}.dist-info/RECORD`;
  const names = readdirSync(tree, { recursive: true })
    .filter((file) => statSync(join(tree, file)).isFile())
    .sort();
  const lines = names.map((file) => {
    const digest = Buffer.from(sha256(join(tree, file)), 'hex').toString('base64url');
    return `${file},sha256=${digest},${statSync(join(tree, file)).size}\n`;
  });
  write(join(tree, record), `${lines.join('')}${record},,\n`);
  return [...names, record];
}
