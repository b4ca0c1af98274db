/**
 * The standalone binary as an archive, a .deb and an .rpm, each made by the format's own tool. A builder takes
 * `{ arch, out, release, uncompressed }`, reads the binary from the folder `out`, writes to `release`, and returns the new file's path.
 */
import { mkdirSync, readdirSync, readFileSync, lstatSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { findRpm } from '../../tools/package-tools.mjs';
import { linkOrCopy, manifest, root, run, Unavailable, withScratch, write } from './common.mjs';

const { name, version } = manifest;
const summary = 'Typed and validated dynamic inventory for Ansible';
const description = manifest.description.replace(': ', ':\n');

/** The glibc version that Node.js 24 is linked against. */
const minGlibc = '2.28';

const completionFiles = {
  bash: `usr/share/bash-completion/completions/${name}`,
  fish: `usr/share/fish/vendor_completions.d/${name}.fish`,
};
const completionScripts = new Map();

/** A .tar.gz with a single folder, `inventory-script`. */
export function buildArchive({ arch, out, release, uncompressed }) {
  return withScratch(out, async (scratch) => {
    for (const file of [name, `${name}-linux-${arch}`, 'LICENSES.txt'])
      linkOrCopy(join(out, file), join(scratch, name, file));
    write(join(scratch, name, `${name}.1`), readFileSync(join(root, `man/${name}.1`)));
    const archive = join(
      release,
      `${name}-${version}-linux-${arch}.tar${uncompressed ? '' : '.gz'}`,
    );
    await run('tar', ['--owner=0', '--group=0', '--sort=name', '-caf', archive, name], {
      cwd: scratch,
    });
    return archive;
  });
}

/** The package for Debian and Ubuntu. */
export function buildDeb({ arch, out, release, uncompressed }) {
  return withScratch(out, async (scratch) => {
    const tree = join(scratch, 'tree');
    await stageFiles(tree, { arch, out, zshFolder: 'vendor-completions' });
    const debianArch = { x64: 'amd64', arm64: 'arm64' }[arch];
    const bytes = readdirSync(tree, { recursive: true }).reduce(
      (sum, path) => sum + lstatSync(join(tree, path)).size,
      0,
    );
    write(
      join(tree, 'DEBIAN/control'),
      `Package: ${name}
Version: ${version}-1
Architecture: ${debianArch}
Maintainer: ${manifest.author}
Installed-Size: ${Math.ceil(bytes / 1024)}
Depends: libc6 (>= ${minGlibc}), libstdc++6
Suggests: ansible-core, git
Section: admin
Priority: optional
Homepage: ${manifest.homepage}
Description: ${summary}
${description.replace(/^/gm, ' ')}
`,
    );
    const deb = join(release, `${name}_${version}-1_${debianArch}.deb`);
    await run('dpkg-deb', [
      '--root-owner-group',
      uncompressed ? '-Znone' : '-Zgzip',
      '--build',
      tree,
      deb,
    ]).catch((error) => {
      throw error.code === 'ENOENT'
        ? new Unavailable('dpkg-deb is not on the PATH; install dpkg')
        : error;
    });
    return deb;
  });
}

/** The package for Fedora, RHEL and SUSE. */
export function buildRpm({ arch, out, release, uncompressed }) {
  return withScratch(out, async (scratch) => {
    const { command, env } = await findRpm('rpmbuild').catch((error) => {
      throw new Unavailable(`rpmbuild is not on the PATH; install rpm-build (${error.message})`);
    });
    await stageFiles(join(scratch, 'tree'), { arch, out, zshFolder: 'site-functions' });
    const rpmArch = { x64: 'x86_64', arm64: 'aarch64' }[arch];
    const file = `${name}-${version}-1.${rpmArch}.rpm`;
    const macros = {
      _topdir: scratch,
      _dbpath: join(scratch, 'database'),
      _rpmdir: release,
      _rpmfilename: file,
      _buildhost: 'localhost',
      _binary_payload: uncompressed ? 'w0.ufdio' : 'w6.gzdio',
      _build_id_links: 'none',
      // Stripping the binary would damage the program inside it.
      __os_install_post: '%{nil}',
      debug_package: '%{nil}',
    };
    write(join(scratch, 'package.spec'), rpmSpec);
    const defines = Object.entries(macros).flatMap((macro) => ['--define', macro.join(' ')]);
    await run(command, ['-bb', '--target', `${rpmArch}-linux`, ...defines, 'package.spec'], {
      cwd: scratch,
      env: { ...process.env, ...env },
    });
    return join(release, file);
  });
}

const rpmSpec = `Name: ${name}
Version: ${version}
Release: 1
Summary: ${summary}
License: ${manifest.license}
URL: ${manifest.homepage}
AutoReqProv: no
Requires: libc.so.6(GLIBC_${minGlibc})(64bit), libstdc++.so.6()(64bit), /bin/sh, coreutils, sed

%description
${description}

%install
mkdir -p "%{buildroot}"
cp -al "%{_topdir}/tree/usr" "%{buildroot}"

%files
%defattr(-,root,root,-)
/usr/bin/${name}
/usr/lib/${name}
/usr/share/doc/${name}
/usr/share/man/man1/${name}.1.gz
/usr/share/zsh/site-functions/_${name}
/${completionFiles.bash}
/${completionFiles.fish}
`;

/** Creates the files that a package installs, below `tree`. */
async function stageFiles(tree, { arch, out, zshFolder }) {
  for (const file of [name, `${name}-linux-${arch}`])
    linkOrCopy(join(out, file), join(tree, 'usr/lib', name, file));
  mkdirSync(join(tree, 'usr/bin'));
  symlinkSync(`../lib/${name}/${name}`, join(tree, 'usr/bin', name));
  linkOrCopy(join(out, 'LICENSES.txt'), join(tree, `usr/share/doc/${name}/copyright`));
  for (const [source, target] of [
    [`man/${name}.1`, `man/man1/${name}.1.gz`],
    ['CHANGELOG.md', `doc/${name}/changelog.gz`],
  ])
    write(
      join(tree, 'usr/share', target),
      gzipSync(readFileSync(join(root, source)), { level: 9 }),
    );
  const files = { ...completionFiles, zsh: `usr/share/zsh/${zshFolder}/_${name}` };
  for (const [shell, path] of Object.entries(files))
    write(join(tree, path), await completionScript(shell));
}

async function completionScript(shell) {
  if (!completionScripts.has(shell))
    completionScripts.set(
      shell,
      await run(process.execPath, [join(root, 'bin', name), 'completion', shell]),
    );
  return completionScripts.get(shell).stdout;
}
