/** Real Debian packages for the throw-away host, which has no network. They are downloaded once into `.cache/debian-root/`. */
import { existsSync } from 'node:fs';
import { mkdir, readdir, readFile, rm } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { buildFolder } from './cache-folder.mjs';
import { findDebianRoot } from './debian-root.mjs';
import { run } from './pip-install.mjs';

const index = `cd /srv/debian
for deb in *.deb; do
  printf '%s\\nFilename: ./%s\\nSize: %s\\nSHA256: %s\\n\\n' "$(dpkg-deb --field "$deb")" "$deb" "$(stat -c %s "$deb")" "$(sha256sum "$deb" | cut -c 1-64)"
done > Packages
echo 'deb [trusted=yes] file:/srv/debian ./' > /etc/apt/sources.list`;

/** Lets apt on the host install the package, with the dependencies that the host lacks. */
export async function offerPackage(host, name) {
  const root = await findDebianRoot();
  const folder = `${dirname(root)}-${name}`;
  const download = (staging) => downloadPackage(root, staging, name);
  if (!existsSync(folder)) await buildFolder(folder, download, () => true);
  const debs = (await readdir(folder)).filter((file) => file.endsWith('.deb'));
  for (const [number, deb] of debs.entries())
    await host.shell(
      `mkdir -p /srv/debian; base64 -d > /srv/debian/${name}-${number}.deb`,
      await readFile(join(folder, deb), 'base64'),
    );
  await host.shell(index);
}

/** The machine's apt works with the sources and the packages of the host, and writes only to `folder`. */
async function downloadPackage(root, folder, name) {
  const lists = join(folder, 'lists');
  await mkdir(join(lists, 'partial'), { recursive: true });
  const options = Object.entries({
    'Dir::Etc::SourceList': join(root, 'etc/apt/sources.list'),
    'Dir::Etc::SourceParts': join(root, 'etc/apt/sources.list.d'),
    'Dir::Etc::TrustedParts': join(root, 'etc/apt/trusted.gpg.d'),
    'Dir::State::status': join(root, 'var/lib/dpkg/status'),
    'Dir::State::lists': lists,
    'Dir::Cache': lists,
    'Dir::Cache::archives': folder,
    'Debug::NoLocking': 'true',
  }).map(([option, value]) => `--option=${option}=${value}`);
  const install = ['install', '--yes', '--download-only', '--no-install-recommends', name];
  for (const command of [['update'], install]) {
    const { code, stderr } = await run('apt-get', [...options, ...command]);
    if (code !== 0) throw new Error(`apt: ${stderr}`);
  }
  await rm(lists, { recursive: true });
}
