/** The root folder of the throw-away host: a minimal Debian, built once with debootstrap into `.cache/debian-root/`. */
import { existsSync } from 'node:fs';
import { readdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { buildFolder, cacheRoot } from './cache-folder.mjs';
import { debianPackages, unpackDebian } from './debian-packages.mjs';
import { run } from './pip-install.mjs';

const release = 'bookworm';
const packages = [
  'createrepo-c',
  'dnf',
  'openssh-server',
  'python3',
  'python3-apt',
  'rpm',
  'sudo',
  'systemd',
];

/** Returns the folder. Rejects without root, or if debootstrap fails. */
export async function findDebianRoot() {
  if (process.getuid?.() !== 0) throw new Error('the throw-away host needs root');
  const folder = join(cacheRoot, 'debian-root', release);
  if (!existsSync(folder)) await buildFolder(folder, bootstrap, () => true);
  return join(folder, 'root');
}

async function bootstrap(folder) {
  const [tools, root] = [join(folder, 'tools'), join(folder, 'root')];
  await unpackDebian(tools, ['debootstrap', ...(await debianPackages('debootstrap'))]);
  // In these namespaces, whatever debootstrap mounts or starts ends with it.
  const { code, stdout, stderr } = await run(
    'unshare',
    [
      ...['--mount', '--pid', '--fork', join(tools, 'usr/sbin/debootstrap')],
      ...['--variant=minbase', `--include=${packages.join(',')}`, release, root],
    ],
    { env: { ...process.env, DEBOOTSTRAP_DIR: join(tools, 'usr/share/debootstrap') } },
  );
  if (code !== 0) throw new Error(`debootstrap: ${stdout.slice(-500)}${stderr}`);
  const archives = join(root, 'var/cache/apt/archives');
  for (const name of await readdir(archives))
    if (name.endsWith('.deb')) await rm(join(archives, name));
}
